// `watership check` finds the weaknesses of a cluster of pods without a run. Sound clusters get no warning.
import { describe, expect, test } from 'vitest';
import { findWeaknesses } from '../../../../sim/tools/rules/pods/judge.ts';
import { loadText } from '../../../simulation.ts';
import { fileWith, perform } from '../../../app/cli/captured.ts';

function listHazards(nodes: string, rest = 'rabbitmq: "4.2"'): readonly string[] {
  const text = `name: pods\n${rest}\nnodes: { kind: StatefulSet, ${nodes} }\n`;
  return loadText('pods.yaml', text)
    .flatMap(findWeaknesses)
    .map(({ hazard }) => hazard.replace('KB-HAZ-', ''));
}

const afterBoot = 'readinessProbe: { tcpSocket: { port: 5672 } }';
const ping = 'readinessProbe: { exec: { command: rabbitmq-diagnostics -q ping } }';
const hook = 'preStop: "rabbitmq-upgrade await_online_quorum_plus_one -t 600"';
const own = [
  'replicas: 3, podManagementPolicy: Parallel, publishNotReadyAddresses: true, terminationGracePeriodSeconds: 900',
  afterBoot,
  hook,
  'podDisruptionBudget: { maxUnavailable: 1 }',
].join(', ');
const mnesia = 'rabbitmq: "3.13"\ncluster_partition_handling: pause_minority';

describe('each hazard needs all its conditions', () => {
  test.each([
    ['a sound manifest', own, []],
    ['one pod', 'replicas: 1, terminationGracePeriodSeconds: 60', []],
    ['OrderedReady', own.replace('Parallel', 'OrderedReady'), ['2']],
    ['forceBoot', `${own.replace('Parallel', 'OrderedReady')}, forceBoot: true`, ['2']],
    [
      'OrderedReady with a probe that passes early',
      own.replace('Parallel', 'OrderedReady').replace(afterBoot, ping),
      [],
    ],
    [
      'OrderedReady without volumes',
      `${own.replace('Parallel', 'OrderedReady')}, volumes: emptyDir`,
      ['15', '17'],
    ],
    ['names for ready pods only', own.replace('Addresses: true', 'Addresses: false'), ['4']],
    ['no hook', own.replace(hook, 'preStop: null'), ['19']],
    ['no hook, newer Kubernetes', `kubernetes: "1.37", ${own.replace(hook, 'preStop: null')}`, []],
    [
      'no hook and no budget',
      own.replace(hook, 'preStop: null').replace('{ maxUnavailable: 1 }', 'null'),
      ['18', '19'],
    ],
    [
      'a budget that allows two',
      own.replace(hook, 'preStop: null').replace('maxUnavailable: 1', 'minAvailable: 1'),
      ['18', '19'],
    ],
    ['a budget that allows none', own.replace('maxUnavailable: 1', 'minAvailable: 3'), ['13']],
    ['a short grace period', own.replace('900', '30'), ['19', '20']],
    [
      'a probe that passes early, no hook',
      own.replace(hook, 'preStop: null').replace(afterBoot, ping),
      ['14', '19'],
    ],
    [
      'a probe that passes early, and minReadySeconds, which parallel updates ignore before 1.34',
      `minReadySeconds: 60, ${own.replace(hook, 'preStop: null').replace(afterBoot, ping)}`,
      ['14', '19'],
    ],
    [
      'a probe that passes early, and minReadySeconds in Kubernetes 1.34',
      `kubernetes: "1.34", minReadySeconds: 60, ${own.replace(hook, 'preStop: null').replace(afterBoot, ping)}`,
      ['19'],
    ],
    [
      'a postStart hook that waits for the node, and no probe',
      own
        .replace('Parallel', 'OrderedReady')
        .replace(
          afterBoot,
          'postStart: "until timeout 5 rabbitmqctl status >/dev/null 2>&1; do sleep 1; done"',
        ),
      ['2'],
    ],
    ['liveness after the boot', `${own}, livenessProbe: { tcpSocket: { port: 5672 } }`, ['5']],
    [
      'liveness by ping',
      `${own}, livenessProbe: { exec: { command: rabbitmq-diagnostics ping }, timeoutSeconds: 15 }`,
      [],
    ],
    [
      'liveness by ping with a timeout of one second',
      `${own}, livenessProbe: { exec: { command: rabbitmq-diagnostics ping } }`,
      [''],
    ],
    ['local discs', `${own}, volumes: local`, ['15']],
    ['the operator, which makes no budget', 'replicas: 3, operator: "2.21"', ['18']],
    [
      'the operator with a budget',
      'replicas: 3, operator: "2.21", podDisruptionBudget: { maxUnavailable: 1 }',
      [],
    ],
    ['the first versions of the operator', 'replicas: 3, operator: "1.5"', ['2', '18']],
    ['Bitnami’s chart', 'replicas: 3, chart: "16.0.16"', ['2', '5', '10']],
  ])('check finds the hazards of this StatefulSet: %s', (_name, nodes, hazards) => {
    expect(listHazards(nodes)).toEqual(hazards);
  });

  test.each([
    ['OrderedReady', own.replace('Parallel', 'OrderedReady'), ['1', '3']],
    ['an emptied member', `${own}, volumes: local`, ['16']],
    ['an emptied member of a newer patch', `${own}, volumes: local, image: "rabbitmq:4.0.8"`, []],
  ])('check finds the hazards of this StatefulSet with Mnesia: %s', (_name, nodes, hazards) => {
    expect(listHazards(nodes, mnesia)).toEqual(hazards);
  });

  test.each([
    ['4.1.3', ['6', '18']],
    ['4.2.3', ['6', '18']],
    ['4.2.4', ['18']],
    ['4.3.0', ['18']],
  ])('check finds the hazards of a newer operator with RabbitMQ %s', (release, hazards) => {
    const series = `rabbitmq: "${release.replace(/\.\d+$/, '')}"`;
    expect(listHazards(`replicas: 3, operator: "2.22", image: "rabbitmq:${release}"`, series)).toEqual(
      hazards,
    );
  });
});

test('check prints the line of the cause, what happens, and the remedy', async () => {
  const file = fileWith(
    'shop.yaml',
    'name: shop\nrabbitmq: "4.2"\nnodes:\n  kind: StatefulSet\n  replicas: 3\n  operator: "1.5"\n' +
      '  podDisruptionBudget: { maxUnavailable: 1 }\n',
  );
  const { code, out } = await perform(['check', file]);
  const margin = ' '.repeat(`${file}:3`.length);
  expect([code, out]).toEqual([
    0,
    `${file}:3  critical: If all pods are deleted, the cluster never restarts: pod 0 waits for peers that are not created until it is ready.\n` +
      `${margin}  → podManagementPolicy: Parallel\n`,
  ]);
});
