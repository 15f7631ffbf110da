/** Promise: events, timeline, lanes, series and lives describe the same run as the journal. */
import { describe, expect, test } from 'vitest';
import { History } from '../../../sim/analysis/facts/cluster/history.ts';
import {
  buildFaultSpans,
  buildNodeLanes,
  buildQueueLanes,
} from '../../../sim/output/report-data/lanes/lanes.ts';
import { Ledger } from '../../../sim/analysis/causes/ledger.ts';
import { haveLives, traceLives, logSteps } from '../../../sim/output/report-data/steps/lives.ts';
import { StepLog } from '../../../sim/output/report-data/steps/step-log.ts';
import { Depths } from '../../../sim/output/report-data/depths.ts';
import { Series } from '../../../sim/output/report-data/series.ts';
import { TimelineBuilder } from '../../../sim/output/report-data/key-events/timeline-builder.ts';
import { EVENTS_KEPT, Timeline } from '../../../sim/analysis/checks/timeline.ts';
import * as cluster from '../../../sim/world/records/cluster.ts';
import { confirmed, published } from '../../../sim/world/records/messages.ts';
import type { ClientId, NodeId } from '../../../sim/world/records/names.ts';
import { consumer, publisher, Script } from '../../analysis/script.ts';
import { tabulateDamage } from '../../../sim/output/report-data/outcomes/tabulate-outcomes.ts';
import { describeFates } from '../../../sim/output/report-data/format/fate-events.ts';
import { readVocabulary } from '../../../sim/output/words/vocabulary.ts';
import { listCauseSentences } from '../../../sim/output/clauses/causes/describe-causes.ts';

const workloads = [publisher('shop'), consumer('warehouse')];
const S = 1_000_000;

/** Autoheal: rabbit1 is alone from 8 s to 28 s, and is restarted at 31 s with three messages that it had confirmed. */
function autoheal(script: Script): void {
  script.write(cluster.queueDeclared, { queue: 'q', node: 'rabbit1', type: 'classic', durable: true });
  const mirror = { queue: 'q', node: 'rabbit2', by: 'rabbit2', leader: 'rabbit1' };
  script.write(cluster.mirrorAdded, mirror).write(cluster.mirrorSynchronised, mirror);
  script.journal.announce(cluster.stepLocated, { line: 12 });
  script.at(8).write(cluster.faultBegan, { fault: 1, label: 'partition: rabbit1 | rabbit2' });
  script.at(13).write(cluster.nodedown, { node: 'rabbit2', peer: 'rabbit1', reason: 'net_tick_timeout' });
  script.at(13.1).promote('q', 'rabbit2', true);
  script
    .at(14)
    .write(cluster.mirrorRemoved, { queue: 'q', node: 'rabbit2', by: 'rabbit1', leader: 'rabbit1' });
  for (const n of [1, 2, 3])
    script.publish(`shop-${n}`, 'q').store(`shop-${n}`, 'q', 'rabbit1').confirm(`shop-${n}`);
  script.at(28).write(cluster.faultEnded, { fault: 1, label: 'the partition rabbit1 | rabbit2 ends' });
  script.at(30);
  script.write(cluster.autohealWinner, {
    node: 'rabbit1',
    winner: 'rabbit2',
    losers: 'rabbit1',
    partitions: '',
  });
  script.write(cluster.nodeRestarting, { node: 'rabbit1', by: 'rabbit2' });
  script.at(30.5).endReplica('q', 'rabbit1', 'autoheal').state('rabbit1', 'stopped', 'autoheal');
  script.at(31.2).state('rabbit1', 'booting');
  for (const n of [1, 2, 3]) script.erase(`shop-${n}`, 'q', 'rabbit1');
  script.at(35).state('rabbit1', 'running').write(cluster.mirrorAdded, {
    queue: 'q',
    node: 'rabbit1',
    by: 'rabbit1',
    leader: 'rabbit2',
  });
}

describe('the timeline', () => {
  test('the timeline has the events and fields of the contract, and lost messages at the time of their loss', () => {
    const script = new Script();
    const timeline = new Timeline(script.journal);
    const ledger = new Ledger(script.journal, { workloads });
    autoheal(script);
    timeline.addMessages(ledger.close({ endUs: 40 * S, observation: null }).groups);
    const events = timeline.toJson();
    expect(events).toContainEqual({ time: 13, event: 'nodedown', node: 'rabbit2', peer: 'rabbit1' });
    expect(events).toContainEqual({
      time: 30,
      event: 'autoheal_winner',
      winner: 'rabbit2',
      losers: ['rabbit1'],
    });
    const promoted = { time: 13.1, event: 'queue_promoted', queue: 'q', node: 'rabbit2', synchronised: true };
    expect(events).toContainEqual(promoted);
    const lost = {
      time: 31.2,
      event: 'message_lost',
      id: 'shop-1',
      queue: 'q',
      hazard: 'HAZ-8',
      rule: 'PAR-26',
    };
    expect(events).toContainEqual({ ...lost, until: 31.2, count: 3 });
    expect(events.map(({ time }) => time)).toEqual(events.map(({ time }) => time).toSorted((a, b) => a - b));
  });

  test('the timeline keeps a limited number of events and counts all of them', () => {
    const script = new Script();
    const timeline = new Timeline(script.journal);
    for (let n = 0; n < EVENTS_KEPT + 10; n += 1) script.write(cluster.nodePaused, { node: 'rabbit1' });
    expect(timeline.events).toHaveLength(EVENTS_KEPT);
    expect(timeline.count('node_paused')).toBe(EVENTS_KEPT + 10);
  });
});

describe('the story', () => {
  test('the story tells the important events in order, and the cause of the loss in a sentence', () => {
    const script = new Script();
    const builder = new TimelineBuilder(script.journal, new History(script.journal));
    script.write(cluster.phase, { phase: 'workload' });
    const ledger = new Ledger(script.journal, { workloads });
    autoheal(script);
    const metrics = ledger.close({ endUs: 40 * S, observation: null });
    const { groups } = metrics;
    builder.close(40 * S);
    const lines = builder
      .lines(describeFates(tabulateDamage(metrics), readVocabulary([])))
      .map(({ sentence }) => sentence);
    expect(lines[0]).toBe('partition: rabbit1 | rabbit2');
    expect(lines).toContain('rabbit2 loses contact with rabbit1');
    expect(lines).toContain(
      'The synchronised mirror on rabbit2 is promoted to leader of "q" while rabbit1 is still leader (split-brain)',
    );
    expect(lines).toContain('the partition rabbit1 | rabbit2 ends');
    expect(lines.at(-1)).toBe('3 confirmed messages for "q" are lost (HAZ-8)');
    expect(lines).toContain('Autoheal picks rabbit2 as the winner and restarts rabbit1');
    expect(listCauseSentences(groups)).toMatchInlineSnapshot(`
      [
        "Queue "q" had a leader on each side of the partition (split-brain). Autoheal then restarted rabbit1 and discarded its side: 3 confirmed messages lost (HAZ-8, PAR-26, at 31.2 s).",
      ]
    `);
  });

  test('the story has at most fifteen lines, and keeps a promotion rather than lost connections', () => {
    const script = new Script();
    const builder = new TimelineBuilder(script.journal, new History(script.journal));
    script.write(cluster.phase, { phase: 'workload' });
    for (let n = 0; n < 40; n += 1) {
      script.at(n * 10).write(cluster.connectionLost, {
        workload: 'shop',
        node: `n${n}`,
        code: 0,
        text: '',
        client: 'shop',
      });
    }
    script.at(500).promote('q', 'rabbit2', false);
    builder.close(600 * S);
    const lines = builder.lines([]);
    expect(lines).toHaveLength(15);
    expect(lines.at(-1)?.sentence).toMatchInlineSnapshot(
      `"The unsynchronised mirror on rabbit2 is promoted to leader of "q""`,
    );
  });
});

const running = ['rabbit1', 'rabbit2'];

describe('lanes', () => {
  test('lanes show the states of a node without gaps, and two leaders exactly while both sides lead', () => {
    const script = new Script();
    const history = new History(script.journal);
    script.state('rabbit1', 'running');
    autoheal(script);
    expect(buildNodeLanes(history, running, 40 * S)[0]?.spans).toEqual([
      { fromUs: 0, toUs: 30.5 * S, state: 'running' },
      { fromUs: 30.5 * S, toUs: 31.2 * S, state: 'stopped', by: 'autoheal' },
      { fromUs: 31.2 * S, toUs: 35 * S, state: 'booting', by: 'autoheal' },
      { fromUs: 35 * S, toUs: 40 * S, state: 'running' },
    ]);
    const [lane] = buildQueueLanes(history, 40 * S);
    expect(lane?.leaders).toEqual([
      { node: 'rabbit1', fromUs: 0, toUs: 13.1 * S },
      { node: 'rabbit1', fromUs: 13.1 * S, toUs: 30.5 * S, view: ['rabbit1'] },
      { node: 'rabbit2', fromUs: 13.1 * S, toUs: 30.5 * S, view: ['rabbit2'] },
      { node: 'rabbit2', fromUs: 30.5 * S, toUs: 40 * S },
    ]);
    expect(lane?.mirrors).toContainEqual({ node: 'rabbit2', fromUs: 0, toUs: 13.1 * S, synchronised: true });
    expect(lane?.mirrors).toContainEqual({
      node: 'rabbit1',
      fromUs: 35 * S,
      toUs: 40 * S,
      synchronised: false,
    });
    // A step without a row of `chaos` is told by its label.
    const label = 'partition: rabbit1 | rabbit2';
    expect(
      buildFaultSpans(history, 40 * S, { chaos: [], rowsOfSteps: new Map(), steps: [], drawnSteps: [] }),
    ).toEqual([{ label, past: label, now: label, fromUs: 8 * S, toUs: 28 * S, line: 12 }]);
  });
});

describe('lanes of a node that flaps for hours', () => {
  test('the lane of a node that flaps for hours has at most 300 spans and no gap', () => {
    const script = new Script();
    const history = new History(script.journal);
    for (let n = 0; n < 2_000; n += 1) {
      script.at(10 * n + 1).state('rabbit1', 'paused');
      script.at(10 * n + 6).state('rabbit1', 'running');
    }
    const endUs = 20_000 * S;
    const spans = buildNodeLanes(history, running, endUs)[0]!.spans;
    expect(spans.length).toBeLessThanOrEqual(300);
    expect(spans[0]?.fromUs).toBe(0);
    expect(spans.at(-1)?.toUs).toBe(endUs);
    for (let n = 1; n < spans.length; n += 1) expect(spans[n]?.fromUs).toBe(spans[n - 1]?.toUs);
  });
});

describe('series', () => {
  test('the series of a long run has at most 600 points and keeps all publishes', () => {
    const script = new Script();
    const series = new Series(script.journal);
    for (let n = 1; n <= 3_000; n += 1)
      script
        .at(n)
        .publish(`shop-${n}`, 'q')
        .at(n + 0.25)
        .confirm(`shop-${n}`);
    const { bucketUs, points } = series.perSecond(3_001 * S);
    expect(bucketUs).toBe(8 * S);
    expect(points.length).toBeLessThanOrEqual(600);
    const total = points.reduce((sum, point) => sum + point.published * 8, 0);
    expect(total).toBe(3_000);
    const latencies = series.confirmLatency().points;
    expect(latencies.length).toBe(points.length);
    for (const { maxUs } of latencies) expect(maxUs).toBe(250_000);
  });
});

function declare(script: Script): void {
  script.write(cluster.queueDeclared, { queue: 'q', node: 'rabbit1', type: 'classic', durable: true });
}

describe('depth', () => {
  test('the depth of a queue with two leaders is the larger depth, and goes on when one leader ends', () => {
    const script = new Script();
    const depths = new Depths(script.journal, new History(script.journal));
    const depth = (node: string, ready: number) =>
      script.write(cluster.queueDepth, { queue: 'q', node, ready, unacknowledged: 0 });
    declare(script);
    depth('rabbit1', 10);
    script.at(1.5).promote('q', 'rabbit2', true);
    depth('rabbit2', 4);
    script.at(2.5).write(cluster.queueDown, { queue: 'q', node: 'rabbit1', why: 'shutdown' });
    script.at(3.5).write(cluster.queueDown, { queue: 'q', node: 'rabbit2', why: 'shutdown' });
    expect(depths.series(4 * S)[0]?.points.map(({ ready }) => ready)).toEqual([10, 10, 4, null]);
  });

  test('the depth of a queue holds until it changes, and is 0 after an empty queue has recovered', () => {
    const script = new Script();
    const depths = new Depths(script.journal, new History(script.journal));
    declare(script);
    script.write(cluster.queueDepth, { queue: 'q', node: 'rabbit1', ready: 7, unacknowledged: 0 });
    script.at(5.5).write(cluster.queueDown, { queue: 'q', node: 'rabbit1', why: 'vm_died' });
    script.at(8.5).write(cluster.queueRecovered, { queue: 'q', node: 'rabbit1', messages: 0 });
    const points = depths.series(19.5 * S)[0]?.points.map(({ timeUs, ready }) => [timeUs / S, ready]);
    expect(points).toEqual([
      [1, 7],
      [5, 7],
      [6, null],
      [8, null],
      [9, 0],
      [19.5, 0],
    ]);
  });

  test('the depth of a queue in a long run has at most 600 points, and ends with the last depth', () => {
    const script = new Script();
    const depths = new Depths(script.journal, new History(script.journal));
    declare(script);
    for (let second = 0; second < 2_000; second += 3) {
      script.at(second).write(cluster.queueDepth, {
        queue: 'q',
        node: 'rabbit1',
        ready: second % 2 === 0 ? 50 : 0,
        unacknowledged: 0,
      });
    }
    script.at(2_000).write(cluster.queueDepth, { queue: 'q', node: 'rabbit1', ready: 0, unacknowledged: 0 });
    const points = depths.series(2_400 * S)[0]!.points;
    expect(points.length).toBeLessThanOrEqual(600);
    expect(points.at(-1)).toMatchObject({ timeUs: 2_400 * S, ready: 0 });
    expect(points.at(-2)!.timeUs).toBeLessThan(2_020 * S);
    expect(points.map(({ timeUs }) => timeUs)).toEqual([...new Set(points.map(({ timeUs }) => timeUs))]);
  });
});

describe('lives', () => {
  test('a full log keeps every second message, early and late messages alike', () => {
    const { journal } = new Script();
    const log = logSteps(journal);
    const write = (from: number, to: number): void => {
      for (let sequence = from; sequence <= to; sequence += 1) {
        const fields = { workload: 0 as ClientId, message: { publisher: 1, sequence }, node: 0 as NodeId };
        journal.record(published, { ...fields, attempt: 1 });
        journal.record(confirmed, fields);
      }
    };
    write(1, 100_000);
    expect(log.isComplete).toBe(true);
    expect(log.steps.count).toBe(200_000);
    log.thin();
    write(100_001, 200_000);
    expect(log.isComplete).toBe(false);
    expect(log.oneOf).toBe(2);
    const counts = Array.from({ length: 200_001 }, (_, sequence) => log.steps.of(1, sequence).length);
    // Each kept message has all of its steps.
    expect(new Set(counts)).toEqual(new Set([0, 2]));
    const keptIn = (from: number): number => counts.slice(from, from + 100_000).filter(Boolean).length;
    expect(Math.abs(keptIn(1) - 50_000)).toBeLessThan(1_000);
    expect(Math.abs(keptIn(100_001) - 50_000)).toBeLessThan(1_000);
  });

  test('lives of lost messages are the same from the log of a run and from a second run', () => {
    const first = new Script();
    const log = logSteps(first.journal);
    const ledger = new Ledger(first.journal, { workloads });
    autoheal(first);
    ledger.close({ endUs: 40 * S, observation: null });
    const ids = ledger.interestingIds(2);
    expect(ids.map(({ id }) => id)).toEqual(['shop-1', 'shop-3']);

    const second = new Script();
    const logOfLives = new StepLog(second.journal, log.kinds, haveLives(ids));
    autoheal(second);
    expect(logOfLives.steps.count).toBeLessThan(log.steps.count);
    const lives = traceLives(ids, logOfLives, second.journal);
    expect(log.isComplete).toBe(true);
    expect(traceLives(ids, log, first.journal)).toEqual(lives);
    const [life] = lives;
    expect(life).toMatchObject({ id: 'shop-1', outcome: 'lost', confirmed: true, queue: 'q' });
    expect(life?.cause).toMatchObject({ hazard: 'HAZ-8', timeUs: 31_200_000 });
    expect(life?.steps.map(({ what }) => what)).toMatchInlineSnapshot(`
      [
        "publishes it to rabbit1",
        "routes it to "q"",
        "stores it",
        "receives a confirm from rabbit1",
        "loses it: the node discarded its copy of the queue",
      ]
    `);
    expect(life?.steps.at(-1)?.rule).toBe('MIR-23');
  });
});
