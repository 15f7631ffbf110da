// The tree of services shows everybody who was affected, at any size.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { RunLanes } from '../../../sim/analysis/result/lanes.ts';
import { buildServiceTree } from '../../../sim/analysis/result/service-tree.ts';
import type { OwnDamage, ServiceGraph, ServiceNode } from '../../../sim/analysis/result/services.ts';
import { drawLanes } from '../../../sim/output/document/terminal/draw-lanes.ts';
import { paintText } from '../../../sim/output/document/terminal/lines.ts';

const LANES: RunLanes = {
  until: 19,
  bin_seconds: 1,
  faults: [],
  nodes: [],
  leaders: [],
  traffic: [],
  damage: [],
  omitted: { nodes: 0, queues: 0, workloads: 0 },
};

function createNode(name: string, sources: readonly string[], more: Partial<ServiceNode> = {}): ServiceNode {
  return {
    name,
    kind: sources.length === 0 ? 'publisher' : 'subscriber',
    workloads: [name],
    sources: sources.map((source) => ({ name: source, queues: [name], due: 200 })),
    ...{ due: 200, processed: 200, confirmed: 200, published: 200, completions: 200 },
    processed_counts: Array.from({ length: 20 }, () => 10),
    ...{ own: [], inherited: [], wait: null, lateness: null },
    ...more,
  };
}

const damage = (count: number, outcome: OwnDamage['outcome'] = 'lost'): OwnDamage => ({
  outcome,
  count,
  place: 'queue',
  queue: '',
  reason: 'lost',
  causes: [],
});
const toGraph = (nodes: readonly ServiceNode[]): ServiceGraph => ({ bin_seconds: 1, nodes, queues: [] });
const draw = (nodes: readonly ServiceNode[], columns = 80): readonly string[] =>
  drawLanes(LANES, columns, { services: toGraph(nodes) }).map((line) => paintText(line, (_, text) => text));

test('each row states its own or inherited damage, its wait or its lateness', () => {
  const lines = draw([
    createNode('till', []),
    createNode('tax', ['till'], { lateness: { seconds: 45, at: 9, substantial: true } }),
    createNode('clerk', ['till', 'books'], { own: [damage(120, 'dropped')] }),
    createNode('books', ['clerk'], { inherited: [{ outcome: 'dropped', count: 120, origin: 'clerk' }] }),
    createNode('post', ['books'], { may_have_missed_more: true }),
    createNode('search', ['till'], { wait: { from: 2, until: 14, end: 'recovered', instances: 1 } }),
    createNode('stats', ['till']),
    createNode('janitor', [], { kind: 'subscriber', due: 0 }),
  ]);
  expect(`\n${lines.join('\n')}`).toMatchInlineSnapshot(`
    "
                0:00      0:10      0:20
    till        ▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄
    ├ clerk*    ▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄ ● 120 of 200 dropped
    │ └ books   ▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄ ↳ 120 never arrived
    │   └ post  ▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄ ? may have missed some
    ├ tax       ▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄   up to 45 s late
    └ search    ▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄   1 instance waited 12 s
    * clerk ← till, books
    not affected: stats
    no messages: janitor"
  `);
});

test('a system that does not fit has no rows for brief waits', () => {
  const wait = { from: 2, until: 3, end: 'recovered' } as const;
  const { rows, folded } = buildServiceTree(
    toGraph([
      createNode('till', []),
      createNode('clerk', ['till'], { own: [damage(2, 'duplicates')] }),
      ...Array.from({ length: 13 }, (_, nth) => createNode(`s${nth}`, ['till'], { wait })),
    ]),
  );
  expect([rows.map(({ node }) => node.name), folded.length]).toEqual([['till', 'clerk'], 13]);
});

const STATES: readonly Partial<ServiceNode>[] = [
  {},
  { own: [damage(1)] },
  { own: [damage(1_234_567, 'unconfirmed'), damage(70, 'duplicates')], due: 7_654_321 },
  { inherited: [{ outcome: 'lost', count: 9, origin: 's0' }] },
  { wait: { from: 2, until: 19, end: 'never', instances: 2 } },
  { may_have_missed_more: true },
];

test('no graph hides an affected service, or outgrows the terminal', () => {
  const drawnNode = fc.tuple(fc.array(fc.nat(), { minLength: 1, maxLength: 2 }), fc.nat(STATES.length - 1));
  const system = fc.array(drawnNode, { minLength: 3, maxLength: 60, size: 'max' });
  const property = fc.property(
    system,
    fc.constantFrom(50, 80),
    fc.constantFrom('s', 'a-service-with-a-rather-long-name-'),
    (drawn, columns, prefix) => {
      const nodes = drawn.map(([sources, state], nth) =>
        createNode(
          prefix + nth,
          nth === 0 ? [] : sources.map((each) => prefix + (each % drawn.length)),
          STATES[state],
        ),
      );
      const { rows, folded, unaffected } = buildServiceTree(toGraph(nodes));
      const isSound = (node: ServiceNode): boolean => drawn[nodes.indexOf(node)]![1] === 0;
      const names = [...rows.map(({ node }) => node), ...folded, ...unaffected].map(({ name }) => name);
      expect(names.toSorted()).toEqual(nodes.map(({ name }) => name).toSorted());
      expect([...folded.filter(isSound), ...unaffected.filter((node) => !isSound(node))]).toEqual([]);
      expect(rows.length).toBeLessThanOrEqual(14);
      expect(draw(nodes, columns).filter((line) => line.length > columns)).toEqual([]);
    },
  );
  fc.assert(property, { seed: 1, numRuns: 60, endOnFailure: true });
});
