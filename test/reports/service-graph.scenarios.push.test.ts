// A page follows each root as the exported rows do, and has room for systems of any size and shape.
import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { CardWriter } from '../../reports/services/cards.ts';
import { followRoot } from '../../reports/services/follow-root.ts';
import { renderServiceGraph } from '../../reports/services/graph-section.ts';
import { layOutCards } from '../../reports/services/lay-out.ts';
import { renderRootTable } from '../../reports/services/root-table.ts';
import {
  buildServiceData,
  joinRoots,
  readDamage,
  type ServiceData,
} from '../../reports/services/service-data.ts';
import { describeInBrief } from '../../reports/sections/in-brief.ts';
import { html } from '../../reports/page/markup.ts';
import { buildPageLanes, matchLanes } from '../../reports/views/page-lanes.ts';
import { parse } from '../../sim/inputs/load.ts';
import { buildServiceTree } from '../../sim/analysis/result/service-tree.ts';
import { listSubscribers, type ServiceGraph } from '../../sim/analysis/result/services.ts';
import { simulate } from '../simulation.ts';
import { ORDER_CHAIN } from './services.ts';

const runScenario = (text: string) => simulate(parse(text)[0]!, { forReport: true });
const orders = runScenario(ORDER_CHAIN);
const chain = orders.report!('');
const rides = runScenario(readFileSync('scenarios/systems/rolling-restart-rides.yaml', 'utf8'));

test.each([orders, rides])('the traces of all roots add up to the graph: %#', (run) => {
  const report = run.report!('');
  const data = buildServiceData(report)!;
  const lastMessages = new Map(Array.from(run.outcomes, ({ root, message }) => [root, message]));
  const followed = [...lastMessages.values()].map((id) => followRoot(data, report, id)!);
  expect(followed.map(({ root }) => root)).toEqual([...lastMessages.keys()]);
  for (const { name, completions } of listSubscribers(data.graph)) {
    const visits = followed.flatMap((each) => each.visits).filter(({ node }) => node.name === name);
    expect(visits.reduce((sum, { processed }) => sum + processed!, 0)).toBe(completions);
  }
});

test('a trace does not count what the report has no room for', () => {
  const listings = chain.listings.filter(({ rootPrefix }) => rootPrefix === undefined);
  const { visits } = followRoot(buildServiceData(chain)!, { ...chain, listings }, 'shop-1')!;
  expect(Object.fromEntries(visits.map(({ node, processed }) => [node.name, processed]))).toMatchObject({
    payment: 1,
    shipping: null,
    audit: null,
  });
});

function omitRoots({ roots, ...data }: ServiceData): ServiceData {
  return { ...data, roots: { ...roots, sets: roots.sets.map(() => null) } };
}

test('a trace does not blame routing for what a service may have missed', () => {
  const data = buildServiceData(chain)!;
  const { prefix, from } = readDamage(data).find(({ owner }) => owner === 'shipping')!.ranges![0]!;
  const render = (each: ServiceData): string => renderRootTable(each, chain, `${prefix}${from}`)!.text;
  expect(render(omitRoots(data))).toContain('no room');
  expect(render(omitRoots(data))).not.toContain('routed');
  const nodes = data.graph.nodes.map((node) => ({
    ...node,
    inherited: [],
    may_have_missed_more: true as const,
  }));
  expect(render({ ...data, graph: { ...data.graph, nodes } })).toContain('may have missed it');
});

test('a trace credits a service with neither the work of another, nor the damage of a queue of its name', () => {
  const report = runScenario(`name: diverted
rabbitmq: "4.1"
nodes: [oak]
queues:
  - { name: orders, arguments: { x-dead-letter-exchange: "", x-dead-letter-routing-key: failed } }
  - { name: failed }
workloads:
  - { name: till, publish: { routing_key: orders, messages: 2, confirms: true } }
  - { name: clerk, consume: { queue: orders, poison: 100%, requeue: false } }
  - { name: repair, consume: { queue: failed } }`).report!('');
  const data = buildServiceData(report)!;
  const visitClerk = (each: ServiceData) =>
    followRoot(each, report, 'till-1')!.visits.find(({ node }) => node.name === 'clerk')!;
  expect(visitClerk(data).processed).toBe(0);
  expect(visitClerk(omitRoots(data)).processed).toBeNull();
  const own = structuredClone(visitClerk(data).node.own);
  const graph = {
    ...data.graph,
    queues: [{ name: 'clerk', publishers: [], subscribers: [], moves_to: [], own }],
  };
  const roots = { ...data.roots, parts: [...data.roots.parts, ...data.roots.parts] };
  expect(visitClerk({ ...data, graph, roots }).damage).toHaveLength(1);
});

test('overlapping roots count once for each route', () => {
  const range = (from: number, to: number, copies = 1) => ({ prefix: 'shop-', from, to, copies });
  expect(joinRoots([range(9, 10), range(3, 6), range(1, 3), range(4, 6)])).toEqual([
    range(1, 4),
    range(4, 6, 2),
    range(9, 10),
  ]);
});

test('lanes have the order of the graph, also in another run', () => {
  const lanes = buildPageLanes(chain)!;
  const other = matchLanes({ ...lanes, traffic: lanes.traffic.toReversed() }, lanes);
  expect(other.traffic.map(({ workload }) => workload)).toEqual(['shop', 'payment', 'shipping', 'audit']);
});

/** Damaged services, each of which is fed by an earlier one. */
function growGraph(distances: readonly number[], queuesEach = 1): ServiceGraph {
  const graph = chain.result.services!;
  const payment = graph.nodes.find(({ name }) => name === 'payment')!;
  const nodes = distances.map((distance, nth) => {
    const queues = Array.from({ length: queuesEach }, (_, queue) => `q${nth}.${queue}`);
    return {
      ...structuredClone(payment),
      name: `s${nth}`,
      sources: nth < distance ? [] : [{ name: `s${nth - distance}`, queues, due: 1 }],
    };
  });
  return { ...graph, nodes };
}

function writeCards(graph: ServiceGraph) {
  const cards = new CardWriter(graph).writeCards(buildServiceTree(graph).rows);
  return new Map(cards.map((card) => [card.node.name, card]));
}

test('a short wait is no hit, and takes the place of a share only if nothing else happened', () => {
  const graph = chain.result.services!;
  const wait = { from: 1, until: 3, end: 'recovered' } as const;
  const nodes = graph.nodes.map((node) => ({ ...node, wait, lateness: null }));
  const cards = writeCards({ ...graph, nodes });
  expect(cards.get('shop')).toMatchObject({ impact: 'slight', delay: { text: 'waited 2 s' } });
  expect(cards.get('payment')).toMatchObject({ impact: 'hit', delay: undefined });
  const sound = { ...graph, nodes: nodes.map((node) => ({ ...node, own: [], inherited: [] })) };
  const { text } = html`${renderServiceGraph(sound, { roomPx: 1_200, isInteractive: true })}`;
  expect(text).not.toMatch(/Who was hit|began here/);
});

test('a service whose subscribers are folded counts them', () => {
  const graph = chain.result.services!;
  const nodes = graph.nodes.map((node) =>
    node.name === 'payment' ? node : { ...node, own: [], inherited: [], wait: null, lateness: null },
  );
  const cards = [...writeCards({ ...graph, nodes })];
  expect(cards.map(([name, card]) => [name, card.foldedSubscribers])).toEqual([
    ['shop', 0],
    ['payment', 2],
  ]);
});

test('a requeue loop shows its repeats beside its duplicates', () => {
  const graph = rides.result.services!;
  const readLastLine = (repeats: number) => {
    const nodes = graph.nodes.map((node) => ({ ...node, completions: node.processed + repeats }));
    return writeCards({ ...graph, nodes })
      .get('receipts')!
      .service.lines.at(-1)!.text;
  };
  expect(readLastLine(900)).toBe('900 repeats in all');
  expect(readLastLine(1)).toMatch(/^● \d+ duplicates$/);
});

test('the cause names the state that the fault left', () => {
  const { answer } = rides.result;
  const condition = answer.chain!.links.find(({ role }) => role === 'condition')!;
  expect(JSON.stringify(describeInBrief(answer))).toContain(JSON.stringify(condition.text).slice(1, -1));
});

test('a service stands to the right of all its sources, if it feeds none', () => {
  const graph = chain.result.services!;
  const { cards } = layOutCards([...writeCards(graph).values()], 1_200);
  const columns = Object.fromEntries(cards.map(({ card, column }) => [card.node.name, column]));
  expect(columns).toEqual({ shop: 0, payment: 1, shipping: 2, audit: 2 });
});

test('no two services share a cell, and a long chain wraps', () => {
  fc.assert(
    fc.property(fc.array(fc.integer({ min: 1, max: 3 }), { minLength: 10, maxLength: 30 }), (distances) => {
      const graph = growGraph(distances);
      const writer = new CardWriter(graph);
      const { rows } = buildServiceTree(graph, { includesAll: true });
      const { cards, width } = layOutCards(writer.writeCards(rows), 1_000);
      expect(new Set(cards.map(({ service: { x, y } }) => `${x} ${y}`)).size).toBe(distances.length);
      expect(width).toBeLessThan(1_200);
    }),
    { numRuns: 20 },
  );
});

test('fifty services with 3,000 queues fold as in the terminal', () => {
  const graph = growGraph(
    Array.from({ length: 51 }, (_, nth) => Math.max(1, nth)),
    60,
  );
  const { text } = html`${renderServiceGraph(graph, { roomPx: 1_200, isInteractive: true })}`;
  expect(text.split('is-unfolded').map((view) => view.match(/<g data-service/g)!.length)).toEqual([14, 51]);
  expect(text).toContain('60 queues');
  expect(text).toContain('Damage also began at:</b> s14, s15');
  expect(text.length).toBeLessThan(250_000);
});
