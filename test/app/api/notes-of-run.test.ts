/**
 * Promise: a run has notes about clients that stay away, queues that wait, nodes that serve alone, dead letters in
 * circles, and settings that an operator overrules. A run without problems has no notes.
 */
import { expect, test } from 'vitest';
import { parse } from '../../../sim/inputs/load.ts';
import { simulate } from '../../simulation.ts';

function collectNotes(text: string): readonly { readonly kind: string; readonly sentence: string }[] {
  return simulate(parse(`name: x\n${text}`)[0]!).result.notes;
}

test('a run without problems has no notes', () => {
  expect(
    collectNotes(`nodes: [rabbit1]
queues: [{ name: q }]
workloads:
  - { name: shop, publish: { routing_key: q, rate: 10/s, stop: 2s } }
  - { name: worker, consume: { queue: q } }
settle: 1s\n`),
  ).toEqual([]);
});

test('a note reports dead letters that were dropped in a circle by expiry, but not after a rejection', () => {
  const queues = (consumer: string): string => `nodes: [rabbit1]
queues:
  - { name: work, arguments: { x-message-ttl: 1500, x-dead-letter-exchange: "", x-dead-letter-routing-key: retry } }
  - { name: retry, arguments: { x-message-ttl: 1500, x-dead-letter-exchange: "", x-dead-letter-routing-key: work } }
workloads:
  - { name: shop, publish: { routing_key: work, messages: 3, rate: 10/s } }
${consumer}settle: 6s\n`;
  const notes = collectNotes(queues(''));
  expect(notes).toMatchObject([{ kind: 'dead_letters_in_circles' }]);
  expect(notes[0]!.sentence).toMatchInlineSnapshot(
    `"3 dead-lettered messages were dropped instead of returning to queue "work": the broker breaks a dead-letter cycle unless a consumer has rejected the message along the way."`,
  );
  expect(
    collectNotes(queues('  - { name: worker, consume: { queue: work, fail: 100%, requeue: false } }\n')),
  ).toEqual([]);
});

test('a note reports a consumer whose channel stays closed, but not one that subscribes again', () => {
  const pods = (client: string): string => `nodes: [rabbit1]
workloads:
  - { name: old, consume: { queue: screen, declare: { exclusive: true }, stop: 3s } }
  - { name: new, consume: { client: ${client}, queue: screen, declare: { exclusive: true }, start: 1s } }
settle: 5s\n`;
  expect(collectNotes(pods('java'))).toEqual([
    expect.objectContaining({ kind: 'consumer_away', line: 5, sentence: expect.stringContaining('405') }),
  ]);
  expect(collectNotes(pods('amqplib'))).toEqual([]);
});

test('the note about a refused consumer has the error text of the broker', () => {
  const [note] = collectNotes(`nodes: [rabbit1]
queues: [{ name: q, arguments: { x-queue-type: quorum } }]
workloads:
  - { name: old, consume: { queue: q, arguments: { x-cancel-on-ha-failover: true } } }
settle: 5s\n`);
  expect(note?.sentence).toContain("with 406 (invalid arg 'x-cancel-on-ha-failover' for queue 'q'");
});

test('a note reports an exchange without bindings once for all routing keys', () => {
  const notes = collectNotes(`nodes: [rabbit1]
exchanges: [{ name: all, type: direct }]
workloads:
  - { name: shop, publish: { exchange: all, routing_key: [a, b, c], messages: 3, rate: 10/s } }\n`);
  expect(notes.map(({ sentence }) => sentence)).toMatchInlineSnapshot(`
    [
      "Client "shop" publishes to exchange "all", which has no bindings.",
    ]
  `);
});

test('the note about a queue that stays down names the missing node', () => {
  const run = (end: string): string => `nodes: [rabbit1, rabbit2]
queues: [{ name: q, declare_on: rabbit1 }]
chaos: [{ at: 1s, kill: rabbit1 }${end}]
settle: 30s\n`;
  expect(collectNotes(run(''))).toMatchObject([
    { kind: 'queue_waits', sentence: 'Queue "q" stays down until rabbit1 is back.' },
  ]);
  expect(collectNotes(run(', { at: 2s, start: rabbit1 }'))).toEqual([]);
});

test('a note reports a frozen consumer only if it has no heartbeats', () => {
  const frozen = (heartbeat: string): string => `nodes: [rabbit1]
config: { heartbeat: 60 }
queues: [{ name: q }]
workloads:
  - { name: shop, publish: { routing_key: q, messages: 5, rate: 10/s } }
  - { name: worker, consume: { queue: q, heartbeat: ${heartbeat}, processing_time: 1s } }
chaos: [{ at: 1s, freeze_client: worker, for: 10m }]
settle: 1s\n`;
  expect(collectNotes(frozen('0s')).map(({ kind }) => kind)).toEqual(['silence_unnoticed']);
  expect(collectNotes(frozen('60s'))).toEqual([]);
});

test('a note reports a node that serves alone in spite of pause_minority', () => {
  const [note, ...others] = collectNotes(`nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
cluster_partition_handling: pause_minority
chaos:
  - { at: 5s, partition: [[rabbit2], [rabbit1, rabbit3]], for: 80s }
  - { at: 30s, kill: rabbit2 }
  - { at: 32s, start: rabbit2 }
settle: 30s\n`);
  expect(note?.sentence).toContain('rabbit2 is serving clients without a majority despite pause_minority');
  expect(others).toEqual([]);
});

test('the note about a quorum queue without a majority says how many members have to return', () => {
  const run = (killed: string): string => `nodes: [a, b, c, d, e]
queues: [{ name: q, arguments: { x-queue-type: quorum, x-quorum-initial-group-size: 5 } }]
chaos: [{ at: 1s, kill: [${killed}] }]
settle: 10s\n`;
  const notes = collectNotes(run('b, c, d'));
  expect(notes).toMatchObject([{ kind: 'majority_missing' }]);
  expect(notes[0]!.sentence).toMatchInlineSnapshot(
    `"Queue "q" lost quorum, with 2 of 5 replicas online. 1 of b, c and d must come back before anything is confirmed or delivered."`,
  );
  expect(collectNotes(run('b, c'))).toEqual([]);
});

test('a note names the fault that cut off a client, until the client is connected again', () => {
  const run = (lasting: string): string => `nodes: [rabbit1]
queues: [{ name: q }]
workloads: [{ name: worker, consume: { queue: q, heartbeat: 2s } }]
chaos: [{ at: 1s, cut_clients: rabbit1${lasting} }]
settle: 20s\n`;
  expect(collectNotes(run(''))).toEqual([
    expect.objectContaining({ kind: 'client_cut_off', line: 4, sentence: expect.stringContaining('line 5') }),
  ]);
  expect(collectNotes(run(', for: 8s'))).toEqual([]);
});

test.each([
  ['in the file', 'operator_policies: [{ name: cap, pattern: "^q$", definition: { max-length: LIMIT } }]'],
  ['by a step', `chaos: [{ at: 1s, rabbitmqctl: 'set_operator_policy cap "^q$" ''{"max-length":LIMIT}''' }]`],
])('a note reports an operator policy only if it overrules a policy: %s', (_, operator) => {
  const run = (limit: number): string => `nodes: [rabbit1]
queues: [{ name: q }]
policies: [{ name: user, pattern: "^q$", definition: { max-length: 20 } }]
${operator.replace('LIMIT', String(limit))}
settle: 2s\n`;
  expect(collectNotes(run(5)).map(({ sentence }) => sentence)).toEqual([
    'Operator policy "cap" overrides policy "user" for queue "q": max-length is 5, not 20.',
  ]);
  expect(collectNotes(run(50))).toEqual([]);
});

test('a note reports the default boot time for a node with many queues', () => {
  const boots = (more: string): readonly string[] =>
    collectNotes(`nodes: [rabbit1]
queues: [${Array.from({ length: 150 }, (_, nth) => `{ name: q${nth} }`).join()}]
chaos: [{ at: 1s, kill: rabbit1 }, { at: 2s, start: rabbit1 }]
settle: 10s\n${more}`).map(({ kind }) => kind);
  expect(boots('')).toEqual(['boots_as_with_few_queues']);
  expect(boots('timings: { app_boot: 9s }\n')).toEqual([]);
});
