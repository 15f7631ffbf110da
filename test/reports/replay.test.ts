/** The replay of a run: pictures that depend on the time alone, and that count what the report counts. */
import { describe, expect, test } from 'vitest';
import { findEntryAt, type Replay } from '../../reports/replay/replay.ts';
import { buildReplay } from '../../reports/replay/build-replay.ts';
import { drawFrame } from '../../reports/replay/frame.ts';
import { drawAnimation } from '../../bench/docs/animation.ts';
import { inlineColours } from '../../reports/picture/colours.ts';
import { drawPictureFile } from '../../reports/picture/picture-of-report.ts';
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';
import { loadText, simulate } from '../simulation.ts';
import { HOSTILE, reportWithText } from './variants.ts';

const SPLIT = `name: split
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
cluster_partition_handling: autoheal
policies: [{ name: ha, pattern: "^ha", definition: { ha-mode: all, ha-sync-mode: automatic } }]
queues: [{ name: ha.q, durable: true, declare_on: rabbit1 }]
workloads:
  - { name: left, publish: { routing_key: ha.q, via: rabbit1, rate: 20/s, stop: 40s, confirms: true } }
  - { name: right, count: 3, publish: { routing_key: ha.q, via: rabbit2, rate: 5/s, stop: 40s, confirms: true } }
chaos: [{ at: 5s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 20s }]
settle: 10s
`;

function simulateReport(text: string): RunReport {
  const [scenario] = loadText('replay.yaml', text);
  return simulate(scenario!, { seed: 1, forReport: true }).report!('');
}

const WIDTH = 600;
const findNode = (replay: Replay, name: string) => replay.nodes.find((node) => node.name === name)!;

describe('pictures of a split brain with autoheal', () => {
  const report = simulateReport(SPLIT);
  const replay = buildReplay(report);
  const lost = report.result.messages.confirmed_lost;

  test('the picture of a split brain shows the same loss as the report, on the right node', () => {
    expect(lost).toBeGreaterThan(100);
    expect(findNode(replay, 'rabbit1').losses.map(({ messages }) => messages)).toEqual([lost]);
    expect(findNode(replay, 'rabbit2').losses).toEqual([]);
    const [, before, toBeLost] = findEntryAt(
      findNode(replay, 'rabbit1').pile,
      findNode(replay, 'rabbit1').losses[0]!.atUs - 2,
    )!;
    expect(toBeLost).toBe(lost);
    expect(before).toBeGreaterThanOrEqual(lost);
  });

  test('the pictures of a split brain show the partition, two leaders, and the loss', () => {
    expect(replay.stills.map(({ name }) => name)).toEqual(['Before', 'Partition', 'After']);
    const [before, split, after] = replay.stills.map(({ atUs }) => drawFrame(replay, atUs, WIDTH));
    expect(before!.match(/>leader</g)).toHaveLength(1);
    expect(split!.match(/>leader</g)).toHaveLength(2);
    expect(split).toContain('>partition<');
    expect(after).toContain(`>${lost} lost<`);
    expect(replay.captions.map(([, words]) => words).join()).toMatch(new RegExp(`${lost} [^:]*are lost`));
  });

  test('a frame of the replay is the same for the same moment, and the loss has more than a second', () => {
    const { atUs } = replay.stills.at(-1)!;
    expect(drawFrame(replay, atUs, WIDTH)).toBe(drawFrame(buildReplay(report), atUs, WIDTH));
    const fall = replay.parts.at(-1)!;
    expect(fall.toUs - fall.fromUs).toBeLessThan(1_000_001);
    expect(fall.seconds).toBeGreaterThan(1);
  });

  test('exported pictures contain no CSS variables', () => {
    const svg = drawPictureFile(report);
    expect(svg).not.toContain('var(');
    const moving = inlineColours(drawAnimation(replay, report.result.answer));
    expect(moving).not.toContain('var(');
    expect(moving).toContain('prefers-reduced-motion');
    expect(moving.length).toBeLessThan(700_000);
  });
});

test('the picture of a queue without a majority shows the lost quorum, and no loss', () => {
  const report = simulateReport(`name: still
rabbitmq: "4.3"
nodes: [a, b, c]
queues: [{ name: q, declare_on: a, arguments: { x-queue-type: quorum } }]
workloads: [{ name: shop, publish: { routing_key: q, via: c, rate: 10/s, stop: 30s, confirms: true } }]
chaos: [{ at: 10s, kill: a }, { at: 10s, kill: b }]
settle: 5s
`);
  const replay = buildReplay(report);
  const now = drawFrame(replay, replay.stills.at(-1)!.atUs, WIDTH);
  expect(now).toContain('>no quorum<');
  expect(now).not.toContain('>leader<');
  expect(now).not.toContain(' lost<');
  expect(now).toContain('>stalled<');
});

test('nodes with the same fate share one box of the picture', () => {
  const nodes = Array.from({ length: 9 }, (_, nth) => `n${nth}`);
  const replay = buildReplay(
    simulateReport(`name: many
rabbitmq: "4.3"
nodes: [${nodes.join(', ')}]
queues: [{ name: q, declare_on: n0, arguments: { x-queue-type: quorum } }]
workloads: [{ name: shop, publish: { routing_key: q, via: n0, rate: 10/s, stop: 20s, confirms: true } }]
chaos: [{ at: 5s, partition: [[n7, n8], [${nodes.slice(0, 7).join(', ')}]], for: 10s }]
settle: 5s
`),
  );
  expect(replay.nodes.map(({ name, side }) => `${side} ${name}`)).toEqual(['0 2 nodes', '1 n0', '1 6 nodes']);
});

test('hostile names are text in each picture', () => {
  const report = reportWithText(HOSTILE);
  const replay = buildReplay(report);
  const drawn = [drawPictureFile(report), drawAnimation(replay, report.result.answer)];
  for (const svg of drawn) {
    expect(svg).not.toMatch(/<script|<img|<\/title/);
    expect(svg).toContain('&lt;script&gt;');
  }
});
