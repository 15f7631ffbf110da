import { describe, expect, test } from 'vitest';
import { measureWait } from '../../../../sim/analysis/result/waits.ts';
import { listWaits } from '../../list-waits.ts';
import { run } from '../jobs/run-jobs.ts';

describe('a publisher with a message every 20 s', () => {
  const publish = (step: string, keys = 'confirms: true') =>
    run(`nodes: [oak]
queues: [{ name: mails }]
proxies: [{ name: lb }]
workloads: [{ name: web, publish: { routing_key: mails, via: lb, rate: 3/min, stop: 130s, ${keys} } }]
chaos: [{ ${step} }]`);

  test.each([
    ['does not wait between its turns', 'at: 45s, kill: lb, for: 5s', undefined, 0],
    ['waits from its turn until the confirm', 'at: 45s, freeze: oak, for: 22s', undefined, 7],
    ['waits from a skipped turn until it is back', 'at: 55s, kill: lb, for: 10s', undefined, 5],
    ['waits through several skipped turns', 'at: 55s, kill: lb, for: 50s', undefined, 45],
    ['does so without confirms, too', 'at: 55s, kill: lb, for: 50s', 'confirms: false', 45],
    ['waits for what is in its outbox', 'at: 55s, kill: lb, for: 10s', 'confirms: true, buffer: outbox', 5],
    ['is back after its last turn', 'at: 118s, kill: lb, for: 5s', undefined, 3],
  ])('%s', (_, step, keys, seconds) => {
    const { outage } = publish(step, keys).scorecard;
    expect(outage).toEqual({ seconds: expect.closeTo(seconds, 0), end: 'recovered' });
  });

  test('waits for ever from its first missed turn', () => {
    const { scorecard, waits } = publish('at: 45s, kill: lb');
    expect(scorecard.outage.end).toBe('never');
    expect(listWaits({ waits }, 'confirm')).toMatchObject([{ from: 60, end: 'cut_short' }]);
  });

  test('keeps the gap between its confirms as a metric', () => {
    const { availability } = publish('at: 55s, kill: lb, for: 10s');
    expect(availability.longest_without_confirm).toBeCloseTo(40, 1);
  });
});

describe('a caller without a rate', () => {
  const call = (rest: string) =>
    run(`nodes: [oak]
queues: [{ name: prices }]
workloads:
  - { name: till, rpc: { queue: prices, messages: 7 } }
${rest}`).scorecard;

  test('never makes its other calls if nobody answers the first', () => {
    expect(call('')).toMatchObject({ parked: 1, refused: 6, outage: { end: 'never' } });
  });

  test('owes no call while a slow server is at work', () => {
    const server = '  - { name: desk, rpc: { role: server, queue: prices, processing_time: 30s } }';
    expect(call(`${server}\nsettle: 50s`)).toMatchObject({ refused: 0, outage: { end: 'recovered' } });
  });
});

test.each([
  ['after the leader has sent its last batch', 60],
  ['for longer than a run waits for anything else', 1_300],
])('a run goes on while a mirror synchronises %s', (_, messages) => {
  const { work, unsettled } = run(
    `nodes: [oak, ash]
net_ticktime: 1h
links: [{ between: [oak, ash], bandwidth: 1Mbit }]
queues: [{ name: scans, declare_on: oak }]
workloads:
  - { name: scanner, publish: { routing_key: scans, via: oak, messages: ${messages}, body: 100kB, confirms: true } }
  - { name: ocr, consume: { queue: scans, via: oak, start: 12s, prefetch: 50 } }
chaos:
  - at: 10s
    rabbitmqctl: set_policy ha scans '{"ha-mode":"all","ha-sync-mode":"automatic"}'`,
    '3.13',
  );
  expect(work.processed_once).toBe(messages);
  expect(unsettled).toBeUndefined();
});

describe('a consumer with slow handlers', () => {
  const measureWaits = (keys: string, rest = 'chaos: [{ at: 5s, freeze: oak, for: 45s }]') => {
    const { scorecard, lanes } = run(`nodes: [oak]
queues: [{ name: films }]
workloads:
  - { name: studio, publish: { routing_key: films, messages: 8, confirms: true } }
  - { name: cutter, consume: { queue: films, processing_time: 20s, ${keys} } }
${rest}`);
    const waits = lanes!.traffic.slice(1).map(({ wait }) => Math.round(measureWait(wait)));
    expect(Math.round(scorecard.outage.seconds)).toBe(Math.max(...waits));
    return waits;
  };

  test.each([
    ['prefetch: 1', 30],
    ['prefetch: 2', 10],
    ['prefetch: 3', 0],
    ['prefetch: 2, concurrency: 2', 30],
    ['prefetch: 2, concurrency: 5', 30],
    ['prefetch: 3, concurrency: 2', 30],
    ['prefetch: 2, channels: 2', 10],
  ])('and %s waits for a frozen node once a handler is free', (keys, seconds) => {
    expect(measureWaits(keys)).toEqual([seconds]);
  });

  test('that block its heartbeats only waits to reconnect', () => {
    expect(measureWaits('prefetch: 1, client: pika, heartbeat: 4s, reconnect: 3s', 'settle: 80s')).toEqual([
      3,
    ]);
  });

  test.each([
    ['restart_client: cutter, grace: 0s, downtime: 40s', 40],
    ['freeze_client: cutter, for: 40s', 40],
  ])('is not busy through %s', (step, seconds) => {
    expect(measureWaits('prefetch: 1', `chaos: [{ at: 5s, ${step} }]`)).toEqual([seconds]);
  });

  test('does not share the wait of a quicker one, which begins with its own last start', () => {
    const rest = `  - { name: helper, consume: { queue: films, prefetch: 1, processing_time: 10s } }
chaos: [{ at: 5s, freeze: oak, for: 45s }]`;
    expect(measureWaits('prefetch: 3', rest)).toEqual([0, 10]);
  });
});
