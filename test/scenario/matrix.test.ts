import { expect, test } from 'vitest';
import { loadText } from '../simulation.ts';
import { base, loaded, problems, reported } from './a-file.ts';

test('a matrix gives one scenario for each combination, and its last path varies fastest', () => {
  const cells = loadText(
    'test.yaml',
    `${base}matrix:
  cluster_partition_handling: [ignore, autoheal]
  config.queue_master_locator: [random, min-masters]
  queues.q.declare_on: [rabbit3]
`,
  );
  const locator = (cell: (typeof cells)[number]): string | undefined =>
    cell.nodes[0]?.config.queueMasterLocator;
  expect(cells.map((cell) => [cell.partitionHandling.kind, locator(cell)])).toEqual([
    ['ignore', 'random'],
    ['ignore', 'min-masters'],
    ['autoheal', 'random'],
    ['autoheal', 'min-masters'],
  ]);
  expect(cells[3]?.matrix).toEqual({
    cluster_partition_handling: 'autoheal',
    'config.queue_master_locator': 'min-masters',
    'queues.q.declare_on': 'rabbit3',
  });
  expect(cells[0]?.topology.queues[0]?.declareOn).toBe('rabbit3');
});

test('an error in a matrix value points at the value, and is reported once', () => {
  expect(reported(`${base}matrix: { settle: [5s, 6], net_ticktime: [1s, 2s] }\n`)).toMatchInlineSnapshot(`
    [
      "5:24 expected a time such as 250ms, 8s, 2m or 1h, but 6 has no unit",
    ]
  `);
});

test('a matrix path to an unknown element is an error', () => {
  expect(reported(`${base}matrix: { queues.queue.durable: [true] }\n`)[0]).toMatch(/^5:11 .*"queue"/);
  expect(reported(`${base}matrix: { name.first: [a] }\n`)[0]).toBe(
    '5:24 expected a string, not a map | about "name" (the name of the scenario in results and reports)',
  );
  expect(reported(`${base}matrix: { seed: [] }\n`)[0]).toMatch(/^5:17 /);
});

test('an axis may be an alias', () => {
  expect(loadText('a.yaml', `${base}matrix: { seed: &s [1, 2], seeds: *s }\n`)).toHaveLength(4);
});

test('a matrix with 1,600 combinations is refused', () => {
  const numbers = `[${Array.from({ length: 40 }, (_, index) => index + 1).join(', ')}]`;
  expect(reported(`${base}matrix: { seed: ${numbers}, seeds: ${numbers} }\n`)[0]).toMatch(
    /1,600 combinations/,
  );
});

test('--set changes single values, also by names of list elements and in keys with dots', () => {
  const text = `${base}policies: [{ name: a.b, pattern: q, definition: { ha-mode: all } }]\nconfig: { heartbeat: 5 }\n`;
  const scenario = loaded(text, {
    overrides: [
      ['seed', '9'],
      ['queues.q.durable', 'false'],
      ['policies.a.b.priority', '3'],
      ['nodes.2', 'rabbit9'],
      ['config.queue_master_locator', 'random'],
      ['limits.virtual_time', '1h'],
    ],
  });
  expect(scenario.seed).toBe(9);
  expect(scenario.topology.queues[0]?.durable).toBe(false);
  expect(scenario.topology.policies[0]?.priority).toBe(3);
  expect(scenario.nodes[2]?.name).toBe('rabbit9');
  expect(scenario.nodes[0]?.config).toMatchObject({ queueMasterLocator: 'random', heartbeatUs: 5_000_000 });
  expect(scenario.limits.virtualTimeUs).toBe(3_600_000_000);
});

test('--set with an index past the end of a list says how long the list is', () => {
  expect(problems(base, { overrides: [['nodes.3', 'rabbit9']] })[0]?.message).toMatchInlineSnapshot(
    `""nodes.3": there is no entry 3: the list has 3 entries, numbered 0 to 2"`,
  );
});

test('an error in --set points at the place in the option', () => {
  expect(problems(base, { overrides: [['settle', '5']] })[0]).toMatchObject({
    file: '--set',
    line: 1,
    column: 8,
    excerpt: 'settle=5',
  });
  expect(problems(base, { overrides: [['sed', '5']] })[0]).toMatchObject({
    file: '--set',
    column: 1,
    hint: 'did you mean "seed"?',
  });
  expect(problems(base, { overrides: [['queues.r.durable', 'true']] })[0]).toMatchObject({ file: '--set' });
  const dotted = base.replace(/^queues:\n/m, 'queues:\n  - { name: ha.orders }\n');
  expect(problems(dotted, { overrides: [['queues.ha.order.durable', 'true']] })[0]).toMatchObject({
    hint: 'did you mean "ha.orders"?',
  });
  expect(problems(base, { overrides: [['seed', '[']] })[0]).toMatchObject({
    file: '--set',
    column: 6,
    excerpt: 'seed=[',
  });
  expect(reported(base, { overrides: [['description', '#x']] })).toMatchInlineSnapshot(`
    [
      "1:13 YAML reads this value as a comment | quote strings that start with #",
    ]
  `);
});

test('--set adds elements to a list, also to a missing list', () => {
  const scenario = loaded(base, {
    overrides: [
      ['queues.+', '{ name: more }'],
      ['policies.+', '{ name: p, pattern: more, definition: { ha-mode: all } }'],
    ],
  });
  expect(scenario.topology.queues.map(({ name }) => name)).toEqual(['q', 'more']);
  expect(scenario.topology.policies.map(({ name }) => name)).toEqual(['p']);
});

test('--set replaces a value, but not its repetition by an alias', () => {
  const text = `${base}workloads:
  - { name: a, publish: &both { routing_key: q, rate: 1/s, stop: 5s } }
  - { name: b, publish: *both }
`;
  const scenario = loaded(text, {
    overrides: [['workloads.a.publish', '{ routing_key: other, rate: 1/s, stop: 5s }']],
  });
  expect(scenario.workloads.map((each) => each.kind === 'publish' && each.routingKeys)).toEqual([
    ['other'],
    ['q'],
  ]);
});

test('a matrix may repeat its original value by an alias', () => {
  const cells = loadText(
    'x.yaml',
    'name: x\nnodes: [a, b]\nqueues: [{ name: q, arguments: &own { x-max-length: 5 } }]\nmatrix:\n  queues.q.arguments: [*own, { x-max-length: 7 }]\n',
  );
  expect(cells.map(({ topology }) => topology.queues[0]!.arguments['x-max-length'])).toEqual([5, 7]);
});

test('--set can add a matrix', () => {
  const overrides = [['matrix.queues.q.durable', '[true, false]']] as const;
  const cells = loadText('test.yaml', base, { overrides });
  expect(cells.map(({ topology }) => topology.queues[0]?.durable)).toEqual([true, false]);
});
