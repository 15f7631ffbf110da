// HAProxy's `option httpchk` and `check port`, against the health endpoints of the nodes.
import { expect, test } from 'vitest';
import { maskPasswords } from '../../sim/scenario/redaction/passwords.ts';
import { readScenarioYaml } from '../../sim/scenario/spelling/normalise.ts';
import { loadText } from '../simulation.ts';
import { complaintsAbout, selectEvents, simulateResult } from './one-run.ts';

const LOGIN = 'http-check send hdr Authorization "Basic c2VjcmV0"';
const get = (page: string): readonly string[] => [`option httpchk GET /api/health/checks/${page}`, LOGIN];

function write(options: readonly string[], step = '', check = 'port 15672', version = '4.2'): string {
  return `rabbitmq: "${version}"
nodes: [a, b, c]
queues: [{ name: q }]
proxies: [{ name: lb, check: ${check} inter 1s, options: ${JSON.stringify(options)} }]
workloads: [{ name: shop, publish: { routing_key: q, via: lb, messages: 1, confirms: true } }]
chaos: [${step && `{ at: 2s, ${step} }`}]
settle: 12s
`;
}

function listDown(...scenario: Parameters<typeof write>): string {
  const events = selectEvents(simulateResult(write(...scenario)), 'proxy_server_down');
  return events
    .map(({ server }) => String(server))
    .toSorted((a, b) => a.localeCompare(b))
    .join('');
}

test.each([
  ['a TCP check', 'freeze: c', '', []],
  ['an HTTP check', 'freeze: c', 'c', get('alarms')],
  ['an HTTP check', 'partition: [c]', '', get('alarms')],
  ['a TCP check', 'rabbitmq-upgrade: drain, on: c', 'c', []],
  ['a check of local alarms', 'fill_memory: c', 'c', get('local-alarms')],
  ['a check of all alarms', 'fill_memory: c', 'abc', get('alarms')],
  ['a check with OPTIONS', 'fill_memory: c', '', ['option httpchk /api/health/checks/alarms', LOGIN]],
  [
    'a check that accepts 503',
    'fill_memory: c',
    '',
    [...get('alarms'), 'http-check expect status 200,500-599'],
  ],
])('CLI-40: with %s, "%s" marks down "%s"', (_check, step, servers, options) => {
  expect(listDown(options, step)).toBe(servers);
});

test.each([
  ['port-listener/5672', '4.2', 'abc'],
  ['port-listener/5672', '3.10', ''],
  ['protocol-listener/amqp', '4.0', 'abc'],
  ['protocol-listener/amqp', '4.2', ''],
])('CLI-41: while a node is silent, %s on %s marks down "%s"', (page, version, servers) => {
  expect(listDown(get(page), 'partition: [c]', 'port 15672', version)).toBe(servers);
});

test('"timeout check" gives a slow answer its time', () => {
  expect(listDown([...get('port-listener/5672'), 'timeout check 11s'], 'partition: [c]')).toBe('');
});

test.each([
  ['no credentials', get('alarms').slice(0, 1), 'port 15672', 'Layer7 wrong status, code: 401'],
  ['a page that does not exist', get('alarm'), 'port 15672', 'Layer7 wrong status, code: 404'],
  ['the port of AMQP', get('alarms'), '', 'Layer7 invalid response'],
])('CLI-40: a check with %s lets no client in, from the start', (_mistake, options, check, reason) => {
  const result = simulateResult(write(options, '', check));
  expect(selectEvents(result, 'connection_opened')).toEqual([]);
  expect(selectEvents(result, 'proxy_refused')[0]!['reason']).toContain(reason);
});

test.each([
  [
    String.raw`option httpchk GET /api/health/checks/alarms HTTP/1.1\r\nAuthorization:\ Basic\ c2VjcmV0`,
    'check port 15672',
  ],
  [
    'option httpchk\n  http-check connect port 15672\n  http-check send meth GET uri /api/health/checks/alarms hdr Authorization "Basic c2VjcmV0"\n  http-check expect ! rstatus ^[45]',
    'check',
  ],
])('a pasted section can have: %s', (lines, check) => {
  const text = `name: t\nnodes: [a]\nproxies: |\n  listen mq\n  ${lines}\n  server a a:5672 ${check}\n`;
  expect(loadText('t.yaml', text)[0]!.proxies[0]!.check).toMatchObject({
    port: 15_672,
    http: { method: 'GET', path: '/api/health/checks/alarms', hasCredentials: true, passesWith: [200] },
  });
});

test.each([
  [[], 'port 9200', 'port 9200'],
  [['option httpchk GET /api/healthchecks/node', LOGIN], 'port 15672', 'state of queues'],
  [[...get('alarms'), 'http-check disable-on-404'], 'port 15672', 'disable-on-404'],
  [[...get('alarms'), 'http-check expect rstring .*'], 'port 15672', 'this form'],
  [[...get('alarms'), LOGIN], 'port 15672', 'several steps'],
])('%j with %s is refused, without its credentials', (options, check, complaint) => {
  const complaints = complaintsAbout(write(options, '', check));
  expect(complaints).toEqual([expect.stringContaining(complaint)]);
  expect(complaints.join()).not.toContain('c2VjcmV0');
});

test.each([
  LOGIN,
  String.raw`http-check send hdr authorization Basic\ c2VjcmV0`,
  'http-check send hdr "Authorization" "Basic c2VjcmV0"',
  'http-check send hdr Authorization "Basic %[str(monitor:c2VjcmV0),base64]"',
  String.raw`option httpchk GET / HTTP/1.1\r\nAuthorization:\ Basic\ c2VjcmV0`,
])('the credentials are masked in: %s', (line) => {
  expect(maskPasswords(line)).toMatch(/Basic\\? \*\*\*"?$/);
});

test('the data from which fixes quote the options has no credentials', () => {
  expect(JSON.stringify(readScenarioYaml('t.yaml', write(get('alarms'))))).toContain('Basic ***');
});

test('so is any header with the name of a secret', () => {
  expect(maskPasswords('http-check send hdr X-Auth-Token c2VjcmV0')).toBe(
    'http-check send hdr X-Auth-Token ***',
  );
});
