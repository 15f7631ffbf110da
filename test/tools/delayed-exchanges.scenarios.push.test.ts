// Each tool judges delayed messages, or refuses the scenario.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { SurvivalGrid } from '../../sim/commands/survival/grid.ts';
import { planDelayQueues } from '../../sim/fixes/candidates/delay-queues.ts';
import { listChanges } from '../../sim/fixes/edits/edit.ts';
import { reread } from '../../sim/fixes/edits/reread.ts';
import { loadScenario } from '../../sim/inputs/load.ts';
import { exportClusterFiles } from '../../sim/tools/conform/export/cluster-files.ts';
import { refuseUndoable } from '../../sim/tools/conform/refusals.ts';
import { capacity } from '../../sim/tools/capacity/capacity.ts';
import { describeScenario } from '../../sim/tools/rules/cluster/from-scenario.ts';
import { planUpgrade } from '../../sim/tools/upgrade/plan.ts';
import { upgrade } from '../../sim/tools/upgrade/upgrade.ts';
import { loadText, simulate } from '../simulation.ts';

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

test('an upgrade beyond the plugin names its users, and is rehearsed with delay queues', () => {
  const { obstacles, baseline, strategies } = planUpgrade(
    describeScenario('reminders', scenario),
    '4.1',
    '4.3',
  )!;
  expect(obstacles.find(({ kind }) => kind === 'delayed_exchange')!.effect).toMatch(
    /no release for RabbitMQ 4\.3.*"planner"/,
  );
  expect(baseline.topology.exchanges.map(({ type }) => type)).toEqual([
    'fanout',
    'fanout',
    'fanout',
    'headers',
  ]);
  expect(strategies[0]!.whyUntried).toBeUndefined();
});

test.each([
  ['4.0', '4.1', 'delay_plugin_build', /build for each release series/],
  ['4.1', '4.2', 'delayed_exchange', /migration to Khepri/],
  ['4.2', '4.3', 'delayed_exchange', /^needs the delayed message plugin.*channel$/],
  ['3.13', '4.4', 'delayed_exchange', /x-opt-delivery-time/],
])('from %s to %s, the plugin is one obstacle: %s', (from, to, kind, effect) => {
  const [own] = loadText(file, scenario.source.text, { overrides: [['rabbitmq', `"${from}"`]] });
  const { obstacles } = planUpgrade(describeScenario('reminders', own!), from, to)!;
  expect(obstacles.filter(({ weight }) => weight !== 'changes')).toMatchObject([
    { kind, effect: expect.stringMatching(effect) },
  ]);
});

test('an upgrade whose delays are unknown is not rehearsed, and does not pass', async () => {
  const unknown = path.join(folder, 'unknown.yaml');
  writeFileSync(unknown, scenario.source.text.replace(', headers: { x-delay: 600000 }', ''));
  const { passed, findings, data } = await upgrade({ cluster: unknown, to: '4.3' });
  expect(findings.map(({ kind }) => kind)).toEqual(
    expect.arrayContaining(['delayed_exchange', 'not_rehearsed']),
  );
  expect({ passed, rehearsals: data.rehearsals }).toEqual({ passed: false, rehearsals: [] });
});

test('"survives" makes messages due during a fault that is shorter than their delay', () => {
  const grid = new SurvivalGrid(reread(scenario, [{ path: 'expect', value: { survives: 'any_node' } }]));
  const { problems } = simulate(grid.stageFault(grid.findFault('isolate:mq1'))).result.answer;
  expect(problems[0]!.causes[0]).toMatchObject({ hazard: 'D-HAZ-1' });
  expect(grid.caveats).toContainEqual(expect.stringContaining('"planner" were shortened'));
});

test.each(['{ x-delay: 9000 }', '[{ x-delay: 9000 }, { x-delay: "4000" }, {}]'])(
  'delay queues keep the delays %s, and the messages that the plugin loses',
  (headers) => {
    const overrides = [
      ['workloads.planner.publish.headers', headers],
      ['chaos', '[{ at: 7s, wipe_disk: mq1 }]'],
      ['workloads.notifier.consume.via', 'mq2'],
    ] as const;
    const [written] = loadText(file, scenario.source.text, { overrides });
    expect(simulate(written!).result.work.gone).toBeGreaterThan(0);
    const { work, by_queue: queues } = simulate(
      reread(written!, listChanges(planDelayQueues(written!, 'later'))),
    ).result;
    expect(work).toMatchObject({ gone: 0, processed_once: work.total });
    expect(queues['reminders']!.end_to_end_latency_max).toBeGreaterThanOrEqual(9);
  },
);
