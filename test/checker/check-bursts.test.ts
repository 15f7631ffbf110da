/** Each loss and duplicate has its own time in every view, and the checker notices if it has not. */
import { expect, test } from 'vitest';
import { buildReplay } from '../../reports/replay/build-replay.ts';
import { getClusterAt } from '../../reports/replay/frame.ts';
import { checkBursts } from '../../bench/checker/check-bursts.ts';
import { RunRecording } from '../../bench/checker/recording.ts';
import { loadText } from '../simulation.ts';
import { summariseWaitCauses } from '../analysis/summarise-wait-causes.ts';

function record(lines: string) {
  const [scenario] = loadText('bursts.yaml', `name: bursts\nrabbitmq: "3.13"\nnodes: [a, b, c]\n${lines}`);
  const recording = new RunRecording(scenario!, 1, { forReport: true });
  return { recording, result: recording.run.result, report: recording.run.report!('') };
}

const PUBLISHER =
  '{ name: web, publish: { routing_key: mail, via: b, rate: 2/s, stop: 50s, confirms: true, persistent: false } }';

test('a lasting cause loses each message when it is published', () => {
  const { recording, result, report } = record(`
queues: [{ name: mail, declare_on: a, durable: false }]
workloads: [${PUBLISHER}, { name: sender, consume: { queue: mail, via: b } }]
chaos: [{ at: 10.2s, kill: a }]`);
  expect(checkBursts(recording, report)).toEqual([]);
  const { nodes } = getClusterAt(buildReplay(report), 30_200_000);
  expect(nodes.reduce((sum, { lost = 0 }) => sum + lost, 0)).toBe(40);

  const timeline = result.timeline.map((event) => ({ ...event, time: 10.1, until: 10.1 }));
  expect(checkBursts(recording, report, { ...result, timeline }).map(({ kind }) => kind)).toEqual([
    'lost before its publish',
    'bursts differ from series',
  ]);
});

test.each([
  ['lost', '{ name: mail, declare_on: a }', 'via: b, prefetch: 1, processing_time: 2s'],
  [
    'duplicated',
    '{ name: mail, arguments: { x-queue-type: quorum } }',
    'via: a, prefetch: 4, concurrency: 4, processing_time: 1s',
  ],
])('a repeated fault has a burst of %s messages for each time', (outcome, queue, consumer) => {
  const { recording, result, report } = record(`
queues: [${queue}]
workloads: [${PUBLISHER}, { name: sender, consume: { queue: mail, ${consumer} } }]
chaos: [{ at: 10.2s, kill: a, for: 1s, every: 18s, repeat: 3 }]`);
  expect(checkBursts(recording, report)).toEqual([]);
  expect(result.answer.chain?.bursts).toHaveLength(3);
  expect(report.story.filter(({ sentence }) => /burst \d of 3/.test(sentence)).length).toBeGreaterThanOrEqual(
    3,
  );

  const fates = report.flow.fates.map((fate) => ({ ...fate, timeUs: 10_200_000, untilUs: 10_200_000 }));
  const keyEvents = report.story.map((line) => ({
    ...line,
    timeUs: 0,
    sentence: line.sentence.replace(/ between.*/, ''),
  }));
  const violations = checkBursts(recording, { ...report, story: keyEvents, flow: { ...report.flow, fates } });
  expect(violations.map(({ claim }) => claim)).toEqual(
    expect.arrayContaining([`messages tab: ${outcome}`, `key events: ${outcome}`]),
  );
});

test.each([
  ['the first partition', '', 5],
  ['the partition after a restart', ', { at: 24s, kill: c, for: 1s }', 45],
])('a lasting split-brain begins with %s', (_, restart, time) => {
  const { result } = record(`
net_ticktime: 8s
cluster_partition_handling: ignore
policies: [{ name: ha, pattern: mail, definition: { ha-mode: all } }]
queues: [{ name: mail, declare_on: a }]
workloads: [${PUBLISHER}]
chaos: [{ at: 5s, partition: [c], for: 15s, every: 40s, repeat: 2 }${restart}]`);
  const split = summariseWaitCauses(result).find(
    ({ kind }) => kind === 'cluster_split' || kind === 'partitioned',
  );
  expect(split?.fault?.time).toBe(time);
});

test('a dead letter for a queue that is down is lost when it expires', () => {
  const { result } = record(`
queues:
  - { name: mail, declare_on: b, arguments: { x-message-ttl: 5000, x-dead-letter-exchange: "", x-dead-letter-routing-key: due } }
  - { name: due, declare_on: a }
workloads: [${PUBLISHER}, { name: sender, consume: { queue: due, via: b } }]
chaos: [{ at: 10.2s, kill: a, for: 10s }]`);
  expect(new Set(result.series.lost.map(({ count }) => count))).toEqual(new Set([1]));
});

test('a duplicate has the time of its second delivery, however long its handler takes', () => {
  const { recording, result, report } = record(`
queues: [{ name: mail, declare_on: b }]
workloads:
  - { name: web, publish: { routing_key: mail, via: b, messages: 1 } }
  - { name: sender, consume: { queue: mail, via: [a, b], processing_time: 8s } }
chaos: [{ at: 2s, kill: a }]`);
  expect(result.series.duplicated).toHaveLength(1);
  expect(result.work.series.repeated).toEqual(result.series.duplicated);
  const cells = report.timelines.cells.map((cell) =>
    cell.kind === 'duplicated' ? { ...cell, atUs: cell.atUs + 8_000_000 } : cell,
  );
  expect(checkBursts(recording, { ...report, timelines: { ...report.timelines, cells } })).toMatchObject([
    { claim: 'lane: duplicated' },
  ]);
});
