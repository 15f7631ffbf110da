import { expect, test } from 'vitest';
import { findRetiredClients } from '../../sim/scenario/queries/retired-clients.ts';
import { loadText } from '../simulation.ts';

const publish = (name: string, queue: string, times: string): string =>
  `{ name: ${name}, publish: { routing_key: ${queue}, rate: 1/s, ${times} } }`;
const consume = (name: string, queue: string, times = ''): string =>
  `{ name: ${name}, consume: { queue: ${queue}, ${times} } }`;
const subscribe = (name: string, key: string, stop: string): string =>
  `{ name: ${name}, consume: { queue: ${name}, declare: { exclusive: true }, bind: [{ exchange: amq.topic, routing_key: ${key} }], stop: ${stop} } }`;
const announce = (name: string, key: string, stop: string): string =>
  publish(name, key, `exchange: amq.topic, stop: ${stop}`);
const SHOP = publish('shop', 'a', 'stop: 40s');
const RELAY = '{ name: relay, service: { queue: a, publish: { routing_key: b }, stop: 45s } }';

test.each<[string, readonly string[], readonly string[]]>([
  ['a consumer outlasts its publisher', [SHOP, consume('blue', 'a', 'stop: 50s')], []],
  ['a consumer stops after the last message', [SHOP, consume('blue', 'a', 'stop: 39500ms')], []],
  ['a consumer leaves', [SHOP, consume('blue', 'a', 'stop: 20s')], ['blue']],
  [
    'a consumer leaves endless traffic',
    [publish('shop', 'a', ''), consume('blue', 'a', 'stop: 20s')],
    ['blue'],
  ],
  ['a competitor leaves', [SHOP, consume('blue', 'a', 'stop: 20s'), consume('green', 'a')], ['blue']],
  [
    'both competitors outlast the traffic',
    [SHOP, consume('blue', 'a', 'stop: 45s'), consume('green', 'a')],
    [],
  ],
  [
    'a consumer hands over after the traffic',
    [SHOP, consume('blue', 'a', 'stop: 45s'), consume('green', 'a', 'start: 44s')],
    ['blue'],
  ],
  [
    'another queue has traffic for longer',
    [
      SHOP,
      consume('blue', 'a', 'stop: 50s'),
      publish('till', 'b', 'stop: 90s'),
      consume('green', 'b', 'stop: 99s'),
    ],
    [],
  ],
  ['a consumer leaves behind a service', [SHOP, RELAY, consume('blue', 'b', 'stop: 20s')], ['blue']],
  ['a chain stops in its order', [SHOP, RELAY, consume('blue', 'b', 'stop: 42s')], []],
  ['a publisher hands over', [SHOP, publish('till', 'a', 'start: 39s, stop: 60s')], ['shop']],
  ['publishers work side by side', [SHOP, publish('till', 'a', 'start: 2s, stop: 60s')], []],
  ['a publisher joins, and soon stops too', [SHOP, publish('till', 'a', 'start: 20s, stop: 45s')], []],
  ['a burst comes meanwhile', [SHOP, publish('till', 'a', 'start: 30s, messages: 3')], []],
  ['a burst comes afterwards', [SHOP, publish('till', 'a', 'start: 50s, messages: 3')], []],
  ['a later publisher has another queue', [SHOP, publish('till', 'b', 'start: 40s, stop: 60s')], []],
  [
    'no publisher is known',
    [consume('blue', 'a', 'stop: 20s'), consume('green', 'a', 'stop: 30s')],
    ['blue'],
  ],
  [
    'temporary queues have traffic of different lengths',
    [
      announce('shop', 'x', '40s'),
      announce('till', 'y', '90s'),
      subscribe('blue', 'x', '50s'),
      subscribe('green', 'y', '50s'),
    ],
    ['green'],
  ],
])('who retires if %s', (_, workloads, retired) => {
  const text = `{ name: shifts, rabbitmq: "4.2", nodes: [mq1], queues: [{ name: a }, { name: b }], workloads: [${workloads.join(', ')}] }`;
  expect([...findRetiredClients(loadText('shifts.yaml', text)[0]!)]).toEqual(retired);
});
