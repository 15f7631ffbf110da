/**
 * Promise: in a split brain each leader has its own mirrors. If one side drops a mirror, the mirror continues on the
 * other side.
 */
import { describe, expect, test } from 'vitest';
import { History } from '../../../sim/analysis/facts/cluster/history.ts';
import { buildQueueLanes } from '../../../sim/output/report-data/lanes/lanes.ts';
import * as cluster from '../../../sim/world/records/cluster.ts';
import { Script } from '../../analysis/script.ts';
import { mirrorChanged, mirrorEnded } from '../../../sim/world/records/announcements.ts';

const S = 1_000_000;

/** rabbit1 leads, and rabbit2 and rabbit3 are synchronised mirrors. */
function three(): { script: Script; history: History } {
  const script = new Script();
  const history = new History(script.journal);
  script.write(cluster.queueDeclared, { queue: 'q', node: 'rabbit1', type: 'classic', durable: true });
  for (const node of ['rabbit2', 'rabbit3']) {
    const mirror = { queue: 'q', node, by: node, leader: 'rabbit1' };
    script.write(cluster.mirrorAdded, mirror).write(cluster.mirrorSynchronised, mirror);
  }
  return { script, history };
}

/** Cuts rabbit1 off: the other side promotes rabbit3, and rabbit1 drops both mirrors. */
function split(script: Script): void {
  const listed = 'rabbit2 rabbit3';
  script.at(10).promote('q', 'rabbit3', true, 'failure', { listed, mirrors: 'rabbit2' });
  script.write(mirrorChanged, {
    explains: 1,
    state: 'synchronised',
    queue: 'q',
    node: 'rabbit2',
    leader: 'rabbit3',
  });
  for (const node of ['rabbit2', 'rabbit3']) {
    script.at(11).write(cluster.mirrorRemoved, { queue: 'q', node, by: 'rabbit1', leader: 'rabbit1' });
  }
}

describe('a split brain', () => {
  test('a mirror in a split brain stays with the leader that it follows, although the other leader drops it', () => {
    const { script, history } = three();
    split(script);
    const [lane] = buildQueueLanes(history, 20 * S);
    expect(lane?.mirrors).toEqual([
      { node: 'rabbit2', fromUs: 0, toUs: 10 * S, synchronised: true },
      { node: 'rabbit3', fromUs: 0, toUs: 10 * S, synchronised: true },
      { node: 'rabbit2', fromUs: 10 * S, toUs: 20 * S, synchronised: true, leader: 'rabbit3' },
    ]);
    expect(lane?.leaders).toEqual([
      { node: 'rabbit1', fromUs: 0, toUs: 10 * S },
      { node: 'rabbit1', fromUs: 10 * S, toUs: 20 * S, view: ['rabbit1'] },
      { node: 'rabbit3', fromUs: 10 * S, toUs: 20 * S, view: ['rabbit3', 'rabbit2'] },
    ]);
  });

  test('a split brain is over when one leader ends; the mirrors of the other leader stay', () => {
    const { script, history } = three();
    split(script);
    script.at(15).write(cluster.queueDown, { queue: 'q', node: 'rabbit1', why: 'shutdown' });
    const [lane] = buildQueueLanes(history, 20 * S);
    expect(lane?.leaders.at(-1)).toEqual({ node: 'rabbit3', fromUs: 15 * S, toUs: 20 * S });
    expect(lane?.mirrors.at(-1)).toEqual({
      node: 'rabbit2',
      fromUs: 15 * S,
      toUs: 20 * S,
      synchronised: true,
    });
    expect(lane?.states.every(({ state }) => state === 'running')).toBe(true);
  });

  test('mirrors that are cut off have no gap before one of them is promoted', () => {
    const { script, history } = three();
    for (const node of ['rabbit2', 'rabbit3']) {
      const removal = { queue: 'q', node, why: 'failure', by: 'rabbit1', leader: 'rabbit1' };
      script.at(9).write(cluster.mirrorRemoved, removal);
    }
    split(script);
    expect(
      buildQueueLanes(history, 20 * S)[0]?.mirrors.map(({ node, fromUs, toUs }) => [node, fromUs, toUs]),
    ).toEqual([
      ['rabbit2', 0, 10 * S],
      ['rabbit3', 0, 10 * S],
      ['rabbit2', 10 * S, 20 * S],
    ]);
  });

  test('a mirror ends with its process, and not when its leader drops it', () => {
    const { script, history } = three();
    split(script);
    const removal = { queue: 'q', node: 'rabbit2', by: 'rabbit3', leader: 'rabbit3' };
    script.at(14).write(cluster.mirrorRemoved, removal);
    script.at(15).write(mirrorEnded, { queue: 'q', node: 'rabbit2', explains: 1 });
    script.at(15).write(cluster.replicaEnded, { queue: 'q', node: 'rabbit2', kind: 'dropped' });
    expect(buildQueueLanes(history, 20 * S)[0]?.mirrors.at(-1)).toMatchObject({
      node: 'rabbit2',
      toUs: 15 * S,
    });
  });
});

describe('a dead leader', () => {
  test('the mirrors of a dead leader stay, and one of them is promoted', () => {
    const { script, history } = three();
    script.at(10).state('rabbit1', 'down', 'killed');
    script.at(12).promote('q', 'rabbit3', true);
    const [lane] = buildQueueLanes(history, 20 * S);
    expect(lane?.mirrors.map(({ node, toUs }) => [node, toUs])).toEqual([
      ['rabbit2', 20 * S],
      ['rabbit3', 12 * S],
    ]);
    expect(lane?.leaders).toEqual([
      { node: 'rabbit1', fromUs: 0, toUs: 10 * S },
      { node: 'rabbit3', fromUs: 12 * S, toUs: 20 * S },
    ]);
  });

  test('a mirror of a dead leader ends if it may not be promoted, and the other mirror stays', () => {
    const { script, history } = three();
    script.at(10).state('rabbit1', 'down', 'killed');
    const refused = { queue: 'q', node: 'rabbit2', kind: 'not_synchronised' };
    script.at(11).write(cluster.replicaEnded, refused);
    const open = buildQueueLanes(history, 20 * S)[0]?.mirrors.filter(({ toUs }) => toUs === 20 * S);
    expect(open?.map(({ node }) => node)).toEqual(['rabbit3']);
  });
});
