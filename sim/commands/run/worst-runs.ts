/** Keeps a fixed number of the worst runs, however many there are. */
import type { RunResult } from '../../analysis/result/result.ts';
import { compareRuns, type RankedRun, rankRun } from '../../analysis/sweep/ranked-run.ts';
import type { SeedSet } from './seed-set.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';

export interface KeptRun extends Pick<RunResult, 'expectations'> {
  readonly set: SeedSet;
  readonly ranked: RankedRun;
  readonly sentence: string;
}

export class WorstRuns {
  /** Kept runs, worst first. Of equal runs, the earlier one comes first. */
  readonly runs: KeptRun[] = [];

  constructor(private readonly size: number) {}

  add(set: SeedSet, { result }: ScenarioRun): void {
    const { expectations, answer } = result;
    const ranked = rankRun(result);
    const sentence = `${answer.sentence} ${answer.why}`.trimEnd();
    const place = this.runs.findIndex((other) => compareRuns(ranked, other.ranked) < 0);
    this.runs.splice(place < 0 ? this.runs.length : place, 0, {
      set,
      ranked,
      expectations,
      sentence,
    });
    this.runs.length = Math.min(this.runs.length, this.size);
  }
}
