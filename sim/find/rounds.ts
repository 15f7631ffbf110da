/**
 * A search is a generator of rounds. Each round is a list of experiments that may run at the same time. The search goes
 * on when it has the results of all of them. So the place, the order and the speed of the runs do not change its
 * answer.
 */
import type { TriedRun } from './remedies/trials.ts';
import type { Scenario } from '../scenario/model.ts';

/** A run with its story. */
export interface ToldRun extends TriedRun {
  readonly story: readonly { readonly timeUs: number; readonly sentence: string }[];
}

export interface Round {
  /** Scenarios of the round. Each runs with its own seed. */
  readonly scenarios: readonly Scenario[];
  /** Called for each run in order. `run` is null if the cluster could not form or the engine failed. */
  onRun(nth: number, run: ToldRun | null): void;
  /**
   * The text of an experiment's file, to reproduce a failure of the engine. Absent if the scenario is a file already.
   */
  textOf?(nth: number): string;
}

export type Rounds<Answer> = Generator<Round, Answer, void>;

/** Runs several searches together. Their next rounds are joined into one round. */
export function* together<Answer>(searches: readonly Rounds<Answer>[]): Rounds<readonly Answer[]> {
  const answers = new Map<Rounds<Answer>, Answer>();
  for (;;) {
    const rounds: Round[] = [];
    for (const search of searches) {
      if (answers.has(search)) continue;
      const { done, value } = search.next();
      if (done === true) answers.set(search, value);
      else rounds.push(value);
    }
    if (answers.size === searches.length) return searches.map((search) => answers.get(search)!);
    const places = rounds.flatMap((round) =>
      round.scenarios.map((scenario, nth) => ({ round, nth, scenario })),
    );
    yield {
      scenarios: places.map(({ scenario }) => scenario),
      onRun: (nth, run) => {
        const place = places[nth]!;
        place.round.onRun(place.nth, run);
      },
      textOf: (nth) => {
        const { round, nth: own, scenario } = places[nth]!;
        return round.textOf?.(own) ?? scenario.source.text;
      },
    };
  }
}
