// Promise: the scenario of init checks the team's own files, and fails on nothing that init has invented.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { getHeapStatistics } from 'node:v8';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { createPatch } from '../../../sim/fixes/patch-file/patch.ts';
import { listUnusedBindings } from '../../../sim/analysis/setup-notes/setup-coverage.ts';
import { UsageError } from '../../../sim/inputs/usage-error.ts';
import { BindingGraph } from '../../../sim/scenario/queries/binding-graph.ts';
import { confRows } from '../../../sim/catalog/versions/settings/rows.ts';
import { compareVersions, DEFAULT_VERSION } from '../../../sim/catalog/versions/versions.ts';
import { check } from '../../../sim/tools/check/check.ts';
import { init } from '../../../sim/tools/init/init.ts';
import { loadText, simulate } from '../../simulation.ts';
import { repository } from '../readers/project/repository.ts';

const queue = (name: string, table: object = { 'x-queue-type': 'quorum' }) => ({
  name,
  durable: true,
  arguments: table,
});
const exchange = (name: string, type: string, more = {}) => ({ name, type, durable: true, ...more });
const bind = (source: string, destination: string, key: string, more = {}) => ({
  source,
  destination,
  routing_key: key,
  ...more,
});
const policy = (more: object) => ({
  policies: [{ name: 'cap', pattern: '.*', definition: { 'max-length': 5_000 }, ...more }],
});
const shovel = (uri: string) => ({
  parameters: [
    {
      component: 'shovel',
      name: 'move',
      value: { 'src-uri': 'amqp://', 'src-queue': 'tiles', 'dest-uri': uri, 'dest-queue': 'moved' },
    },
  ],
});
const TO_EXCHANGE = { destination_type: 'exchange' };

function save(definitions: object): string {
  const text = JSON.stringify({ queues: [queue('tiles')], ...definitions });
  return path.join(repository({ 'definitions.json': text }), 'definitions.json');
}

async function generate(
  definitions: object,
  { out = 'check.yaml', queues = null as string | null, nodes = 'a,b,c' } = {},
) {
  const file = save(definitions);
  const target = path.join(path.dirname(file), out);
  const result = await init({ definitions: file, nodes, queues }, out === '' ? {} : { out: target });
  return {
    ...result,
    file,
    written: parse(result.scenario),
    load: () => loadText(target, result.scenario)[0]!,
  };
}

/** `conf` is the text of a `rabbitmq.conf`. */
async function generateWithConf(definitions: object, conf: string | null) {
  const files = conf === null ? [] : [path.join(repository({ 'rabbitmq.conf': conf }), 'rabbitmq.conf')];
  const { scenario } = await init({ definitions: save(definitions), conf: files, nodes: 'a,b,c' });
  return { written: parse(scenario), loaded: loadText('check.yaml', scenario)[0]! };
}

describe('a scenario beside its definitions', () => {
  test('sees their edits, and keeps the placement of leaders', async () => {
    const { file, load } = await generate({ queues: [queue('tiles'), queue('pots')] });
    writeFileSync(
      file,
      JSON.stringify({ queues: [queue('tiles', {}), queue('pots', { 'x-max-length': 1 })] }),
    );
    expect(load().topology.queues.map((each) => [each.declareOn, each.arguments])).toEqual([
      ['a', {}],
      ['b', { 'x-max-length': 1 }],
    ]);
    writeFileSync(file, JSON.stringify({ queues: [queue('tiles')] }));
    expect(load).toThrow('"pots"');
  });

  test.each<[string, object]>([
    [
      'a policy, a user and a virtual host',
      {
        ...policy({}),
        users: [{ name: 'kiln', password: 'x' }],
        vhosts: [{ name: 'v' }],
        queues: [{ ...queue('tiles'), vhost: 'v' }],
      },
    ],
    ['a connection limit', { vhosts: [{ name: '/', limits: { 'max-connections': 1 } }] }],
    [
      "a plugin's exchange",
      { exchanges: [exchange('later', 'x-delayed-message')], bindings: [bind('later', 'tiles', '')] },
    ],
    ['a shovel', shovel('amqp://')],
  ])('loads them with %s', async (_, definitions) => {
    const { written, freshness } = await generate(definitions);
    expect({ freshness, file: written.definitions }).toEqual({
      freshness: expect.not.stringContaining('a copy'),
      file: 'definitions.json',
    });
  });

  test('can still be patched', async () => {
    const { load } = await generate({ queues: [queue('pots'), queue('tiles', { 'x-max-priority': 3 })] });
    const set = ['x-queue-type=quorum', 'x-max-priority=!unset'].map(
      (each) => `queues.tiles.arguments.${each}`,
    );
    expect(createPatch(load(), set)).not.toBeNull();
  });
});

test.each<[string, object, Parameters<typeof generate>[1]]>([
  ['on standard output', {}, { out: '' }],
  ['in another folder', {}, { out: 'below/check.yaml' }],
  ['of some queues', { queues: [queue('tiles'), queue('pots')] }, { queues: 'pots' }],
  ['of an invalid file', { queues: [queue('tiles'), { ...queue('pots'), durable: false }] }, {}],
])('a scenario %s runs anywhere, and says that it is a copy', async (_, definitions, options) => {
  const { scenario, freshness } = await generate(definitions, options);
  expect(loadText('anywhere.yaml', scenario)).toHaveLength(1);
  expect(freshness).toContain('is a copy');
  expect(scenario.split('\n')[1]).toBe(`# ${freshness}`);
});

test.each<[string, object]>([
  ...['direct', 'topic', 'fanout', 'headers', 'x-consistent-hash'].map((type): [string, object] => [
    `${type} exchanges`,
    {
      exchanges: [exchange('in', type), exchange('other', type)],
      bindings: ['in', 'in', 'other'].map((source, nth) =>
        bind(source, 'tiles', `${nth + 1}`, type === 'headers' ? { arguments: { size: nth } } : {}),
      ),
    },
  ]),
  [
    'an internal exchange',
    {
      exchanges: [exchange('in', 'topic'), exchange('inner', 'direct', { internal: true })],
      bindings: [bind('in', 'inner', 'tile.#', TO_EXCHANGE), bind('inner', 'tiles', 'tile.red')],
    },
  ],
  [
    "an exchange with a queue's argument",
    {
      exchanges: [exchange('in', 'direct', { arguments: { 'x-queue-type': 'quorum' } })],
      bindings: [bind('in', 'tiles', 'red')],
    },
  ],
  [
    'an exchange that is left out',
    { exchanges: [exchange('in', 'direct', { durable: 'maybe' })], bindings: [bind('in', 'tiles', 'red')] },
  ],
  ['a queue that a shovel declares', shovel('amqp://')],
  ['a shovel to another cluster', shovel('amqp://elsewhere')],
])('invented clients use each binding and process every message, with %s', async (_, definitions) => {
  const { load, written } = await generate(definitions, { nodes: 'a' });
  const scenario = load();
  expect(listUnusedBindings(scenario, new BindingGraph(scenario))).toEqual([]);
  expect(written.expect.accept).toBe('too_few_nodes');
  expect(simulate(scenario).result).toMatchObject({ failures: [], work: { gone: 0, parked: 0, waiting: 0 } });
});

test.each([
  ['3.13.7', null],
  ['3.13.7', 'cluster_partition_handling = ignore'],
  ['3.13.7', 'heartbeat = 30'],
  [undefined, 'cluster_partition_handling = ignore'],
  [undefined, 'heartbeat = 30'],
])('a lasting partition counts even if the strategy is assumed: on %s with %s', async (release, conf) => {
  const { loaded } = await generateWithConf({ rabbit_version: release }, conf);
  expect(simulate(loaded).result.failures.flatMap(({ columns }) => columns ?? [])).toContain('ends');
});

test('a binding that no client can reach is allowed to be idle, as a guess', async () => {
  const { written, load } = await generate({
    exchanges: [exchange('inner', 'direct', { internal: true })],
    bindings: [bind('inner', 'tiles', 'red')],
  });
  expect(written.expect.accept.idle_binding).toEqual(['tiles:red']);
  expect(load().assumed).toContainEqual(expect.stringContaining('idle_binding'));
});

test.each<[object, string]>([
  [policy({ 'apply-to': 'queues' }), '3.10'],
  ...['classic_queues', 'quorum_queues', 'streams'].map((type): [object, string] => [
    policy({ 'apply-to': type }),
    '3.12',
  ]),
  [policy({ definition: { 'consumer-timeout': 600_000 } }), '3.12'],
  [{ queues: [queue('tiles', { 'x-queue-type': 'qourum' })] }, '3.10'],
  [{ queues: [queue('tiles', { 'x-queue-type': 'quorum', 'x-delivery-limit': 0 })] }, '3.10'],
  [{ queues: [queue('tiles', { 'x-queue-type': 'quorum', 'x-delivery-limit': -1 })] }, '4.0'],
  [policy({ definition: { 'delivery-limit': -1 } }), '4.0'],
])('the assumed version is the oldest that accepts %j', async (definitions, version) => {
  const { written } = await generate(definitions);
  expect(written.rabbitmq).toBe(version);
  expect(written.assumed).toContain(`RabbitMQ ${version}`);
});

const LATER_SETTINGS = [...confRows].filter(
  ([, { since = DEFAULT_VERSION }]) => compareVersions(since, DEFAULT_VERSION) > 0,
);

test.each(LATER_SETTINGS)('the assumed version is the first with the setting %s', async (key, { since }) => {
  const attempts = await Promise.all(['1', 'true'].map((value) => generateWithConf({}, `${key} = ${value}`)));
  const { written } = attempts.find((each) => each.written.config?.[key] !== undefined) ?? {};
  expect(written?.rabbitmq).toBe(since);
});

test.each<[string, object, string]>([
  ['default_queue_type = quorum', {}, '3.12'],
  ['node_tags.rack = left', {}, '4.0'],
  ['default_policies.operator.ha.classic_queues.ha_mode = all', {}, '3.10'],
  ['deprecated_features.permit.classic_queue_mirroring = true', {}, '3.10'],
  ['node_tags.rack = left\ncluster_tags.site = east', policy({ definition: { 'ha-mode': 'all' } }), '3.10'],
])('with %j and %j, the assumed version is %s', async (conf, definitions, version) => {
  expect((await generateWithConf(definitions, conf)).written.rabbitmq).toBe(version);
});

test.each<[string, object, string]>([
  ['Khepri', {}, 'cluster_exchange_limit = 500'],
  ['Mnesia', policy({ definition: { 'ha-mode': 'all' } }), 'heartbeat = 30'],
])('files that name no version, but imply %s, get a verdict on partitions', async (_, definitions, conf) => {
  expect((await generateWithConf(definitions, conf)).written.expect.ends).toBe('healthy');
});

test.each<[object, number]>([
  [{ queues: [queue('tiles', { 'x-queue-type': 'qourum' })] }, 1],
  [{ queues: [queue('tiles', { 'x-message-ttl': -1 })] }, 1],
  [{ queues: [{ ...queue('tiles'), durable: false }] }, 1],
  [policy({ pattern: '(' }), 1],
  [{ queues: [queue('tiles', { 'x-queue-type': '${TYPE}' })] }, 0],
  [
    { queues: [queue('amq.tiles')], exchanges: [exchange('amq.direct', 'direct'), exchange('', 'direct')] },
    0,
  ],
  [{ queues: [queue('tiles', { 'x-own-note': 'a' })], exchanges: [exchange('in', 'x-own-plugin')] }, 0],
  [policy({ definition: { 'own-plugin-key': 1 } }), 0],
  [policy({ definition: { 'ha-mode': 'all' } }), 0],
])('in %j, check finds %i entries that no version accepts', async (definitions, count) => {
  const { findings } = await check({ files: [save({ rabbit_version: '4.1.0', ...definitions })] });
  expect(findings.filter(({ kind }) => kind === 'refused_definition')).toHaveLength(count);
});

test.each([
  ['kiln', true],
  ['nowhere', false],
])('a binding to %s outside its virtual host names that host: %s', async (destination, isNamed) => {
  const file = save({
    vhosts: [{ name: 'v' }],
    queues: [{ ...queue('kiln'), vhost: 'v' }],
    bindings: [bind('amq.direct', destination, 'red')],
  });
  const { findings } = await check({ files: [file] });
  const dangling = findings.filter(({ kind }) => kind === 'dangling_binding');
  const matcher = isNamed ? expect : expect.not;
  expect(dangling).toMatchObject([{ title: matcher.stringContaining('virtual host "/"') }]);
});

test('check and init refuse a file that would exhaust the heap, before they parse it', async () => {
  const values = getHeapStatistics().heap_size_limit / 2_000;
  const folder = repository({ 'definitions.json': `{ "queues": [${','.repeat(values)}` });
  const file = path.join(folder, 'definitions.json');
  const attempts = [
    check({ files: [file] }),
    check({ files: [folder] }),
    init({ definitions: file }),
    init(file),
    init(folder),
  ];
  for (const error of await Promise.all(attempts.map((each) => each.catch((thrown: unknown) => thrown))))
    expect(error instanceof UsageError && error.message + error.hint).toContain('MB of heap');
});
