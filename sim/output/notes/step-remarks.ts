/** Collects what the notes of several runs say about their steps. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { NoteSummary, RunResult } from '../../analysis/result/result.ts';

/** Collects remarks on steps from several runs. For each row of `chaos`, the first run with any wins. */
export class StepRemarks {
  /** The lines with a remark whose steps all failed or hit nothing. */
  readonly missedLines = new Set<number>();
  private readonly byRow = new Map<NoteSummary['line'], readonly NoteSummary[]>();

  /** Leaves out what a failed strict check says already. */
  add({ notes, failures, steps = [] }: RunResult): void {
    const unsaid = notes.filter(
      (note) =>
        note.kind === 'step_outcome' &&
        !failures.some(({ gap, line }) => gap === 'idle_fault' && line === note.line),
    );
    for (const [key, own] of groupBy(unsaid, ({ line }) => line))
      if (!this.byRow.has(key)) this.byRow.set(key, own);
    for (const [line, own] of groupBy(steps, (step) => step.line))
      if (this.byRow.has(line) && own.every(({ outcome }) => outcome === 'failed' || outcome === 'no_effect'))
        this.missedLines.add(line);
  }

  get sentences(): readonly string[] {
    return [...this.byRow.values()].flat().map(({ sentence }) => sentence);
  }
}
