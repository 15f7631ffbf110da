// The key `definitions:` takes the export of a real broker. `definitions/rabbitmq-3.10.8.json` is such a file,
// written by `rabbitmqctl export_definitions` of RabbitMQ 3.10.8, without the password hashes.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import type { Scenario } from '../../sim/scenario/model.ts';
import { printScenarioError, ScenarioError } from '../../sim/scenario/problem.ts';
import { execFileSync } from '../../bench/shared/processes.ts';
import { loadFile, type TextLoadOptions } from '../simulation.ts';
import { createLink, needPosix } from '../posix.ts';

const root = mkdtempSync(path.join(tmpdir(), 'watership-definitions-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));
const folder = path.join(root, 'scenarios');
mkdirSync(folder);
const realExport = path.join(import.meta.dirname, 'definitions/rabbitmq-3.10.8.json');

const small = {
  users: [
    {
      name: 'shop',
      password_hash: 'c2VjcmV0',
      hashing_algorithm: 'rabbit_password_hashing_sha256',
      tags: [],
      limits: {},
    },
  ],
  vhosts: [{ name: '/', limits: [], metadata: { description: 'Default virtual host', tags: [] } }],
  permissions: [{ user: 'shop', vhost: '/', configure: '', write: '.*', read: '.*' }],
  policies: [
    {
      vhost: '/',
      name: 'ha',
      pattern: '^ha',
      'apply-to': 'queues',
      priority: 1,
      definition: { 'ha-mode': 'exactly', 'ha-params': 2 },
    },
  ],
  global_parameters: [
    { name: 'cluster_name', value: 'shop' },
    { name: 'internal_cluster_id', value: 'rabbitmq-cluster-id-1' },
  ],
  queues: [
    { vhost: '/', name: 'ha.a', durable: true, auto_delete: false, type: 'classic', arguments: {} },
    {
      vhost: '/',
      name: 'ha.b',
      durable: true,
      auto_delete: false,
      type: 'quorum',
      arguments: { 'x-queue-type': 'quorum' },
    },
  ],
  exchanges: [
    { vhost: '/', name: 'orders', type: 'topic', durable: true, auto_delete: false, arguments: {} },
  ],
  bindings: [
    {
      source: 'orders',
      vhost: '/',
      destination: 'ha.a',
      destination_type: 'queue',
      routing_key: 'a.#',
      arguments: {},
    },
  ],
  topic_permissions: [],
  parameters: [],
  rabbit_version: '3.10.8',
  rabbitmq_version: '3.10.8',
};

function write(name: string, content: string): string {
  const file = path.join(folder, name);
  writeFileSync(file, content);
  return file;
}

function scenario(more = '', definitions = 'small.json'): string {
  write('small.json', JSON.stringify(small));
  return write('scenario.yaml', `name: x\nnodes: [rabbit1, rabbit2]\ndefinitions: ${definitions}\n${more}`);
}

function only(file: string, options: TextLoadOptions = {}): Scenario {
  const [loaded] = loadFile(file, options);
  return loaded!;
}

function catchError(file: string, options: TextLoadOptions = {}): ScenarioError {
  try {
    loadFile(file, options);
  } catch (error) {
    if (error instanceof ScenarioError) return error;
    throw error;
  }
  throw new Error('this loads');
}

const reported = (file: string): readonly string[] =>
  catchError(file).problems.map(
    (each) => `${path.basename(each.file)}:${each.line}:${each.column} ${each.message}`,
  );

describe('exported definitions in a scenario', () => {
  test('the queues, policies, bindings, exchanges, users and permissions of definitions are part of the scenario', () => {
    const { topology } = only(scenario());
    expect(topology.queues.map(({ name }) => name)).toEqual(['ha.a', 'ha.b']);
    expect(topology.queues[1]).toMatchObject({
      durable: true,
      arguments: { 'x-queue-type': 'quorum' },
      declareOn: 'rabbit1',
      line: 3,
    });
    expect(topology.policies).toMatchObject([
      { name: 'ha', priority: 1, applyTo: 'queues', definition: { 'ha-params': 2 } },
    ]);
    expect(topology.bindings).toMatchObject([{ source: 'orders', destination: 'ha.a', routingKey: 'a.#' }]);
    expect(topology.exchanges).toMatchObject([{ name: 'orders', type: 'topic' }]);
    expect(topology.permissions).toMatchObject([{ user: 'shop', configure: '', write: '.*' }]);
    expect(topology.users).toMatchObject([{ name: 'shop' }]);
  });

  test('limits and topic permissions of definitions have the form of a scenario', () => {
    const real = JSON.parse(readFileSync(realExport, 'utf8')) as typeof small;
    const { users, vhosts, parameters, topic_permissions, exchanges } = real;
    const limits = (parameters as { component: string }[]).filter(
      ({ component }) => component === 'vhost-limits',
    );
    write('limits.json', JSON.stringify({ users, vhosts, topic_permissions, exchanges, parameters: limits }));
    const { topology } = only(scenario('', 'limits.json'));
    expect(topology.vhosts).toMatchObject([{ name: '/' }, { name: 'reports', limits: { 'max-queues': 50 } }]);
    expect(topology.users[0]).toMatchObject({ name: 'shop', limits: { 'max-connections': 100 } });
    expect(topology.topicPermissions).toMatchObject([{ user: 'shop', exchange: 'orders', write: '^order' }]);
    expect(topology.parameters).toEqual([]);
    // Other versions write the limits only in the row of the virtual host.
    write('limits.json', JSON.stringify({ vhosts }));
    expect(only(scenario('', 'limits.json')).topology.vhosts[1]).toMatchObject({
      limits: { 'max-queues': 50 },
    });
  });

  test('rows of the scenario come after the definitions, and replace rows of the same name', () => {
    const { topology } = only(
      scenario(
        'queues: [{ name: late }, { name: ha.a, declare_on: rabbit2 }]\npolicies: [{ name: ha, pattern: "^ha", definition: { ha-mode: all } }]\n',
      ),
    );
    expect(topology.queues.map(({ name, declareOn }) => `${name} on ${declareOn}`)).toEqual([
      'ha.b on rabbit1',
      'late on rabbit1',
      'ha.a on rabbit2',
    ]);
    expect(topology.policies.map(({ definition }) => definition)).toEqual([{ 'ha-mode': 'all' }]);
  });

  test('workloads, --set and a matrix can use the names of the definitions', () => {
    const file = scenario(
      'workloads: [{ name: w, consume: { queue: ha.b } }]\nmatrix: { policies.ha.definition.ha-params: [1, 2] }\n',
    );
    const cells = loadFile(file, { overrides: [['queues.ha.a.durable', 'false']] });
    expect(cells.map(({ topology }) => topology.policies[0]?.definition['ha-params'])).toEqual([1, 2]);
    expect(cells[1]?.topology.queues[0]?.durable).toBe(false);
  });

  test('--set can choose the file of definitions', () => {
    write('other.json', JSON.stringify({ queues: [{ name: 'other' }] }));
    const { topology } = only(scenario(), {
      overrides: [
        ['queues.other.durable', 'false'],
        ['definitions', 'other.json'],
      ],
    });
    expect(topology.queues).toMatchObject([{ name: 'other', durable: false }]);
  });

  test('a matrix cannot vary the file of definitions', () => {
    expect(reported(scenario('matrix: { definitions: [small.json] }\n'))).toEqual([
      'scenario.yaml:4:11 a matrix cannot vary the definitions file',
    ]);
  });
});

describe('bindings to parts that exports leave out', () => {
  const binding = { vhost: '/', source: 'orders', destination_type: 'queue', routing_key: '' };
  test('bindings to exclusive queues, which exports leave out, are dropped', () => {
    const bindings = [
      { ...binding, destination: 'amq.gen-1' },
      { ...binding, destination: 'late' },
    ];
    write('left.json', JSON.stringify({ ...small, bindings }));
    const { topology } = only(scenario('queues: [{ name: late }]\n', 'left.json'));
    expect(topology.bindings.map(({ destination }) => destination)).toEqual(['late']);
  });

  test('bindings to internal exchanges need an exchange in the scenario, because exports leave these out', () => {
    const bindings = [{ ...binding, destination: 'inner', destination_type: 'exchange' }];
    write('left.json', JSON.stringify({ ...small, bindings }));
    const without = only(scenario('', 'left.json'));
    expect(without.topology.bindings).toEqual([]);
    expect(without.leftOut).toMatchInlineSnapshot(`
      [
        {
          "what": "binding orders to inner",
          "why": "nothing declares an exchange called "inner" (exports leave internal exchanges out: declare it in the scenario)",
        },
      ]
    `);
    const more = 'exchanges: [{ name: inner, type: fanout, internal: true }]\n';
    expect(only(scenario(more, 'left.json')).topology.bindings).toHaveLength(1);
  });
});

/** A real export in which an exchange has a type of a plugin. */
function writeExport(): void {
  const text = readFileSync(realExport, 'utf8');
  write('real.json', text.replace('"fed.events","type":"fanout"', '"fed.events","type":"x-recent-history"'));
}

describe('parts of definitions without a model', () => {
  test('parts of a real export without a model are left out, and the scenario names them', () => {
    writeExport();
    const { leftOut, topology } = only(scenario('', 'real.json'));
    expect(leftOut).toEqual([
      { what: 'exchange fed.events', why: 'the exchange type x-recent-history is not modelled' },
      { what: 'federation-upstream warehouse', why: 'nothing declares a node called "warehouse.example"' },
    ]);
    expect(topology.exchanges.map(({ name }) => name)).not.toContain('fed.events');
    expect(topology.operatorPolicies).toMatchObject([
      { name: 'cap', applyTo: 'queues', definition: { 'max-length': 100_000 } },
    ]);
  });

  test('a workload that needs a left-out part of the definitions is an error', () => {
    writeExport();
    const [problem, ...others] = catchError(
      scenario('workloads: [{ name: writer, publish: { exchange: fed.events, rate: 1/s } }]\n', 'real.json'),
    ).problems;
    expect(others).toEqual([]);
    expect(problem).toMatchObject({ line: 4, message: 'unknown exchange "fed.events"' });
    expect(problem?.hint).toContain('skipped: the exchange type x-recent-history is not modelled');
  });

  test('definitions that RabbitMQ would refuse are an error, after the errors of the scenario', () => {
    write(
      'wrong.json',
      '{\n  "queues": [\n    { "name": "q", "arguments": { "x-mesage-ttl": 5, "x-message-ttl": -1 } }\n  ],\n  "binding": []\n}\n',
    );
    expect(reported(scenario('settle: 1\n', 'wrong.json'))).toMatchInlineSnapshot(`
      [
        "scenario.yaml:4:9 expected a time such as 250ms, 8s, 2m or 1h, but 1 has no unit",
        "wrong.json:3:71 invalid arg 'x-message-ttl' for queue 'q' in vhost '/': {value_negative,-1}",
      ]
    `);
  });

  test('an error in definitions does not show their secrets', () => {
    write(
      'secret.json',
      '{"users":[{"password_hash":"aG+z\\"a=","password":"p!w","oops":1}],"parameters":["amqp://u:p!w@h"]}',
    );
    const shown = printScenarioError(catchError(scenario('', 'secret.json')), { colour: false });
    expect(shown).toContain('oops');
    // No secret can occur in the random name of the folder.
    for (const secret of ['aG+z', 'a=', 'p!w', '//u:']) expect(shown).not.toContain(secret);
  });
});

describe('files that a scenario may import', () => {
  const place = 'scenario.yaml:3:14';
  writeFileSync(path.join(root, 'outside.json'), '{}');
  mkdirSync(path.join(folder, 'folder.json'));
  write('large.json', '');
  truncateSync(path.join(folder, 'large.json'), 32_000_001);

  test.each([
    ['/etc/passwd', 'absolute paths are not allowed'],
    ['../outside.json', "this path is outside the scenario's directory"],
    ['folder.json', 'it is a directory'],
    ['large.json', 'it is 32,000,001 bytes long, but the limit is 32,000,000'],
    ['absent.json', 'no such file'],
  ])('a scenario cannot import definitions from %s', (name, message) => {
    expect(reported(scenario('', name))).toEqual([`${place} ${message}`]);
  });

  test.each([
    ['link.json', path.join(root, 'outside.json')],
    ['zero.json', '/dev/zero'],
  ])('a scenario cannot import definitions through %s, which leads out of its directory', (name, target) => {
    if (target === '/dev/zero') needPosix('devices');
    createLink(target, path.join(folder, name));
    expect(reported(scenario('', name))).toEqual([`${place} this path is outside the scenario's directory`]);
  });

  test('a scenario cannot import definitions from a pipe', () => {
    needPosix('named pipes');
    execFileSync('mkfifo', [path.join(folder, 'pipe.json')]);
    expect(reported(scenario('', 'pipe.json'))).toEqual([`${place} it is not a regular file`]);
  });

  test('definitions without a file name are refused', () => {
    expect(reported(scenario('', '""'))).toEqual(['scenario.yaml:3:1 expected a file name']);
  });

  test('a scenario can import definitions from a subfolder', () => {
    mkdirSync(path.join(folder, 'export'));
    write('export/d.json', '{"queues":[{"name":"q"}]}');
    expect(only(scenario('', 'export/d.json')).topology.queues).toMatchObject([{ name: 'q' }]);
  });

  test.each([
    ['', '1:1 the file is empty: expected JSON'],
    ['[]', '1:1 expected a JSON object as written by rabbitmqctl export_definitions'],
    ['[{bindings,[]}].', '1:3 invalid JSON: keys and strings need double quotes'],
    ['{"queues":{}}', '1:11 "queues" must be a list'],
    ['{"queues":[1]}', '1:12 expected a map, not 1'],
    ['{\n"queues":[,]}', '2:11 invalid JSON: expected a value'],
    ['{"a":1e}', '1:6 invalid JSON: malformed number'],
    ['{"queues":[] // none\n}', '1:14 invalid JSON: comments are not allowed'],
    ['{"queues":[],}', '1:14 invalid JSON: expected a key in double quotes'],
    ['{"queues":[{"name":"q","name":"q"}]}', '1:24 duplicate key'],
    ['{"queues":[{"__proto__":{}}]}', '1:13 __proto__ is not allowed as a key'],
    ['{"queues":[{"name":1e999}]}', '1:20 this number is out of range'],
    [`{"queues":${'['.repeat(100_000)}`, '1:51 the nesting is too deep'],
  ])('definitions that are not strict JSON are refused with their place (case %#)', (content, message) => {
    write('hostile.json', content);
    const [first = ''] = reported(scenario('', 'hostile.json'));
    expect(first).toBe(`hostile.json:${message}`);
  });
});

test.each([
  ['rabbit2', ['write "rabbit@rabbit2"']],
  ['rabbit@rabbit2', []],
])('an imported policy that mirrors to %s gets the warnings %j', (node, hints) => {
  const policies = [{ ...small.policies[0], definition: { 'ha-mode': 'nodes', 'ha-params': [node] } }];
  write('hosts.json', JSON.stringify({ ...small, policies }));
  const { warnings = [] } = only(scenario('', 'hosts.json'));
  expect(warnings.map(({ hint }) => hint)).toEqual(hints);
});
