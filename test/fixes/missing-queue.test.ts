// Promise: unroutable messages count as lost if their subscriber's queue should have been there.
import { expect, test } from 'vitest';
import { findFix } from '../../sim/app/shared/find-fix.ts';
import { parse } from '../../sim/inputs/load.ts';
import { simulate } from '../simulation.ts';

const load = (consumer: string) =>
  parse(`name: news
rabbitmq: "3.13"
nodes: [n1]
exchanges: [{ name: news, type: fanout }]
workloads:
  - { name: desk, publish: { exchange: news, routing_key: any, rate: 1/s, start: 500ms, stop: 90s } }
  - { name: reader, consume: { queue: inbox, bind: [{ exchange: news }], ${consumer} } }
`)[0]!;

test('a durable queue that its consumer declares late loses jobs, unless it is predeclared', () => {
  const scenario = load('start: 5s, declare: { durable: true }');
  const { step_table: table, set } = findFix(scenario, simulate(scenario)).result.answer.do_this!;
  expect([table!.as_written, table!.rows.at(-1)!.run!].map(({ scorecard }) => scorecard.lost)).toEqual([
    4, 0,
  ]);
  expect(set?.map((change) => change.split('=')[0])).toEqual(['queues.+', 'bindings.+']);
});

test('a temporary subscriber is owed nothing from before it came', () => {
  const { work, unroutable } = simulate(load('start: 5s, declare: { exclusive: true }')).result;
  expect([work.gone, unroutable[0]?.messages]).toEqual([0, 4]);
});

test('a subscriber that only reconnects is owed what was published meanwhile', () => {
  const scenario = load('declare: { exclusive: true }, watchdog: 900ms, reconnect: 2s');
  const { work, unroutable } = simulate(scenario).result;
  expect(work.gone).toBeGreaterThan(0);
  expect(work.gone).toBe(unroutable[0]?.messages);
});
