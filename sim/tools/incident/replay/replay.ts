/**
 * Runs an incident again in the simulator, finds the runs that reproduce the logs, and says what became of messages.
 */
import { type Rounds, runAll } from '../../../runner/rounds.ts';
import { loadText } from '../../../scenario/load.ts';
import { seekAdvice } from '../../../commands/remedy-probe.ts';
import { describeRecoveryPlan } from '../../../output/recovery/describe-plan.ts';
import type { RecoveryPlan } from '../../../analysis/result/recovery.ts';
import { type Override, parseOverride } from '../../../scenario/settings/overrides.ts';
import type { RunResult } from '../../../analysis/result/result.ts';
import { isPublisher } from '../../../scenario/workload-roles.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { planAssumedRecovery } from './assumed-recovery.ts';
import {
  type IsLogged,
  type Likeness,
  measureLikeness,
  type ComparableEvent,
  listSimulatedEvents,
} from './event-match.ts';
import type { AssumedTraffic } from './write-scenario.ts';

export interface ReplayedLosses {
  readonly least: number;
  readonly most: number;
  /** Confirmed messages of a usual run. */
  readonly of: number;
  /** The nodes whose publishers lost confirmed messages. */
  readonly via: readonly string[];
  readonly assumed: AssumedTraffic | null;
}

export interface IncidentRemedy {
  /** The change to make, as a sentence. */
  readonly sentence: string;
  /** The good that the change does where no message was lost, as a sentence; empty if it prevents losses. */
  readonly gain: string;
  readonly losses: ReplayedLosses;
}

/** Another explanation that the logs allow, simulated. */
export interface SimulatedExplanation {
  /** `mq2 lost power, and not only the process`. */
  readonly text: string;
  /** The evidence that would show which explanation is right. */
  readonly decides: string;
  /** Null: no run with this explanation reproduces the logs. */
  readonly losses: ReplayedLosses | null;
  /** True if it leads to the same end as the first explanation. */
  readonly isSame: boolean;
}

export interface IncidentReplay {
  /** Events of the logs that a run can reproduce. */
  readonly events: number;
  /** The other events of the incident: repeats, and kinds that runs are not compared on. */
  readonly uncompared: number;
  readonly runs: number;
  /** Runs that have all events and no others, and those that have nearly all. */
  readonly whole: number;
  readonly nearly: number;
  readonly best: Fit;
  /** The events of the logs, on the clock of the scenario. */
  readonly logged: readonly ComparableEvent[];
  /** Where the incident begins on that clock. */
  readonly fromS: number;
  /** Null: no run reproduces the logs, so nothing is said about messages. */
  readonly losses: ReplayedLosses | null;
  /** Why messages were lost; or the other impact, if none were. Empty without impact. */
  readonly why: string;
  readonly remedy: IncidentRemedy | null;
  /** Present if the run that reproduces the logs best ends partitioned, and a plan ends that. */
  readonly recovery?: RecoveryPlan;
  readonly readings: readonly SimulatedExplanation[];
}

export interface IncidentReplayOptions {
  readonly file: string;
  /** Scenarios of the incident with different beginnings of its faults, the likeliest first. */
  readonly texts: readonly string[];
  readonly assumed: AssumedTraffic | null;
  readonly logged: readonly ComparableEvent[];
  /** The number of the incident's events, including those that are not in `logged`. */
  readonly allLogged: number;
  readonly isLogged: IsLogged;
  /** True if the real cluster is about to heal by itself, so that no recovery by hand may be advised. */
  readonly isHealing: boolean;
  /** Where the incident begins, on the clock of the scenario. */
  readonly fromS: number;
  /** Most runs that look for a match. */
  readonly seeds: number;
}

/** The search stops after this many runs have reproduced the logs. */
const fitsWanted = 6;
/** A run with this share of common events counts as reproducing the logs. */
const nearlyWhole = 0.85;
/** The publishers' rate during the search for a match. Nodes behave the same, and a run takes a third of the time. */
const quietRate = '0.5/s';

/** A run, and how well it reproduces the logs. */
export interface Fit {
  /** The number of its scenario in `texts`. */
  readonly nth: number;
  readonly seed: number;
  readonly likeness: Likeness;
  readonly simulated: readonly ComparableEvent[];
}

/** The runs of a scenario that look for a match, and those that match. */
interface Search {
  readonly countLosses: (results: readonly RunResult[]) => ReplayedLosses;
  readonly load: (nth: number, overrides: readonly Override[]) => Scenario;
  readonly tried: readonly Fit[];
  /** The runs that reproduce the logs best, with their results at the full rates. */
  readonly fits: readonly Fit[];
  readonly results: readonly RunResult[];
}

/** Selects the runs that reproduce the logs. If there are none, it accepts those that elect another replica. */
function selectMatchingRuns(tried: readonly Fit[]): readonly Fit[] {
  const strict = tried.filter(({ likeness }) => likeness.score >= nearlyWhole);
  return strict.length > 0 ? strict : tried.filter(({ likeness }) => likeness.lenientScore >= nearlyWhole);
}

function* search(options: IncidentReplayOptions): Rounds<Search, unknown> {
  const { file, texts } = options;
  const load: Search['load'] = (nth, overrides) => loadText(file, texts[nth]!, { overrides })[0]!;
  const scenarios = texts.map((_, nth) => load(nth, []));
  const tried = yield* findMatches(
    scenarios.map((scenario, nth) => load(nth, quietenPublishers(scenario))),
    options,
  );
  const fits = selectMatchingRuns(tried)
    .toSorted((a, b) => b.likeness.score - a.likeness.score)
    .slice(0, fitsWanted);
  const results = yield* runScenarios(fits.map(({ nth, seed }) => ({ ...scenarios[nth]!, seed })));
  return {
    load,
    tried,
    fits,
    results,
    countLosses: (some) => countLosses(some, scenarios[0]!, options.assumed),
  };
}

/** The losses if another explanation is right. Null: no run with that explanation reproduces the logs. */
export function* simulateAlternativeLosses(
  options: IncidentReplayOptions,
): Rounds<ReplayedLosses | null, unknown> {
  const { results, countLosses } = yield* search(options);
  return results.length === 0 ? null : countLosses(results);
}

export function* replayIncident(options: IncidentReplayOptions): Rounds<IncidentReplay, unknown> {
  const { logged, seeds } = options;
  const found = yield* search(options);
  const { tried, results, countLosses } = found;
  const [best] = tried.toSorted((a, b) => b.likeness.score - a.likeness.score);
  if (best === undefined) throw new Error(`none of ${seeds} runs ended`);
  const whole = tried.filter(({ likeness }) => likeness.score === 1).length;
  const recovery = options.isHealing ? null : yield* searchRecovery(found);
  const events = new Set(logged.map((event) => event.text)).size;
  const common = {
    ...(recovery && { recovery }),
    events,
    uncompared: options.allLogged - events,
    runs: tried.length,
    whole,
    nearly: selectMatchingRuns(tried).length - whole,
    best,
    logged,
    fromS: options.fromS,
    readings: [],
  };
  if (results.length === 0) return { ...common, losses: null, why: '', remedy: null };
  const losses = countLosses(results);
  const worstNth =
    losses.most > 0
      ? results.findIndex(({ messages }) => messages.confirmed_lost === losses.most)
      : findOtherImpact(results);
  const worst = results[worstNth];
  if (worst === undefined) return { ...common, losses, why: '', remedy: null };
  return {
    ...common,
    losses,
    why: losses.most > 0 ? worst.answer.why : worst.answer.sentence,
    remedy: yield* searchRemedy(worstNth, found),
  };
}

function quietenPublishers({ workloads }: Scenario): readonly Override[] {
  return workloads.filter(isPublisher).map(({ kind, name }) => [`workloads.${name}.${kind}.rate`, quietRate]);
}

/** Looks for runs that match the logs, seed by seed. */
function* findMatches(
  scenarios: readonly Scenario[],
  options: IncidentReplayOptions,
): Rounds<readonly Fit[]> {
  const { logged, isLogged, fromS, seeds } = options;
  const tried: Fit[] = [];
  let fits = 0;
  yield {
    scenarios: Array.from({ length: seeds }, (_, number) => scenarios[number % scenarios.length]!),
    getSeed: (number) => 1 + Math.floor(number / scenarios.length),
    isRequired: true,
    isEnough: () => fits >= fitsWanted,
    onRun: (number, run) => {
      const { timeline, seed } = run!.result;
      const simulated = listSimulatedEvents(timeline, fromS, isLogged);
      const likeness = measureLikeness(logged, simulated);
      tried.push({ nth: number % scenarios.length, seed, likeness, simulated });
      if (likeness.score >= nearlyWhole) fits += 1;
    },
  };
  return tried;
}

function* runScenarios(scenarios: readonly Scenario[]): Rounds<readonly RunResult[]> {
  return (yield* runAll(scenarios)).map(({ result }) => result);
}

/** The number of a run with another impact, such as a queue that stays down; -1 if few of the runs have it. */
function findOtherImpact(results: readonly RunResult[]): number {
  const isAffected = ({ answer }: RunResult): boolean => answer.gravity === 'bad';
  return results.filter(isAffected).length > results.length / 2 ? results.findIndex(isAffected) : -1;
}

function countLosses(
  results: readonly RunResult[],
  { workloads }: Scenario,
  assumed: AssumedTraffic | null,
): ReplayedLosses {
  const hasLost = (name: string): boolean =>
    results.some((run) => (run.by_workload[name]?.['confirmed_lost'] ?? 0) > 0);
  const via = workloads.flatMap((client) =>
    isPublisher(client) && hasLost(client.name) ? client.via.slice(0, 1).map(({ name }) => name) : [],
  );
  const lost = results.map(({ messages }) => messages.confirmed_lost);
  const confirmed = results.map(({ messages }) => messages.confirmed).toSorted((a, b) => a - b);
  return {
    least: Math.min(...lost),
    most: Math.max(...lost),
    of: confirmed[confirmed.length >> 1] ?? 0,
    via: [...new Set(via)].toSorted(),
    assumed,
  };
}

function* searchRecovery({ load, fits: [fit], results: [result] }: Search): Rounds<RecoveryPlan | null> {
  if (fit === undefined || !result!.scorecard.ends.includes('partitioned')) return null;
  const planned = yield* planAssumedRecovery({ ...load(fit.nth, []), seed: fit.seed });
  const plan = planned && describeRecoveryPlan(planned);
  return plan !== null && suitsRealCluster(plan.steps) ? plan : null;
}

/**
 * True if a plan can be advised for the real cluster. It must have no irreversible step, because the fault is only
 * assumed. It must also touch a node or the network: otherwise the replay's partition ended by itself, which the real
 * one has not.
 */
export function suitsRealCluster(
  steps: readonly Pick<RecoveryPlan['steps'][number], 'move' | 'is_irreversible'>[],
): boolean {
  return (
    !steps.some((step) => step.is_irreversible) &&
    steps.some(
      ({ move }) =>
        ![
          'wait',
          'restart_client',
          'declare',
          'add_replica',
          'add_member',
          'grow',
          'sync_queue',
          'export_definitions',
        ].includes(move),
    )
  );
}

/** The remedy for the worst run. If it prevents losses, it is also tried in all runs that reproduce the logs. */
function* searchRemedy(
  worstNth: number,
  { load, fits, results, countLosses }: Search,
): Rounds<IncidentRemedy | null, unknown> {
  const { nth, seed } = fits[worstNth]!;
  const advice = yield* seekAdvice(load(nth, []), { seed, onlyPrevention: true });
  if (advice === null) return null;
  const { set = [] } = advice;
  // The fault is only assumed, so the replay may suggest settings, but no step such as a restart or a forced boot.
  if (set.length === 0 || set.some((each) => each.startsWith('chaos'))) return null;
  const losses = countLosses(results);
  if (losses.most === 0) return { sentence: advice.sentence, gain: advice.gain, losses };
  const overrides = set.map(parseOverride);
  const changed = yield* runScenarios(fits.map((fit) => ({ ...load(fit.nth, overrides), seed: fit.seed })));
  return { sentence: advice.sentence, gain: '', losses: countLosses(changed) };
}
