// Promise: a session that HAProxy ends by itself loses what the server has not received, as with HAProxy 2.6.
import { expect, test } from 'vitest';
import { loadText, simulate } from '../simulation.ts';

const SHUTDOWN = 'check: inter 1s on-marked-down shutdown-sessions';
const IDLE = 'options: [timeout client 3s]';
const CUT = 'cut: [lb, mq1], for: 10s';

function run(proxy: string, fault: string, publisher = '') {
  const text = `name: test
rabbitmq: "4.2"
nodes: [mq1]
queues: [{ name: jobs }]
proxies: [{ name: lb, ${proxy} }]
workloads:
  - { name: app, publish: { routing_key: jobs, via: lb, heartbeat: 0s, rate: 5/s, stop: 7s, ${publisher} } }
chaos: [{ at: 5100ms, ${fault} }]
settle: 30s`;
  return simulate(loadText('test.yaml', text)[0]!, { seed: 1 }).result;
}

const blamesReset = (result: object): boolean => JSON.stringify(result).includes('proxy_discarded');

test.each([SHUTDOWN, IDLE])(
  'with %s, a cut loses what was sent into it, and the answer says why',
  (proxy) => {
    const result = run(proxy, CUT);
    expect(result.messages.unconfirmed_lost).toBe(9);
    expect(blamesReset(result)).toBe(true);
  },
);

test.each([
  [SHUTDOWN, 7],
  [IDLE, 7],
  ['check: inter 1s', 0],
])('with %s, a client that closes during the cut loses %i messages', (proxy, lost) => {
  const { messages, answer } = run(proxy, `${CUT} }, { at: 6500ms, kill_client: app`);
  expect(messages.unconfirmed_lost).toBe(lost);
  expect(JSON.stringify(answer).includes('discarded them when it reset')).toBe(lost > 0);
});

test('the wait of a client ends with the decision of the proxy, also if that discards data', () => {
  const result = run(SHUTDOWN, CUT, 'confirms: true, republish_unconfirmed: true');
  expect(JSON.stringify(result)).toContain('proxy_shutdown');
});

test('a reset after the cut finds that everything was delivered', () => {
  const fault =
    'cut: [lb, mq1], for: 1500ms }, { at: 6500ms, kill_client: app }, { at: 12s, freeze: mq1, for: 1s';
  expect(run(SHUTDOWN, `${fault} }, { at: 14s, ${CUT}`).messages.unconfirmed_lost).toBe(0);
});

test.each([
  ['client: amqplib', 'timeout connect 0'],
  ['client: default', 'timeout connect 5s'],
])('with %s and "%s", "Why" names the silent server behind the proxy', (client, option) => {
  const fault = 'power_off: mq1 }, { at: 5200ms, reset_client: app';
  const { answer } = run(`check: none, options: [${option}]`, fault, `${client}, reconnect: 10ms`);
  expect(JSON.stringify(answer)).toContain('Proxy lb sent clients to mq1, which did not answer');
  expect(JSON.stringify(answer).includes('Without timeout connect')).toBe(option.endsWith(' 0'));
});

test('a session that stays delivers everything after the cut', () => {
  expect(run('check: inter 1s', CUT).messages.unconfirmed_lost).toBe(0);
});

test('a publisher that republishes loses nothing to the reset', () => {
  const { messages } = run(SHUTDOWN, CUT, 'confirms: true, republish_unconfirmed: true');
  expect(messages.drained).toBe(messages.published);
});

test('the reset is not blamed for what was sent to a machine without power', () => {
  const result = run(SHUTDOWN, 'power_off: mq1, for: 10s');
  expect(result.messages.unconfirmed_lost).toBeGreaterThanOrEqual(9);
  expect(blamesReset(result)).toBe(false);
});
