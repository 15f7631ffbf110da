/** StatefulSets that Bitnami's chart builds, by the version of the chart. */
import type { BuiltParts, ProbeCheck, PodProbe } from '../../kubernetes/stateful-set.ts';
import { CHART_DEFAULTS } from './chart-table.ts';
import { readScript } from './script.ts';
import { isFrom } from '../../kubernetes/version-order.ts';

const probe = {
  timeoutSeconds: 20,
  successThreshold: 1,
  terminationGracePeriodSeconds: null,
} as const;

/** The table has either a path of the management API or a command. */
function toCheck(text: string): ProbeCheck {
  return text.startsWith('/')
    ? { kind: 'httpGet', path: text, port: 15_672 }
    : { kind: 'exec', script: readScript(text) };
}

function findDefault<Value>(
  history: readonly (readonly [from: string, value: Value])[],
  version: string,
): Value {
  return history.findLast(([from]) => isFrom(version, from))![1];
}

const STOP_COMMAND = 'rabbitmqctl stop_app';

/** The stop hook: none at first, later a hook that stops the node, and since 8.2 a wait for quorum before. */
function buildPreStopHook(version: string, graceSeconds: number): BuiltParts['template']['preStop'] {
  if (!isFrom(version, '7.4.6')) return null;
  return readScript(isFrom(version, firstWithWait) ? formatChartStopScript(graceSeconds) : STOP_COMMAND);
}

/** What the stop script of Bitnami's images runs. It keeps 10 s of the grace period for stopping the node. */
function formatChartStopScript(graceSeconds: number): string {
  return `rabbitmq-upgrade await_online_quorum_plus_one -t ${Math.max(0, graceSeconds - 10)}; ${STOP_COMMAND}`;
}

/** A command of a probe or hook, with a call of Bitnami's stop script replaced by what the script runs. */
export function expandStopScript(command: readonly string[]): readonly string[] {
  const grace = /nodeshutdown\.sh\s+-t\s+"?(\d+)"?/.exec(command.join(' '))?.[1];
  return grace === undefined ? command : ['sh', '-c', formatChartStopScript(Number(grace))];
}

/** The first version whose hook waits, and whose grace period leaves time for that. */
const firstWithWait = '8.2.0';

export function setOfChart(
  version: string,
  graceSeconds: number = findDefault(CHART_DEFAULTS.graceSeconds, version),
): BuiltParts {
  const readiness: PodProbe = {
    ...probe,
    check: toCheck(findDefault(CHART_DEFAULTS.readinessCheck, version)),
    initialDelaySeconds: 10,
    periodSeconds: 30,
    failureThreshold: 3,
  };
  const liveness: PodProbe = {
    ...probe,
    check: toCheck(findDefault(CHART_DEFAULTS.livenessCheck, version)),
    initialDelaySeconds: 120,
    periodSeconds: 30,
    failureThreshold: 6,
  };
  return {
    podManagementPolicy: 'OrderedReady',
    minReadySeconds: 0,
    updateStrategy: { type: 'RollingUpdate', partition: 0, maxUnavailable: 1 },
    publishNotReadyAddresses: findDefault(CHART_DEFAULTS.publishNotReadyAddresses, version),
    podDisruptionBudget: findDefault(CHART_DEFAULTS.hasBudget, version)
      ? { maxUnavailable: 1, minAvailable: null, unhealthyPodEvictionPolicy: 'IfHealthyBudget' }
      : null,
    template: {
      startupProbe: null,
      readinessProbe: readiness,
      livenessProbe: liveness,
      preStop: buildPreStopHook(version, graceSeconds),
      postStart: null,
      terminationGracePeriodSeconds: graceSeconds,
      initSeconds: 0,
      forceBoot: false,
      targetClusterSizeHint: null,
      restarts: 0,
      rabbitmq: null,
      release: null,
    },
  };
}
