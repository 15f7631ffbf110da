/** Finds out by reruns which steps a column of the scorecard is due to. */
import { groupBy } from '../kernel/get-or-insert.ts';
import { SECOND_US } from '../time.ts';
import { LONG_DELAY_US } from '../analysis/result/ordering.ts';
import type { AnalysedResult } from '../analysis/result/result.ts';
import type { ScorecardColumn } from '../analysis/result/scorecard-columns.ts';
import type { ChaosRow } from '../scenario/model.ts';
import type { Reruns } from './reruns.ts';
import type { AnalysedRounds } from './analysed-rounds.ts';
import { SEVERAL_MESSAGES } from '../analysis/result/substantial.ts';

/** A step that the records name stays a cause if this share of the damage goes with it. */
const KEPT_SHARE_MIN = 0.1;
/** A step that no record names becomes a cause if no more than this share is left without it. */
const REST_SHARE_MAX = 0.25;

/** The lines of a step and of its repetitions. */
type StepLines = readonly number[];

/** Where the budget of reruns ends, a named step stays, and no other is added. */
export class ColumnSteps {
  private readonly steps: readonly StepLines[];
  private readonly size: number;

  /** `rows` are those that can be blamed, in the order in which they ran. */
  constructor(
    private readonly reruns: Reruns,
    private readonly rows: readonly ChaosRow[],
    private readonly result: AnalysedResult,
    private readonly column: ScorecardColumn,
  ) {
    const alike = groupBy(rows, ({ action, forUs }) => JSON.stringify([action, forUs]));
    this.steps = [...alike.values()].map((each) => [...new Set(each.map(({ line }) => line))]);
    this.size = this.measure(result);
  }

  /** The `named` lines without those that make no difference, and with those that the damage needs. */
  *correct(named: readonly number[]): AnalysedRounds<readonly number[]> {
    const lines: number[] = [];
    for (const step of this.steps) {
      const own = step.filter((line) => named.includes(line));
      if (own.length > 0) lines.push(...((yield* this.isIdle(step)) ? [] : own));
      else if (this.hasOwnLines(step) && (yield* this.needs(step))) lines.push(step[0]!);
    }
    return [...new Set(lines)];
  }

  /** For damage that needs the steps, but no single one: the lines of those that add to what the earlier ones do. */
  *findContributing(): AnalysedRounds<readonly number[]> {
    const { steps } = this;
    // If the budget has refused a rerun, a single step may still be the cause, so no group of steps is blamed.
    if (this.reruns.isExhausted) return [];
    if (!steps.every((step) => this.hasOwnLines(step)) || !(yield* this.needs(steps.flat()))) return [];
    const lines: number[] = [];
    for (const [nth, step] of steps.entries())
      if (yield* this.shrinksWithout(step, steps.slice(nth + 1).flat())) lines.push(step[0]!);
    return lines;
  }

  /** Reruns leave out whole lines, so they cannot tell the steps of one line apart. */
  private hasOwnLines(step: StepLines): boolean {
    const rows = this.rows.filter(({ line, repetition }) => step.includes(line) && repetition === undefined);
    return rows.length === step.length;
  }

  private *needs(without: readonly number[]): AnalysedRounds<boolean> {
    const { reruns, size } = this;
    // "Why" has no line for a short wait.
    if (this.column === 'outage' && size < LONG_DELAY_US / SECOND_US) return false;
    // A race can decide an ending or the fate of a few messages, so other seeds have to agree on those.
    const isClear = size >= SEVERAL_MESSAGES && reruns.isSteadyWithout(without);
    for (const seed of [this.result.seed, ...(isClear ? [] : reruns.otherSeeds)]) {
      const rest = yield* reruns.run({ without, seed });
      if (rest === null || this.measure(rest) > size * REST_SHARE_MAX) return false;
      const whole = yield* reruns.run({ without: [], seed });
      if (whole === null || this.measure(whole) < size / 2) return false;
    }
    return true;
  }

  /** Another step may do the same damage in its place, so the others are left out too. */
  private *isIdle(step: StepLines): AnalysedRounds<boolean> {
    const others = this.steps.filter((other) => !other.includes(step[0]!));
    const later = others.slice(this.steps.indexOf(step));
    for (const absent of [[], others.flat(), later.flat(), ...others])
      if ((yield* this.shrinksWithout(step, absent)) !== false) return false;
    return true;
  }

  /** Null if the runs could not be made. */
  private *shrinksWithout(step: StepLines, absent: readonly number[]): AnalysedRounds<boolean | null> {
    const { seed } = this.result;
    const before = yield* this.reruns.run({ without: absent, seed });
    const after = yield* this.reruns.run({ without: [...absent, ...step], seed });
    const { chain, lead } = this.result.diagnosis;
    // The chain may explain only a part of its own column.
    const share = lead?.column === this.column ? chain?.share : undefined;
    const explained = Math.min(share?.messages ?? Infinity, this.size);
    return before && after && this.measure(before) - this.measure(after) >= explained * KEPT_SHARE_MIN;
  }

  private measure({ scorecard }: AnalysedResult): number {
    const { column } = this;
    if (column === 'ends') return Number(scorecard.ends.includes(this.result.scorecard.ends[0]!));
    return column === 'outage' ? scorecard.outage.seconds : scorecard[column];
  }
}
