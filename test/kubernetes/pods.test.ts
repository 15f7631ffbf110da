/** Pods under Kubernetes, from scenarios as people write them. */
import { describe, expect, test } from 'vitest';
import { complaintsAbout, simulateResult, runText } from '../language/one-run.ts';

const load = `queues: [{ name: orders, arguments: { x-queue-type: quorum } }]
workloads: [{ name: shop, publish: { routing_key: orders, rate: 1/s, confirms: true } }]
settle: 7m
`;

interface Case {
  readonly rabbitmq?: string;
  readonly set: string;
  readonly chaos: string;
  /** States of pods 0, 1 and 2 at the end. */
  readonly end: readonly [string, string, string];
}

/** Expectations of a case that do not hold. */
function listFailures({ rabbitmq = '3.13', set, chaos, end }: Case): readonly unknown[] {
  const nodes = end.map((state, ordinal) => `rabbitmq-${ordinal}: ${state}`).join(', ');
  return simulateResult(`rabbitmq: "${rabbitmq}"
nodes: { kind: StatefulSet, ${set} }
${load}chaos: ${chaos}
expect: { at: [{ time: end, nodes: { ${nodes} } }] }
`).failures;
}

const allDeleted = '[{ at: 30s, kubectl: delete pod --all }]';

describe('after all pods were deleted', () => {
  test.each(['3.13', '4.2'])(
    'OrderedReady never restarts RabbitMQ %s after all pods were deleted',
    (rabbitmq) => {
      const end = ['booting', 'down', 'down'] as const;
      expect(listFailures({ rabbitmq, set: 'chart: "16.0"', chaos: allDeleted, end })).toEqual([]);
    },
  );

  test.each(['3.13', '4.2'])('Parallel restarts RabbitMQ %s after all pods were deleted', (rabbitmq) => {
    const set = 'chart: "16.0", podManagementPolicy: Parallel';
    const end = ['running', 'running', 'running'] as const;
    expect(listFailures({ rabbitmq, set, chaos: allDeleted, end })).toEqual([]);
  });
});

test.each([
  ['rabbitmqctl status', ['booting', 'down', 'down']],
  ['rabbitmq-diagnostics ping', ['running', 'running', 'running']],
] as const)('without a probe, a pod is ready when its postStart hook has waited for %s', (check, end) => {
  const set = `publishNotReadyAddresses: true, postStart: "until ${check}; do sleep 5; done"`;
  expect(listFailures({ rabbitmq: '4.2', set, chaos: allDeleted, end })).toEqual([]);
});

test('all pods start again after a short power failure of all machines (KB-30)', () => {
  const all = '[machine-0, machine-1, machine-2]';
  const chaos = `[{ at: 30s, power_off: ${all} }, { at: 90s, start: ${all} }]`;
  expect(listFailures({ set: 'chart: "16.0"', chaos, end: ['running', 'running', 'running'] })).toEqual([]);
});

test('a cluster that was scaled to 0 starts again with Mnesia, but not with Khepri', () => {
  const chaos =
    '[{ at: 30s, kubectl: scale sts/rabbitmq --replicas=0 }, { at: 200s, kubectl: scale sts/rabbitmq --replicas=3 }]';
  const set = 'chart: "16.0"';
  expect(listFailures({ set, chaos, end: ['running', 'running', 'running'] })).toEqual([]);
  expect(listFailures({ rabbitmq: '4.2', set, chaos, end: ['booting', 'down', 'down'] })).toEqual([]);
});

test('each rollout undo replaces the pods', () => {
  const { failures } =
    simulateResult(`nodes: { kind: StatefulSet, publishNotReadyAddresses: true, readinessProbe: { tcpSocket: { port: amqp } } }
chaos:
  - { at: 30s, kubectl: rollout restart sts/rabbitmq }
  - { at: 5m, kubectl: rollout undo sts/rabbitmq }
  - { at: 10m, kubectl: rollout undo sts/rabbitmq }
settle: 5m
expect:
  timeline:
    - { event: pod_state, node: rabbitmq-0, state: terminating, before: 5m }
    - { event: pod_state, node: rabbitmq-0, state: terminating, after: 5m, before: 10m }
    - { event: pod_state, node: rabbitmq-0, state: terminating, after: 10m }
`);
  expect(failures).toEqual([]);
});

test('a later kubectl scale does not bring back an undone template', () => {
  const { failures } =
    simulateResult(`nodes: { kind: StatefulSet, publishNotReadyAddresses: true, readinessProbe: { tcpSocket: { port: amqp } } }
chaos:
  - { at: 30s, apply: { terminationGracePeriodSeconds: 600, replicas: 4 } }
  - { at: 5m, kubectl: rollout undo sts/rabbitmq }
  - { at: 10m, kubectl: scale sts/rabbitmq --replicas=3 }
settle: 1m
expect:
  timeline:
    - { event: pod_state, node: rabbitmq-0, state: terminating, after: 5m, before: 10m }
    - { event: pod_state, node: rabbitmq-0, state: terminating, after: 10m, never: true }
`);
  expect(failures).toEqual([]);
});

test('a volume on the disc of a drained machine keeps its pod from other machines', () => {
  const { causeSentences } =
    runText(`nodes: { kind: StatefulSet, publishNotReadyAddresses: true, volumes: local, machines: [a, b, c, d] }
${load.replace('7m', '2m')}chaos: [{ at: 30s, kubectl: drain b }]
`);
  expect(causeSentences.join('\n')).toContain('its volume ties it to b');
});

test('all pods find a machine again after a machine was drained and all pods were deleted', () => {
  const chaos =
    '[{ at: 6s, kubectl: drain machine-0 }, { at: 10s, kubectl: delete pod --all }, { at: 96s, kubectl: uncordon machine-0 }]';
  const set = 'podAntiAffinity: required, podManagementPolicy: Parallel, publishNotReadyAddresses: true';
  expect(listFailures({ set, chaos, end: ['running', 'running', 'running'] })).toEqual([]);
});

test('the cluster operator refuses to reduce the number of pods', () => {
  const chaos = '[{ at: 30s, apply: { replicas: 1 } }]';
  const end = ['running', 'running', 'running'] as const;
  expect(listFailures({ rabbitmq: '4.2', set: 'operator: "2.21"', chaos, end })).toEqual([]);
});

test('a kubectl step needs pods of Kubernetes and existing names', () => {
  expect(complaintsAbout('nodes: [a]\nchaos: [{ at: 1s, kubectl: delete pod a }]\n')).toMatchInlineSnapshot(`
    [
      "3: this step requires nodes that run on Kubernetes",
    ]
  `);
  expect(
    complaintsAbout(
      'nodes: { kind: StatefulSet }\nchaos:\n  - { at: 1s, kubectl: delete pod rabbit-0 }\n  - { at: 1s, kubectl: drian machine-0 }\n',
    ),
  ).toEqual(['4: unknown node "rabbit-0"', '5: kubectl drian is not modelled']);
});
