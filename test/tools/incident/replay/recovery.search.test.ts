import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { suitsRealCluster } from '../../../../sim/tools/incident/replay/replay.ts';
import { fileWith, perform } from '../../../app/cli/captured.ts';

test('logs that end in a split-brain get a plan that rescues the side, and promises nothing', async () => {
  const file = fileWith(
    'split.yaml',
    `name: split
rabbitmq: "3.13"
nodes: [n1, n2, n3]
net_ticktime: 10s
queues: [{ name: orders, declare_on: n1 }]
policies: [{ name: ha, pattern: orders, definition: { ha-mode: all, ha-sync-mode: automatic } }]
chaos: [{ at: 10s, partition: [n1], for: 30s }]`,
  );
  const logs = join(dirname(file), 'split-logs');
  await perform(['export', file, '--format', 'logs', '--out', logs]);
  const out = (await perform(['incident', logs, '--jobs', '1'])).out.replaceAll(/\s+/g, ' ');
  expect(out).toMatch(
    /Recover .*Shovel queue "orders" from n1 .*Restart RabbitMQ on n1.*messages may still be lost/,
  );
});

test.each([
  [['wait', 'restart_client'], false],
  [['wait', 'declare'], false],
  [['restart', 'join_cluster'], false],
  [['shovel', 'restart', 'restart_client'], true],
])('the plan %j of a replay is shown: %s', (moves, isShown) => {
  const steps = moves.map((move) => ({ move, is_irreversible: move === 'join_cluster' }));
  expect(suitsRealCluster(steps)).toBe(isShown);
});
