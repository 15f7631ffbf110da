/** StatefulSets that the RabbitMQ cluster operator builds, by the version of the operator (KB-44). */
import type { BuiltParts, PodTemplate, PodProbe } from '../../kubernetes/stateful-set.ts';
import { readScript } from './script.ts';
import { isFrom } from '../../kubernetes/version-order.ts';

const weekSeconds = 604_800;

const readiness: PodProbe = {
  check: { kind: 'tcpSocket', port: 5672 },
  initialDelaySeconds: 10,
  periodSeconds: 10,
  timeoutSeconds: 5,
  failureThreshold: 3,
  successThreshold: 1,
  terminationGracePeriodSeconds: null,
};

const startup: PodProbe = { ...readiness, failureThreshold: 30 };

/** Each command of the hook may take the whole grace period. */
function buildPreStopHook(graceSeconds: number): PodTemplate['preStop'] {
  return readScript(
    [
      `rabbitmq-upgrade await_online_quorum_plus_one -t ${graceSeconds}`,
      `rabbitmq-upgrade await_online_synchronized_mirror -t ${graceSeconds} || true`,
      `rabbitmq-upgrade drain -t ${graceSeconds}`,
    ].join(' && '),
  );
}

/** True if this version has a startup probe that waits for all members, in whatever form. */
export function hasSizeProbe(version: string): boolean {
  return isFrom(version, '2.19.2');
}

/** The check of the startup probe, by version: none, a command, or a page that only newer brokers have. */
function buildStartupProbe(version: string): PodProbe | null {
  if (!hasSizeProbe(version)) return null;
  if (isFrom(version, '2.22'))
    return {
      ...startup,
      check: { kind: 'httpGet', path: '/api/health/checks/reached-target-cluster-size', port: 15_672 },
    };
  const script = readScript(['rabbitmqctl', 'eval', 'true = rabbit_nodes:reached_target_cluster_size().']);
  return { ...startup, check: { kind: 'exec', script } };
}

export function setOfOperator(version: string, replicas: number, graceSeconds = weekSeconds): BuiltParts {
  const template: PodTemplate = {
    startupProbe: buildStartupProbe(version),
    readinessProbe: readiness,
    livenessProbe: null,
    preStop: buildPreStopHook(graceSeconds),
    postStart: null,
    terminationGracePeriodSeconds: graceSeconds,
    initSeconds: isFrom(version, '2.1') ? 30 : 0,
    forceBoot: false,
    targetClusterSizeHint: replicas,
    restarts: 0,
    rabbitmq: null,
    release: null,
  };
  return {
    podManagementPolicy: isFrom(version, '1.6') ? 'Parallel' : 'OrderedReady',
    minReadySeconds: 0,
    updateStrategy: { type: 'RollingUpdate', partition: 0, maxUnavailable: 1 },
    publishNotReadyAddresses: true,
    podDisruptionBudget: null,
    template,
  };
}
