// Promise: shovels and federation links start and stop on the same events, and on the same nodes, as in RabbitMQ.
import { expect, test } from 'vitest';
import { simulateResult } from '../../../language/one-run.ts';

const ctl = (atS: number, on: string, command: string): string =>
  `{ at: ${atS}s, on: ${on}, rabbitmqctl: ${JSON.stringify(command)} }`;

const ALL = `'{"federation-upstream-set":"all"}'`;
const WEST = 'b: { cluster: west }';

const federate = (release: string, ...chaos: string[]): string => `rabbitmq: "${release}"
nodes: { a: { cluster: east }, ${WEST} }
vhosts: [{ name: other }]
exchanges: [{ name: sales, type: fanout, cluster: [east, west] }]
queues: [{ name: q, cluster: west }]
bindings: [{ source: sales, destination: q, cluster: west }]
policies: [{ name: fed, pattern: ^sales$, apply-to: all, definition: { federation-upstream-set: all }, cluster: west }]
parameters:
  - { component: federation-upstream, name: up, cluster: west, value: { uri: "amqp://a", max-hops: 1 } }
chaos: [${chaos.join(', ')}]
settle: 8s`;

const onThreeNodes = (text: string): string =>
  text.replace(WEST, `${WEST}, c: { cluster: west }, d: { cluster: west }`);

const shovel = (release: string, keys: string, ...chaos: string[]): string => `rabbitmq: "${release}"
nodes: { a: { cluster: east }, ${WEST} }
queues: [{ name: q, cluster: [east, west] }]
parameters:
  - { component: shovel, name: s, value: { src-uri: "amqp://a", src-queue: q, dest-uri: "amqp://b?connection_timeout=1000", ${keys} } }
workloads: [{ name: shop, publish: { routing_key: q, via: a, rate: 2/s, start: 4s, messages: 4 } }]
chaos: [${chaos.join(', ')}]
settle: 90s`;

const listEvents = (text: string, name: 'link_running' | 'link_terminated') =>
  simulateResult(text).timeline.filter(({ event, time }) => event === name && time > 0);
const listStarts = (text: string) => listEvents(text, 'link_running');
const listHosts = (text: string) => listStarts(text).map(({ node }) => node);

const publish = (text: string, keys: string) =>
  simulateResult(
    `${text}\nworkloads: [{ name: shop, publish: { exchange: sales, via: a, confirms: true, ${keys} } }]`,
  );

test.each([
  ['3.13', 0],
  ['4.1.7', 0],
  ['4.1.8', 1],
  ['4.2.2', 0],
  ['4.2.3', 1],
])('BRK-89: on %s, a restart downstream loses %i of 2 messages', (release, lost) => {
  const text = federate(release, ctl(1, 'b', 'stop_app'), ctl(7, 'b', 'start_app'));
  expect(publish(text, 'rate: 0.2/s, messages: 2').messages.confirmed_lost).toBe(lost);
});

test.each([
  [`set_policy fed ^(sales|q)$ ${ALL}`, 0],
  [`set_policy fed ^(sales|q|more)$ ${ALL}`, 2],
  [`set_policy --priority 1 fed ^(sales|q)$ ${ALL}`, 2],
  [`set_policy unrelated ^more$ ${ALL}`, 0],
  [`set_operator_policy cap ^q$ '{"max-length":5}'`, 1],
  [`set_parameter federation-upstream up '{"max-hops":1,"uri":"amqp://a"}'`, 0],
  [`set_parameter federation-upstream up '{"uri":"amqp://a"}'`, 2],
  [`set_parameter --vhost other federation-upstream up '{"uri":"amqp://a"}'`, 2],
  [`set_parameter --vhost other federation-upstream second '{"uri":"amqp://a"}'`, 0],
  [`set_parameter federation-upstream-set unused '[{"upstream":"up"}]'`, 2],
])('BRK-90, BRK-92: %s restarts %i links', (command, restarts) => {
  const text = federate('3.13', ctl(1, 'b', command)).replace('^sales$', () => '^(sales|q)$');
  expect(listStarts(text)).toHaveLength(restarts);
});

test('HAZ-91: the deleted queue explains all that an edit loses, and keeping it prevents the loss', () => {
  const text = federate('4.2', ctl(0, 'b', `set_policy --priority 1 fed ^sales$ ${ALL}`));
  const traffic = 'rate: 300/s, stop: 2s';
  const { causes } = publish(text, traffic);
  // HAZ-29 has the message that was in the queue.
  expect(new Set(causes.map(({ hazard }) => hazard))).toEqual(new Set(['HAZ-91', 'HAZ-29']));
  expect(
    publish(text.replace('max-hops: 1', 'resource-cleanup-mode: never'), traffic).messages.confirmed_lost,
  ).toBe(0);
});

test('HAZ-91: the deleted queue also explains a loss if no message has used its route yet', () => {
  const { causes, messages } = publish(federate('4.2', ctl(1, 'b', 'stop_app')), 'start: 4s, messages: 2');
  expect(messages.confirmed_lost).toBe(2);
  expect(causes).toMatchObject([{ hazard: 'HAZ-91' }]);
});

test('BRK-91: a link starts where its policy is set, and stays there when its upstream changes', () => {
  const text = federate(
    '4.2',
    ctl(1, 'd', `set_policy --priority 1 fed ^sales$ ${ALL}`),
    ctl(4, 'c', `set_parameter federation-upstream up '{"uri":"amqp://a"}'`),
  );
  expect(listHosts(onThreeNodes(text))).toEqual(['d', 'd']);
});

test.each(['3.13', '4.2'])(
  'BRK-91: on %s, a queue is federated again after a restart of its node',
  (release) => {
    const text = onThreeNodes(federate(release, '{ at: 1s, restart: b }')).replace('^sales$', '^q');
    const { by_workload: workloads } = simulateResult(`${text}
workloads:
  - { name: shop, publish: { routing_key: q, via: a, start: 25s, rate: 2/s, messages: 4 } }
  - { name: till, consume: { queue: q, via: b, start: 25s } }`);
    expect(workloads['till']?.delivered).toBe(4);
  },
);

test('BRK-91: the links of an exchange share one immediate restart', () => {
  const second = ctl(1, 'b', `set_parameter federation-upstream two '{"uri":"amqp://a","exchange":"more"}'`);
  const starts = listStarts(federate('3.13', second, '{ at: 4s, reset: [a, b] }'));
  expect(starts.slice(1).map(({ time }) => Math.round(time))).toEqual([4, 9]);
});

test('BRK-91: the default exchange of a virtual host has no link', () => {
  const text = federate(
    '3.13',
    ctl(1, 'b', `set_parameter --vhost other federation-upstream two '{"uri":"amqp://a"}'`),
    ctl(3, 'b', `set_policy --vhost other all ^(amq.topic)?$ ${ALL}`),
  );
  expect(listStarts(text)).toHaveLength(1);
});

test('BRK-94: a node without a Khepri majority stops its links, and a node that boots starts them', () => {
  const outage = (release: string, untilS: number): string =>
    onThreeNodes(
      federate(release, '{ at: 1s, kill: d }', '{ at: 2s, kill: c }', `{ at: ${untilS}s, start: c }`),
    );
  expect(listHosts(outage('4.2', 35))).toEqual(['c']);
  expect(listHosts(outage('4.2', 10))).toEqual([]);
  expect(listHosts(outage('3.13', 35))).toEqual([]);
});

test('BRK-95: from 4.3.3, an orphaned link starts when the majority is back', () => {
  const chaos = ['{ at: 1s, partition: [[b, c], [d]], for: 60s }', '{ at: 10s, kill: b }'];
  const text = onThreeNodes(federate('4.3', ...chaos)).replace('settle: 8s', 'settle: 30s\nnet_ticktime: 4s');
  expect(listStarts(text).map(({ time }) => time > 61)).toEqual([true]);
});

test.each([
  ['4.2.4', 10],
  ['4.2.5', 80],
  ['4.3.8', 10],
])('BRK-93: on %s, a blocked shovel takes %i s to change', (release, seconds) => {
  const change = `set_parameter shovel s '{"src-uri":"amqp://","src-queue":"q","dest-uri":"amqp://","dest-queue":"spare"}'`;
  const text = shovel(
    release,
    'dest-queue: q',
    ctl(1, 'b', 'set_disk_free_limit 9000GB'),
    ctl(7, 'a', change),
  );
  expect(listStarts(text)[0]!.time - listEvents(text, 'link_terminated')[0]!.time).toBeCloseTo(seconds, 0);
});

test.each([
  ['its source closes the connection', 0, ctl(1, 'a', 'close_all_connections bye')],
  ['its destination closes the connection', 1, ctl(1, 'b', 'close_all_connections bye')],
  ['a handshake of 20 s', 1, '{ at: 1s, freeze: b, for: 21s }, { at: 2s, reset: [a, b] }'],
  ['a handshake of 70 s', 0, '{ at: 1s, freeze: b, for: 71s }, { at: 2s, reset: [a, b] }'],
])('BRK-87: after %s, a self-deleting shovel restarts %i times', (_event, restarts, chaos) => {
  expect(listStarts(shovel('3.13', 'src-delete-after: 100', chaos))).toHaveLength(restarts);
});

test.each(['tap', '""'])('a static shovel consumes from its queue %s from time 0', (queue) => {
  const { by_queue: queues } = simulateResult(`nodes: [a]
exchanges: [{ name: sales, type: fanout }]
queues: [{ name: q }]
shovels:
  - name: s
    source: { uris: "amqp://", queue: ${queue}, declarations: [{ queue.declare: { queue: ${queue} } }, { queue.bind: { exchange: sales, queue: ${queue} } }] }
    destination: { uris: "amqp://", publish_fields: { exchange: "", routing_key: q } }
workloads: [{ name: shop, publish: { exchange: sales, rate: 2/s, messages: 4 } }]`);
  expect(queues['q']?.drained_deliveries).toBe(4);
});
