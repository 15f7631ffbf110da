import { expect, test } from 'vitest';
import { simulate } from '../../../../sim/core/engine/simulate.ts';
import { groupPlaces, measurePlaces } from '../../../../sim/core/fixes/search/places.ts';
import { findSystemPart } from '../../../../sim/core/fixes/search/system-part.ts';
import { loadText } from '../../../../sim/core/scenario/load.ts';

const SYSTEM = `
name: bakery
rabbitmq: "3.13"
nodes: [mq1]
exchanges: [{ name: events, type: topic }]
queues: [{ name: dough }, { name: loaves }, { name: tally }, { name: notes }, { name: pings }]
bindings:
  - { source: events, destination: dough, routing_key: order }
  - { source: events, destination: tally, routing_key: order }
  - { source: events, destination: loaves, routing_key: baked }
  - { source: events, destination: notes, routing_key: note }
workloads:
  - { name: till, publish: { exchange: events, routing_key: [order, note], rate: 4/s, stop: 10s, confirms: true } }
  - { name: oven, service: { queue: dough, requeue: false, publish: { exchange: events, routing_key: baked } } }
  - { name: shelf, consume: { queue: loaves } }
  - { name: counter, consume: { queue: tally } }
  - { name: reader, consume: { queue: notes, requeue: false } }
  - { name: pinger, publish: { routing_key: pings, rate: 1/s, stop: 10s } }
  - { name: watcher, consume: { queue: pings } }
chaos: [{ at: 2s, dependency_down: [oven, reader], for: 5s }]
`;
const scenario = loadText('bakery.yaml', SYSTEM, {})[0]!;
const { result } = simulate(scenario);
const dropped = { measure: 'dropped', isTolerated: (size: number) => size === 0 } as const;
const extract = (...places: readonly string[]) =>
  findSystemPart(scenario, result.services!, places).extract(scenario);

test('damage belongs to the services at which it began, and not to those that inherit it', () => {
  const groups = groupPlaces(result, dropped).map(({ places }) => places.toSorted());
  expect(groups).toEqual([['oven', 'reader']]);
  expect(measurePlaces(result, { ...dropped, places: ['oven'] })).toBe(10);
  expect(measurePlaces(result, { ...dropped, places: ['shelf'] })).toBe(0);
});

test.each([
  ['oven', ['till', 'oven', 'shelf'], ['dough', 'loaves']],
  ['reader', ['till', 'reader'], ['notes']],
  ['till', ['till', 'oven', 'shelf', 'counter', 'reader'], ['dough', 'loaves', 'tally', 'notes']],
])('the part of "%s" has what feeds it and what it feeds', (place, workloads, queues) => {
  const part = extract(place);
  expect(part.workloads.map(({ name }) => name)).toEqual(workloads);
  expect(part.topology.queues.map(({ name }) => name)).toEqual(queues);
});

test.each(['oven', 'reader'])('the part of "%s" has its damage, and no other', (place) => {
  const { scorecard } = simulate(extract(place)).result;
  expect(scorecard).toMatchObject({
    dropped: measurePlaces(result, { ...dropped, places: [place] }),
    lost: 0,
    unroutable: 0,
  });
});
