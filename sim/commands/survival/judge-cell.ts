/** Judges one run of an added fault. */
import type { MeasuredFailover, FaultEffect } from '../../analysis/result/flows.ts';
import type { ProofGap } from '../../analysis/result/proof.ts';
import type { Failure } from '../../analysis/result/result.ts';
import { findHazardsOfColumns } from '../../analysis/problems/unavoidable-hazards.ts';
import { judgeDamage } from '../../analysis/checks/judge-damage.ts';
import { type Scorecard, type ScorecardColumn, hasProblem } from '../../analysis/scorecard/scorecard.ts';
import { formatSeconds } from '../../text/phrases.ts';
import type { MetricLimit } from '../../scenario/expect-model.ts';
import { isKnownGap, type UnavoidableHazardName } from '../../scenario/results.ts';
import type { AddedFault } from '../../faults/selections/survives.ts';
import { allowRoutine, findCellLimit, waivesFailover } from './cell-limits.ts';
import type { CellState } from './cell-state.ts';
import { describeMissingEffect } from './fault-proof.ts';
import type { SurvivalGrid } from './grid.ts';
import { listMetricLimits, toLimitPath } from './metric-limits.ts';
import { findMissingNodeFailover, type MissingFailover } from './node-failover.ts';
import { outlastsDowntime } from '../../faults/fault.ts';
import {
  explainMissingFailover,
  explainMissingTraffic,
  findBrokenOutageLimit,
  takesClientsDown,
} from './failover.ts';
import { measureWorkloadOutage } from '../../analysis/result/workload-outage.ts';
import type { MeasuredService } from '../../analysis/result/checked-expectation.ts';
import { listPlacedDamage, type PlacedDamage } from '../../output/checks/damage-places.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';
import { findMainCause } from '../../analysis/diagnosis/main-cause.ts';
import { decideVerdict } from '../../analysis/result/check-verdict.ts';
import { listKeyedFailures } from '../../analysis/checks/stated-verdict.ts';

interface CellProblem extends Omit<Failure, 'line'> {
  /** Its entry in the `failure_keys` of the run. Absent if the run's own result lacks it. */
  readonly key?: string;
  /** Null if the run hit a limit or proved nothing, or the fault did not happen. */
  readonly column: ScorecardColumn | null;
  /** Present if it is the limit of a workload. `column` is then that of its worst damage. */
  readonly service?: MeasuredService;
  /** Present if it is the limit on a counter or a latency, which has no column. */
  readonly metric?: MetricLimit;
  /** With `metric`: the value that a higher limit has to allow. */
  readonly exceededWith?: number | undefined;
  /** Clients waited until the node was back. */
  readonly lacksFailover?: boolean;
  /** No expectation of the cell's scenario expresses it, so the run's own result lacks it. */
  readonly isBeyondExpect?: true;
}

export interface CellFailure extends CellProblem {
  readonly seed: number;
  readonly scorecard: Scorecard;
  readonly damage: readonly PlacedDamage[];
  /** The names that would accept it; empty if the setup may be at fault. */
  readonly hazards: readonly UnavoidableHazardName[];
}

export interface JudgedCellRun {
  readonly state: CellState;
  /** `parked` leaves out poison messages and probes. */
  readonly scorecard: Scorecard;
  /** The outage of each workload that has to go on working, in seconds. The scorecard has the longest. */
  readonly outages: ReadonlyMap<string, number>;
  readonly failures: readonly CellFailure[];
  /** The workloads that did not work again before a node, zone or proxy returned, even if the file allows that. */
  readonly withoutFailover: readonly string[];
  /** What would have failed without `accept`. */
  readonly waived: readonly CellFailure[];
  /** The limits on the outage of workloads that went down with their zone. */
  readonly exempt: readonly CellFailure[];
  /** The damage that a name or a limit allows. */
  readonly acceptedColumns: readonly ScorecardColumn[];
}

/** The smallest cluster that keeps a majority without one node. */
const MAJORITY_NODES_MIN = 3;

/** With `gaps`, the run cannot pass. */
export function judgeCellRun(
  grid: SurvivalGrid,
  added: AddedFault,
  run: ScenarioRun,
  gaps: readonly ProofGap[],
): JudgedCellRun {
  const { scenario, faultAtUs } = grid;
  const { seed, work, verdict } = run.result;
  const { accepted = [] } = scenario.expect!.survival!;
  const failover = run.coverage?.failovers.find(
    ({ fromUs, node }) => fromUs >= faultAtUs && node === undefined,
  );
  const working = grid.workloads.filter(({ name }) => failover?.idle.includes(name) !== true);
  const outages = new Map(
    working.map((each) => [each.name, measureWorkloadOutage(run.result, [each]).seconds]),
  );
  const scorecard = {
    ...run.result.scorecard,
    parked: Math.max(0, work.parked_healthy - grid.getProbes(added).parked),
    ...(takesClientsDown(added) && { outage: measureWorkloadOutage(run.result, working) }),
  };
  const effects = (run.coverage?.faultEffects ?? []).filter(({ fromUs }) => fromUs >= faultAtUs);
  const ofLimits = listBrokenLimits(grid, added, run, scorecard);
  const missing = findMissingNodeFailover(grid, added, run, effects);
  const ofFailover = failover
    ? checkFailover(grid, added, failover, run, { scorecard, outages })
    : checkNodeFailover(missing, scorecard, ofLimits);
  const damage = listPlacedDamage(run.result, run.judgement.checked);
  const toFailure = (problem: CellProblem): CellFailure => ({
    ...problem,
    seed,
    scorecard,
    damage,
    hazards: findHazards(problem, added, run),
  });
  const broken = [
    ...ofLimits,
    ...ofFailover.filter((each) => !(each.lacksFailover && waivesFailover(scenario, added.kind))),
  ].map(toFailure);
  const exempt = broken.filter(
    ({ service }) =>
      service?.measure === 'outage' && takesClientsDown(added) && !outages.has(service.workload),
  );
  const waived = broken.filter(
    ({ hazards }) => hazards.length > 0 && hazards.every((name) => accepted.includes(name)),
  );
  const failures = broken.filter((each) => !waived.includes(each) && !exempt.includes(each));
  const lacksFailover =
    ofFailover.some((each) => each.lacksFailover) ||
    (added.kind === 'kill' && outlastsFault(scorecard, added));
  // A client that does not fail over is damage, however short the outage is.
  const allowed = { ...allowRoutine(scenario, added.kind), ...(lacksFailover && { outage: -Infinity }) };
  const acceptedColumns = judgeDamage({ scorecard }, allowed)
    .filter((column) => column === 'outage' || hasProblem(scorecard, column))
    .filter((column) => !failures.some((each) => each.column === column));
  const withoutFailover = missing?.clients ?? failover?.waiting ?? [];
  const judged = { scorecard, outages, failures, withoutFailover, waived, exempt, acceptedColumns };
  if ([verdict, decideVerdict(failures)].includes('unknown')) return { ...judged, state: 'not_applied' };
  if (failures.length > 0) return { ...judged, state: 'failed' };
  const doubt = findDoubt(
    added,
    effects,
    gaps.find(({ kind }) => !isKnownGap(kind))?.sentence ??
      explainMissingTraffic({ ...scenario, workloads: grid.running }, added),
  );
  const doubts = doubt === null ? gaps.map(toKnownGapProblem) : [doubt];
  if (doubts.length > 0)
    return {
      ...judged,
      state: 'not_applied',
      failures: doubts.map((each) => toFailure({ ...each, isBeyondExpect: true })),
    };
  return { ...judged, state: acceptedColumns.length + waived.length > 0 ? 'accepted' : 'passed' };
}

function toKnownGapProblem({ kind, sentence }: ProofGap): CellProblem {
  return { expected: 'no limit of the model', observed: kind, cause: sentence, gap: kind, column: null };
}

function findDoubt(
  { requiredEffects }: AddedFault,
  effects: readonly FaultEffect[],
  gap: string | null,
): CellProblem | null {
  if (gap !== null) return { expected: 'traffic', observed: 'none', cause: gap, column: null };
  const cause = describeMissingEffect(requiredEffects, effects);
  return cause === null ? null : { expected: 'the stated fault', observed: 'none', cause, column: null };
}

function findHazards(
  { column, service, lacksFailover }: CellProblem,
  { clusterSize, fault }: AddedFault,
  run: ScenarioRun,
): readonly UnavoidableHazardName[] {
  const hasEnded = run.result.scorecard.outage.end !== 'never';
  const lacksNodes = clusterSize < MAJORITY_NODES_MIN && fault.kind !== 'proxy_outage';
  if (lacksFailover === true && hasEnded && lacksNodes) return ['too_few_nodes'];
  return column === null ? [] : findHazardsOfColumns(run, service?.columns ?? [column]);
}

function listBrokenLimits(
  { scenario }: SurvivalGrid,
  { kind }: AddedFault,
  { result, judgement }: ScenarioRun,
  { parked }: Scorecard,
): readonly CellProblem[] {
  return listKeyedFailures(result)
    .filter(({ limit }) => result.verdict !== 'unknown' || limit !== undefined)
    .flatMap((failure): CellProblem | readonly CellProblem[] => {
      const check = judgement.checked.find(({ key }) => key === failure.key);
      if (check === undefined || check.isUndecided || (check.impliedBy && !check.column))
        return { ...failure, column: null };
      const metric = listMetricLimits(scenario, kind).find(
        (each) => toLimitPath(each).join('.') === check.path.slice(1).join('.'),
      );
      if (metric) return { ...failure, metric, exceededWith: check.exceededWith, column: null };
      const { service } = check;
      if (service) return { ...failure, service, column: service.columns[0] ?? null };
      const column = check.column ?? 'parked';
      const lacksFailover = findCellLimit(scenario, kind, column).demandsFailover === true;
      // The failure is dropped if it is about a consumer that the scenario has stopped, which cannot fail over.
      if (lacksFailover && check.brokenMetrics?.includes('unattended') === true) return [];
      const cause = findMainCause(result.answer, column)?.text ?? check.cause;
      return {
        ...failure,
        column,
        lacksFailover,
        ...(cause !== undefined && { cause }),
        ...(check.column === undefined && {
          expected: 'no more parked messages than the file allows',
          observed: parked,
        }),
      };
    });
}

function checkFailover(
  { scenario }: SurvivalGrid,
  added: AddedFault,
  failover: MeasuredFailover,
  { result }: ScenarioRun,
  { scorecard, outages }: Pick<JudgedCellRun, 'scorecard' | 'outages'>,
): readonly CellProblem[] {
  const traced = findMainCause(result.answer, 'outage')?.text;
  const cause = explainMissingFailover(scenario, added, failover, traced);
  const limit = findBrokenOutageLimit(scenario, added, scorecard);
  const observed = `an outage of ${formatSeconds(scorecard.outage.seconds)}`;
  const problem = { observed, column: 'outage', isBeyondExpect: true } as const;
  if (cause !== null) return [{ ...problem, expected: 'a failover', cause, lacksFailover: true }];
  if (limit === null) return [];
  const [longest] = [...outages].toSorted(([, a], [, b]) => b - a);
  const waiter = `Outside zone ${added.node}, client "${longest?.[0]}" waited the longest.`;
  return [{ ...problem, expected: limit, ...(takesClientsDown(added) && { cause: waiter }) }];
}

function outlastsFault({ outage }: Scorecard, { fault }: AddedFault): boolean {
  return outlastsDowntime(outage.seconds, fault.lastsUs);
}

/** Reports a missing failover, unless the same wait has already broken the limit on the outage. */
function checkNodeFailover(
  missing: MissingFailover | null,
  { outage }: Scorecard,
  ofLimits: readonly CellProblem[],
): readonly CellProblem[] {
  if (missing === null || ofLimits.some(({ column, service }) => column === 'outage' && !service)) return [];
  const { cause } = missing;
  const observed = `an outage of ${formatSeconds(outage.seconds)}`;
  return [
    { expected: 'a failover', observed, cause, column: 'outage', lacksFailover: true, isBeyondExpect: true },
  ];
}
