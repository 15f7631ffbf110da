import { expect, test } from 'vitest';
import { simulateResult } from '../language/one-run.ts';

test('KB-30: machines return even if the step ends while they are still shutting down', () => {
  const { nodes } = simulateResult(`rabbitmq: "3.13"
nodes: { kind: StatefulSet, chart: "16.0", podManagementPolicy: Parallel }
queues: [{ name: orders, type: quorum }]
chaos: [{ at: 30s, replace_machines: [machine-0, machine-1, machine-2], for: 5s }]
settle: 15m
`);
  expect(Object.values(nodes).map(({ state }) => state)).toEqual(['running', 'running', 'running']);
});
