/** Remembers outcomes, so that an undo costs nothing. The oldest are dropped, since a page may stay open all day. */
import { hashText } from '../../../kernel/digest.ts';
import type { EngineRequest } from '../engine/engine.ts';
import type { PlaySummary } from '../../adapters/playground/summary.ts';

/** The largest number of outcomes. Each takes a third of a kilobyte. */
export const SUMMARIES_MAX = 3_000;

export class SummaryCache {
  private readonly summaries = new Map<string, PlaySummary | null>();

  /** The remembered outcome. Null if the experiment cannot be run, and undefined if the outcome is not known. */
  get(question: EngineRequest): PlaySummary | null | undefined {
    return this.summaries.get(digestQuestion(question));
  }

  keep(question: EngineRequest, summary: PlaySummary | null): void {
    for (const oldest of this.summaries.keys()) {
      if (this.summaries.size < SUMMARIES_MAX) break;
      this.summaries.delete(oldest);
    }
    this.summaries.set(digestQuestion(question), summary);
  }
}

/** A digest of the question, because the scenario in the question may have megabytes. */
function digestQuestion(question: EngineRequest): string {
  return hashText(JSON.stringify(question));
}
