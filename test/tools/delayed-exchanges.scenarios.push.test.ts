// No tool passes delayed messages that it cannot judge: it refuses the scenario, or says what it left out.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { listWorkloadGaps } from '../../sim/core/features/survival/workload-gaps.ts';
import { loadScenario } from '../../sim/core/inputs/load.ts';
import { exportClusterFiles } from '../../sim/tools/conform/export/cluster-files.ts';
import { refuseUndoable } from '../../sim/tools/conform/refusals.ts';
import { capacity } from '../../sim/tools/review/capacity/capacity.ts';
import { describeScenario } from '../../sim/tools/review/rules/cluster/from-scenario.ts';
import { listUnjudged } from '../../sim/tools/review/rules/index.ts';
import { upgrade } from '../../sim/tools/review/upgrade/upgrade.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'watership-delayed-'));
afterAll(() => rmSync(folder, { recursive: true }));

const file = path.join(folder, 'reminders.yaml');
writeFileSync(
  file,
  `name: reminders
rabbitmq: "4.1"
nodes: [mq1, mq2, mq3]
exchanges: [{ name: later, type: x-delayed-message, arguments: { x-delayed-type: fanout } }]
queues: [{ name: reminders, type: quorum }]
bindings: [{ source: later, destination: reminders }]
workloads:
  - { name: planner, publish: { exchange: later, rate: 1/s, stop: 5s, confirms: true, headers: { x-delay: 600000 } } }
  - { name: notifier, consume: { queue: reminders } }`,
);
const scenario = loadScenario(file);

test.each<[string, () => unknown]>([
  ['conform', () => refuseUndoable(scenario)],
  ['the export of a cluster', () => exportClusterFiles(scenario)],
  ['capacity', () => capacity({ cluster: file })],
])('%s refuses the exchange at its line', async (_tool, start) => {
  await expect(Promise.resolve().then(start)).rejects.toMatchObject({
    problems: [{ kind: 'unmodelled', line: 4, message: expect.stringContaining('"later"') }],
  });
});

test.each(['4.2', '4.3'])('an upgrade to %s is not rehearsed, and does not pass', async (to) => {
  const { passed, findings, data } = await upgrade({ cluster: file, to });
  expect(findings.map(({ kind }) => kind)).toEqual(
    expect.arrayContaining(['delayed_exchange', 'not_rehearsed']),
  );
  expect(data.rehearsals).toEqual([]);
  expect(passed).toBe(false);
});

test('"survives" counts the exchange as a risk', () => {
  expect(listWorkloadGaps(scenario, { published: [], consumers: [] })).toMatchObject([
    { kind: 'risk', subject: 'delayed_exchange:later', line: 4 },
  ]);
});

test('audit says that it has not judged the exchange', () => {
  expect(listUnjudged(describeScenario('reminders', scenario))).toMatchObject([
    { message: expect.stringContaining('exchange "later"'), location: { line: 4 } },
  ]);
});
