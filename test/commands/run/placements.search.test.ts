// Promise: the choice of a matrix does not rest on where its fault strikes, or on where its clients happen to connect.
import { afterEach, expect, test, vi } from 'vitest';
import { fileWith, perform } from '../../app/cli/captured.ts';
import type { Simulate } from '../../../sim/runner/engine-types.ts';
import { getDefaultHost } from '../../../sim/runner/host.ts';
import { runScenarios } from '../../../sim/commands/run/run.ts';
import { SetRunner } from '../../../sim/commands/run/run-sets.ts';
import type { Scenario } from '../../../sim/scenario/model.ts';
import { isCleanRow } from '../../../sim/analysis/sweep/map-outcomes.ts';
import { listHitNodes } from '../../../sim/scenario/chaos/hit-nodes.ts';
import { simulate } from '../../simulation.ts';

afterEach(() => void vi.restoreAllMocks());

function writeBakery(queue: string, via: string, rest: string): string {
  // The search for a fix would take most of the time.
  vi.spyOn(SetRunner.prototype, 'adviseOnWorstRun').mockImplementation(async function* () {
    yield* [];
    return null;
  });
  return fileWith(
    'bakery.yaml',
    `name: bakery
rabbitmq: "3.13"
nodes: [a, b, c]
queues: [{ name: loaves, declare_on: a${queue} }]
workloads:
  - { name: till, publish: { routing_key: loaves, via: ${via}, rate: 1/s, stop: 50s, confirms: true } }
  - { name: packer, consume: { queue: loaves, via: ${via} } }
expect: { lost: 0, unconfirmed: 0, accept: idle_fault }
${rest}
`,
  );
}

async function mapFile(file: string) {
  const made: Scenario[] = [];
  const engine: Simulate = (scenario, options) => {
    made.push(scenario);
    return simulate(scenario, options);
  };
  const { passed, internal } = await runScenarios(
    'run',
    { files: [file], seeds: 1 },
    { jobs: 1, host: { ...getDefaultHost(), loadEngine: () => Promise.resolve(engine) } },
    { showsComparison: true },
  );
  const { answer, recommendations } = internal.sweep!;
  return { passed, made, answer, choice: recommendations[0]!, map: answer.length_map! };
}

test('autoheal is no all-clear because both clients sit on the isolated node', async () => {
  const { made, answer, map } = await mapFile(
    writeBakery(
      ', type: quorum',
      '[a, b, c]',
      `net_ticktime: 8s
chaos: [{ at: 5s, partition: [a], for: 30s }]
matrix: { cluster_partition_handling: [pause_minority, autoheal] }`,
    ),
  );
  expect(isCleanRow(map.rows[1]!)).toBe(true);
  expect(map.placements).toMatchObject([{ where: 'with "packer" connected to b', weakRow: 1 }]);
  expect(isCleanRow(map.placements![0]!.rows[1]!)).toBe(false);
  expect(answer).toMatchObject({ label: 'Least bad', gravity: 'unsure' });
  const moved = made.filter(({ workloads }) => workloads[1]!.via[0]!.name === 'b');
  expect(moved.length).toBeLessThan(made.length / 2);
});

const KILL_IDLE = 'chaos: [{ at: 5s, kill: c, for: 10s }]\nmatrix: { queues.loaves.type: [classic, quorum] }';

test('a draw on an idle node is decided on the busy one, and the exit code is that of the written runs', async () => {
  const file = writeBakery('', '[b, c]', KILL_IDLE);
  const { passed, choice, map } = await mapFile(file);
  expect(map.rows.map(isCleanRow)).toEqual([true, true]);
  expect({ passed, choice }).toMatchObject({ passed: true, choice: { cell: 1, losers: [0] } });
  const moved = map.placements!.find(({ where }) => where === 'on a')!;
  const [classic, quorum] = moved.rows.map(({ outage }) => outage.seconds);
  expect(classic).toBeGreaterThan(10 * quorum!);
  expect((await perform(['run', file])).out).toMatch(/^The same downtime on a:$/m);
  expect((await perform(['run', file, '--details'])).out).toContain('chaos.0.kill=[a]');
});

test('a choice that holds on a node costs the other configurations no run there', async () => {
  const { made, choice } = await mapFile(writeBakery('', 'b', KILL_IDLE.replace('kill: c', 'kill: a')));
  expect(choice).toMatchObject({ cell: 1, losers: [0] });
  const moved = made.filter(({ chaos: [row] }) => listHitNodes(row!.action).includes('c'));
  expect(new Set(moved.map(({ matrix }) => matrix['queues.loaves.type']))).toEqual(new Set(['quorum']));
});
