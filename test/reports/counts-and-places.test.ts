/** Promise: an answer and its page name only the counts, places and states that the journal shows. */
import { describe, expect, test } from 'vitest';
import { listAffectedMessages } from '../../reports/replay/affected.ts';
import { buildReplay } from '../../reports/replay/build-replay.ts';
import { getClusterAt } from '../../reports/replay/frame.ts';
import { sumCells } from '../../reports/views/bursts.ts';
import { buildChartData } from '../../reports/views/chart-data.ts';
import { filterChartData } from '../../reports/views/filter.ts';
import { splitLoss } from '../../sim/output/words/delivery-counts.ts';
import { checkObservedCounts } from '../../bench/laws/observed-counts.ts';
import { AnswerTrial } from '../../bench/laws/trial.ts';
import { checkWitnessed } from '../../bench/laws/witnessed.ts';

const createTrial = (text: string): AnswerTrial =>
  new AnswerTrial(`name: shop\nrabbitmq: "3.13"\nnet_ticktime: 4s\nsettle: 20s\n${text}`);

/** The report of a run that keeps both laws. */
function simulateLawful(text: string) {
  const trial = createTrial(text);
  expect([...checkObservedCounts(trial), ...checkWitnessed(trial)!]).toEqual([]);
  return trial.report;
}

const MIRRORED =
  'policies: [{ name: ha, pattern: ".*", definition: { ha-mode: all, ha-sync-mode: automatic } }]';
const FAN_OUT = `nodes: [a, b, c]
exchanges: [{ name: sales, type: fanout }]
bindings: [{ source: sales, destination: bills }, { source: sales, destination: stock }]`;

describe('with fan-out', () => {
  const autoheal = `${FAN_OUT}
${MIRRORED}
cluster_partition_handling: autoheal
queues: [{ name: bills, declare_on: a }, { name: stock, declare_on: c }]
workloads:
  - { name: till, publish: { exchange: sales, via: c, rate: 2/s, stop: 35s, confirms: true } }
  - { name: biller, count: 3, consume: { queue: bills, via: a } }
  - { name: picker, consume: { queue: stock, via: c } }
chaos: [{ at: 2s, partition: [c], for: 20s }]`;
  const killHome = (stock: string) => `${FAN_OUT}
queues: [{ name: bills, declare_on: a }, { name: stock, ${stock} }]
workloads:
  - { name: till, publish: { exchange: sales, via: b, rate: 10/s, messages: 8, confirms: true, persistent: false } }
  - { name: biller, consume: { queue: bills, via: b, start: 15s } }
  - { name: picker, consume: { queue: stock, via: b, start: 15s } }
chaos: [{ at: 3s, kill: a, for: 1s }]`;

  test('what one subscriber lost has its node, its cause and a key event', () => {
    const report = simulateLawful(autoheal);
    const { timelines, result } = report;
    const losses = listAffectedMessages(report).filter(({ outcome }) => outcome === 'lost');
    expect(losses).toMatchObject([{ node: 'c', isInFlight: false, messages: result.scorecard.lost }]);
    expect(timelines.causes[losses[0]!.cells[0]!.cause]!.hazard).toBe('HAZ-8');
    expect(report.story.map(({ because }) => because?.hazard)).toContain('HAZ-8');
    expect(sumCells(timelines.cells.filter(({ kind }) => kind === 'never sent'))).toBe(
      result.scorecard.refused,
    );
    expect(result.work.refused).toBeGreaterThan(result.scorecard.refused);
  });

  test('the laws notice a loss on another node, and a lane that counts twice', () => {
    const trial = createTrial(autoheal);
    for (const cell of trial.report.timelines.cells)
      Object.assign(
        cell,
        cell.place ? { place: { node: 'a', isInFlight: true } } : { count: 2 * cell.count },
      );
    expect([...checkObservedCounts(trial), ...checkWitnessed(trial)!].map(({ kind }) => kind)).toEqual(
      expect.arrayContaining([
        'false place: sent through',
        'two numbers: never sent in the lanes of the page',
      ]),
    );
  });

  test('what the other queue dropped never reached a consumer', () => {
    const { result } = simulateLawful(killHome('declare_on: b, arguments: { x-max-length: 1 }'));
    expect(splitLoss(result)).toEqual({ delivered: 1, undelivered: 7 });
  });

  test('what both queues lost counts once, and shows under each', () => {
    const data = buildChartData(simulateLawful(killHome('declare_on: a')));
    const count = (queue: string) => sumCells(filterChartData(data, { queue, client: '' }).timelines.cells);
    expect(['', 'bills', 'stock'].map(count)).toEqual([8, 8, 8]);
  });
});

test('a node is drawn as pausing until it has stopped', () => {
  const report = simulateLawful(`nodes: [a, b, c]
${MIRRORED}
cluster_partition_handling: pause_minority
queues: [{ name: bills, declare_on: a }]
chaos: [{ at: 2s, partition: [a], for: 30s }]`);
  const { nodes } = getClusterAt(buildReplay(report), report.stops![0]!.fromUs);
  expect(nodes.find(({ name }) => name === 'a')!.badges).toMatchObject([{ text: 'pausing' }]);
});

test('a consumer that fails after the delivery limit dropped its message does not make it lost', () => {
  const { result } = simulateLawful(`nodes: [a, b, c]
queues: [{ name: bills, type: quorum, declare_on: a, arguments: { x-delivery-limit: 2 } }]
workloads:
  - { name: till, publish: { routing_key: bills, via: a, rate: 5/s, messages: 1, confirms: true } }
  - { name: slow, consume: { queue: bills, via: c, processing_time: 15s, poison: 100%, requeue: true } }
  - { name: quick, consume: { queue: bills, via: a, start: 2s, poison: 100%, requeue: true } }
chaos: [{ at: 3s, partition: [c], for: 20s }]`);
  expect(result.scorecard).toMatchObject({ lost: 0, dropped: 1 });
});

test('the mirror that stops with its leader in a split-brain is not the cause of a loss', () => {
  const { result } = simulateLawful(`nodes: [a, b, c]
policies: [{ name: ha, pattern: bills, definition: { ha-mode: exactly, ha-params: 2 } }]
queues: [{ name: bills, declare_on: a }]
workloads: [{ name: till, publish: { routing_key: bills, via: b, rate: 2/s, stop: 25s, confirms: true } }]
chaos: [{ at: 2s, partition: [a], for: 40s }, { at: 30s, rabbitmqctl: stop_app, on: b }, { at: 35s, rabbitmqctl: stop_app, on: c }]`);
  expect(result.causes.map(({ hazard }) => hazard)).toEqual(['HAZ-10']);
});

test('parked messages are shown on the consumer that parked them', () => {
  const { timelines } = simulateLawful(`nodes: [a]
queues: [{ name: bills }]
workloads:
  - { name: till, publish: { routing_key: bills, rate: 5/s, messages: 1 } }
  - { name: biller, consume: { queue: bills, poison: 100%, error_queue: failed } }`);
  expect(timelines.cells).toMatchObject([{ kind: 'parked', client: 'biller' }]);
});

describe('unroutable messages', () => {
  const createShop = (keys: string, rest: string, type = 'classic') => `nodes: [a]
queues: [{ name: bills, type: ${type} }]
bindings: [{ source: sales, destination: bills, routing_key: paid }]
workloads:
  - { name: till, publish: { exchange: sales, routing_key: [${keys}], rate: 2/s, stop: 6s } }
  - { name: biller, consume: { queue: bills } }
${rest}`;

  test.each([
    [', { name: rest, type: direct }', 'is of type direct, and has no binding for that key'],
    ['', 'is not declared'],
  ])('name the alternate exchange that missed them too%s', (alternate, problem) => {
    const exchanges = `exchanges: [{ name: sales, type: topic, arguments: { alternate-exchange: rest } }${alternate}]`;
    expect(simulateLawful(createShop('paid, void', exchanges)).result.answer.why).toContain(
      `"rest" ${problem}`,
    );
  });

  test.each(['classic', 'quorum'])('of a deleted %s queue are lost, whoever else subscribes', (type) => {
    for (const idler of ['', '  - { name: idler, consume: { queue: own, declare: { exclusive: true } } }']) {
      const rest = `${idler}
exchanges: [{ name: sales, type: topic }]
chaos: [{ at: 1s, rabbitmqctl: delete_queue bills, on: a }]`;
      const { scorecard } = simulateLawful(createShop('paid', rest, type)).result;
      expect(scorecard.lost).toBeGreaterThan(0);
      expect(scorecard).toMatchObject({ unroutable: 0, dropped: 0 });
    }
  });
});
