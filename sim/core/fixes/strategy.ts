/**
 * Chooses the partition handling strategy. With quorum queues, neither loses messages, and each can lose a race and
 * leave the cluster split. So both meet the same partitions and freezes, with light traffic and fixed seeds.
 */
import { measureScorecard } from '../analysis/scorecard/scorecard.ts';
import { thinTraffic } from '../experiments/aim-variations.ts';
import { findMainFault, resizeFault } from '../experiments/fault-lengths.ts';
import type { Scenario } from '../scenario/model.ts';
import { findPolicy } from '../scenario/queries/queue-policy.ts';
import { listNamedQueues } from './declarations.ts';
import { type Edits, listChanges } from './edit.ts';
import { listOtherFailures, stageFailure } from './other-failures.ts';
import { switchStrategy } from './recipes.ts';
import { chooseNode } from './safety-gate.ts';
import { CASE_SEED, type Steps, type TrialCase, type Trials } from './trials.ts';

const RACES = {
  asWritten: 6,
  /** Nodes detect a silent peer within this share of net_ticktime. */
  detectionShare: 1.25,
  /** Lengths in seconds beyond that: while nodes react, and when all have. */
  reactingS: [-2, 0, 8],
  longS: [40, 50, 60],
};

export interface RaceCase extends TrialCase {
  /** A noun phrase. */
  readonly fault: string;
}

/** `other` is a freeze for a partition, and the reverse. Only `written` depends on the length of the user's fault. */
export type Races = Readonly<Record<'written' | 'reacting' | 'long' | 'other', readonly RaceCase[]>>;

export function listRaces({ scenario, baseline }: Trials): Races {
  const main = findMainFault(scenario);
  const noun = main?.noun === 'freeze' ? 'freeze' : 'partition';
  let seed = CASE_SEED;
  const create = (fault: string, changes: TrialCase['changes'] = []): RaceCase => ({
    fault,
    changes,
    seed: seed++,
    stage: thinTraffic,
  });
  const resize = (fault: string, lengthsS: readonly number[]): readonly RaceCase[] =>
    lengthsS.flatMap((lengthS) => {
      const us = Math.round(RACES.detectionShare * scenario.netTicktimeUs) + lengthS * 1_000_000;
      const resized = main?.isSilent === true && us > 0 ? resizeFault(scenario, main, us) : null;
      return resized === null ? [] : create(fault, resized.changes);
    });
  const other = listOtherFailures(scenario, scenario, chooseNode(scenario, baseline.run)).findLast(
    ({ kind }) => kind === (noun === 'freeze' ? 'partition' : 'freeze'),
  );
  return {
    other: other ? [{ ...create(other.name), stage: (fixed) => stageFailure(fixed, other) }] : [],
    reacting: resize(`a ${noun} that ends as it is detected`, RACES.reactingS),
    long: resize(`a long ${noun}`, RACES.longS),
    written: Array.from({ length: RACES.asWritten }, () => create(`this ${noun}`)),
  };
}

/** The cases in which the cluster does not recover. */
export function* listLostRaces<Case extends TrialCase>(
  trials: Trials,
  edits: Edits,
  cases: readonly Case[],
): Steps<readonly Case[]> {
  const lost: Case[] = [];
  for (const each of cases) {
    const trial = yield* trials.test(edits, each);
    if (trial !== null && measureScorecard(trial.run.result).ends.length > 0) lost.push(each);
  }
  return lost;
}

/** `needed` has what the scenario lacks for any strategy. `isNoticed` is about the fault as written. */
export function* chooseStrategy(
  trials: Trials,
  races: Races,
  needed: Edits,
  isNoticed: boolean,
): Steps<string> {
  const { scenario } = trials;
  const { partitionHandling: handling } = scenario;
  const ready = trials.apply(listChanges(needed)) ?? scenario;
  // Whoever lists the nodes to stay with has chosen which side pauses, unless that could be a majority.
  if (handling.kind === 'pause_if_all_down' && 2 * handling.nodes.length >= ready.nodes.length)
    return handling.kind;
  if (ready.nodes.length < 3) return 'autoheal';
  // Autoheal discards what only one side's mirrors had.
  if (hasMirrors(ready)) return 'pause_minority';
  // A frozen node never sees itself in a minority, so pause_minority has no answer to a freeze.
  const isFreeze = findMainFault(scenario)?.noun === 'freeze';
  const [present, rival] =
    handling.kind === 'autoheal' || (isFreeze && handling.kind !== 'pause_minority')
      ? ['autoheal', 'pause_minority']
      : ['pause_minority', 'autoheal'];
  if (trials.isExhausted) return present;
  function* count(strategy: string, cases: readonly RaceCase[]): Steps<number> {
    return (yield* listLostRaces(trials, [...needed, ...switchStrategy(scenario, strategy)], cases)).length;
  }
  function* isBetter(one: string, than: string, cases: readonly RaceCase[]): Steps<boolean> {
    const lost = yield* count(than, cases);
    return lost > 0 && (yield* count(one, cases)) < lost;
  }
  const anyLength = [...races.long, ...races.reacting, ...races.other];
  function* outclasses(one: string, other: string): Steps<boolean> {
    if (isFreeze && one === 'autoheal') return yield* isBetter(one, other, anyLength);
    for (const each of races.long) if (!(yield* isBetter(one, other, [each]))) return false;
    return races.long.length > 0 && 2 * (yield* count(one, anyLength)) < (yield* count(other, anyLength));
  }
  if ((yield* outclasses(rival, present)) && !trials.hasSkippedRuns) return rival;
  // A setup that lacks nothing else keeps its strategy in a close contest, so that no advice undoes an earlier one.
  if (needed.length === 0 && handling.kind === present) return present;
  // A fault that is too short to be noticed says nothing about either.
  const written = isNoticed ? races.written : [];
  const wins =
    (yield* isBetter(rival, present, isNoticed ? written : races.long)) &&
    (yield* isBetter(rival, present, [...written, ...anyLength])) &&
    !(yield* outclasses(present, rival));
  return wins && !trials.hasSkippedRuns ? rival : present;
}

function hasMirrors(scenario: Scenario): boolean {
  return listNamedQueues(scenario).some(
    (queue) => findPolicy(scenario, queue)?.definition['ha-mode'] !== undefined,
  );
}
