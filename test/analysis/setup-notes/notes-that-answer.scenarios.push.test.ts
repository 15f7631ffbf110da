// Runs with a result that surprises users of RabbitMQ. A note gives the reason. Most cases were reported by users.
import { expect, test } from 'vitest';
import type { NoteSummary } from '../../../sim/analysis/result/result.ts';
import { simulateResult } from '../../language/one-run.ts';
import { nameHeadline } from '../../../sim/output/words/headline-kinds.ts';

const cases: readonly (readonly [what: string, kind: string, sentence: RegExp, scenario: string])[] = [
  [
    'a full dead-letter queue refuses no dead letters',
    'over_limit',
    /"dead" holds \d+ messages, although its length limit is 10.*dead-lettered to it by the broker/,
    `rabbitmq: "3.11"
queues:
  - { name: work, type: quorum, arguments: { x-dead-letter-exchange: "", x-dead-letter-routing-key: dead, x-delivery-limit: 1 } }
  - { name: dead, type: quorum }
policies: [{ name: small, pattern: "^dead$", definition: { max-length: 10, overflow: reject-publish } }]
workloads:
  - { name: shop, publish: { routing_key: work, rate: 50/s, stop: 2s } }
  - { name: worker, consume: { queue: work, prefetch: 10, fail: 100% } }`,
  ],
  [
    'a time to live that a later policy sets does not end the message at the head',
    'older_than_time_to_live',
    /despite a TTL of 1 s.*the message at the head predates the policy/,
    `queues: [{ name: info }]
workloads: [{ name: platform, publish: { routing_key: info, rate: 5/s, start: 3s, stop: 10s } }]
chaos:
  - { at: 1s, amqp: { basic.publish: { routing_key: info } } }
  - { at: 2s, rabbitmqctl: "set_policy --apply-to queues ttl ^info '{\\"message-ttl\\": 1000}'" }`,
  ],
  [
    'a stream keeps messages that are older than its age',
    'stream_keeps_messages',
    /"audit" keeps all its messages despite max-age = 1s.*whole segments/,
    `rabbitmq: "4.3"
queues: [{ name: audit, type: stream, arguments: { x-max-age: 1s } }]
workloads: [{ name: shop, publish: { routing_key: audit, rate: 5/s, stop: 5s } }]`,
  ],
  [
    'urgent messages wait in a consumer that takes all',
    'urgent_waits',
    /priority 5 waited .* with priority 1 waited .*"worker" has an unlimited prefetch/,
    `queues: [{ name: tasks, arguments: { x-max-priority: 5 } }]
workloads:
  - { name: site, publish: { routing_key: tasks, rate: 20/s, stop: 10s, priority: 1 } }
  - { name: urgent, publish: { routing_key: tasks, rate: 1/s, start: 3s, stop: 10s, priority: 5 } }
  - { name: worker, consume: { queue: tasks, processing_time: 100ms } }`,
  ],
  [
    'priorities do nothing in a queue that was declared without them',
    'priority_without_effect',
    /priorities that "urgent" sets have no effect: queue "tasks" was declared without x-max-priority/,
    `queues: [{ name: tasks }]
workloads: [{ name: urgent, publish: { routing_key: tasks, rate: 1/s, stop: 3s, priority: 5 } }]`,
  ],
  [
    'a message kills each consumer that gets it',
    'message_kills_consumers',
    /site-10 is a poison message: it crashes every "worker" .* requeued in "tasks"\. The consumers crashed \d+ times/,
    `queues: [{ name: tasks }]
workloads:
  - { name: site, publish: { routing_key: tasks, rate: 5/s, stop: 3s } }
  - { name: worker, consume: { queue: tasks, prefetch: 1, fail: 10%, refuse_with: crash } }`,
  ],
  [
    'the messages of a service come back, because their queue was deleted',
    'publishes_come_back',
    /"errors" was deleted at 0:02.*312 NO_ROUTE.*requeues its input in "orders"/,
    `queues: [{ name: orders }, { name: errors }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 2/s, stop: 5s } }
  - { name: listener, service: { queue: orders, processing_time: 5ms, publish: { routing_key: errors, confirms: true, mandatory: true } } }
chaos: [{ at: 2s, amqp: { queue.delete: { queue: errors } } }]`,
  ],
  [
    'repeated declarations do not keep a quorum queue from expiring',
    'declaration_is_no_use',
    /"later" expired with its messages even though it was redeclared repeatedly/,
    `rabbitmq: "3.13"
workloads:
  - { name: web, publish: { routing_key: later, rate: 1/s, stop: 12s, declare: { type: quorum, arguments: { x-expires: 4000 } } } }`,
  ],
  [
    'a standby consumer of a single active consumer gets nothing',
    'idle_consumers',
    /"worker\.\d" received nothing from queue "tasks": "worker\.\d" is its single active consumer/,
    `queues: [{ name: tasks, arguments: { x-single-active-consumer: true } }]
workloads:
  - { name: site, publish: { routing_key: tasks, rate: 20/s, stop: 3s } }
  - { name: worker, count: 2, consume: { queue: tasks, prefetch: 1 } }`,
  ],
  [
    'one consumer takes the whole backlog, and a later consumer gets nothing',
    'idle_consumers',
    /"late" received nothing from queue "tasks": "early" has an unlimited prefetch/,
    `queues: [{ name: tasks }]
workloads:
  - { name: site, publish: { routing_key: tasks, messages: 100, stop: 8s } }
  - { name: early, consume: { queue: tasks, start: 2s, processing_time: 50ms } }
  - { name: late, consume: { queue: tasks, start: 3s, processing_time: 50ms } }`,
  ],
  [
    'quick work waits behind slow work in a consumer',
    'waits_for_slow_work',
    /"tasks" have a median end-to-end latency .* "worker" has a prefetch of 20 and needs up to 3 s per message/,
    `queues: [{ name: tasks }]
workloads:
  - { name: reports, publish: { routing_key: tasks, messages: 5, rate: 5/s } }
  - { name: mails, publish: { routing_key: tasks, rate: 2/s, start: 2s, stop: 10s } }
  - { name: worker, count: 2, consume: { queue: tasks, prefetch: 20, processing_time: 3s, stop: 60s } }`,
  ],
  [
    'callers do not wait long enough for their answers',
    'calls_time_out',
    /"shop" timed out on \d+ of its \d+ calls \(timeout 1 s\)/,
    `queues: [{ name: prices }]
workloads:
  - { name: shop, rpc: { queue: prices, rate: 5/s, stop: 5s, timeout: 1s } }
  - { name: server, rpc: { role: server, queue: prices, prefetch: 1, processing_time: 400ms } }`,
  ],
  [
    'a memory limit is too low for an empty broker',
    'memory_alarm_from_start',
    /rabbit1 has a memory alarm from the start.*vm_memory_high_watermark allows only 100 MB/,
    `config: { vm_memory_high_watermark.absolute: 100MB }
queues: [{ name: q }]
workloads: [{ name: shop, publish: { routing_key: q, rate: 1/s, stop: 3s } }]`,
  ],
  [
    'a consumer of a stream starts behind all earlier messages',
    'began_at_end',
    /"reader" started at the end of stream "events", which already held 19 messages\. Without x-stream-offset/,
    `rabbitmq: "4.2"
queues: [{ name: events, type: stream }]
workloads:
  - { name: shop, publish: { routing_key: events, rate: 10/s, stop: 2s } }
  - { name: reader, consume: { queue: events, prefetch: 10, start: 3s } }`,
  ],
  [
    'a consumer acknowledges nothing, and gets everything',
    'never_acknowledged',
    /"worker" has not acknowledged 9 messages from queue "tasks".*redelivers them/,
    `queues: [{ name: tasks }]
workloads:
  - { name: site, publish: { routing_key: tasks, rate: 5/s, stop: 2s } }
  - { name: worker, consume: { queue: tasks, ack: never } }`,
  ],
  [
    'the exchange for dead letters does not exist',
    'dead_letters_lead_nowhere',
    /dead-lettered from queue "tasks" have no route: exchange "dlx" does not exist/,
    `queues: [{ name: tasks, arguments: { x-dead-letter-exchange: dlx } }]
workloads:
  - { name: site, publish: { routing_key: tasks, rate: 5/s, stop: 2s } }
  - { name: worker, consume: { queue: tasks, prefetch: 1, fail: 100% } }`,
  ],
  [
    'an exclusive consumer keeps another consumer from its queue',
    'consumer_away',
    /"second" has not consumed from queue "q" since .*403 \(the queue has an exclusive consumer\)/,
    `queues: [{ name: q }]
workloads:
  - { name: shop, publish: { routing_key: q, rate: 5/s, stop: 3s } }
  - { name: first, consume: { queue: q, exclusive: true } }
  - { name: second, consume: { queue: q, start: 1s } }`,
  ],
  [
    'a client never starts',
    'never_starts',
    /"reader" never runs: it would start at 0:30, but the run ends at 0:05/,
    `queues: [{ name: q }]
workloads:
  - { name: shop, publish: { routing_key: q, rate: 1/s, stop: 3s } }
  - { name: reader, consume: { queue: q, start: 30s } }`,
  ],
  [
    'a disk is too small for its limit from the beginning',
    'disk_alarm_from_start',
    /rabbit1 has a disk alarm from the start.*2 GB free, but disk_free_limit requires 8\.6 GB/,
    `config: { disk_free_limit.relative: 1.0 }
disks: { rabbit1: { free: 2GB } }
queues: [{ name: q }]
workloads: [{ name: shop, publish: { routing_key: q, rate: 1/s, stop: 3s } }]`,
  ],
  [
    'messages with a short life stay behind one with a long life',
    'expired_late',
    /5 messages from "soon" stayed in queue "delay" for up to \d+ s, despite a TTL of 1 s.*messages from "late"/,
    `queues: [{ name: delay, arguments: { x-dead-letter-exchange: "", x-dead-letter-routing-key: work } }, { name: work }]
workloads:
  - { name: late, publish: { routing_key: delay, messages: 1, expiration: 20s } }
  - { name: soon, publish: { routing_key: delay, messages: 5, rate: 1/s, start: 2s, expiration: 1s } }
  - { name: worker, consume: { queue: work, stop: 25s } }`,
  ],
  [
    'messages with a short life stay behind more urgent ones',
    'expired_behind_urgent',
    /9 messages from "mails" stayed in queue "tasks" for up to \d+\.\d s, despite a TTL of 1 s.*higher-priority/,
    `queues: [{ name: tasks, arguments: { x-max-priority: 5 } }]
workloads:
  - { name: alarms, publish: { routing_key: tasks, messages: 1, priority: 5 } }
  - { name: mails, publish: { routing_key: tasks, rate: 5/s, stop: 2s, expiration: 1s } }
  - { name: worker, consume: { queue: tasks, start: 8s } }`,
  ],
  [
    'urgent messages keep others from expiring, also as dead letters',
    'older_than_time_to_live',
    /stayed in queue "tasks" for up to \d+\.\d s, despite a TTL of 1 s.*higher-priority messages that arrived later/,
    `queues: [{ name: tasks, arguments: { x-max-priority: 5, x-message-ttl: 1000, x-dead-letter-exchange: "", x-dead-letter-routing-key: late } }, { name: late }]
workloads:
  - { name: mails, publish: { routing_key: tasks, messages: 5 } }
  - { name: alarms, publish: { routing_key: tasks, rate: 2/s, stop: 6s, priority: 5 } }`,
  ],
  [
    'a consumer closes its channel before the channel has passed on its acknowledgements',
    'acknowledged_in_vain',
    /"job" acknowledged \d+ messages from queue "batch", but they were requeued: the consumer closed its channel/,
    `rabbitmq: "3.12"
disks: { rabbit1: { fsync: 20ms } }
queues: [{ name: batch, type: quorum }]
workloads:
  - { name: source, publish: { routing_key: batch, messages: 100, stop: 2s } }
  - { name: job, consume: { queue: batch, start: 3s, stop: 3025ms } }`,
  ],
  [
    'BRK-60: a shovel without a host goes on in spite of an alarm',
    'link_passes_alarm',
    /^Shovel "copy" moved 50 messages despite the disk alarm, because it publishes over a direct connection/,
    `rabbitmq: "4.1"
queues: [{ name: a }, { name: b }]
workloads: [{ name: shop, publish: { routing_key: a, messages: 50, confirms: true, stop: 2s } }]
chaos:
  - { at: 3s, fill_disk: rabbit1 }
  - at: 15s
    on: rabbit1
    rabbitmqctl: set_parameter shovel copy '{"src-uri":"amqp://","src-queue":"a","dest-uri":"amqp://","dest-queue":"b"}'`,
  ],
  [
    'a quorum queue refuses a limit for the whole channel',
    'channel_limit_refused',
    /"worker" cannot consume from "celery": quorum queues do not support global QoS/,
    `rabbitmq: "3.13"
queues: [{ name: celery, type: quorum }]
workloads:
  - { name: site, publish: { routing_key: celery, rate: 5/s, stop: 3s } }
  - { name: worker, consume: { queue: celery, global_prefetch: 4 } }`,
  ],
  [
    'a consumer holds messages for longer than the broker allows',
    'work_exceeds_timeout',
    /"worker" has a prefetch of 100 and needs up to 30 s per message.*acknowledged within 30 min/,
    `queues: [{ name: q }]
workloads: [{ name: worker, consume: { queue: q, prefetch: 100, processing_time: 30s, stop: 1s } }]`,
  ],
];

test.each(cases)('%s', (_what, kind, sentence, scenario) => {
  const { notes } = simulateResult(`nodes: [rabbit1]\n${scenario}\nsettle: 2s\n`);
  const note = notes.find((each) => each.kind === kind) as NoteSummary;
  expect(note?.sentence).toMatch(sentence);
});

test('a note that explains the outcome of its run becomes the answer, and another outcome keeps its own reason', () => {
  const deleted = `nodes: [rabbit1]
queues: [{ name: orders }, { name: errors }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 2/s, stop: 5s } }
  - { name: listener, service: { queue: orders, processing_time: 5ms, publish: { routing_key: errors, confirms: true, mandatory: true } } }
chaos: [{ at: 2s, amqp: { queue.delete: { queue: errors } } }]
settle: 2s
`;
  const { answer, messages } = simulateResult(deleted);
  expect(answer.chain?.links[0]?.fault?.time).toBe(2);
  expect(answer.do_this?.sentence).toMatch(/^Redeclare queue "errors"/);
  // Each vain attempt publishes the same message again.
  expect(messages.published).toBeLessThan(20);
  expect(messages.publishes).toBeGreaterThan(100);

  const lost = simulateResult(
    deleted
      .replace('{ name: orders }', '{ name: orders }, { name: bills, durable: false }')
      .replace('chaos: [', 'chaos: [{ at: 4s, kill: rabbit1 }, { at: 5s, start: rabbit1 }, ')
      .replace(
        'workloads:',
        'workloads:\n  - { name: till, publish: { routing_key: bills, rate: 5/s, stop: 3s, confirms: true } }',
      ),
  );
  expect(nameHeadline(lost.headline)).toBe('confirmed_lost');
  expect(lost.notes.find(({ kind }) => kind === 'publishes_come_back')?.is_reason).toBe(false);
});

test.each([
  ['x-expires', 'arguments: { x-expires: 2000 }'],
  ['auto_delete', 'auto_delete: true'],
])('the chain behind a queue that deleted itself cites %s', (key, setting) => {
  const { answer } = simulateResult(`nodes: [rabbit1]
queues: [{ name: orders, ${setting} }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 2/s, stop: 10s, confirms: true } }
  - { name: worker, consume: { queue: orders, reconnect: never } }
chaos: [{ at: 2s, kill_client: worker }]
`);
  const cited = answer.chain?.links.flatMap(({ settings }) => settings).find((each) => each.key === key);
  expect(cited?.line).toBeGreaterThan(1);
});

test('a policy with a limit that matches nothing is the reason for a long queue', () => {
  const { answer } = simulateResult(`nodes: [rabbit1]
queues: [{ name: events.log }]
policies: [{ name: limit, pattern: "^event-", definition: { max-length: 10 } }]
workloads: [{ name: app, publish: { routing_key: events.log, rate: 50/s, stop: 2s } }]
settle: 1s
`);
  expect(answer.why).toMatch(/^Policy "limit" has no effect/);
  expect(answer.do_this?.sentence).toBe('Correct the pattern of policy "limit".');
});

test.each([
  [
    '{ arguments: { x-message-ttl: 60000 }, durable: true }',
    'declare queue "q" with its existing arguments, and set message-ttl with a policy.',
  ],
  [
    '{ durable: false }',
    'declare queue "q" with its existing arguments, or give the new queue a different name.',
  ],
])('a consumer that declares an existing queue as %s gets advice', (declare, advice) => {
  const { answer } = simulateResult(`nodes: [rabbit1]
queues: [{ name: q }]
workloads:
  - { name: shop, publish: { routing_key: q, rate: 5/s, stop: 9s } }
  - { name: release, consume: { queue: q, declare: ${declare} } }
settle: 2s
`);
  expect(answer.do_this?.sentence).toBe(`Make "release" ${advice}`);
});

test('a run in which priorities, limits and times work has no notes about them', () => {
  const { notes } = simulateResult(`nodes: [rabbit1]
queues: [{ name: tasks, arguments: { x-max-priority: 5, x-max-length: 50, x-message-ttl: 5000 } }]
workloads:
  - { name: site, publish: { routing_key: tasks, rate: 20/s, stop: 5s, priority: 1 } }
  - { name: urgent, publish: { routing_key: tasks, rate: 1/s, stop: 5s, priority: 5 } }
  - { name: worker, count: 2, consume: { queue: tasks, prefetch: 1, processing_time: 60ms } }
settle: 2s
`);
  expect(notes).toEqual([]);
});

test('a consumer is not blamed for slow work while its queue had no majority', () => {
  const { notes } = simulateResult(`nodes: [rabbit1, rabbit2, rabbit3]
queues: [{ name: jobs, type: quorum }]
workloads:
  - { name: shop, publish: { routing_key: jobs, via: rabbit3, rate: 2/s, stop: 40s, confirms: true } }
  - { name: worker, consume: { queue: jobs, via: rabbit3, prefetch: 10, processing_time: 1s }, count: 4 }
chaos: [{ at: 5s, kill: [rabbit1, rabbit2] }, { at: 42s, start: [rabbit1, rabbit2] }]
settle: 40s
`);
  expect(notes.map(({ kind }) => kind)).not.toContain('waits_for_slow_work');
});

test.each([true, false])(
  'a long task blames the consumer timeout unless heartbeats strike first: %s',
  (blocks) => {
    const { answer } = simulateResult(`nodes: [rabbit1]
queues: [{ name: renders, backlog: 1 }]
workloads:
  - { name: studio, count: 3, consume: { queue: renders, prefetch: 1, processing_time: 45m, blocks_heartbeats: ${blocks} } }
settle: 3h
`);
    expect([/consumer.timeout/.test(answer.why), /missed heartbeats/.test(answer.why)]).toEqual([
      !blocks,
      blocks,
    ]);
  },
);

test.each([true, false])('only a queue without a dead-letter exchange is told to get one: %s', (hasOne) => {
  const { answer } = simulateResult(`rabbitmq: "4.0"
nodes: [rabbit1]
queues: [{ name: tasks, type: quorum, backlog: 20 }, { name: failed }]
policies:
  - { name: limit, pattern: ^tasks$, definition: { delivery-limit: 2${hasOne ? ', dead-letter-exchange: "", dead-letter-routing-key: failed' : ''} } }
workloads: [{ name: worker, consume: { queue: tasks, prefetch: 10, poison: 10%, refuse_with: crash } }]
`);
  expect(answer.do_this!.sentence.includes('dead-letter exchange')).toBe(!hasOne);
});
