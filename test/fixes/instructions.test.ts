// Which edits a setting or recipe offers, and how they read.
import { expect, test } from 'vitest';
import { parse } from '../../sim/inputs/load.ts';
import { listChanges } from '../../sim/fixes/edits/edit.ts';
import { offerRecipe, offerSettings } from './offered-edits.ts';
import { formatInstruction } from '../../sim/output/fix-text/instructions.ts';

const load = (text: string, version = '4.1') =>
  parse(`name: edits\nrabbitmq: "${version}"\nnodes: 3\n${text}`)[0]!;
const writeClient = (client: string): string =>
  `queues: [{ name: q }]\nworkloads:\n  - { name: app, ${client} }\n`;

test('an instruction agrees with the number of its queues', () => {
  const edits = offerSettings(load('queues: [{ name: a }, { name: b }]'), /^queues.*\.type$/);
  expect(formatInstruction(edits)).toBe('Convert "a" and "b" to quorum queues');
  expect(formatInstruction(edits.slice(1))).toBe('Make "b" a quorum queue');
});

test('a second action does not read as part of the condition of the first', () => {
  const scenario = load(writeClient('publish: { routing_key: q, rate: 1/s, confirms: true }'));
  expect(formatInstruction(offerSettings(scenario, /buffer$|watchdog$/))).toContain(
    'confirmed, and reconnect',
  );
});

test('an argument that clients declare is that of the queue, and changes for all of them', () => {
  const declare = 'declare: { durable: true, arguments: { x-expires: 5000 } }';
  const scenario = load(`workloads:
  - { name: desk, publish: { routing_key: q, messages: 1, ${declare} } }
  - { name: depot, consume: { queue: q, ${declare} } }`);
  const edits = offerSettings(scenario, /desk.*x-expires$/);
  expect(formatInstruction(edits)).toBe('Remove x-expires from "q" in every declaration');
  expect(listChanges(edits)).toHaveLength(2);
});

test.each([
  ['durable', true],
  ['auto_delete', false],
])('%s changes for the clients that declare the queue, too', (key, value) => {
  const scenario = load(`queues: [{ name: q, durable: false, auto_delete: true }]
workloads: [{ name: depot, consume: { queue: q, declare: { auto_delete: true } } }]`);
  expect(listChanges(offerSettings(scenario, new RegExp(`^queues.*${key}$`)))).toEqual([
    { path: `queues.q.${key}`, value },
    { path: `workloads.depot.consume.declare.${key}`, value },
  ]);
});

test.each([
  ['17MiB', '33554432 (32 MiB)'],
  ['31MiB', '67108864 (64 MiB)'],
  ['500MiB', '536870912 (512 MiB)'],
])('a message of %s gets a size limit of %s', (body, limit) => {
  const scenario = load(writeClient(`publish: { routing_key: q, messages: 1, body: ${body} }`));
  expect(formatInstruction(offerSettings(scenario, /^config.max_message_size$/))).toContain(limit);
});

test.each([
  ['4.1', ''],
  ['4.3', 'Let "app" use basic.reject instead of basic.nack'],
])('basic.reject replaces basic.nack only where they differ: %s', (version, instruction) => {
  const scenario = load(writeClient('consume: { queue: q, client: spring, poison: 5% }'), version);
  expect(formatInstruction(offerSettings(scenario, /refuse_with$/))).toBe(instruction);
});

test.each([
  ['1/s', '100ms', ['1m']],
  ['1/m', '45s', ['90s']],
  ['1/s', '2s', []],
])('calls at %s that take %s may get a timeout of %j', (rate, work, values) => {
  const scenario = load(`${writeClient(`rpc: { queue: q, rate: ${rate}, timeout: 5s }`)}
  - { name: server, rpc: { role: server, queue: q, processing_time: ${work} } }`);
  expect(listChanges(offerSettings(scenario, /rpc.timeout$/)).map(({ value }) => value)).toEqual(values);
});

test('nobody is told to declare the queue of an MQTT session', () => {
  const scenario = load(writeClient('consume: { protocol: mqtt, topic: t, clean_session: false }'));
  expect(offerRecipe(scenario, 'predeclared_queue')).toBeUndefined();
});
