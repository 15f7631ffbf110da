/** What a baseline could not be compared on, counted over a test run, with a note for each kind. */
import { formatCounted } from '../../output/words/phrases.ts';

const EARLIER = 'recorded by an earlier version: use --update';
const runs = (count: number): string => formatCounted(count, 'run');
const scenarios = (count: number): string => formatCounted(count, 'scenario');

const NOTES = {
  bursts: (count) => `the timing of bursts was not compared for ${runs(count)} ${EARLIER}`,
  work: (count) => `the "work" metrics were not compared for ${runs(count)} ${EARLIER}`,
  fingerprint: (count) => `renames and removed faults are not recognised in ${scenarios(count)} ${EARLIER}`,
  flows: (count) => `who gets what was not compared in ${scenarios(count)} ${EARLIER}`,
  problems: (count) => `only totals were compared, and not each service, in ${scenarios(count)} ${EARLIER}`,
  expectations: (count) => `the expectations were not compared in ${scenarios(count)} ${EARLIER}`,
  resilience: (count) =>
    `the faults of "survives" were not compared in ${scenarios(count)} recorded without them: use --update`,
  routes: (count) =>
    `dead-letter routes, retries, queue limits and pod settings were not compared in ${scenarios(count)} ${EARLIER}`,
  outages: (count) =>
    `the outages under the faults of "survives" were compared only in part in ${scenarios(count)} recorded by an earlier version, which missed some, such as those of several instances: use --update`,
  cells: (count) => `only the worst figures of the grid were compared in ${scenarios(count)} ${EARLIER}`,
  seeds: (count) =>
    `the cells of the grid were not compared in ${scenarios(count)} recorded with other seeds`,
  corrections: (count) =>
    `Watership has corrected some counts and waits since it recorded ${formatCounted(count, 'edited scenario')}: to see the effect of the edit alone, use --update without it`,
} satisfies Record<string, (count: number) => string>;

type BaselineGap = keyof typeof NOTES;

export class BaselineGaps {
  private readonly counts = new Map<BaselineGap, number>();

  add(gap: BaselineGap): void {
    this.counts.set(gap, (this.counts.get(gap) ?? 0) + 1);
  }

  /** True if some figures of a grid were left out. */
  get isGridPartial(): boolean {
    return (['cells', 'seeds', 'outages', 'resilience'] as const).some((gap) => this.counts.has(gap));
  }

  get notes(): readonly string[] {
    return (Object.keys(NOTES) as BaselineGap[]).flatMap((gap) =>
      this.counts.has(gap) ? NOTES[gap](this.counts.get(gap)!) : [],
    );
  }
}
