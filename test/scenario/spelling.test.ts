// Other spellings, anchors and merge keys mean what the manual's spelling means, also when the file is changed.
import { expect, test } from 'vitest';
import { removeRow, setValue } from '../../sim/tools/adapters/playground/rewrite.ts';
import { createPatch } from '../../sim/fixes/patch-file/patch.ts';
import { findTopLevelLine } from '../../sim/scenario/queries/row-place.ts';
import { parseOverride } from '../../sim/scenario/settings/overrides.ts';
import { LanguageSection } from '../../sim/scenario/spelling/section.ts';
import { KEY_SPELLINGS, STEP_SPELLINGS } from '../../sim/scenario/values/spellings.ts';
import { readYaml, toMap } from '../../sim/scenario/text/document.ts';
import { buildManualStep } from '../../sim/scenario/reading/manual-step.ts';
import { loaded, reported } from './a-file.ts';
import { redactScenarioText } from '../../sim/scenario/redaction/scenario-text.ts';
import { readScenarioYaml } from '../../sim/scenario/spelling/normalise.ts';
import { inspectText } from '../simulation.ts';

function complete(lines: string): string {
  const usual = ['nodes: [a, b]', 'queues: [{ name: q }]'].filter(
    (line) => !lines.includes(line.split(' ')[0]!),
  );
  return ['name: t', ...usual, lines, ''].join('\n');
}

const publish = (keys: string): string => `workloads: [{ name: w, publish: { messages: 1, ${keys} } }]`;
const consume = (keys: string): string => `workloads: [{ name: w, consume: { queue: q, ${keys} } }]`;
const step = (keys: string): string =>
  `workloads: [{ name: shop, count: 2, consume: { queue: q } }]\nchaos: [{ at: 1s, ${keys} }]`;

function read(lines: string, ...set: readonly string[]) {
  const { problems, written } = inspectText('t.yaml', complete(lines), { overrides: set.map(parseOverride) });
  expect(problems).toEqual([]);
  return written();
}

const parse = (lines: string) => [readYaml('', complete(lines))];

test.each([
  ...['1m30s', '90 sec', '1.5 minutes', '00:01:30'].map((time) => [`settle: ${time}`, 'settle: 90s']),
  [consume('heartbeat: 0'), consume('heartbeat: 0s')],
  ['settle: 1d', 'settle: 24h'],
  [publish('rate: 600/min, body: 1KB, confirms: yes'), publish('rate: 10/s, body: 1kB, confirms: true')],
  [publish('rate: 1/min, body: 1MiB'), publish('rate: 0.016666666/s, body: 1048576B')],
  [publish('delivery_mode: 1, routing_key: yes'), publish('persistent: false, routing_key: "yes"')],
  [consume('prefetch_count: 5, auto_ack: yes'), consume('prefetch: 5, ack: auto')],
  [consume('prefetch_count: 1k, prefetch: 1000'), consume('prefetch: 1000')],
  ['links: [{ bandwidth: 10Mbps }]', 'links: [{ bandwidth: 10Mbit }]'],
  ['rabbitmq: v3.13.7', 'rabbitmq: 3.13.7'],
  ['nodes: 2', 'nodes: [rabbit1, rabbit2]'],
  ['nodes: { mq@a: null, mq@b: null }', 'nodes: { rabbit@a: null, rabbit@b: null }'],
  [
    'nodes: [a@localhost, b@localhost]\nchaos: [{ at: 1s, rabbitmqctl: join_cluster a@localhost, on: b@localhost }]',
    'nodes: [rabbit@a, rabbit@b]\nchaos: [{ at: 1s, rabbitmqctl: join_cluster rabbit@a, on: rabbit@b }]',
  ],
  ['chaos: [{ at: 1s, rabbitmqctl: shutdown }]', 'chaos: [{ at: 1s, rabbitmqctl: stop }]'],
  ['chaos:\n  # - { at: 1s, kill: a }\n---\n# end', 'chaos: []'],
  [
    'config: { cluster_partition_handling: autoheal, net_ticktime: 20 }',
    'config: {}\ncluster_partition_handling: autoheal\nnet_ticktime: 20s',
  ],
  [
    'x-shared: [&a { u: 1, v: 1 }, &b { v: 2, w: 2 }]\nqueues: [{ name: q, arguments: { u: 0, <<: [*a, *b] } }]',
    'queues: [{ name: q, arguments: { u: 0, v: 1, w: 2 } }]',
  ],
])('%s', (written, usual) => {
  expect(read(written)).toEqual(parse(usual));
});

test('every alternative key stands for a key of its sections, and hides none', () => {
  for (const { sections, key, means, under } of KEY_SPELLINGS)
    for (const { keys } of sections.map((name) => LanguageSection.named(name)))
      expect([key, keys.has(means), under === undefined && keys.has(key)]).toEqual([key, true, false]);
});

test.each([
  [
    consume('prefetch: 1, prefetch_count: 2'),
    '4:58 "prefetch_count" means "prefetch", which has another value',
  ],
  [consume('prefetch_count: -1'), '4:61 expected at least 0'],
  [publish('delivery_mode: 3'), '4:63 "delivery_mode" must be 1 or 2'],
  ['links: [{ bandwidth: 10MBps }]', '4:22 expected a bandwidth'],
  ['limits: { <<: 5 }', '4:11 a merge key takes a map'],
  [step('crash: shpo'), '5:26 unknown node "shpo" | did you mean "shop"?'],
  [step('crahs: a'), '5:19 unknown key "crahs" | did you mean "crash"'],
  [step('crash: [a, shop]'), '5:26 "crash" takes nodes or clients, but not both'],
  [step('crash: a').replace('shop', 'a'), '5:26 "a" names both a host and a workload'],
  [step('restart: [a, b]'), '5:28 "restart" has two meanings'],
  [step('isolate: [a, b]') + '\nnodes: [a, b, c]', '4:28 "isolate" has two meanings'],
  [step('restart: a, for: 9'), '5:36 expected a time'],
  [step('restart: a, for: 1s, downtime: 2s'), '5:31 "for" means "downtime", which has another value'],
  [step('crash: a, restart: b'), '5:29 a step has only one action'],
  ['x-max-length: 5', '4:1 unknown key'],
  ['nodes: 1000000000', '3:8 at most 64 nodes'],
  ['---\nname: other', '4:1 a scenario file must contain only one'],
])('%s is an error at its place', (lines, error) => {
  expect(reported(complete(lines))[0]).toContain(error);
});

const SHARED = 'queues: [{ name: q, arguments: &a { x-max-length: 5 } }, { name: r, arguments: *a }]';

test('--set and a matrix change no other user of an anchor', () => {
  const wanted = [{ queues: [9, 5].map((limit) => ({ arguments: { 'x-max-length': limit } })) }];
  expect(read(SHARED, 'queues.q.arguments.x-max-length=9')).toMatchObject(wanted);
  expect(read(`${SHARED}\nmatrix: { queues.q.arguments.x-max-length: [9] }`)).toMatchObject(wanted);
});

test.each([
  ['prefetch_count: 1', ['prefetch=2'], 'prefetch: 2'],
  ['prefetch: 1', ['prefetch_count=2'], 'prefetch: 2'],
  ['prefetch: 1', ['prefetch_count=2', 'prefetch=3'], 'prefetch: 3'],
  ['prefetch_count: 1', ['prefetch_count=!unset', 'stop=1m30s'], 'stop: 90s'],
])('%s with --set %s', (written, set, usual) => {
  expect(read(consume(written), ...set.map((each) => `workloads.w.consume.${each}`))).toEqual(
    parse(consume(usual)),
  );
});

test('--set selects from an axis that has another spelling', () => {
  const axis = `${consume('')}\nmatrix: { workloads.w.consume.prefetch_count: [1, 2] }`;
  expect(read(axis, 'workloads.w.consume.prefetch=7')).toMatchObject([
    { workloads: [{ consume: { prefetch: 7 } }] },
  ]);
});

test.each([
  [
    consume('prefetch_count: 1, stop: 1m30s'),
    'workloads.w.consume.prefetch',
    9,
    consume('prefetch_count: 9, stop: 1m30s'),
  ],
  [consume('auto_ack: yes'), 'workloads.w.consume.ack', 'manual', consume('auto_ack: false')],
  [consume('auto_ack: yes'), 'workloads.w.consume.ack', 'early', consume('ack: early')],
  ['config: { net_ticktime: 5 }', 'net_ticktime', '60s', 'config: { net_ticktime: 60 }'],
  ['config: { net_ticktime: 5 }', 'config.heartbeat', 9, 'config: { net_ticktime: 5, heartbeat: 9 }'],
  [step('crash: shop, for: 9s'), 'chaos.0.downtime', '2s', step('crash: shop, for: 2s')],
  [step('restart: a'), 'chaos.0.rolling_restart', 'b', step('restart: b')],
  [step('crash: shop'), 'seed', 2, `${step('crash: shop')}\nseed: 2`],
  ['nodes: 2', 'nodes.+', 'c', 'nodes: [rabbit1, rabbit2, c]'],
  ['nodes: 2', 'seed', 2, 'nodes: 2\nseed: 2'],
  ['nodes: [mq@a]', 'nodes.+', 'c', 'nodes: ["mq@a", c]'],
  [
    'chaos:\n  # none\nseed: 2',
    'chaos.+',
    { at: '1s', kill: 'a' },
    'chaos: [{ at: 1s, kill: a }]\n  # none\nseed: 2',
  ],
  [
    `x-c: &c { prefetch_count: 1 }\n${consume('<<: *c')}`,
    'workloads.w.consume.prefetch',
    9,
    `x-c: &c { prefetch_count: 1 }\n${consume('<<: *c, prefetch_count: 9')}`,
  ],
  [
    SHARED,
    'queues.q.arguments.x-max-length',
    9,
    SHARED.replace('5', '9').replace('*a', '{ x-max-length: 5 }'),
  ],
])('a patch and the playground keep the spelling of %s when they set %s', (before, path, value, after) => {
  const { lines } = createPatch(loaded(complete(before)), [`${path}=${JSON.stringify(value)}`])!;
  expect(lines.flatMap(({ sign, text }) => (sign === '-' ? [] : text)).join('')).toBe(complete(after));
  expect(setValue(complete(before), path, value)).toBe(complete(after));
});

test('the playground removes a step whose anchor another one uses', () => {
  const text = complete('chaos:\n  - &s { at: 1s, kill: a }\n  - { <<: *s, at: 9s }');
  expect(readYaml('', removeRow(text, 'chaos', 0)!)).toEqual(parse('chaos: [{ at: 9s, kill: a }]')[0]);
});

test('a setting is cited where it is written', () => {
  const { source } = loaded(complete('config:\n  cluster_partition_handling: autoheal'));
  expect(findTopLevelLine(source, 'cluster_partition_handling')).toBe(5);
});

test('a password in a shared block is redacted, and the scenario still loads as JSON', () => {
  const text = redactScenarioText(complete('x-word: &w sesame\nusers: [{ name: u, password: *w }]'));
  expect(text).not.toContain('sesame');
  expect(loaded(JSON.stringify(readScenarioYaml('', text))).topology.users).toHaveLength(1);
});

test.each([
  'config: { cluster_name: off }',
  publish('routing_key: q, headers: { lights: off }'),
  'bindings: [{ source: amq.headers, destination: q, arguments: { lights: "off" } }]',
])('a word for a flag stays text where text is valid: %s', (lines) => {
  expect(JSON.stringify(read(lines))).toContain(':"off"');
});

const STEPS = [
  ['crash: a', 'kill: a'],
  ['crash: [a, b], downtime: 9s', 'kill: [a, b], for: 9s'],
  ['crash: { leader_of: q }, for: 9s', 'kill: { leader_of: q }, for: 9s'],
  ['crash: shop.2, for: 9s', 'restart_client: shop.2, grace: 0s, downtime: 9s'],
  ['crash_node: a', 'kill: a'],
  ['kill_node: a', 'kill: a'],
  ['crash_client: shop', 'restart_client: shop, grace: 0s'],
  ['restart: a, for: 1m30s', 'rolling_restart: a, downtime: 90s'],
  ['restart: shop, grace: 1s', 'restart_client: shop, grace: 1s'],
  ['restart_node: a', 'rolling_restart: a'],
  ['isolate: a, for: 9s', 'partition: a, for: 9s'],
] as const;

test.each(STEPS)('the step %s means %s, also in a served cluster', (written, usual) => {
  expect(read(step(written))).toEqual(parse(step(usual)));
  const scenario = loaded(complete(step(usual)));
  const manual = buildManualStep(scenario, ['q'], toMap(readYaml('', `{ ${written} }`)));
  expect(manual.action).toEqual(scenario.chaos[0]!.action);
});

test('every other word for an action is tried, and hides no key', () => {
  const free = [...STEP_SPELLINGS.keys()].filter((key) => !LanguageSection.named('chaos').keys.has(key));
  expect(new Set(STEPS.map(([written]) => written.split(':')[0]))).toEqual(new Set(free));
});

test.each([
  ['crash: a, for: 9s', 'crash', 'shop', 'restart_client: shop, grace: 0s, downtime: 9s'],
  ['crash: shop, for: 9s', 'crash', 'a', 'kill: a, for: 9s'],
  ['crash: a', 'kill', 'b', 'kill: b'],
  ['restart: a, for: 9s', 'for', '2s', 'rolling_restart: a, downtime: 2s'],
])('--set and a matrix change %s with %s: %s', (written, key, value, usual) => {
  expect(read(step(written), `chaos.0.${key}=${value}`)).toEqual(parse(step(usual)));
  expect(read(`${step(written)}\nmatrix: { chaos.0.${key}: [${value}] }`)).toMatchObject(parse(step(usual)));
});

test('--set removes the length of a step by the key that the file has', () => {
  expect(read(step('restart: a, for: 9s'), 'chaos.0.for=!unset')).toEqual(parse(step('rolling_restart: a')));
});
