// `watership init` makes a valid scenario from a cluster's own files, whatever they contain. It reports everything
// that it leaves out.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { readConf } from '../../../../sim/tools/readers/cluster/conf-file.ts';
import { readDefinitions } from '../../../../sim/tools/readers/cluster/definitions.ts';
import { formatScalar } from '../../../../sim/scenario/text/flow-text.ts';
import { writeFirstScenario } from '../../../../sim/tools/readers/cluster/write-scenario.ts';
import type { Scenario } from '../../../../sim/scenario/model.ts';
import { loadText, simulate } from '../../../simulation.ts';
import { fileWith, inFolder, perform } from '../captured.ts';

const realExport = path.join(import.meta.dirname, '../../../scenario/definitions/rabbitmq-3.10.8.json');

const conf = `# comment
cluster_name = shop
cluster_partition_handling = pause_if_all_down   # trailing
cluster_partition_handling.pause_if_all_down.recover = autoheal
cluster_partition_handling.pause_if_all_down.nodes.1 = rabbit@rabbit1
cluster_formation.classic_config.nodes.1 = rabbit@rabbit1
cluster_formation.classic_config.nodes.2 = rabbit@rabbit2
net_ticktime = 20
heartbeat=30
vm_memory_high_watermark.absolute = 2GB
default_pass = s3cret
consumer_timeout = soon
no.such.key = 1
include conf.d/*.conf
`;

function made(definitions: unknown, nodes = ['a', 'b', 'c'], settings = ''): string {
  return writeFirstScenario({
    definitions: readDefinitions(
      'd.json',
      typeof definitions === 'string' ? definitions : JSON.stringify(definitions),
    ),
    settings: readConf('rabbitmq.conf', settings),
    nodes,
    name: 'made',
    sources: ['d.json'],
  }).text;
}

/** The single scenario of a text. Throws if `watership check` would report an error. */
function loaded(text: string): Scenario {
  const [scenario] = loadText('made.yaml', text);
  return scenario!;
}

const comments = (text: string): string =>
  text
    .split('\n')
    .filter((line) => line.trim().startsWith('#'))
    .join('\n');

describe('the export of a real cluster', () => {
  test('`init` makes a scenario from a real export that passes `check` and runs', async () => {
    const out = inFolder('real.yaml');
    const made = await perform([
      'init',
      '--definitions',
      realExport,
      '--conf',
      fileWith('rabbitmq.conf', conf),
      '--out',
      out,
    ]);
    expect(made).toMatchObject({ code: 0, out: '' });
    expect(made.err).toContain('not modelled');
    expect(await perform(['check', out])).toMatchObject({ code: 0, err: '' });
    const ran = await perform(['run', out, '--no-remedies', '--details']);
    expect([0, 1]).toContain(ran.code);
    expect(ran.out).toMatch(/^Messages +total .*\nall +[1-9]/m);
  });

  test('`init` keeps the default queue type of a 4.3 virtual host', async () => {
    const metadata = { description: '', tags: [], default_queue_type: 'quorum' };
    const vhosts = [{ name: 'shop', limits: {}, metadata }];
    const file = fileWith('43.json', JSON.stringify({ rabbit_version: '4.3.6', vhosts }));
    const { out } = await perform(['init', '--definitions', file, '--nodes', 'a,b,c']);
    expect(loaded(out).topology.vhosts).toMatchObject([{ name: 'shop', defaultQueueType: 'quorum' }]);
  });

  test('`init` takes over a real export, and lists left-out parts in comments', () => {
    const text = made(readFileSync(realExport, 'utf8'), [], conf);
    const scenario = loaded(text);
    expect(scenario).toMatchObject({ name: 'shop', netTicktimeUs: 20_000_000 });
    expect(scenario.nodes.map(({ name }) => name)).toEqual(['rabbit1', 'rabbit2']);
    expect(scenario.partitionHandling).toEqual({
      kind: 'pause_if_all_down',
      nodes: ['rabbit1'],
      recover: 'autoheal',
    });
    expect(scenario.nodes[0]?.config).toMatchObject({
      clusterName: 'shop',
      heartbeatUs: 30_000_000,
      vmMemoryHighWatermark: { kind: 'absolute', bytes: 2_000_000_000 },
    });
    expect(scenario.topology.policies[0]).toMatchObject({ name: 'ha-two', definition: { 'ha-params': 2 } });
    expect(scenario.topology.bindings).toContainEqual(
      expect.objectContaining({ source: 'orders', destination: 'ha.orders', routingKey: 'order.#' }),
    );
    expect(scenario.topology.operatorPolicies).toMatchObject([{ name: 'cap' }]);
    for (const word of ['default_pass', 'no.such.key', 'soon', 'conf.d'])
      expect(comments(text)).toContain(word);
    for (const word of ['topic_permissions', 'max-connections', 'warehouse.example', 'max-queues', 'daily'])
      expect(text).toContain(word);
  });

  test('`init` writes no passwords', () => {
    const text = made(readFileSync(realExport, 'utf8'), [], conf);
    for (const secret of ['pa55', 's3cret', 'password_hash']) expect(text).not.toContain(secret);
  });

  test('`init` writes clients that fit the bindings of each queue', () => {
    const { workloads } = loaded(made(readFileSync(realExport, 'utf8')));
    const of = (name: string): unknown => workloads.find((workload) => workload.name === name);
    expect(of('ha.orders-publisher')).toMatchObject({
      exchange: 'orders',
      routingKeys: ['order.any'],
      confirms: true,
    });
    expect(of('audit-publisher')).toMatchObject({
      exchange: 'audit',
      headers: [{ level: 3, type: 'order' }],
    });
    expect(of('temporary-publisher')).toMatchObject({ exchange: '', routingKeys: ['temporary'] });
    // Dead letters arrive by themselves, so this queue has no publisher.
    expect(of('orders.dead-publisher')).toBeUndefined();
    expect(of('orders.dead-consumer')).toMatchObject({ queue: 'orders.dead' });
    expect(of('log-publisher')).toMatchObject({ exchange: 'orders' });
  });
});

test('`init` writes clients for a durable queue with a name from the server', () => {
  const text = made({ queues: [{ name: 'amq.gen-3vV9', durable: true }, { name: 'amq.other' }] });
  const { topology, workloads } = loaded(text);
  expect(topology.queues.map(({ name }) => name)).toEqual(['amq.gen-3vV9']);
  expect(workloads.map(({ name }) => name)).toEqual(['amq.gen-3vV9-publisher', 'amq.gen-3vV9-consumer']);
  expect(comments(text)).toContain('amq.other');
});

test('`init` writes a queue that RabbitMQ would refuse as a comment', () => {
  const quorum = { 'x-queue-type': 'quorum' };
  const queues = ['auto_delete', 'durable'].map((key) => ({
    name: key,
    [key]: key !== 'durable',
    arguments: quorum,
  }));
  const text = made({ queues });
  expect(loaded(text).topology.queues).toEqual([]);
  expect(comments(text)).toContain('RabbitMQ does not allow a quorum queue with auto_delete: true');
  expect(comments(text)).toContain('RabbitMQ does not allow a quorum queue with durable: false');
});

test('`init` writes a reason that several parts share once', () => {
  const settings =
    'log.file = a\nheartbeat = 30\nlog.console = true\ncluster_formation.classic_config.nodes.1 = rabbit@a';
  const exchanges = ['a', 'b'].map((name) => ({ name, type: 'x-delayed-message', durable: true }));
  const text = made({ queues: [{ name: 'größe' }], exchanges }, ['a'], settings);
  expect(text).toContain(`config:
  heartbeat: 30
  # this setting is valid in RabbitMQ, but is not modelled
  #   log.file: "***"
  #   log.console: true
`);
  expect(text.match(/needs the argument x-delayed-type/g)).toHaveLength(1);
  expect(text).toContain('"größe"');
  expect(text).not.toContain('classic_config');
  expect(formatScalar('a\u202eb\u3164')).toBe(String.raw`"a\u202eb\u3164"`);
});

test('names keep the letters of any script, and invisible characters are escaped', () => {
  expect([formatScalar('größe 队列'), formatScalar('a\u00a0b\u202e\ud800')]).toEqual([
    '"größe 队列"',
    '"a\\u00a0b\\u202e\\ud800"',
  ]);
});

describe('wrong use of `init`', () => {
  const definitions = ['--definitions', fileWith('d.json', '{}')];
  test.each([
    [['--nodes', 'a'], '--definitions is required'],
    [definitions, 'the files do not list the nodes of the cluster'],
    [[...definitions, '--nodes', 'a,b c'], '"b c" is not a valid node name'],
    [
      [
        ...definitions,
        '--conf',
        fileWith('quoted.conf', '\ncluster_formation.classic_config.nodes.1 = "rabbit@a"\n'),
      ],
      'quoted.conf:2:1: the value of cluster_formation.classic_config.nodes.1 is not a valid node name\n  remove the double quotes',
    ],
    [[...definitions, '--nodes', 'a,rabbit@a'], 'duplicate node name'],
    [[...definitions, '--nodes', 'a', '--queues', '('], '--queues: '],
    [['--definitions', inFolder('absent.json'), '--nodes', 'a'], 'cannot read'],
    [
      ['--definitions', fileWith('broken.json', '{"queues": [\n  {"name" 1}]}'), '--nodes', 'a'],
      'broken.json:2:11: invalid JSON',
    ],
    [
      [...definitions, '--nodes', 'a', '--conf', fileWith('broken.conf', 'heartbeat = 1\nheartbeat 1\n')],
      'broken.conf:2:1: expected key = value',
    ],
    [[...definitions, '--conf', definitions[1]!], 'this is neither a rabbitmq.conf file'],
    [
      [
        '--definitions',
        fileWith('q.json', '{"queues": [{"name": "orders"}]}'),
        '--nodes',
        'a',
        '--queues',
        'odrers',
      ],
      'no queue matches --queues odrers',
    ],
    [[...definitions, '--nodes', 'a', '--out', definitions[1]!], 'will not be overwritten'],
  ])('`init` refuses wrong options and files (case %#)', async (args, message) => {
    const { code, err, out } = await perform(['init', ...args]);
    expect([code, out]).toEqual([2, '']);
    expect(err).toContain(message);
  });

  test('`init` refuses a cluster that is too large for one file, and --queues selects a part', async () => {
    const queues = Array.from({ length: 2_000 }, (_, n) => ({ name: `${'long'.repeat(50)}-${n}` }));
    // The arguments of queues are written to the scenario, too, and make it larger.
    const described = queues.map((queue) => ({
      ...queue,
      arguments: Object.fromEntries(Array.from({ length: 30 }, (_, n) => [`${'x'.repeat(200)}${n}`, 1])),
    }));
    const file = fileWith('large.json', JSON.stringify({ queues: described }));
    const whole = await perform(['init', '--definitions', file, '--nodes', 'a']);
    expect([whole.code, whole.err]).toEqual([2, expect.stringContaining('--queues PATTERN')]);
    const part = await perform(['init', '--definitions', file, '--nodes', 'a', '--queues', '-1[01]$']);
    expect(loaded(part.out).topology.queues).toHaveLength(2);
    expect(part.out).toContain('1998 queues and 0 bindings do not match');
  });
});

const name = fc.oneof(
  fc.constantFrom(
    'q',
    'orders',
    'ha.a',
    'true',
    '75s',
    '1',
    'null',
    '#',
    '- x',
    'a: b',
    'x\n  - { name: y }',
  ),
  fc.string({ unit: 'binary', minLength: 1, maxLength: 30 }),
  fc.string({ unit: 'grapheme', minLength: 1, maxLength: 255 }),
);
const value: fc.Arbitrary<unknown> = fc.jsonValue({ maxDepth: 3 });
const pickFrom = <T>(...values: T[]): fc.Arbitrary<T> => fc.constantFrom(...values);
const vhost = fc.oneof({ weight: 4, arbitrary: fc.constant('/') }, name);
const argumentNames = pickFrom(
  'x-queue-type',
  'x-max-length',
  'x-message-ttl',
  'x-overflow',
  'x-dead-letter-exchange',
  'x-max-age',
  'x-oddity',
  'note',
);
const argumentValues = fc.oneof(
  pickFrom<unknown>('quorum', 'classic', 'stream', 'drop-head', '', 5, 0, -1, true),
  value,
);
const table = fc.dictionary(argumentNames, argumentValues, { maxKeys: 3 });
const row = (fields: Record<string, fc.Arbitrary<unknown>>): fc.Arbitrary<unknown> =>
  fc.oneof(
    {
      weight: 20,
      arbitrary: fc.record(fields, {
        requiredKeys: ['name', 'source', 'user'].filter((key) => key in fields),
      }),
    },
    value,
  );
const list = (fields: Record<string, fc.Arbitrary<unknown>>): fc.Arbitrary<unknown[]> =>
  fc.array(row(fields), { maxLength: 6 });

const generated = fc.record(
  {
    queues: list({
      name,
      vhost,
      durable: fc.boolean(),
      auto_delete: fc.boolean(),
      arguments: table,
      type: pickFrom('classic'),
    }),
    exchanges: list({
      name,
      vhost,
      type: pickFrom('direct', 'fanout', 'topic', 'headers', 'x-random'),
      durable: fc.boolean(),
      arguments: table,
    }),
    bindings: list({
      source: name,
      vhost,
      destination: name,
      destination_type: pickFrom('queue', 'exchange'),
      routing_key: name,
      arguments: table,
    }),
    policies: list({
      name,
      vhost,
      pattern: pickFrom('^ha', '.*', '('),
      'apply-to': pickFrom('queues', 'all', 'classic_queues'),
      priority: fc.integer(),
      definition: fc.dictionary(
        pickFrom(
          'ha-mode',
          'ha-params',
          'message-ttl',
          'federation-upstream-set',
          'dead-letter-exchange',
          'odd',
        ),
        argumentValues,
        { maxKeys: 3 },
      ),
    }),
    users: list({
      name,
      password_hash: pickFrom('aGFzaA=='),
      tags: fc.oneof(fc.array(name), name),
      limits: pickFrom({}, { 'max-connections': 1 }),
    }),
    permissions: list({
      user: name,
      vhost,
      configure: pickFrom('.*', '['),
      write: pickFrom(''),
      read: pickFrom('.*'),
    }),
    vhosts: list({ name, limits: pickFrom<unknown>([], [['max-queues', 1]]), metadata: value }),
    parameters: list({ component: pickFrom('federation-upstream', 'shovel', 'x'), name, vhost, value }),
    topic_permissions: fc.array(value, { maxLength: 2 }),
    global_parameters: list({ name, value }),
    rabbit_version: pickFrom('3.10.8'),
  },
  { requiredKeys: [] },
);

describe('generated exports', () => {
  test('`init` makes a valid scenario with all names from any generated export', () => {
    fc.assert(
      fc.property(generated, (definitions) => {
        // `__proto__` is refused as a key everywhere.
        fc.pre(!JSON.stringify(definitions).includes('__proto__'));
        const text = made(definitions);
        expect(loaded(text).name).toBe('made');
        for (const key of ['queues', 'exchanges', 'policies', 'users', 'vhosts', 'parameters'] as const)
          for (const row of definitions[key] ?? [])
            if (typeof row === 'object' && row !== null && 'name' in row && typeof row.name === 'string')
              expect(text).toContain(formatScalar(row.name));
      }),
      {
        numRuns: 120,
        examples: [[{ users: [null, { name: ' ' }] }], [{ queues: ['x', { name: 'orders' }] }]],
      },
    );
  });

  test('the scenario that `init` makes from any generated export runs', () => {
    fc.assert(
      fc.property(generated, (definitions) => {
        fc.pre(!JSON.stringify(definitions).includes('__proto__'));
        const scenario = loaded(made(definitions, ['a', 'b'], 'net_ticktime = 4'));
        const { result } = simulate(scenario, { seed: 1 });
        expect(['passed', 'failed']).toContain(result.verdict);
      }),
      { numRuns: 10 },
    );
  });
});

test('`init` reads the priority of a policy that is a text', () => {
  const policy = {
    vhost: '/',
    name: 'short',
    pattern: '.*',
    definition: { 'max-length': 10 },
    priority: '7',
  };
  expect(loaded(made({ policies: [policy] })).topology.policies).toMatchObject([{ priority: 7 }]);
});

test('`init` says that the version is a guess if no file names it', async () => {
  const file = fileWith('nameless.json', '{ "queues": [] }');
  const { out, err } = await perform(['init', '--definitions', file, '--nodes', 'a']);
  expect(out).toContain('# assumed');
  expect(err).toContain('the version could not be determined');
});
