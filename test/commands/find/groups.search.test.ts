// Promise: a search on one queue of each kind reports what a search on all of them would, or does not group.
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parse } from '../../../sim/inputs/load.ts';
import { groupQueues } from '../../../sim/fixes/large-clusters/groups.ts';
import { expandChanges, expandQueues } from '../../../sim/fixes/edits/representatives.ts';
import { ProblemFilter } from '../../../sim/commands/find/problem-filter.ts';
import { addRemedies } from '../../../sim/commands/with-remedies.ts';
import { changePolicy } from '../../../sim/fixes/edits/policies.ts';
import { reread } from '../../../sim/fixes/edits/reread.ts';
import type { SearchFinding } from '../../../sim/commands/find/search-findings.ts';
import type { Scenario } from '../../../sim/scenario/model.ts';
import { loadText, simulate } from '../../simulation.ts';
import { fileWith, inFolder, perform } from '../../app/cli/captured.ts';
import { findIn } from './find-in.ts';
import { getFindingKind } from '../../../sim/output/words/finding-kinds.ts';

type Text = string | ((n: number) => string);

interface Variant {
  readonly queue?: Text;
  readonly publish?: Text;
  readonly moreQueues?: string;
  readonly more?: string;
}

const numbers = Array.from({ length: 18 }, (_, nth) => nth + 1);
const each = (row: (n: number) => string): string => numbers.map(row).join(', ');
const at = (text: Text, n: number): string => (typeof text === 'string' ? text : text(n));
const only =
  (number: number, text: string, otherwise = '') =>
  (n: number) =>
    n === number ? text : otherwise;

/** 18 queues behind a topic exchange, each with a publisher and a consumer. */
function cluster({
  queue = '',
  publish = 'confirms: true',
  moreQueues = '',
  more = '',
}: Variant = {}): string {
  const via = 'via: [rabbit1, rabbit2, rabbit3]';
  return `name: many
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
exchanges: [{ name: events, type: topic }]
queues: [${each((n) => `{ name: q.${n}, ${at(queue, n)} }`)}, ${moreQueues}]
bindings: [${each((n) => `{ source: events, destination: q.${n}, routing_key: "e.${n}.#" }`)}]
workloads: [
  ${each((n) => `{ name: p${n}, publish: { exchange: events, routing_key: e.${n}, ${via}, rate: 1/s, stop: 20s, ${at(publish, n)} } }`)},
  ${each((n) => `{ name: c${n}, consume: { queue: q.${n}, ${via} } }`)} ]
${more}
`;
}

const load = (text: string): Scenario => parse(text)[0]!;
const testedQueues = (text: string) =>
  groupQueues(load(text))?.scenario.topology.queues.map(({ name }) => name);

test('grouping finds the same weaknesses in the same queues as a search on the whole cluster', () => {
  const text = cluster({
    queue: (n) => (n > 14 ? 'type: quorum' : `declare_on: rabbit${(n % 2) + 1}`),
    publish: only(16, 'confirms: false', 'confirms: true'),
  });
  const { scenario, representatives } = groupQueues(load(text))!;
  const summary = ({ problem, shownBy }: SearchFinding, queues = problem.queues) => ({
    kind: getFindingKind(problem).name,
    hazard: problem.hazard,
    queues: queues.toSorted(),
    shownBy,
  });
  const whole = findIn(text, 16).findings.map((found) => summary(found));
  const grouped = findIn(scenario.source.text, 16).findings.map((found) =>
    summary(found, expandQueues(representatives, found.problem.queues)),
  );
  expect(representatives.testedCount).toBe(4);
  expect(whole.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['confirmed_lost', 'lost_unnoticed']));
  // The rolling restart also costs the other quorum queues messages, but their publishers are told.
  expect(whole).toContainEqual(expect.objectContaining({ hazard: 'HAZ-62', queues: ['q.16'] }));
  expect(grouped).toEqual(whole);
});

test.each([
  [2, { confirmed_lost: ['q.1'], lost_unnoticed: ['q.2'] }],
  [4, { confirmed_lost: ['q.1', 'q.3'], lost_unnoticed: ['q.2', 'q.4'] }],
  [5, { confirmed_lost: ['q.1', 'q.3', 'q.5'], lost_unnoticed: ['q.2', 'q.4'] }],
])('each of %i queues with the same cause of loss is judged by its own publisher', (count, expected) => {
  const rows = (row: (n: number) => string): string => numbers.slice(0, count).map(row).join(', ');
  const scenario = load(`name: transient
nodes: [rabbit1]
queues: [${rows((n) => `{ name: q.${n} }`)}]
workloads: [${rows((n) => `{ name: p${n}, publish: { routing_key: q.${n}, messages: 2, persistent: false, confirms: ${n % 2 === 1} } }`)}]
chaos: [{ at: 4s, kill: rabbit1 }, { at: 6s, start: rabbit1 }]
`);
  const filter = new ProblemFilter(scenario, { maxOutage: null, duplicates: false });
  const problems = filter.select(simulate(scenario), []);
  expect(
    Object.fromEntries(problems.map((one) => [getFindingKind(one).name, one.queues.toSorted()])),
  ).toEqual(expected);
});

describe('a queue is tested in its own right', () => {
  const deadLetters = (key: string) =>
    `arguments: { x-dead-letter-exchange: "", x-dead-letter-routing-key: ${key} }`;

  test.each<[string, Variant, readonly string[]]>([
    ['if it is the first of its kind', {}, ['q.1']],
    ['if it has other arguments', { queue: only(7, 'arguments: { x-max-length: 5 }') }, ['q.1', 'q.7']],
    ['if it starts with a backlog', { queue: only(7, 'backlog: 100') }, ['q.1', 'q.7']],
    ['if it is on another node', { queue: only(7, 'declare_on: rabbit3') }, ['q.1', 'q.7']],
    ['if its publisher differs', { publish: only(7, 'persistent: false') }, ['q.1', 'q.7']],
    [
      'if a policy matches it',
      { more: 'policies: [{ name: p, pattern: "7", definition: { max-length: 5 } }]' },
      ['q.1', 'q.7'],
    ],
    ['if it takes dead letters from another', { queue: only(7, deadLetters('q.9')) }, ['q.1', 'q.7', 'q.9']],
    [
      'if it is a shared dead-letter queue',
      { queue: deadLetters('dead'), moreQueues: '{ name: dead }' },
      ['q.1', 'dead'],
    ],
    [
      'if its dead letters are unroutable',
      { queue: only(7, deadLetters('nowhere'), deadLetters('dead')), moreQueues: '{ name: dead }' },
      ['q.1', 'q.7', 'dead'],
    ],
  ])('%s', (_, variant, tested) => {
    expect(testedQueues(cluster(variant))).toEqual(tested);
  });

  test('if it shares messages with another through fan-out', () => {
    expect(testedQueues(cluster().replace('"e.9.#"', '"e.7"'))).toEqual(['q.1', 'q.7', 'q.9']);
  });

  test('if it fills a dead-letter queue that has a length limit', () => {
    const moreQueues = '{ name: dead, arguments: { x-max-length: 100 } }';
    expect(testedQueues(cluster({ queue: deadLetters('dead'), moreQueues }))).toBeUndefined();
  });
});

test.each([
  ['cluster_partition_handling: autoheal', 'autohealWinner'],
  ['config: { queue_master_locator: min-masters }', 'placedLeaders'],
  [
    'policies: [{ name: ha, pattern: ".", definition: { ha-mode: exactly, ha-params: 2 } }]',
    'chosenReplicas',
  ],
  ['vhosts: [{ name: "/", limits: { max-connections: 30 } }]', 'limitedCount'],
  ['config: { vm_memory_high_watermark.absolute: 200MB }', 'sharedResources'],
  ['chaos: [{ at: 5s, kill_client: c7 }]', 'selectiveStep'],
  ['expect: { messages: { confirmed: "> 300" } }', 'expectations'],
])('nothing is grouped with %s', (more, kind) => {
  const reasons: string[] = [];
  const onObstacle = (reason: string): void => void reasons.push(reason);
  expect(groupQueues(load(cluster({ more })), { needsExpectations: true, onObstacle })).toBeNull();
  expect(reasons).toEqual([kind]);
});

test('a numbered workload keeps its first clients', () => {
  const { scenario, representatives } = groupQueues(
    load(`name: agents
nodes: [rabbit1]
workloads:
  - { name: agent, count: 20, consume: { queue: "inbox.{n}", declare: {} } }
  - { name: boss, count: 20, publish: { routing_key: "inbox.{n}", rate: 1/s, stop: 5s } }
`),
  )!;
  expect(scenario.workloads.map(({ count }) => count)).toEqual([2, 2]);
  expect(expandQueues(representatives, ['inbox.1', 'inbox.2'])).toHaveLength(20);
});

test('a fix for the representatives is applied to all queues and clients', () => {
  const whole = load(cluster());
  const { scenario, representatives } = groupQueues(whole)!;
  const { topology, workloads } = reread(
    whole,
    expandChanges(representatives, [
      { path: 'queues.q.1.arguments.x-queue-type', value: 'quorum' },
      { path: 'workloads.c1.consume.prefetch', value: 7 },
      ...changePolicy(scenario, scenario.topology.queues[0]!, { 'max-length': 5 }),
    ]),
  );
  expect(topology.queues.filter((queue) => queue.arguments['x-queue-type'] === 'quorum')).toHaveLength(18);
  expect(workloads.filter((client) => 'prefetch' in client && client.prefetch === 7)).toHaveLength(18);
  expect(
    topology.queues.filter(({ name }) => new RegExp(topology.policies[0]!.pattern).test(name)),
  ).toHaveLength(18);
});

test('a fix that was tested on representatives prevents the loss in the whole run', () => {
  const whole = load(
    cluster({
      queue: 'durable: false',
      more: 'chaos: [{ at: 5s, kill: rabbit1 }, { at: 9s, start: rabbit1 }]',
    }),
  );
  const sizes: number[] = [];
  const run = { ...simulate(whole), events: 1_000_000 };
  const { do_this: advice, sentence: whatHappened } = addRemedies(whole, run, {
    goal: 'damage',
    onlyPrevention: true,
    runScenario: (changed, options) => (sizes.push(changed.workloads.length), simulate(changed, options)),
  }).result.answer;
  expect(sizes.filter((size) => size !== 2)).toEqual([whole.workloads.length]);
  expect(whatHappened).toBe(run.result.answer.sentence);
  expect(advice?.gain).toContain('1 of 18 queues');
  const overrides = advice!.set!.map((set) => [set.split('=')[0]!, set.slice(set.indexOf('=') + 1)] as const);
  const fixed = simulate(loadText('many.yaml', whole.source.text, { overrides })[0]!);
  expect(run.result.headline.gravity).not.toBe('good');
  expect(fixed.result.messages.confirmed).toBe(fixed.result.messages.published);
  expect(run.result.messages.confirmed).toBeLessThan(run.result.messages.published);
});

test('a kept search continues with or without grouping, as it began', async () => {
  const file = fileWith('many.yaml', cluster({ queue: 'type: quorum' }));
  const search = (kept: string, ...more: string[]) =>
    perform(['find', file, '--budget', '1', '--keep', inFolder(kept), ...more]);
  expect((await search('grouped.ndjson')).out).toMatch(/Caveats\n[^]*Identical queues .* 1 of the 18 queues/);
  expect((await search('grouped.ndjson', '--no-grouping')).err).toContain('belongs to a different search');
  expect((await perform(['merge', inFolder('grouped.ndjson')])).out).toContain('1 of the 18 queues');
  await search('whole.ndjson', '--no-grouping');
  // Releases without grouping wrote the same head.
  expect(readFileSync(inFolder('whole.ndjson'), 'utf8')).not.toContain('grouped"');
  const resumed = await search('whole.ndjson');
  expect(resumed.code).toBe(0);
  expect(resumed.out).not.toContain('Identical queues');
});
