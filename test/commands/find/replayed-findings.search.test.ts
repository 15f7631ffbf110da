// Promise: `find` keeps no account of its own. Each finding is a problem of the run that `run` makes of its faults.
import { expect, test } from 'vitest';
import { dependsOnTraffic } from '../../../sim/analysis/result/problems.ts';
import { reread } from '../../../sim/fixes/edits/reread.ts';
import { simulate } from '../../simulation.ts';
import { clusterWith, findIn, quorumQueue } from './find-in.ts';

const deadLetters = `{ name: dead, declare_on: rabbit2 },
  { name: orders, arguments: { x-queue-type: quorum, x-dead-letter-exchange: "", x-dead-letter-routing-key: dead } }`;
const mirrors = 'policies: [{ name: ha, pattern: "", definition: { ha-mode: all } }]';

/** Every third experiment is enough to meet each sort of fault. */
const memory = { isMine: (nth: number) => nth % 3 === 0, recall: () => undefined, keep: () => undefined };

test.each([
  ['a classic queue', clusterWith({ queues: '{ name: orders, declare_on: rabbit2 }' }), ['lost', 'wait']],
  ['no confirms', clusterWith({ queues: quorumQueue, publish: 'confirms: false' }), ['lost']],
  [
    'dead letters',
    clusterWith({ queues: deadLetters }).replace('consume: {', 'consume: { fail: 20%,'),
    ['lost', 'parked'],
  ],
  [
    'ignored partitions',
    clusterWith({ queues: '{ name: orders }', more: mirrors }).replace('pause_minority', 'ignore'),
    ['partitioned', 'not_recovered', 'duplicates'],
  ],
])('with %s, each finding has the key and size of a problem in its replayed run', (_, text, kinds) => {
  const { stage, findings } = findIn(text, 60, { maxOutage: 5, duplicates: true, memory });
  expect(findings.map(({ problem }) => problem.kind)).toEqual(expect.arrayContaining(kinds));
  for (const { problem, placed } of findings) {
    const { problems } = simulate(
      reread(stage.scenario, stage.changesFor(placed, placed.length === 0 ? 25_000_000 : 0)),
    );
    const replayed = problems.find(({ key }) => key === problem.inRun!.key);
    expect(replayed?.size).toBe(problem.inRun!.size);
    if (replayed!.kind === problem.kind && dependsOnTraffic(replayed!.kind))
      expect(problem.messages).toBeGreaterThan(0);
  }
});
