/** Joins the rounds of several searches, so that their runs can be made at the same time. */
import type { AnalysedRound, AnalysedRounds } from './analysed-rounds.ts';

/** The joined rounds have `onRun` and `getText` only. */
export function* runTogether<Result, Run>(
  searches: readonly AnalysedRounds<Result, Run>[],
): AnalysedRounds<readonly Result[], Run> {
  const results = new Map<AnalysedRounds<Result, Run>, Result>();
  for (;;) {
    const rounds: AnalysedRound<Run>[] = [];
    for (const search of searches) {
      if (results.has(search)) continue;
      const { done, value } = search.next();
      if (done === true) results.set(search, value);
      else rounds.push(value);
    }
    if (results.size === searches.length) return searches.map((search) => results.get(search)!);
    const places = rounds.flatMap((round) =>
      round.scenarios.map((scenario, nth) => ({ round, nth, scenario })),
    );
    yield {
      scenarios: places.map(({ scenario }) => scenario),
      onRun: (nth, run) => {
        const place = places[nth]!;
        place.round.onRun(place.nth, run);
      },
      getText: (nth) => {
        const { round, nth: own, scenario } = places[nth]!;
        return round.getText?.(own) ?? scenario.source.text;
      },
    };
  }
}
