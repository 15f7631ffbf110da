/** Promise: the timeline shows which node detected a fault and what followed: each event once, in at most 15 lines. */
import { describe, expect, test } from 'vitest';
import { History } from '../../../sim/analysis/facts/cluster/history.ts';
import { TimelineBuilder } from '../../../sim/output/report-data/key-events/timeline-builder.ts';
import * as cluster from '../../../sim/world/records/cluster.ts';
import { Script } from '../../analysis/script.ts';

const S = 1_000_000;

/** The timeline of the journal written by `write`, up to 100 s. */
function timeline(write: (script: Script, builder: TimelineBuilder) => void): string[] {
  const script = new Script();
  const builder = new TimelineBuilder(script.journal, new History(script.journal));
  script.write(cluster.queueDeclared, { queue: 'q', node: 'rabbit1', type: 'classic', durable: true });
  script.write(cluster.phase, { phase: 'workload' });
  write(script, builder);
  builder.close(100 * S);
  return builder.lines([]).map(({ timeUs, sentence }) => `${timeUs / S} ${sentence}`);
}

describe('the story', () => {
  test('the timeline omits cluster formation', () => {
    const script = new Script();
    const builder = new TimelineBuilder(script.journal, new History(script.journal));
    script.write(cluster.nodeStarted, { node: 'rabbit1' });
    builder.close(S);
    expect(builder.lines([])).toEqual([]);
  });

  test('a kill is one line in the story, without the death of the node and the short gap of its queue', () => {
    const lines = timeline((script) => {
      script.at(5).write(cluster.faultBegan, { fault: 1, label: 'kill rabbit1' });
      script.write(cluster.nodeKilled, { node: 'rabbit1' });
      script.write(cluster.queueDown, { queue: 'q', node: 'rabbit1', why: 'vm_died' });
      script.write(cluster.faultEnded, { fault: 1, label: '' });
      script.at(5.1).promote('q', 'rabbit2', true);
      script.write(cluster.queueUp, { queue: 'q', node: 'rabbit2' });
    });
    expect(lines).toMatchInlineSnapshot(`
      [
        "5 kill rabbit1",
        "5.1 The synchronised mirror on rabbit2 is promoted to leader of "q"",
      ]
    `);
  });

  test('queues that get a member on the same node at the same time are one line', () => {
    const lines = timeline((script) => {
      for (const queue of ['q', 'r']) script.at(5).write(cluster.memberAdded, { queue, node: 'rabbit4' });
      script.at(9).write(cluster.memberRemoved, { queue: 'q', node: 'rabbit1' });
    });
    expect(lines).toMatchInlineSnapshot(`
      [
        "5 Queues "q" and "r" gain a replica on rabbit4",
        "9 Queue "q" drops a replica on rabbit1",
      ]
    `);
  });

  test('a heal and the partition that ends by it are one line', () => {
    const lines = timeline((script) => {
      script.at(9).write(cluster.faultBegan, { fault: 2, label: 'heal every link' });
      script.write(cluster.faultEnded, { fault: 1, label: 'the partition a | b ends' });
      script.write(cluster.faultEnded, { fault: 2, label: '' });
    });
    expect(lines).toEqual(['9 heal every link; the partition a | b ends']);
  });

  test('the timeline shows which peers each side of a partition loses', () => {
    const lines = timeline((script) => {
      const pairs = ['rabbit3 rabbit1', 'rabbit1 rabbit3', 'rabbit2 rabbit1', 'rabbit1 rabbit2'];
      for (const [index, pair] of pairs.entries()) {
        const [node, peer] = pair.split(' ') as [string, string];
        script.at(20 + index / 10).write(cluster.nodedown, { node, peer, reason: 'net_tick_timeout' });
      }
    });
    expect(lines).toEqual([
      '20 rabbit2 and rabbit3 lose contact with rabbit1',
      '20.1 rabbit1 loses contact with rabbit2 and rabbit3',
    ]);
  });

  test('the timeline shows a promotion beside a running leader as a split brain', () => {
    expect(timeline((script) => script.at(5).promote('q', 'rabbit2', true))).toMatchInlineSnapshot(`
      [
        "5 The synchronised mirror on rabbit2 is promoted to leader of "q" while rabbit1 is still leader (split-brain)",
      ]
    `);
    expect(timeline((script) => script.at(4).state('rabbit1', 'frozen').at(5).promote('q', 'rabbit2', false)))
      .toMatchInlineSnapshot(`
      [
        "5 The unsynchronised mirror on rabbit2 is promoted to leader of "q" while the previous leader on rabbit1 is frozen",
      ]
    `);
  });

  test('the timeline shows how long a queue had no leader', () => {
    const lines = timeline((script) => {
      script.at(5).write(cluster.queueDown, { queue: 'q', node: 'rabbit1', why: 'vm_died' });
      script.at(12).write(cluster.queueRecovered, { queue: 'q', node: 'rabbit1' });
      script.at(30).write(cluster.queueDown, { queue: 'q', node: 'rabbit1', why: 'vm_died' });
    });
    expect(lines).toMatchInlineSnapshot(`
      [
        "5 Queue "q" is unavailable for 7 s",
        "30 Queue "q" is unavailable until the end of the run",
      ]
    `);
  });

  test('the timeline shows how long a publisher got no confirm', () => {
    const lines = timeline((_, builder) => {
      const wait = { clients: ['shop'], awaited: 'confirm' } as const;
      builder.addConfirmWait({ ...wait, fromUs: 1.1 * S, untilUs: 7.5 * S, end: 'recovered' });
      builder.addConfirmWait({ ...wait, fromUs: 50 * S, untilUs: 100 * S, end: 'cut_short' });
    });
    expect(lines).toEqual([
      '1.1 Publisher "shop" receives no confirms for 6.4 s',
      '50 Publisher "shop" receives no further confirms',
    ]);
  });

  test('the timeline shows the error of a command that fails, and no command that works', () => {
    const lines = timeline((script) => {
      script
        .at(1)
        .write(cluster.operator, { command: 'stop_app', on: 'rabbit1', exit: 0, output: 'Stopping' });
      const output = 'Clustering node\nError:  unable to connect. See below\nmore';
      script.at(3).write(cluster.operator, { command: 'join_cluster a', on: 'rabbit1', exit: 69, output });
    });
    expect(lines).toMatchInlineSnapshot(`
      [
        "3 Command "join_cluster a" on rabbit1 fails with exit code 69: unable to connect",
      ]
    `);
  });

  test('a repeated event is one line with its number', () => {
    const lines = timeline((script) => {
      for (let n = 1; n <= 8; n += 1) {
        script.at(n * 10).write(cluster.faultBegan, { fault: n, label: 'cut the link' });
      }
    });
    expect(lines).toEqual(['10 cut the link (8 times, last at 1:20)']);
  });
});

test('the story keeps a line for each fault, and sums up many promotions', () => {
  const lines = timeline((script) => {
    script.at(5).write(cluster.faultBegan, { fault: 1, label: 'first fault' });
    for (let nth = 0; nth < 40; nth += 1) script.at(10 + nth).promote(`q${nth}`, `rabbit${nth}`, true);
    script.at(80).write(cluster.faultBegan, { fault: 2, label: 'last fault' });
  });
  expect(lines).toEqual([
    '5 first fault',
    '10 16 queues get new leaders (the last at 0:25)',
    '26 16 queues get new leaders (the last at 0:41)',
    '42 8 queues get new leaders (the last at 0:49)',
    '80 last fault',
  ]);
});
