/** Follows a root message to each subscriber. It reads the table of outcomes, so it also covers untraced messages. */
import {
  hasSequence,
  type ListedRange,
  readListing,
} from '../../sim/output/report-data/format/row-listings.ts';
import type { RowGroup } from '../../sim/output/report-data/format/run-report.ts';
import { buildServiceTree, type ServiceRow } from '../../sim/analysis/result/service-tree.ts';
import type { ServiceGraph, ServiceNode } from '../../sim/analysis/result/services.ts';
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import type { ListedTable } from '../outcomes/ranges.ts';
import { type ListedDamage, readDamage, type ServiceData } from './service-data.ts';

export interface RootVisit extends ServiceRow {
  /** The IDs of the messages that stem from the root, and were meant for this subscriber. */
  readonly messages: readonly string[];
  /** How often its handlers finished them. Null if the report cannot tell. */
  readonly processed: number | null;
  readonly damage: readonly ListedDamage[];
  /** Damage that may include this root, because the report has no room for its messages. */
  readonly unlisted: readonly ListedDamage[];
}

interface RootMessage {
  readonly prefix: string;
  readonly sequence: number;
}

/** `id` names the root, or any output that stems from it. Null if the report does not list that message. */
export function followRoot(
  data: ServiceData,
  table: ListedTable,
  id: string,
): { readonly root: string; readonly visits: readonly RootVisit[] } | null {
  const root = findRoot(table, id);
  if (root === null) return null;
  const { prefix, sequence } = root;
  const rows = listDescendants(table, root);
  // Not by the name of the owner, which a queue may share with a service.
  const listed = new Map(readDamage(data).map((entry) => [entry.damage, entry]));
  const doubtful = listDoubtfulGroups(table);
  const publishers = new Set(rows.map(({ group }) => group.publisher));
  const visits = listDownstream(data.graph, publishers).map((row): RootVisit => {
    const { node } = row;
    const own = rows.filter(({ group }) => isOwedTo(node, group));
    const entries = [...node.own, ...node.inherited].map((each) => listed.get(each)!);
    const damage = entries.filter(({ ranges }) =>
      ranges?.some((range) => range.prefix === prefix && range.from <= sequence && sequence < range.to),
    );
    const unlisted = entries.filter(({ ranges }) => ranges === null);
    // The row of a diverted message counts the work of another subscriber, which has no row of its own.
    const isDiverted = damage.some(isDivertedHere);
    const isUnknown =
      doubtful.some((group) => isOwedTo(node, group)) ||
      node.sources.some((source) => source.is_diverted) ||
      unlisted.some(isDivertedHere) ||
      (isDiverted && own.length > 1);
    const processed = isDiverted ? 0 : own.reduce((sum, each) => sum + each.processed, 0);
    return {
      ...row,
      messages: [...new Set(own.map((each) => each.id))],
      processed: isUnknown ? null : processed,
      damage,
      unlisted,
    };
  });
  return { root: `${prefix}${sequence}`, visits };
}

function isDivertedHere({ damage }: ListedDamage): boolean {
  return damage.outcome === 'diverted' && 'place' in damage;
}

function includes({ first, step, messages }: ListedRange, sequence: number): boolean {
  return (sequence - first) % step === 0 && sequence >= first && sequence < first + messages * step;
}

function findRoot({ listings, timelines }: ListedTable, id: string): RootMessage | null {
  const [, prefix = '', digits] = /^(.*-)(\d+)$/s.exec(id) ?? [];
  const sequence = Number(digits);
  const listing = listings.find((each) => each.prefix === prefix && hasSequence(each, sequence));
  if (listing === undefined) return null;
  const { root } = readListing(listing, timelines.groups).find((range) => includes(range, sequence))!;
  if (root === undefined) return { prefix, sequence };
  return listing.isFastForwarded ? null : { prefix: root.prefix, sequence: sequence + root.offset };
}

/** The rows of the root itself, and of its outputs. */
function listDescendants({ listings, timelines: { groups } }: ListedTable, root: RootMessage) {
  return listings
    .filter((listing) => (listing.rootPrefix ?? listing.prefix) === root.prefix && hasRoots(listing))
    .flatMap((listing) =>
      readListing(listing, groups).flatMap((range) => {
        const sequence = root.sequence - (range.root?.offset ?? 0);
        return includes(range, sequence)
          ? { id: `${range.prefix}${sequence}`, processed: range.processed, group: groups[listing.group]! }
          : [];
      }),
    );
}

/** A fast-forwarded range of outputs has only the root of its first. */
function hasRoots({ isFastForwarded, rootPrefix }: ListedTable['listings'][number]): boolean {
  return !isFastForwarded || rootPrefix === undefined;
}

/** Those whose rows, or the roots of whose rows, are not all in the report. */
function listDoubtfulGroups({ listings, timelines }: ListedTable): readonly RowGroup[] {
  const byGroup = groupBy(listings, ({ group }) => group);
  return timelines.groups.filter((_, nth) => byGroup.get(nth)?.every(hasRoots) !== true);
}

function isOwedTo({ workloads, sources }: ServiceNode, { clients, homes }: RowGroup): boolean {
  return (
    workloads.some((name) => clients.includes(name)) &&
    sources.some(({ queues }) => homes.some((home) => queues.includes(home)))
  );
}

/** The tree of these workloads, and of all that they feed. */
function listDownstream(graph: ServiceGraph, workloads: ReadonlySet<string>): readonly ServiceRow[] {
  const edges = groupBy(
    graph.nodes.flatMap((node) => node.sources.map(({ name }) => ({ name, node }))),
    ({ name }) => name,
  );
  // The set grows while it is read.
  const reached = new Set(graph.nodes.filter((node) => node.workloads.some((name) => workloads.has(name))));
  for (const { name } of reached) for (const { node } of edges.get(name) ?? []) reached.add(node);
  return buildServiceTree({ ...graph, nodes: [...reached] }, { includesAll: true }).rows;
}
