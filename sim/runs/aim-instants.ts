/**
 * Moves each fault to the worst instants. Traffic is periodic and people write round times, so a fault at `10s` comes
 * just before a publish, with every seed. A pilot run with the fault postponed shows the stages of the next message.
 * The run is the same up to the fault, so moving it to 10.0005 s meets that message exactly as the pilot showed it.
 *
 * A command or a graceful stop takes effect some time after its step, which only a run with the step shows. So its
 * pilot has the step, and it moves back to the last message before that.
 */
import { countRotation } from '../analysis/facts/routes/judge-routes.ts';
import { findTrafficEndUs } from '../analysis/facts/routes/route-demands.ts';
import type { PilotStages, StageSpan } from '../analysis/result/message-stage.ts';
import { groupBy } from '../kernel/get-or-insert.ts';
import { getVerb } from '../scenario/chaos/verbs.ts';
import type { ChaosRow, Scenario } from '../scenario/model.ts';
import { computeLongestWorkUs, hasRandomArrivals, isOriginator } from '../scenario/workload-roles.ts';
import { SECOND_US } from '../time.ts';
import { chooseInstants, type StageTarget } from './choose-instants.ts';
import { describeOwnRun, type FaultVariation, listFaults, moveSteps } from './fault-lengths.ts';
import type { AnalysedRound } from './analysed-rounds.ts';

type StageRound = AnalysedRound<{ readonly stages?: PilotStages }>;

/** The steps of one instant, which move together. */
interface FaultInstant {
  readonly atUs: number;
  readonly rows: readonly ChaosRow[];
}

/** Each has a pilot of its own. In a longer list of steps, the later ones mostly repeat the earlier ones. */
const FAULTS_MAX = 10;
/** What the brokers add to the life of a message, at most, and how long a command takes to take effect. */
const BROKER_US = SECOND_US;
const COMMAND_US = 60 * SECOND_US;
/** With random arrivals, the next message comes within this many mean intervals, in 99 of 100 runs. */
const RANDOM_INTERVALS = 5;
/** A pilot does not wait for a rare publisher if the others would send more than this meanwhile. */
const WAITING_MESSAGES_MAX = 100_000;

/** The runs with `seed` in which a fault meets a message at some stage, the most telling first. */
export function* aimInstants(
  scenario: Scenario,
  seed: number,
): Generator<StageRound, readonly FaultVariation[], void> {
  const faults = listFaultInstants(scenario).slice(0, FAULTS_MAX);
  const sudden = faults.filter(({ rows }) => !rows.every(takesEffectLater));
  const gradual = faults.filter(({ rows }) => rows.some(takesEffectLater));
  const pilots = [
    ...sudden.map((fault) => postpone(scenario, fault)),
    ...(gradual.length === 0 ? [] : [followImpacts(scenario, gradual)]),
  ];
  if (pilots.length === 0) return [];
  const shown: (PilotStages | undefined)[] = [];
  yield {
    scenarios: pilots.map((pilot) => ({ ...pilot, seed })),
    onRun: (_, run) => void shown.push(run?.stages),
  };
  const ofSudden = sudden.map((fault, nth) => toTarget(fault, fault.atUs, shown[nth]?.first ?? []));
  const ofGradual = gradual.flatMap((fault) => listImpactTargets(scenario, fault, shown[sudden.length]));
  return chooseInstants(scenario, [...ofSudden, ...ofGradual]).flatMap(({ target, span, shiftUs }) => {
    const movable = listMovableSteps(scenario, target.atUs, shiftUs);
    if (movable === null) return [];
    const aim = {
      step: target.rows[0]!.index,
      atSeconds:
        target.impactUs === target.atUs ? target.atUs / SECOND_US : Math.floor(target.impactUs / SECOND_US),
      shiftUs,
      stage: span.stage,
      client: span.client,
    };
    return { ...describeOwnRun(scenario, seed), aim, changes: moveSteps(movable, target.atUs, shiftUs) };
  });
}

/**
 * A change of the setup keeps its order with the start and stop of each workload, since a publisher may rely on a new
 * binding. So it stays where it is if it would pass one, and so do the steps after it. Null if the fault cannot move then.
 */
function listMovableSteps(
  { chaos, workloads }: Scenario,
  fromUs: number,
  shiftUs: number,
): readonly ChaosRow[] | null {
  const edgesUs = workloads.flatMap(({ startUs, stopUs }) => [startUs, stopUs ?? Infinity]);
  const later = chaos.flatMap((row) =>
    row.when.kind === 'at' && row.when.atUs >= fromUs ? { row, atUs: row.when.atUs } : [],
  );
  const passing = later.filter(
    ({ row: { action }, atUs }) =>
      getVerb(action).purpose(action) === 'change' &&
      edgesUs.some((us) => us >= atUs + Math.min(0, shiftUs) && us <= atUs + Math.max(0, shiftUs)),
  );
  const fixedUs = Math.min(...passing.map(({ atUs }) => atUs));
  if (fixedUs === fromUs || later.some(({ atUs }) => atUs < fixedUs && atUs + shiftUs >= fixedUs))
    return null;
  return chaos.filter(({ when }) => when.kind !== 'at' || when.atUs < fixedUs);
}

/** A step that waits for an event or is drawn at random stays where it is. */
function listFaultInstants(scenario: Scenario): readonly FaultInstant[] {
  const timed = listFaults(scenario).flatMap((row) => {
    const { when, action } = row;
    const isFault =
      action.verb !== 'nemesis' && ['fault', 'change'].includes(getVerb(action).purpose(action));
    return when.kind === 'at' && isFault ? { row, atUs: when.atUs } : [];
  });
  return [...groupBy(timed, ({ atUs }) => atUs)]
    .map(([atUs, own]) => ({ atUs, rows: own.map(({ row }) => row) }))
    .toSorted((a, b) => a.atUs - b.atUs);
}

function takesEffectLater({ action }: ChaosRow): boolean {
  return 'words' in action || ['rolling_restart', 'upgrade', 'kubectl'].includes(action.verb);
}

/** The time within which each publisher that runs at `atUs` sends its next message, and that message is processed. */
function measureLifeUs({ workloads }: Scenario, atUs: number): number {
  const running = workloads
    .filter(isOriginator)
    .filter((each) => each.startUs <= atUs && findTrafficEndUs(each) > atUs);
  const countMessages = (waitUs: number): number =>
    running.reduce((sum, each) => {
      const spanUs = Math.min(waitUs, findTrafficEndUs(each) - atUs);
      return sum + (each.count * (each.ratePerSecond ?? 0) * spanUs) / SECOND_US;
    }, 0);
  const waitsUs = running.map((each) => {
    if (each.ratePerSecond === null) return 0;
    const intervals = countRotation(each) * (hasRandomArrivals(each) ? RANDOM_INTERVALS : 1);
    return Math.ceil((intervals * SECOND_US) / each.ratePerSecond);
  });
  const waitUs = waitsUs.toSorted((a, b) => b - a).find((us) => countMessages(us) <= WAITING_MESSAGES_MAX);
  const shortestUs = waitsUs.length === 0 ? 0 : Math.min(...waitsUs);
  return workloads.reduce(
    (sum, each) => sum + computeLongestWorkUs(each),
    (waitUs ?? shortestUs) + BROKER_US,
  );
}

function postpone(scenario: Scenario, { atUs }: FaultInstant): Scenario {
  const lifeUs = measureLifeUs(scenario, atUs);
  const moved = new Set(moveSteps(scenario.chaos, atUs, lifeUs).map(({ path }) => path));
  const chaos = scenario.chaos.map((row) =>
    row.when.kind === 'at' && moved.has(`chaos.${row.index}.at`)
      ? { ...row, when: { ...row.when, atUs: row.when.atUs + lifeUs } }
      : row,
  );
  return buildPilot({ ...scenario, chaos }, atUs, atUs + lifeUs - 1);
}

function followImpacts(scenario: Scenario, faults: readonly FaultInstant[]): Scenario {
  const endsUs = faults.flatMap(({ atUs, rows }) =>
    rows.map(({ action }) => atUs + (getVerb(action).durationUs?.(action) ?? 0) + COMMAND_US),
  );
  const { atUs } = faults[0]!;
  const lifeUs = measureLifeUs(scenario, atUs);
  const trafficEndUs = Math.max(atUs, ...scenario.workloads.filter(isOriginator).map(findTrafficEndUs));
  return buildPilot(
    scenario,
    Math.max(0, atUs - lifeUs),
    Math.min(Math.max(...endsUs), trafficEndUs + lifeUs),
  );
}

function buildPilot(scenario: Scenario, fromUs: number, untilUs: number): Scenario {
  const limits = { ...scenario.limits, virtualTimeUs: Math.min(scenario.limits.virtualTimeUs, untilUs) };
  return { ...scenario, limits, expect: null, stopsAt: 'scorecard', timesStagesFromUs: fromUs };
}

function toTarget({ atUs, rows }: FaultInstant, impactUs: number, spans: readonly StageSpan[]): StageTarget {
  return { rows, atUs, impactUs, spans };
}

/** A step does not move back past an earlier one, nor to a message that is no longer the latest of running traffic. */
function listImpactTargets(
  scenario: Scenario,
  fault: FaultInstant,
  stages: PilotStages | undefined,
): readonly StageTarget[] {
  const earlierUs = scenario.chaos.map(({ when }) =>
    when.kind === 'at' && when.atUs < fault.atUs ? when.atUs : 0,
  );
  const roomUs = fault.atUs - Math.max(...earlierUs);
  return (stages?.impacts ?? [])
    .filter(({ stepUs }) => stepUs === fault.atUs)
    .map(({ timeUs, latest }) => {
      const sinceUs = timeUs - Math.min(roomUs, measureLifeUs(scenario, timeUs));
      return toTarget(
        fault,
        timeUs,
        latest.filter(({ fromUs }) => fromUs >= sinceUs),
      );
    });
}
