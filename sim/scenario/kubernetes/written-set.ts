/** A StatefulSet from its written keys, over those of the operator or the chart, over the defaults of Kubernetes. */
import { setOfChart } from './chart.ts';
import { setOfOperator } from './operator.ts';
import { readScript } from './script.ts';
import type { ScriptCommand } from '../../kubernetes/script-command.ts';
import {
  formatWorkerNodeName,
  type Builder,
  type BuiltParts,
  type ProbeCheck,
  type DisruptionBudget,
  type WorkerNode,
  type PodProbe,
  type StatefulSet,
} from '../../kubernetes/stateful-set.ts';
import type { WrittenHook, WrittenProbe, WrittenStatefulSet } from '../../kubernetes/written.ts';

/** Kubernetes without a version in the scenario. */
const usualKubernetes = '1.33';

/** Kubernetes gives this toleration to each pod that has none of its own. */
const usualTolerationSeconds = 300;

/** Parts of a set whose manifest says nothing, as Kubernetes fills them in. */
const bare: BuiltParts = {
  podManagementPolicy: 'OrderedReady',
  minReadySeconds: 0,
  updateStrategy: { type: 'RollingUpdate', partition: 0, maxUnavailable: 1 },
  publishNotReadyAddresses: false,
  podDisruptionBudget: null,
  template: {
    startupProbe: null,
    readinessProbe: null,
    livenessProbe: null,
    preStop: null,
    postStart: null,
    terminationGracePeriodSeconds: 30,
    initSeconds: 0,
    forceBoot: false,
    targetClusterSizeHint: null,
    restarts: 0,
    rabbitmq: null,
    release: null,
  },
};

export const usualReplicas = 3;

/** The set as `written` describes it. `hint` is the target cluster size in `rabbitmq.conf`, if there is one. */
export function resolveStatefulSet(set: WrittenStatefulSet, hint: number | null, line: number): StatefulSet {
  const { name, volumes, podAntiAffinity, replicas = usualReplicas } = set;
  const built = buildDefaults(set);
  const [, rabbitmq = null, patch] = /:v?(\d+\.\d+)(\.\d+)?/.exec(set.image ?? '') ?? [];
  const { updateStrategy: strategy } = set;
  return {
    name,
    replicas,
    kubernetes: set.kubernetes ?? usualKubernetes,
    builtBy: identifyBuilder(set),
    podManagementPolicy: set.podManagementPolicy ?? built.podManagementPolicy,
    minReadySeconds: set.minReadySeconds ?? built.minReadySeconds,
    updateStrategy: strategy
      ? { ...bare.updateStrategy, ...strategy.rollingUpdate, type: strategy.type }
      : built.updateStrategy,
    publishNotReadyAddresses: set.publishNotReadyAddresses ?? built.publishNotReadyAddresses,
    volumes,
    podDisruptionBudget:
      set.podDisruptionBudget === undefined
        ? built.podDisruptionBudget
        : set.podDisruptionBudget && buildBudget(set.podDisruptionBudget, replicas),
    machines: listWorkerNodes(set),
    podAntiAffinity,
    tolerationSeconds: set.tolerationSeconds === undefined ? usualTolerationSeconds : set.tolerationSeconds,
    template: {
      ...built.template,
      startupProbe: buildProbe(set.startupProbe, built.template.startupProbe),
      readinessProbe: buildProbe(set.readinessProbe, built.template.readinessProbe),
      livenessProbe: buildProbe(set.livenessProbe, built.template.livenessProbe),
      preStop: buildHook(set.preStop, built.template.preStop),
      postStart: buildHook(set.postStart, built.template.postStart),
      terminationGracePeriodSeconds:
        set.terminationGracePeriodSeconds ?? built.template.terminationGracePeriodSeconds,
      initSeconds: set.delayStartSeconds ?? built.template.initSeconds,
      forceBoot: set.forceBoot ?? built.template.forceBoot,
      targetClusterSizeHint: hint ?? built.template.targetClusterSizeHint,
      rabbitmq,
      release: patch === undefined ? null : `${rabbitmq}${patch}`,
    },
    written: set,
    hint,
    line,
  };
}

function identifyBuilder({ operator, chart }: WrittenStatefulSet): Builder | null {
  if (operator !== undefined) return { kind: 'operator', version: operator };
  return chart === undefined ? null : { kind: 'chart', version: chart };
}

function buildDefaults({
  operator,
  chart,
  replicas = usualReplicas,
  terminationGracePeriodSeconds: grace,
}: WrittenStatefulSet): BuiltParts {
  if (operator !== undefined) return setOfOperator(operator, replicas, grace);
  return chart === undefined ? bare : setOfChart(chart, grace);
}

function listWorkerNodes({ machines, replicas = usualReplicas }: WrittenStatefulSet): readonly WorkerNode[] {
  if (machines === undefined)
    return Array.from({ length: replicas }, (_, index) => ({ name: formatWorkerNodeName(index), zone: '' }));
  const rows = Array.isArray(machines)
    ? machines.map((name): [string, null] => [name, null])
    : Object.entries(machines);
  return rows.map(([name, settings]) => ({ name, zone: settings?.zone ?? '' }));
}

function buildProbe(written: WrittenProbe | null | undefined, built: PodProbe | null): PodProbe | null {
  if (written === undefined) return built;
  if (written === null) return null;
  const { exec, tcpSocket, httpGet, terminationGracePeriodSeconds = null, ...times } = written;
  return { check: buildCheck({ exec, tcpSocket, httpGet }), ...times, terminationGracePeriodSeconds };
}

function buildCheck({
  exec,
  tcpSocket,
  httpGet,
}: Pick<WrittenProbe, 'exec' | 'tcpSocket' | 'httpGet'>): ProbeCheck {
  if (tcpSocket !== undefined) return { kind: 'tcpSocket', ...tcpSocket };
  if (httpGet !== undefined) return { kind: 'httpGet', ...httpGet };
  return { kind: 'exec', script: readScript(exec!.command) };
}

function buildHook(
  written: WrittenHook | null | undefined,
  built: readonly ScriptCommand[] | null,
): readonly ScriptCommand[] | null {
  if (written === undefined) return built;
  return written && readScript('exec' in written ? written.exec.command : written.command);
}

function buildBudget(
  written: NonNullable<WrittenStatefulSet['podDisruptionBudget']>,
  replicas: number,
): DisruptionBudget {
  // Kubernetes rounds percentages up, for both kinds of PodDisruptionBudget.
  const pods = (value: number | string | undefined): number | null => {
    if (value === undefined || typeof value === 'number') return value ?? null;
    return Math.ceil((Number.parseInt(value, 10) * replicas) / 100);
  };
  return {
    maxUnavailable: pods(written.maxUnavailable),
    minAvailable: pods(written.minAvailable),
    unhealthyPodEvictionPolicy: written.unhealthyPodEvictionPolicy,
  };
}
