// A line of the answer states only what the run has shown, and states it once.
import { expect, test } from 'vitest';
import { simulateResult } from '../../language/one-run.ts';

interface Case {
  readonly what: string;
  readonly setup?: string;
  readonly nodes?: number;
  readonly clients: readonly string[];
  readonly says: RegExp;
  readonly omits?: RegExp;
}

const publish = (keys = 'rate: 5/s, stop: 6s'): string =>
  `{ name: web, publish: { routing_key: q, ${keys} } }`;
const consume = (keys = '', name = 'worker'): string => `{ name: ${name}, consume: { queue: q, ${keys} } }`;
const deadLetterTo = (queue: string): string =>
  `x-dead-letter-exchange: "", x-dead-letter-routing-key: ${queue}`;
const subscribe = (keys: string): string =>
  `{ name: panel, consume: { protocol: mqtt, start: 5s, ${keys} } }`;
const QUEUE = 'queues: [{ name: q }]';
const EXCLUSIVE = 'declare: { exclusive: true }';
const SENSOR = '{ name: sensor, publish: { protocol: mqtt, topic: door, retain: true, messages: 1 } }';
const CALLER = '{ name: caller, rpc: { queue: q, messages: 1, timeout: 2s } }';

const cases: readonly Case[] = [
  {
    what: 'a refused consumer is not idle',
    setup: '',
    clients: [
      publish('rate: 5/s, start: 1s, stop: 7s'),
      consume(EXCLUSIVE),
      consume(`${EXCLUSIVE}, start: 2s`, 'second'),
    ],
    says: /405 \(RESOURCE_LOCKED/,
    omits: /prefetch|locked out/,
  },
  {
    what: 'a lockout is stated beside another impact',
    clients: [publish(), consume('exclusive: true, poison: 50%'), consume('start: 2s', 'second')],
    says: /"second" is locked out/,
  },
  {
    what: 'no prefetch starves a consumer that comes after the traffic',
    clients: [publish(), consume(), consume('start: 10s', 'second')],
    says: /processed once/,
    omits: /prefetch/,
  },
  {
    what: 'a prefetch that holds the backlog is named',
    clients: [
      publish('messages: 5'),
      consume('prefetch: 250, processing_time: 2s'),
      consume('start: 2s', 'second'),
    ],
    says: /"worker" has a prefetch of 250/,
  },
  {
    what: 'a wildcard gets no retained message',
    clients: [SENSOR, subscribe('topic: "#"')],
    says: /retained.*wildcard/,
    omits: /discarded/,
  },
  {
    what: 'a retained message stays on its node',
    nodes: 2,
    clients: [SENSOR, subscribe('topic: door, via: rabbit2')],
    says: /retained.*another node/,
  },
  {
    what: 'a retained message for another topic explains nothing',
    clients: [SENSOR, subscribe('topic: "window/#"')],
    says: /no subscriber/,
    omits: /retained/,
  },
  {
    what: 'a refused publish is no endless stall',
    setup: `${QUEUE}\nconfig: { max_message_size: 1000 }`,
    clients: [publish('messages: 1, body: 2KiB, confirms: true')],
    says: /406/,
    omits: /end of the run|later publishes/,
  },
  {
    what: 'a restart that replays a stream has met traffic',
    setup: 'queues: [{ name: q, type: stream }]\nchaos: [{ at: 10s, rolling_restart: [rabbit1] }]',
    clients: [publish(), consume('prefetch: 5, arguments: { x-stream-offset: 0 }')],
    says: /more than once/,
    omits: /no traffic/,
  },
  {
    what: 'a deletion is no purge',
    setup: `${QUEUE}\nchaos: [{ at: 10s, rabbitmqctl: delete_queue q }]`,
    clients: [publish()],
    says: /deleted with queue/,
    omits: /purge/,
  },
  {
    what: 'a purge is no deletion',
    setup: `${QUEUE}\nchaos: [{ at: 10s, rabbitmqctl: purge_queue q }]`,
    clients: [publish()],
    says: /purged from queue/,
    omits: /delet/,
  },
  {
    what: 'dead letters exceed a length limit',
    setup: `queues:
  - { name: q, arguments: { ${deadLetterTo('dead')} } }
  - { name: dead, type: quorum, arguments: { x-max-length: 2, x-overflow: reject-publish } }`,
    clients: [publish(), consume('poison: 100%')],
    says: /although its length limit is 2/,
  },
  {
    what: 'a retry loop names the way back',
    setup: `queues:
  - { name: q, arguments: { ${deadLetterTo('wait')} } }
  - { name: wait, arguments: { x-message-ttl: 5000, ${deadLetterTo('q')} } }`,
    clients: [publish('messages: 1'), consume('poison: 100%')],
    says: /"wait" dead-lettered them back/,
  },
  {
    what: 'a missing dead-letter exchange is named',
    setup: 'queues: [{ name: q, arguments: { x-message-ttl: 1000, x-dead-letter-exchange: gone } }]',
    clients: [publish()],
    says: /"gone" does not exist/,
  },
  {
    what: 'a refusal over STOMP names the limit',
    setup: 'queues: [{ name: q, arguments: { x-max-length: 1, x-overflow: reject-publish } }]',
    clients: [
      '{ name: web, publish: { protocol: stomp, destination: /amq/queue/q, receipts: true, rate: 1/s, stop: 5s } }',
    ],
    says: /length limit/,
  },
  {
    what: 'a paused node needs no restart, and its clients no causes of their own',
    nodes: 2,
    setup: `${QUEUE}\ncluster_partition_handling: pause_minority\nchaos: [{ at: 3s, kill: rabbit2 }]`,
    clients: [publish(), consume()],
    says: /rabbit2 was never restarted/,
    omits: /could not connect/,
  },
  {
    what: 'the effect of an alarm from the start is stated once',
    setup: `${QUEUE}\ndisk: { size: 60GB, free: 1GB }\nconfig: { disk_free_limit.absolute: 2GB }`,
    clients: [publish()],
    says: /alarm from the start/,
    omits: /blocks publishers.*blocks publishers/s,
  },
  {
    what: 'a long task meets the default consumer timeout',
    clients: [publish('messages: 1'), consume('prefetch: 1, processing_time: 40m')],
    says: /timed out|consumer_timeout/,
    omits: /settle"|has failed/,
  },
  {
    what: 'more servers do not speed up one call',
    clients: [CALLER, '{ name: server, rpc: { role: server, queue: q, processing_time: 3s } }'],
    says: /longer than the timeout/,
    omits: /Add servers/,
  },
  { what: 'a call has no server', clients: [CALLER], says: /No server consumes/ },
];

test.each(cases)('$what', ({ setup = QUEUE, nodes = 1, clients, says, omits }) => {
  const { answer } = simulateResult(
    `rabbitmq: "3.13"\nnodes: ${nodes}\n${setup}\nworkloads: [${clients.join(', ')}]`,
  );
  const { why, caveats, do_this: advice } = answer;
  const screen = [
    answer.sentence,
    ...(answer.service_effects ?? []).map(({ sentence }) => sentence),
    ...caveats,
    why,
    advice?.sentence,
  ].join('\n');
  expect(screen).toMatch(says);
  expect(omits?.exec(screen)?.input).toBeUndefined();
});
