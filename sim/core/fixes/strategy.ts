/**
 * Chooses the partition handling strategy. With quorum queues, neither loses messages, and each can lose a race and
 * leave the cluster split. So both meet the same partitions and freezes, with little or no traffic and fixed seeds.
 */
import { measureScorecard } from '../analysis/scorecard/scorecard.ts';
import { thinTraffic } from '../experiments/aim-variations.ts';
import { findMainFault, resizeFault } from '../experiments/fault-lengths.ts';
import type { Scenario } from '../scenario/model.ts';
import { findPolicy } from '../scenario/queries/queue-policy.ts';
import { formatTime } from '../scenario/units.ts';
import { listAffectedCluster } from './affected.ts';
import { listNamedQueues } from './declarations.ts';
import { type Draft, setKeys } from './draft.ts';
import { type Edits, listChanges } from './edit.ts';
import { loadDraft } from './other-failures.ts';
import { switchStrategy } from './recipes.ts';
import { toWrittenForm } from './sites.ts';
import { CASE_SEED, type Steps, type Trial, type TrialCase, type Trials } from './trials.ts';

type RaceLength = readonly [ticktimes: number, plusSeconds: number];

const RACES = {
  /** So many runs nearly always show a race that is lost one time in four. */
  asWritten: 12,
  /** Nodes detect a silent peer within 1.25 times net_ticktime, and then take some seconds to react. */
  reacting: [
    [1, 2],
    [1.125, 2],
    [1.25, 0],
    [1.25, 8],
  ],
  long: [40, 50, 60, 70, 80].map((seconds): RaceLength => [1.25, seconds]),
  /** The first node by name coordinates autoheal, which fails most often if that node was the isolated one. */
  isolated: 3,
} as const;

const OPEN_END = { settle: undefined, limits: undefined };

export interface RaceCase extends TrialCase {
  /** A noun phrase. */
  readonly fault: string;
}

/**
 * `frozen` and `isolated` hit the first node, whichever node the user's fault hits. Only `written` depends on the
 * clients and on the length of that fault, so the others end exactly alike before and after a patch.
 */
export type Races = Readonly<
  Record<'written' | 'reacting' | 'long' | 'frozen' | 'isolated', readonly RaceCase[]>
>;

export function listRaces({ scenario, baseline }: Trials): Races {
  const main = findMainFault(scenario);
  const noun = main?.noun === 'freeze' ? 'freeze' : 'partition';
  let seed = CASE_SEED;
  const create = (fault: string, changes: TrialCase['changes'] = []): RaceCase => ({
    fault,
    changes,
    seed: seed++,
    stage: (fixed) => dropClients(fixed) ?? stageRace(fixed),
  });
  const toUs = ([ticktimes, plusSeconds]: RaceLength): number =>
    Math.round(ticktimes * scenario.netTicktimeUs) + plusSeconds * 1_000_000;
  const resize = (fault: string, lengths: readonly RaceLength[]): readonly RaceCase[] =>
    lengths.flatMap((length) => {
      const us = toUs(length);
      if (main?.isSilent !== true) return [];
      const resized = us === main.lastsUs ? { changes: [] } : resizeFault(scenario, main, us);
      return resized === null ? [] : create(fault, resized.changes);
    });
  const [first] = listAffectedCluster(scenario, baseline.run).toSorted();
  const replace = (fault: string, step: Draft, length: RaceLength): RaceCase => {
    const chaos = [{ at: '5s', ...step, for: formatTime(toUs(length)) }];
    return { ...create(fault), stage: (fixed) => dropClients(fixed, { chaos }) };
  };
  return {
    frozen: [replace('a long freeze', { freeze: first! }, RACES.long[0]!)],
    isolated: RACES.long
      .slice(0, RACES.isolated)
      .map((length) => replace(`a long partition of ${first}`, { partition: [first!] }, length)),
    reacting: resize(`a ${noun} that ends as it is detected`, RACES.reacting),
    long: resize(`a long ${noun}`, RACES.long),
    written: Array.from({ length: RACES.asWritten }, () => ({
      ...create(`this ${noun}`),
      stage: stageRace,
    })),
  };
}

/** The run goes on until the cluster is quiet, so that a slow recovery does not pass for none. */
export function openEnd(scenario: Scenario): Scenario {
  const written = toWrittenForm(scenario);
  const isCutOff = Object.keys(OPEN_END).some((key) => key in written);
  return (isCutOff ? loadDraft(scenario, setKeys(written, OPEN_END)) : null) ?? scenario;
}

export function stageRace(scenario: Scenario): Scenario {
  return thinTraffic(openEnd(scenario));
}

/** Null if a step needs a client. */
function dropClients(scenario: Scenario, keys: Draft = {}): Scenario | null {
  return loadDraft(
    scenario,
    setKeys(toWrittenForm(scenario), { ...keys, ...OPEN_END, workloads: undefined }),
  );
}

export function endsBadly({ run }: Trial): boolean {
  return measureScorecard(run.result).ends.length > 0;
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
    if (trial !== null && endsBadly(trial)) lost.push(each);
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
  const { length: size } = listAffectedCluster(ready, trials.baseline.run);
  // Whoever lists the nodes to stay with has chosen which side pauses, unless that could be a majority, or none does.
  if (handling.kind === 'pause_if_all_down' && 2 * handling.nodes.length >= size) {
    const lost = yield* listLostRaces(trials, needed, races.long);
    if (lost.length === 0 || lost.length < races.long.length) return handling.kind;
  }
  if (size < 3) return 'autoheal';
  // Autoheal discards what only one side's mirrors had.
  if (hasMirrors(ready)) return 'pause_minority';
  // A frozen node never sees itself in a minority, so pause_minority has no answer to a freeze.
  const isFreeze = findMainFault(scenario)?.noun === 'freeze';
  const [present, rival] =
    handling.kind === 'autoheal' || (isFreeze && handling.kind !== 'pause_minority')
      ? ['autoheal', 'pause_minority']
      : ['pause_minority', 'autoheal'];
  if (trials.isExhausted) return present;
  // A run that cannot be made, or does not end, must not speak for its strategy.
  function* count(strategy: string, cases: readonly RaceCase[]): Steps<number> {
    const edits = [...needed, ...switchStrategy(scenario, strategy)];
    let lost = 0;
    for (const each of cases) {
      const trial = yield* trials.test(edits, each);
      if (trial === null || endsBadly(trial)) lost += 1;
    }
    return lost;
  }
  function* isBetter(one: string, than: string, cases: readonly RaceCase[]): Steps<boolean> {
    const lost = yield* count(than, cases);
    return lost > 0 && (yield* count(one, cases)) < lost;
  }
  const lasting = [...races.long, ...races.isolated];
  const anyLength = [...lasting, ...races.reacting, ...races.frozen];
  function* outclasses(one: string, other: string): Steps<boolean> {
    if (isFreeze && one === 'autoheal') return yield* isBetter(one, other, anyLength);
    return (
      (yield* isBetter(one, other, lasting)) &&
      2 * (yield* count(one, anyLength)) < (yield* count(other, anyLength))
    );
  }
  // A fault that is too short to be noticed says nothing about either.
  const written = isNoticed ? races.written : [];
  const isChosen = handling.kind === present;
  if (yield* outclasses(rival, present)) {
    const suitsThisFault = isChosen && (yield* isBetter(present, rival, written));
    return suitsThisFault || trials.hasSkippedRuns ? present : rival;
  }
  // A setup that lacks nothing else keeps its strategy in a close contest, so that no advice undoes an earlier one.
  if (needed.length === 0 && isChosen) return present;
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
