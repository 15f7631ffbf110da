// An answer says when its version of RabbitMQ was assumed, or modelled after another one.
import { expect, test } from 'vitest';
import { simulateResult } from '../../language/one-run.ts';

const KILL = 'chaos: [{ at: 1s, kill: a }, { at: 2s, start: a }]';
const resultWith = (lines: string, type = 'quorum', nodes = '[a, b, c]') =>
  simulateResult(`${lines}
nodes: ${nodes}
queues: [{ name: q, type: ${type} }]
workloads: [{ name: shop, publish: { routing_key: q, via: b, rate: 2/s, stop: 3s, confirms: true } }]
`);
const collectCaveats = (...parts: Parameters<typeof resultWith>) => resultWith(...parts).answer.caveats;

test('a scenario without a version says that it ran as 3.10, with the trace of 3.10', () => {
  const [assumed, named] = [resultWith('# no version'), resultWith('rabbitmq: "3.10"')];
  expect(assumed.answer.caveats).toEqual([expect.stringContaining('RabbitMQ 3.10 was assumed')]);
  expect(named.answer.caveats).toEqual([]);
  expect(assumed.trace_hash).toBe(named.trace_hash);
});

test('the image of a StatefulSet does not choose the version, and the caveat says so', () => {
  const { answer } = simulateResult('nodes: { kind: StatefulSet, image: "rabbitmq:4.2.5" }');
  expect(answer.caveats.join()).toMatch(/3\.10 was assumed, because the image .* rabbitmq: "4\.2\.5"/);
});

test('no version is assumed if every node has its own', () => {
  expect(collectCaveats('', 'quorum', '{ a: { rabbitmq: "4.0" }, b: { rabbitmq: "4.0" } }')).toEqual([]);
});

test('3.8 says that it ran as 3.10', () => {
  expect(collectCaveats('rabbitmq: "3.8"')).toMatchInlineSnapshot(`
    [
      "RabbitMQ 3.8 was simulated as 3.10, with its own defaults.",
    ]
  `);
});

test('a version without recordings says so only in a run with a fault', () => {
  expect(collectCaveats('rabbitmq: "3.11"')).toEqual([]);
  expect(collectCaveats(`rabbitmq: "3.11"\n${KILL}`)).toMatchInlineSnapshot(`
    [
      "Not verified on RabbitMQ 3.11: failure handling, which is modelled on 3.10 and 3.13.",
    ]
  `);
});

test.each(['3.12', '4.1'])('%s, which was compared with real clusters, gets no such caveat', (version) => {
  expect(collectCaveats(`rabbitmq: "${version}"\n${KILL}`)).toEqual([]);
});

test('a borrowed part is named only if the run used it', () => {
  expect(collectCaveats(`rabbitmq: "4.0"\n${KILL}`)).toEqual([]);
  expect(collectCaveats(`rabbitmq: "4.0"\nmetadata_store: khepri\n${KILL}`, 'stream')).toMatchInlineSnapshot(`
    [
      "Not verified on RabbitMQ 4.0: the model of Khepri and streams is taken from 4.3.",
    ]
  `);
  expect(collectCaveats(`rabbitmq: "4.3"\n${KILL}`, 'stream')).toEqual([]);
});

test('the storage of classic queues is unverified only after a power failure', () => {
  expect(collectCaveats(`rabbitmq: "4.0"\n${KILL}`, 'classic')).toEqual([]);
  expect(collectCaveats(`rabbitmq: "4.0"\n${KILL.replace('kill', 'power_off')}`, 'classic')).toEqual([
    expect.stringContaining('classic queue storage'),
  ]);
});
