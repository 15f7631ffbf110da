/** Promise: the timeline also shows outages of consumers, but not of a queue that only has little traffic. */
import { expect, test } from 'vitest';
import { parse } from '../../../sim/inputs/load.ts';
import { simulate } from '../../simulation.ts';

function silences(rate: string, cut: string): string[] {
  return listKeyEvents(rate, cut).filter((sentence) => sentence.startsWith('No new messages arrive'));
}

function listKeyEvents(rate: string, cut: string): string[] {
  const [scenario] = parse(`
name: two sites
nodes: { east: { cluster: east }, west: { cluster: west } }
queues: [{ name: orders, cluster: [east, west] }]
parameters:
  - component: shovel
    name: to-west
    value: { src-uri: "amqp://", src-queue: orders, dest-uri: "amqp://west", dest-queue: orders }
workloads:
  - { name: shop, publish: { routing_key: orders, via: east, rate: ${rate}, stop: 60s, confirms: true } }
  - { name: till, consume: { queue: orders, via: west } }
chaos: [{ at: 20s, cut: [east, west], for: ${cut} }]
`);
  return simulate(scenario!).story.map(({ sentence }) => sentence);
}

test('the story says that no consumer gets messages although publishers send them', () => {
  expect(silences('20/s', '10s')).toEqual([
    expect.stringMatching(/^No new messages arrive from queue ".*orders.*" for 1\d s$/),
  ]);
});

test('the timeline shows stalled consumers after the partition that caused it', () => {
  expect(listKeyEvents('20/s', '10s').slice(0, 2)).toEqual([
    'cut the link between east and west for 10 s',
    expect.stringMatching(/^No new messages arrive/),
  ]);
});

test('the story does not mention the silence of a consumer that seldom gets messages', () => {
  expect(silences('0.2/s', '1s')).toEqual([]);
});
