/**
 * Chooses experiments with more than one fault. If an experiment reached a rule or a kind of event that no earlier
 * experiment had reached, the search varies it: it adds another overlapping fault, or moves the last fault to another
 * time. Other experiments are not varied. Every second choice is the likeliest pair of faults that is left, so that
 * likely pairs are tried even if they reach nothing new.
 */
import { shiftLastFault, goTogether, isPlanned, addOverlappingFault, type FaultPlan } from './space.ts';
import type { Supports } from './supports.ts';
import type { Fault } from '../../faults/fault.ts';

/** Largest number of faults at once. Nobody has to be prepared for more. */
const FAULTS_MAX = 3;

export class Frontier {
  /** Keys of all variations of experiments that reached something new, tried or not. */
  readonly varied = new Set<string>();
  private readonly pairs: Iterator<FaultPlan>;
  private readonly reached = new Set<string>();
  private readonly chosen = new Set<string>();
  /** Variations left to try, one list for each experiment that reached something new. The lists take turns. */
  private readonly variations: FaultPlan[][] = [];
  private isPairsTurn = false;

  constructor(
    private readonly faults: readonly Fault[],
    private readonly supports: Pick<Supports, 'cutBy' | 'cutsMore'>,
    pairs: Iterable<FaultPlan>,
  ) {
    this.pairs = pairs[Symbol.iterator]();
  }

  /**
   * Notes what an experiment reached. Experiments must come in an order that does not depend on where or when they were
   * made.
   */
  learn(placed: FaultPlan, reached: readonly string[]): void {
    const news = reached.filter((each) => !this.reached.has(each));
    if (news.length === 0) return;
    for (const each of news) this.reached.add(each);
    const variations = this.listVariations(placed);
    for (const each of variations) this.varied.add(toExperimentKey(each));
    this.variations.push(variations);
  }

  /** The next experiment; null if none is left. */
  next(): FaultPlan | null {
    this.isPairsTurn = !this.isPairsTurn;
    const next = this.isPairsTurn
      ? (this.nextPair() ?? this.nextVariation())
      : (this.nextVariation() ?? this.nextPair());
    if (next !== null) this.chosen.add(toExperimentKey(next));
    return next;
  }

  private nextPair(): FaultPlan | null {
    for (;;) {
      const { done, value } = this.pairs.next();
      if (done === true) return null;
      if (!this.chosen.has(toExperimentKey(value))) return value;
    }
  }

  private nextVariation(): FaultPlan | null {
    for (;;) {
      const own = this.variations.shift();
      if (own === undefined) return null;
      const next = own.shift();
      if (next === undefined) continue;
      this.variations.push(own);
      if (!this.chosen.has(toExperimentKey(next))) return next;
    }
  }

  private listVariations(placed: FaultPlan): FaultPlan[] {
    const own = placed.map(({ fault }) => fault);
    const others = this.faults.filter(
      (fault) =>
        own.length < FAULTS_MAX &&
        !own.includes(fault) &&
        own.every((each) => goTogether(each, fault)) &&
        this.supports.cutBy([...own, fault]).length > 0,
    );
    const cutting = others.filter((fault) => this.supports.cutsMore(own, fault));
    const promising = [...cutting, ...others.filter((fault) => !cutting.includes(fault))];
    return [...shiftLastFault(placed), ...promising.flatMap((fault) => addFault(placed, fault))];
  }
}

/** Adds a fault. Planned work comes before a sudden fault, and is not added to an experiment with two faults. */
function addFault(placed: FaultPlan, fault: Fault): readonly FaultPlan[] {
  if (!isPlanned(fault) || placed.every((each) => isPlanned(each.fault)))
    return [addOverlappingFault(placed, fault)];
  const [only, ...more] = placed;
  if (only === undefined || more.length > 0) return [];
  return [addOverlappingFault([{ fault, atUs: only.atUs }], only.fault)];
}

/** A key that is equal for the same faults at the same times. */
export function toExperimentKey(placed: FaultPlan): string {
  return placed.map(({ fault, atUs }) => `${fault.id} ${atUs}`).join('\n');
}
