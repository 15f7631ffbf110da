/** What the script of a report knows of the service graph, and the messages behind its counts. */
import type { ProblemKind } from '../../sim/analysis/result/problem-order.ts';
import type { DamagedRoots, RunReport } from '../../sim/output/report-data/format/run-report.ts';
import { dependsOnTraffic, type RunProblem } from '../../sim/analysis/result/problems.ts';
import {
  listGraphDamage,
  type ServiceDamage,
  type ServiceGraph,
} from '../../sim/analysis/result/services.ts';
import { quote } from '../../sim/text/phrases.ts';
import { groupBy } from '../../sim/kernel/get-or-insert.ts';

export interface ServiceData {
  readonly graph: ServiceGraph;
  readonly roots: DamagedRoots;
  /** Why damage began at each service, or in a queue without one. */
  readonly causes: readonly {
    readonly kind: ProblemKind;
    readonly text: string;
    readonly origins: readonly string[];
  }[];
}

/** The roots [from, to), each of which counts `copies` times. */
export interface CountedRoots {
  readonly prefix: string;
  readonly from: number;
  readonly to: number;
  readonly copies: number;
}

export interface ListedDamage {
  readonly owner: string;
  readonly damage: ServiceDamage;
  /** Null if the report has no room for them. */
  readonly ranges: readonly CountedRoots[] | null;
}

/** Null unless the run has several subscribers. */
export function buildServiceData({
  result: { services, answer },
  damagedRoots: roots,
}: RunReport): ServiceData | null {
  if (services === undefined || roots === undefined) return null;
  return {
    graph: trimGraph(services),
    roots,
    causes: listCauses(answer.problems),
  };
}

function listCauses(problems: readonly RunProblem[]): ServiceData['causes'] {
  const all = problems.flatMap(({ kind, service, queue: origin = service, causes }) =>
    causes.flatMap(({ text }) =>
      text === '' || origin === '' || !dependsOnTraffic(kind) ? [] : { kind, text, origin },
    ),
  );
  return [...groupBy(all, ({ kind, text }) => `${kind}:${text}`).values()].map((alike) => ({
    kind: alike[0]!.kind,
    text: alike[0]!.text,
    origins: alike.map(({ origin }) => origin),
  }));
}

/** Leaves out what the script does not read. */
export function trimGraph(graph: ServiceGraph): ServiceGraph {
  const nodes = graph.nodes.map((node) => ({ ...node, processed_counts: [] }));
  return { ...graph, nodes, queues: graph.queues.filter(({ own }) => own.length > 0) };
}

/** In the order of `listGraphDamage`. */
export function readDamage({ graph, roots: { parts, sets } }: ServiceData): readonly ListedDamage[] {
  return listGraphDamage(graph).map((entry, nth) => ({
    ...entry,
    ranges: parts[nth]!.some(([set]) => sets[set] === null)
      ? null
      : parts[nth]!.flatMap(([set, copies]) =>
          sets[set]!.map(([prefix, from, to]) => ({ prefix, from, to, copies })),
        ),
  }));
}

/** Sorts and joins ranges. They overlap where a root reaches a subscriber by several routes. */
export function joinRoots(ranges: readonly CountedRoots[]): readonly CountedRoots[] {
  return [...groupBy(ranges, ({ prefix }) => prefix)].flatMap(([prefix, own]) => {
    const changes = new Map<number, number>();
    for (const { from, to, copies } of own)
      changes.set(from, (changes.get(from) ?? 0) + copies).set(to, (changes.get(to) ?? 0) - copies);
    const steps = [...changes].filter(([, change]) => change !== 0).toSorted(([a], [b]) => a - b);
    let copies = 0;
    return steps.flatMap(([from, change], nth) => {
      copies += change;
      return copies === 0 ? [] : { prefix, from, to: steps[nth + 1]![0], copies };
    });
  });
}

/** `queue "orders"`, or `"billing"`. */
export function nameOrigin({ owner, damage }: Omit<ListedDamage, 'ranges'>): string {
  if ('origin' in damage) return quote(damage.origin);
  return damage.place === 'queue' && damage.queue !== '' ? `queue ${quote(damage.queue)}` : quote(owner);
}
