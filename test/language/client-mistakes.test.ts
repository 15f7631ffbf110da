// What applications get wrong about their libraries. bench/validation-methods.md has the real runs of these cases.
import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { loadScenario } from '../../sim/inputs/load.ts';
import { simulate } from '../simulation.ts';
import { inFolder } from '../file-folder.ts';
import { selectEvents, simulateResult } from './one-run.ts';

const STEADY = 'routing_key: jobs, rate: 1/s, start: 1s, messages: 10, confirms: true';

const describeRun = (publisher: string, consumer: string, more = ''): string => `rabbitmq: "4.2"
nodes: [a]
queues: [{ name: jobs }]
workloads:
  - { name: shop, publish: { ${publisher} } }
  - { name: worker, consume: { queue: jobs, ${consumer} } }
${more}`;

test.each([
  ['client: java', '70MB', 0],
  ['client: java', '64MiB', 0],
  ['client: dotnet', '64MiB', 1],
  ['client: dotnet', '70MB', 0],
  ['client: java, max_body: 100MB', '70MB', 1],
  ['client: pika', '70MB', 1],
])('CLI-36: with %s, a body of %s is delivered %i times', (consumer, body, delivered) => {
  const publisher = `routing_key: jobs, messages: 1, confirms: true, body: ${body}`;
  const text = describeRun(publisher, consumer, 'config: { max_message_size: 134217728 }\nsettle: 12s');
  expect(simulateResult(text).messages).toMatchObject({ confirmed: 1, delivered, drained: 1 - delivered });
});

test('CLI-36: a refused message is lost with automatic acknowledgements', () => {
  const text = describeRun(`${STEADY}, body: 2kB`, 'ack: auto, max_body: 1kB, reconnect: 100ms');
  expect(simulateResult(text).scorecard.lost).toBe(10);
});

test.each([
  ['never', 'rabbitmqctl: close_all_connections bye', 5],
  ['false', 'rabbitmqctl: close_all_connections bye', 0],
  ['never', 'kill_client: worker', 0],
])('CLI-37: with resubscribe: %s, "%s" leaves %i messages stuck', (value, step, stuck) => {
  const text = describeRun(STEADY, `client: java, resubscribe: ${value}`, `chaos: [{ at: 4800ms, ${step} }]`);
  const { scorecard } = simulateResult(text);
  expect(scorecard.stuck).toBe(stuck);
  expect(scorecard.not_recovered).toBe(Math.sign(stuck));
});

test.each([
  ['auto', "{ settle: 'ack' }", 1],
  ['auto', "{ settle: 'reject' }", 1],
  ['auto', '{}', 10],
  ['manual', "{ settle: 'ack' }", 10],
])('CLI-38: with ack: %s, a handler that returns %s gets %i messages', (ack, result, delivered) => {
  writeFileSync(inFolder('handler.cjs'), `module.exports = () => (${result});`);
  const file = inFolder('settling.yaml');
  writeFileSync(
    file,
    `name: settling\n${describeRun(STEADY, `client: java, ack: ${ack}, handler: ./handler.cjs`)}`,
  );
  const run = simulate(loadScenario(file), { seed: 1 }).result;
  expect(run.messages.delivered).toBe(delivered);
  expect(selectEvents(run, 'channel_closed', { code: 406 })).toHaveLength(delivered === 1 ? 1 : 0);
});

test.each([
  ['client: pika, heartbeat: 2s', 1],
  ['client: pika, heartbeat: 8s', 6],
  ['client: pika, heartbeat: 0', 6],
  ['client: pika, heartbeat: 2s, blocks_heartbeats: false', 6],
  ['client: go, heartbeat: 2s', 6],
])('CLI-39: with %s, a publisher that pauses for 10 s gets %i of 6 confirms', (keys, confirmed) => {
  const publisher = `routing_key: jobs, rate: 0.1/s, messages: 6, confirms: true, ${keys}`;
  const { messages } = simulateResult(describeRun(publisher, 'prefetch: 1'));
  expect(messages).toMatchObject({ published: 6, confirmed, unconfirmed_lost: 6 - confirmed });
});

test('CLI-39: an idle publisher that republishes loses nothing', () => {
  const publisher = `routing_key: jobs, rate: 0.1/s, messages: 3, confirms: true, republish_unconfirmed: true`;
  const { messages } = simulateResult(
    describeRun(`${publisher}, client: pika, heartbeat: 2s`, 'prefetch: 1'),
  );
  expect(messages).toMatchObject({ publishes: 5, confirmed: 3, delivered: 3 });
});

test('CLI-32: after an overflow, rhea accepts a full buffer of messages and never sends them', () => {
  const publisher = 'protocol: amqp10, address: /queues/jobs, rate: 1000/s, stop: 8s';
  const { scorecard } = simulateResult(
    describeRun(publisher, 'prefetch: 0', 'chaos: [{ at: 1s, fill_memory: a, for: 3s }]'),
  );
  expect(scorecard.unconfirmed).toBe(2_048);
});

test.each([
  [['change_password app other'], true],
  [['change_password app other', 'set_user_tags app management'], true],
  [['change_password app other', 'change_password app first'], false],
  [['change_password guest other'], false],
  [['delete_user app', 'add_user app other', 'set_permissions app .* .* .*'], true],
  [['delete_user app', 'add_user app first', 'set_permissions app .* .* .*'], false],
])('BRK-98: after %j, a client is locked out: %s', (commands, isLockedOut) => {
  const steps = commands.map((command, nth) => `{ at: ${1 + nth}s, rabbitmqctl: "${command}" }`);
  const more = `users: [{ name: app, password: first }]
permissions: [{ user: app, configure: ".*", write: ".*", read: ".*" }]
chaos: [${steps.join(', ')}, { at: 6500ms, kill_client: worker }]`;
  const { scorecard } = simulateResult(describeRun(STEADY, 'user: app', more));
  expect(scorecard.not_recovered).toBe(Number(isLockedOut));
});

test.each([
  ['{ name: guest, tags: management }', 'guest', false],
  ['{ name: guest, tags: management }', 'other', true],
  ['{ name: guest, password: first }', 'first', false],
  ['{ name: guest, password: first }', 'guest', true],
])('BRK-98: with the user %s, the password "%s" locks its clients out: %s', (user, password, isLockedOut) => {
  const more = `users: [${user}]
permissions: [{ user: guest, configure: ".*", write: ".*", read: ".*" }]
chaos: [{ at: 1s, rabbitmqctl: change_password guest ${password} }, { at: 6500ms, kill_client: worker }]`;
  const { scorecard } = simulateResult(describeRun(STEADY, 'user: guest', more));
  expect(scorecard.not_recovered).toBe(Number(isLockedOut));
});
