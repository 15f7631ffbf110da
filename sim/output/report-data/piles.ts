/**
 * The number of messages at each leader of a queue over time. Unlike `Depths`, which has one curve for a queue, a pile
 * belongs to one leader, so that a split brain has two. The first and the last point of a leadership are exact. Between
 * them, points are dropped where they are too close to distinguish.
 */
import type { Journal } from '../../kernel/journal.ts';
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import { queueDeclared, queueDepth, queuePromoted, queueRecovered } from '../../world/records/cluster.ts';
import type { Pile, PilePoint } from './format/run-report.ts';

/** Maximum number of points in a pile. */
const POINTS_MAX = 240;
/** The shortest time between two points at first. It is doubled when a pile has too many points. */
const QUANTUM_US = 250_000;

export class Piles {
  private readonly piles = new Map<string, OpenPile>();

  constructor(journal: Journal) {
    const pile = (queue: number, node: number): OpenPile =>
      getOrInsert(
        this.piles,
        `${queue} ${node}`,
        () => new OpenPile(journal.text(queue), journal.text(node)),
      );
    journal.on(queueDeclared, ({ timeUs, queue, node }) => pile(queue, node).begin(timeUs, 0));
    journal.on(queueRecovered, ({ timeUs, queue, node, messages }) =>
      pile(queue, node).begin(timeUs, messages),
    );
    journal.on(queuePromoted, ({ timeUs, queue, node, messages }) =>
      pile(queue, node).begin(timeUs, messages),
    );
    journal.on(queueDepth, ({ timeUs, queue, node, ready, unacknowledged }) =>
      pile(queue, node).change(timeUs, ready + unacknowledged),
    );
  }

  /** The piles of leaders that ever had a message. */
  take(): readonly Pile[] {
    return [...this.piles.values()]
      .filter(({ points }) => points.some(([, messages]) => messages > 0))
      .map(({ queue, node, points }) => ({ queue, node, points }));
  }
}

class OpenPile {
  points: PilePoint[] = [];
  private quantumUs = QUANTUM_US;
  private beganUs = 0;

  constructor(
    readonly queue: string,
    readonly node: string,
  ) {}

  begin(timeUs: number, messages: number): void {
    this.beganUs = timeUs;
    this.points.push([timeUs, messages]);
  }

  /** The latest point is always exact: a point replaces the one before while that one is still new. */
  change(timeUs: number, messages: number): void {
    const { points } = this;
    const beforeUs = points.at(-2)?.[0] ?? Number.NEGATIVE_INFINITY;
    const lastUs = points.at(-1)?.[0] ?? this.beganUs;
    if (lastUs > this.beganUs && timeUs - beforeUs < this.quantumUs) points.pop();
    points.push([timeUs, messages]);
    if (points.length > POINTS_MAX) this.thin();
  }

  /** Keeps the last point of each quantum, since its depth may hold for long. */
  private thin(): void {
    this.quantumUs *= 2;
    const toQuantum = (timeUs = Infinity): number => Math.floor(timeUs / this.quantumUs);
    this.points = this.points.filter(
      ([timeUs], nth, all) => nth === 0 || toQuantum(timeUs) !== toQuantum(all[nth + 1]?.[0]),
    );
  }
}
