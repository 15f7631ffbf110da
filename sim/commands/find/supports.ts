/**
 * Finds what confirmed messages depend on: the nodes with a copy, the processes that handled the messages, and the
 * links between them. Only faults that affect a majority of the copies can lose a message, so other faults need not be
 * tried. Parts that earlier faults have already cut are tried later. This is lineage-driven fault injection (Alvaro,
 * Rosen, Hellerstein, SIGMOD 2015), with the journal as the lineage.
 */
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import type { Journal } from '../../kernel/journal.ts';
import { confirmed, copyStored, routed } from '../../world/records/messages.ts';
import type { Fault } from '../../faults/fault.ts';

export class Supports {
  /** Nodes that had a copy of a message, by queue. */
  private readonly holders = new Map<string, Set<string>>();
  /** Nodes that handled confirmed messages, and pairs of nodes that handled the same message. */
  private readonly paths = new Map<string, readonly string[]>();
  /** Nodes that have handled a message, by message. Only for messages that are not confirmed yet. */
  private readonly inFlight = new Map<string, Set<number>>();
  private readonly groups = new Set<string>();

  /** Listens to the journal of a run from its beginning. */
  constructor(journal: Journal) {
    const takesPart = (publisher: number, sequence: number, node: number): void => {
      getOrInsert(this.inFlight, `${publisher}/${sequence}`, () => new Set<number>()).add(node);
    };
    journal.on(routed, ({ publisher, sequence, node }) => takesPart(publisher, sequence, node));
    journal.on(copyStored, ({ publisher, sequence, queue, node }) => {
      getOrInsert(this.holders, journal.text(queue), () => new Set<string>()).add(journal.text(node));
      takesPart(publisher, sequence, node);
    });
    journal.on(confirmed, ({ publisher, sequence }) => {
      const id = `${publisher}/${sequence}`;
      const nodes = [...(this.inFlight.get(id) ?? [])].toSorted((a, b) => a - b);
      this.inFlight.delete(id);
      const group = nodes.join(' ');
      if (this.groups.has(group)) return;
      this.groups.add(group);
      this.addPaths(nodes.map((node) => journal.text(node)));
    });
  }

  /** Queues of which these faults together affect so many copies that a message may be lost. */
  cutBy(faults: readonly Fault[]): readonly string[] {
    const reached = new Set(faults.flatMap(({ nodes }) => nodes));
    return [...this.holders].flatMap(([queue, holders]) => {
      const cut = [...holders].filter((node) => reached.has(node)).length;
      return cut * 2 > holders.size ? [queue] : [];
    });
  }

  /** True if `fault` cuts a node or link that confirmed messages needed and the faults in `before` do not cut. */
  cutsMore(before: readonly Fault[], fault: Fault): boolean {
    return [...this.paths.values()].some(
      (ends) => cuts(fault, ends) && !before.some((each) => cuts(each, ends)),
    );
  }

  private addPaths(nodes: readonly string[]): void {
    for (const one of nodes)
      for (const other of nodes) {
        const ends = [...new Set([one, other])].toSorted();
        this.paths.set(ends.join(' '), ends);
      }
  }
}

/**
 * True if a fault cuts a node or a link. A fault of links does not cut nodes; if it names a single node, it cuts all
 * links of that node.
 */
function cuts({ nodes, cuts: isOfLinks }: Fault, ends: readonly string[]): boolean {
  if (!isOfLinks) return ends.some((end) => nodes.includes(end));
  return ends.length > 1 && nodes.every((node) => ends.includes(node));
}
