// The scenario language for proxies, tested through whole scenarios.
import { describe, expect, test } from 'vitest';
import { loadText } from '../simulation.ts';
import { complaintsAbout, selectEvents, simulateResult, threeNodes, listTimes } from './one-run.ts';

const shop =
  'workloads: [{ name: shop, publish: { routing_key: q, via: lb, rate: 10/s, stop: 40s, confirms: true } }]\n';

describe('a proxy', () => {
  test.each([
    ['in the words of HAProxy', 'inter 5000 rise 2 fall 3'],
    ['with units', 'inter 5s rise 2 fall 3'],
    ['as a map', '{ inter: 5s, rise: 2, fall: 3 }'],
  ])('the check of a proxy can be written %s', (_how, check) => {
    const result = simulateResult(
      `${threeNodes}proxies: [{ name: lb, check: ${check} }]\nchaos: [{ at: 10s, kill: rabbit3 }, { at: 30s, start: rabbit3 }]\nsettle: 40s\n`,
    );
    expect(listTimes(result, 'proxy_server_down', { server: 'rabbit3' })).toSatisfy(
      ([time]: number[]) => time! >= 20 && time! < 25.1,
    );
    expect(selectEvents(result, 'proxy_server_up', { server: 'rabbit3' })).toHaveLength(1);
  });

  test('a proxy can be killed, started, frozen and cut off like a machine', () => {
    const result = simulateResult(
      `${threeNodes}proxies: [{ name: lb, servers: [rabbit1, rabbit2] }]
${shop}chaos:
  - { at: 5s, freeze: lb, for: 1s }
  - { at: 10s, kill: lb }
  - { at: 11s, start: lb }
  - { at: 15s, cut: [lb, rabbit1], for: 1s }
  - { at: 17s, partition: [[rabbit1, lb], [rabbit2, rabbit3]], for: 2s }
  - { at: 25s, power_off: lb }
  - { after: { event: proxy_killed, proxy: lb }, plus: 1s, start: lb }
settle: 5s
`.replace('after: { event: proxy_killed, proxy: lb }, plus: 1s', 'at: 26s'),
    );
    expect(listTimes(result, 'proxy_killed', { proxy: 'lb' })).toEqual([10, 25]);
    expect(listTimes(result, 'proxy_started', { proxy: 'lb' })).toEqual([11, 26]);
    expect(listTimes(result, 'connection_lost', { node: 'lb', text: 'Unexpected close' })[0]).toBeCloseTo(
      10,
      2,
    );
    expect(result.messages.confirmed_lost).toBe(0);
  });

  test.each(['rabbit2', 'rabbit3'])('node_of is the node behind the proxy: %s', (server) => {
    const result = simulateResult(`${threeNodes}proxies: [{ name: lb, servers: [${server}] }]
${shop}chaos: [{ at: 5s, kill: { node_of: shop } }]
settle: 1s
`);
    expect(selectEvents(result, 'node_killed').map(({ node }) => node)).toEqual([server]);
    expect(selectEvents(result, 'proxy_killed')).toEqual([]);
  });

  test('a client fails over from a proxy to a node in its list', () => {
    const result = simulateResult(`${threeNodes}proxies: [{ name: lb }]
workloads: [{ name: shop, publish: { routing_key: q, via: [lb, rabbit2], rate: 10/s, stop: 20s } }]
chaos: [{ at: 5s, kill: lb }]
settle: 5s
`);
    expect(selectEvents(result, 'connection_opened').map(({ node }) => node)).toEqual(['lb', 'rabbit2']);
  });

  test('a proxy has its own link, and is cut off together with the clients of a node', () => {
    const slow = simulateResult(`${threeNodes}proxies: [{ name: lb, servers: [rabbit1] }]
links: [{ between: [lb, rabbit1], latency: 50ms }]
${shop}chaos: [{ at: 10s, cut_clients: rabbit1, for: 2s }]
settle: 5s
`);
    expect(slow.availability.confirm_latency_p50).toBeGreaterThan(0.1);
    expect(slow.availability.longest_without_confirm).toBeGreaterThan(2);
  });

  test('a proxy uses the timeouts, retries and redispatching in its options', () => {
    const result = simulateResult(`${threeNodes}proxies:
  - { name: lb, check: inter 10000, options: [timeout connect 2s, timeout client 5s, timeout server 1m, retries 0, option redispatch] }
workloads: [{ name: idle, consume: { queue: q, via: lb, stop: 30s } }]
settle: 1s
`);
    expect(listTimes(result, 'connection_lost').map(Math.round)).toEqual([5, 11, 17, 23, 29]);
  });
});

test('lines about logging change nothing', () => {
  const read = (options: string) =>
    loadText('proxy.yaml', `name: lb\n${threeNodes}proxies: [{ name: lb, options: [${options}] }]\n`)[0]!
      .proxies;
  expect(read('mode tcp, log global, option tcplog')).toEqual(read(''));
  expect(read('option redispatch')).not.toEqual(read(''));
});

test('mistakes in a proxy get an error at their line', () => {
  expect(
    complaintsAbout(`${threeNodes}proxies:
  - { name: lb, servers: [rabbit1, rabbit1, rabbit9], check: inter 5000 raise 2 }
  - { name: rabbit1, balance: source }
  - { name: client-shop, options: [option ldap-check, timeout client 0] }
  - { name: lb, check: inter 0 }
chaos: [{ at: 1s, start: lb }, { at: 2s, kill: other }, { at: 3s, rabbitmqctl: stop_app, on: lb }]
expect: { timeline: [{ event: proxy_server_up, proxy: rabbit1, server: lb }] }
`),
  ).toMatchInlineSnapshot(`
    [
      "6: duplicate server "rabbit1"",
      "6: unknown node "rabbit9"",
      "6: expected HAProxy check options, such as "inter 5000 rise 2 fall 3"",
      "7: "rabbit1" is already the name of a node",
      "7: "source" is not one of roundrobin, leastconn, first",
      "8: names that start with "client-" are reserved for client hosts",
      "8: "option ldap-check" is not modelled; supported lines look like "timeout connect 5s", "timeout client 3h", "timeout server 3h", "retries 3" and "option redispatch"",
      "9: duplicate proxy "lb"",
      "9: inter must be greater than zero",
      "10: no earlier step stops lb before 1s",
      "10: unknown node or proxy "other"",
      "10: unknown node "lb"",
      "11: unknown node "lb"",
    ]
  `);
});
