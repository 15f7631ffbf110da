// Lines of rabbitmq.conf and haproxy.cfg load as they are, or their refusal says what to write.
import { expect, test } from 'vitest';
import { rewriteScenario } from '../../sim/fixes/patch-file/rewrite-scenario.ts';
import { redactScenarioText } from '../../sim/scenario/redaction/scenario-text.ts';
import { parseOverride } from '../../sim/scenario/settings/overrides.ts';
import { replacePath } from '../../sim/scenario/text/data-paths.ts';
import { loadText } from '../simulation.ts';
import { reported } from './a-file.ts';

const HEAD = 'name: t\nnodes: [a, b]\nqueues: [{ name: q }]\n';
const KEY = 'cluster_partition_handling';

const PAUSE = `${HEAD}config:
  ${KEY}: pause_if_all_down
  ${KEY}.pause_if_all_down.recover: autoheal
  ${KEY}.pause_if_all_down.nodes.1: rabbit@b
  ${KEY}.pause_if_all_down.nodes.2: rabbit@a
`;

const HAPROXY = `${HEAD}proxies: |
  global
    daemon
  defaults
    mode http
    timeout connect 5s
    timeout client 50s
    timeout server 50s
  listen stats
    stats auth admin:hush
  listen front
    bind *:5672
    mode tcp
    balance leastconn
    timeout server 1h # longer than the heartbeat
    option clitcpka
    default-server inter 5s
    server one b.example.com:5672 check fall 2
    server a   10.0.0.1:5672 fall 2 check weight 1
  listen ui
    mode tcp
    server a a:15672
settle: 1s
`;

function load(text: string, ...set: readonly string[]) {
  return loadText('t.yaml', text, { overrides: set.map(parseOverride) })[0]!;
}

test('a bare net_ticktime is in seconds', () => {
  expect(load(`${HEAD}net_ticktime: 20`).netTicktimeUs).toBe(20_000_000);
  expect(load(HEAD, 'net_ticktime=5').netTicktimeUs).toBe(5_000_000);
});

test('the lines of pause_if_all_down apply whenever that strategy is chosen', () => {
  const handling = { kind: 'pause_if_all_down', nodes: ['b', 'a'], recover: 'autoheal' };
  expect(load(PAUSE).partitionHandling).toEqual(handling);
  expect(load(PAUSE.replace('config:', '').replaceAll('\n  ', '\n')).partitionHandling).toEqual(handling);
  expect(load(PAUSE, `${KEY}=ignore`, `${KEY}=pause_if_all_down`).partitionHandling).toEqual(handling);
  expect(load(PAUSE, `config.${KEY}.pause_if_all_down.recover=ignore`).partitionHandling).toEqual({
    ...handling,
    recover: 'ignore',
  });
  expect(load(PAUSE.replace(/nodes\.1[^]*/, 'nodes: [b, a]')).partitionHandling).toEqual(handling);
  const patched = rewriteScenario(PAUSE, (data) => replacePath(data, [KEY], 'autoheal'));
  expect(load(patched).partitionHandling).toEqual({ kind: 'autoheal' });
});

test('haproxy.cfg gives a proxy for each section that carries messages', () => {
  const { proxies, warnings } = load(HAPROXY);
  expect(proxies).toMatchObject([
    {
      name: 'front',
      balance: 'leastconn',
      servers: ['b', 'a'],
      check: { interUs: 5_000_000, rise: 2, fall: 2 },
      clientUs: 50_000_000,
      serverUs: 3_600_000_000,
    },
  ]);
  expect(warnings).toMatchObject([{ message: expect.stringContaining('option clitcpka') }]);
  const redacted = redactScenarioText(HAPROXY);
  expect(redacted).not.toContain('hush');
  expect(load(redacted).proxies).toEqual(proxies);
  const patched = rewriteScenario(HAPROXY, (data) => replacePath(data, ['proxies', 0, 'balance'], 'first'));
  expect(load(patched).proxies).toMatchObject([
    { balance: 'first', servers: ['b', 'a'], clientUs: 50_000_000 },
  ]);
});

test('a frontend and its backend can be one entry of the list', () => {
  const { proxies } = load(`${HEAD}proxies:
  - |
    frontend in
      timeout client 9s
      default_backend mq
    backend mq
      server a a:5672
  - { name: other }`);
  expect(proxies).toMatchObject([
    { name: 'mq', servers: ['a'], check: { isOff: true }, clientUs: 9_000_000 },
    { name: 'other' },
  ]);
});

test.each([
  ['22:5 servers with different health checks', HAPROXY.replace('check fall', 'fall')],
  ['22:5 the server option "backup"', HAPROXY.replace('weight 1', 'backup')],
  ['22:5 servers with different', HAPROXY.replace('weight 1', 'weight 3')],
  ['"option ldap-check" is not modelled', HAPROXY.replace('clitcpka', 'ldap-check')],
  ['unknown node "c"', HAPROXY.replace('server a ', 'server c ')],
  ['write balance: first', `${HEAD}proxies: [{ name: p, options: [balance first] }]`],
  ['"servers" and "check"', `${HEAD}proxies: [{ name: p, options: ["server a a:5672 check"] }]`],
  ['7:57 unknown node "c"', PAUSE.replace('@b', '@c')],
  ['{ nodes: [', `${HEAD}${KEY}: pause_if_all_down`],
  [`matrix: { ${KEY}: [ignore, autoheal] }`, `${HEAD}${KEY}: [ignore, autoheal]`],
  ['matrix: { net_ticktime: [5s, 60] }', `${HEAD}net_ticktime: [5s, 60]`],
  ['matrix: { config.heartbeat: [5, 60] }', `${HEAD}config: { heartbeat: [5, 60] }`],
  [
    'matrix: { workloads.0.consume.prefetch: [1, 9] }',
    `${HEAD}workloads: [{ name: w, consume: { queue: q, prefetch: [1, 9] } }]`,
  ],
  [
    'max_in_flight: 1',
    `${HEAD}workloads: [{ name: w, publish: { routing_key: q, messages: 1, confirms: sync } }]`,
  ],
  ['server-named', `${HEAD}workloads: [{ name: w, consume: { queue: "" } }]`],
  ['leave out "for"', `${HEAD}chaos: [{ at: 1s, kill: a, for: permanently }]`],
  ['zone', 'name: t\nnodes: { a: { dc: east }, b: {} }'],
  ['nearest model is "3.5"', `${HEAD}rabbitmq: 3.4.4-management`],
])('a refusal says %s', (words, text) => {
  expect(reported(text).join('\n')).toContain(words);
});
