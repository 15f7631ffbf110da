// `cluster_formation.node_cleanup`, for named nodes and for pods.
import { expect, test } from 'vitest';
import { createCluster } from '../../sim/engine/run/create-cluster.ts';
import { runExperiment } from '../../sim/engine/run/experiment.ts';
import { memberForgotten } from '../../sim/world/records/cluster.ts';
import { loadText } from '../simulation.ts';
import { selectEvents, simulateResult } from './one-run.ts';

const REMOVES = 'cluster_formation.node_cleanup.only_log_warning: false';
const LISTED = ['a', 'b', 'c'].map(
  (node, at) => `cluster_formation.classic_config.nodes.${at + 1}: rabbit@${node}`,
);
const PODS = '{ kind: StatefulSet, name: p, podManagementPolicy: Parallel, publishNotReadyAddresses: true }';

function listRemoved(version: string, nodes: string, config: string, step: string): string {
  const text = `name: cleanup
rabbitmq: "${version}"
nodes: ${nodes}
config: { cluster_formation.node_cleanup.interval: 2, ${config} }
chaos: [{ at: 1s, ${step} }]
settle: 12s
`;
  const removed = new Set<string>();
  runExperiment(loadText('cleanup.yaml', text)[0]!, {
    seed: 1,
    createCluster,
    prepare: ({ journal }) => journal.on(memberForgotten, ({ node }) => removed.add(journal.text(node))),
  });
  return [...removed].join();
}

test.each([
  ['4.2', '', 'kill: c', ''],
  ['4.2', 'cluster_formation.node_cleanup.only_log_warning: true', 'kill: c', ''],
  ['4.2', REMOVES, 'kill: c', 'c'],
  ['4.2', [REMOVES, ...LISTED].join(', '), 'kill: c', ''],
  ['4.4', REMOVES, 'kill: c', 'c'],
  ['3.13', REMOVES, 'kill: c', 'c'],
  ['3.13', REMOVES, 'rabbitmqctl: stop_app, on: c', ''],
  ['3.12', REMOVES, 'rabbitmqctl: stop_app, on: c', 'c'],
])('CLU-39: on %s with { %s }, "%s" removes "%s"', (version, config, step, removed) => {
  expect(listRemoved(version, '[a, b, c]', config, step)).toBe(removed);
});

test.each([
  ['3.13', 'kill: p-2', ''],
  ['3.13', 'kubectl: scale statefulset/p --replicas=2', 'p-2'],
  ['4.2', 'kill: p-2', 'p-2'],
  ['4.2', 'kill: p-0', ''],
  ['4.3.6', 'kill: p-2', 'p-2'],
  ['4.3.7', 'kill: p-2', ''],
])('CLU-39: among pods of %s, "%s" removes "%s"', (version, step, removed) => {
  expect(listRemoved(version, PODS, REMOVES, step)).toBe(removed);
});

test('CLU-4: a removed node asks each of its former peers before its boot fails', () => {
  const result = simulateResult(`rabbitmq: "3.13"
nodes: [a, b, c]
config: { cluster_formation.node_cleanup.interval: 2, ${REMOVES} }
chaos: [{ at: 1s, kill: c }, { at: 8s, start: c }]
settle: 15s
`);
  expect(new Set(selectEvents(result, 'nodeup', { peer: 'c' }).map(({ node }) => node))).toEqual(
    new Set(['a', 'b']),
  );
  expect(result.nodes['c']!.state).toBe('down');
});
