/** Simulates every explanation that the logs allow, and says whether it matters which one is right. */
import type { Interpretation } from './readings.ts';
import {
  simulateAlternativeLosses,
  type ReplayedLosses,
  type SimulatedExplanation,
  replayIncident,
  type IncidentReplay,
  type IncidentReplayOptions,
} from './replay.ts';
import type { ReplayScenario } from './write-scenario.ts';
import type { Rounds } from '../../../runner/rounds.ts';

/** An explanation as scenarios, with different beginnings of its faults, the likeliest first. */
type Beginnings = readonly ReplayScenario[];

interface OtherExplanation {
  readonly reading: Interpretation;
  readonly beginnings: Beginnings;
}

export interface ExplainedIncident {
  readonly replay: IncidentReplay;
  /** The scenario that reproduces the logs. */
  readonly scenario: ReplayScenario;
  /** The other explanation that it follows, because the first one does not reproduce the logs; null usually. */
  readonly only: Interpretation | null;
}

export function* tryExplanations(
  first: Beginnings,
  others: readonly OtherExplanation[],
  optionsFor: (beginnings: Beginnings) => IncidentReplayOptions,
): Rounds<ExplainedIncident, unknown> {
  const likeliest = yield* replayIncident(optionsFor(first));
  if (likeliest.losses === null) {
    for (const { reading, beginnings } of others) {
      const other = yield* replayIncident(optionsFor(beginnings));
      if (other.losses !== null)
        return { replay: other, scenario: beginnings[other.best.nth]!, only: reading };
    }
    return { replay: likeliest, scenario: first[likeliest.best.nth]!, only: null };
  }
  const readings: SimulatedExplanation[] = [];
  for (const { reading, beginnings } of others) {
    const losses = yield* simulateAlternativeLosses(optionsFor(beginnings));
    const isSame = losses !== null && isSameEnd(likeliest.losses, losses);
    readings.push({ text: reading.text, decides: reading.decides, losses, isSame });
  }
  return { replay: { ...likeliest, readings }, scenario: first[likeliest.best.nth]!, only: null };
}

/** Losses vary from run to run. Ranges that are so many times as large are not the same any more. */
const alikeTimes = 2;

function isSameEnd(a: ReplayedLosses, b: ReplayedLosses): boolean {
  if (a.most === 0 || b.most === 0) return a.most === b.most;
  const [less, more] = a.most < b.most ? [a, b] : [b, a];
  return more.least <= less.most || more.most <= alikeTimes * less.most;
}
