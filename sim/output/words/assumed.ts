/** Carries the guesses of scenarios to the verdicts on them. */

/** A scenario, an answer or the report of a test. */
export interface WithGuesses {
  readonly assumed?: readonly string[] | undefined;
}

/** The field `assumed` of a verdict that rests on all of these. */
export function collectAssumed(sources: readonly (WithGuesses | null | undefined)[]): {
  readonly assumed?: readonly string[];
} {
  const assumed = [...new Set(sources.flatMap((source) => source?.assumed ?? []))];
  return assumed.length === 0 ? {} : { assumed };
}

/** The text after the label `Assumed`; empty if nothing is. */
export function formatAssumed({ assumed = [] }: WithGuesses): string {
  const text = assumed.map((entry) => entry.replace(/\.$/, '')).join('; ');
  return text === '' ? '' : `${text[0]!.toUpperCase()}${text.slice(1)}.`;
}

/** For formats without labels: one line, or none. */
export function listAssumedLines(source: WithGuesses): readonly string[] {
  const text = formatAssumed(source);
  return text === '' ? [] : [`Assumed: ${text}`];
}
