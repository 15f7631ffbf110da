/** Runs a recovery plan after the end of the user's run, and measures what it leaves. */
import { hasReachedLimit } from '../../analysis/result/check-verdict.ts';
import { SECOND_US } from '../../time.ts';
import { LONG_WAIT_US } from '../../analysis/facts/messages/accounts.ts';
import type { AnalysedResult } from '../../analysis/result/result.ts';
import { completeTimes } from '../../engine/run/rehearsal/stages.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { RehearsalOutcome, RehearsalStage } from '../../scenario/rehearsal.ts';
import { UNSET } from '../../scenario/settings/setting.ts';
import { getWorkloadClients } from '../../scenario/workload-clients.ts';
import { isOriginator, isPublisher } from '../../scenario/workload-roles.ts';
import type { Change } from '../edits/change.ts';
import type { Steps, Trials, TriedRun } from '../trials/trials.ts';
import { ClientCopies } from './client-copies.ts';
import { type EndState, listForgottenNodes, listNodesApart } from './end-state.ts';
import { measureLosses, type PlanLosses } from './losses.ts';
import { addStep, identifyMoves, listPlanSteps, type RecoveryMove, SUCCEEDED } from './move.ts';

interface PacedPlan extends RehearsalOutcome {
  readonly moves: readonly RecoveryMove[];
  /** Selects the lengths of the pauses between its acts. Timing 0 has no pauses. */
  readonly timing: number;
  /** `typed`: all acts were made, but the last "Done when" never held. `abandoned`: some acts were never made. */
  readonly progress: 'done' | 'typed' | 'abandoned';
}

export interface PlanRun extends EndState, PacedPlan, PlanLosses {
  /** The overrides that add its acts to the scenario, at the times at which they were made. */
  readonly changes: readonly Change[];
  /** What keeps it from being a recovery, as keys to compare. Empty if nothing does. */
  readonly problems: readonly string[];
  readonly hasFailedStep: boolean;
}

type Probes = ClientCopies['probed'];

const PAUSE_MAX_MS = 15_000;
/** Pauses are multiples of this, modulo the longest pause. Their golden ratio spreads them evenly. */
const PAUSE_STRIDE_MS = 9_271;
/** The pauses before the probes start, and before the final check. A client that still fails then is stalled. */
const CLOSING_PAUSES_US = [0, LONG_WAIT_US];

/** Repeats the run as written, unless it has its inventory. Null if that is beyond the budget. */
export function* prepareRehearsals(trials: Trials): Steps<Rehearsals | null> {
  if (trials.countRunsLeft() === 0) return null;
  const scenario = { ...trials.scenario, seed: trials.own.seed, rehearsal: [] };
  const { rehearsal: known } = trials.baseline.run;
  if (known !== undefined) trials.chargeRepeat();
  const outcome = known ?? (yield* runToScorecard(trials, scenario))?.rehearsal;
  return outcome === undefined ? null : new Rehearsals(trials, outcome);
}

/** A plan is judged by the state that it leaves, so no cause is traced. */
function runToScorecard(trials: Trials, scenario: Scenario): Steps<TriedRun | null> {
  return trials.run({ ...scenario, stopsAt: 'scorecard' });
}

export class Rehearsals {
  /** The run as written. */
  readonly start: PlanRun;
  private readonly clients: ClientCopies;
  /** Every run so far, by its timing and its moves. */
  readonly made = new Map<string, PlanRun | null>();

  constructor(
    readonly trials: Trials,
    private readonly written: RehearsalOutcome,
  ) {
    const { scenario, run } = trials.baseline;
    this.clients = new ClientCopies(scenario, run.result);
    this.start = this.measure(
      { ...written, moves: [], timing: 0, progress: 'done' },
      scenario,
      run.result,
      new Map(),
    );
  }

  /**
   * Takes each step once the one before is done. Null if the run is not valid, does not end, or is beyond the budget.
   */
  *run(moves: readonly RecoveryMove[], timing: number): Steps<PlanRun | null> {
    const key = timing + identifyMoves(moves);
    if (!this.made.has(key)) this.made.set(key, yield* this.pace(moves, timing));
    const run = this.made.get(key) ?? null;
    return run && { ...run, moves };
  }

  private *pace(moves: readonly RecoveryMove[], timing: number): Steps<PlanRun | null> {
    const { trials, clients } = this;
    const rehearsal = this.listStages(moves, timing);
    const changes = this.schedule(
      moves,
      rehearsal.map(({ writtenUs }) => writtenUs),
      clients.probed,
    );
    const changed = trials.countRunsLeft() > 0 ? trials.apply(changes) : null;
    if (changed === null) return null;
    const scenario = { ...changed, seed: trials.own.seed, rehearsal };
    const run = yield* runToScorecard(trials, scenario);
    if (run?.rehearsal === undefined || hasReachedLimit(run.result)) return null;
    const { inventory, timesUs } = run.rehearsal;
    const stagesLeft = rehearsal.length - timesUs.length;
    const unfinished = stagesLeft === CLOSING_PAUSES_US.length ? 'typed' : 'abandoned';
    const progress = stagesLeft === 0 ? 'done' : unfinished;
    const plan = { moves, timing, inventory, progress, timesUs: completeTimes(scenario, timesUs) } as const;
    return this.measure(plan, scenario, run.result, clients.probed);
  }

  /**
   * Repeats the acts at their recorded times, as a scenario that users can run. The answer quotes its numbers, because
   * by default it has no messages of probes.
   */
  *replay(plan: PlanRun, { hasProbeMessages = false } = {}): Steps<PlanRun | null> {
    const { trials, clients } = this;
    const probes = new Map([...clients.probed].filter(([, each]) => hasProbeMessages || !isOriginator(each)));
    const scenario = trials.apply(this.schedule(plan.moves, plan.timesUs, probes));
    const run = scenario && (yield* runToScorecard(trials, { ...scenario, seed: trials.own.seed }));
    return run === null || hasReachedLimit(run.result)
      ? null
      : this.measure(plan, scenario!, run.result, probes);
  }

  private listStages(moves: readonly RecoveryMove[], timing: number): readonly RehearsalStage[] {
    const ofActs = listPlanSteps(moves)
      .flatMap(({ acts, doneWhen }) =>
        acts.map((act) => ({ ...act, doneWhen: act === acts.at(-1) ? doneWhen : SUCCEEDED })),
      )
      .map(({ isChained, isInBackground = false, doneWhen }, nth) => ({
        pauseUs: isChained ? 0 : ((timing * (nth + 1) * PAUSE_STRIDE_MS) % PAUSE_MAX_MS) * 1_000,
        isInBackground,
        doneWhen,
      }));
    const closing = CLOSING_PAUSES_US.map((pauseUs) => ({
      pauseUs,
      isInBackground: true,
      doneWhen: SUCCEEDED,
    }));
    const firstSecond = Math.floor(this.start.result.duration) + 1;
    return [...ofActs, ...closing].map((stage, nth) => ({
      ...stage,
      writtenUs: (firstSecond + nth) * SECOND_US,
    }));
  }

  private schedule(
    moves: readonly RecoveryMove[],
    timesUs: readonly number[],
    probes: Probes,
  ): readonly Change[] {
    if (timesUs.length === 0) return [];
    const acts = [
      ...listPlanSteps(moves).flatMap((move) => move.acts),
      { toChanges: (atUs: number) => this.clients.addProbes(atUs, probes) },
      addStep({ rabbitmqctl: 'cluster_status' }),
    ];
    return [
      ...(this.trials.scenario.settlesUntilQuiet ? [] : [{ path: 'settle', value: UNSET }]),
      ...acts.flatMap((act, nth) => act.toChanges(timesUs[nth]!, timesUs[nth + 1] ?? Infinity)),
    ];
  }

  private measure(plan: PacedPlan, scenario: Scenario, result: AnalysedResult, probes: Probes): PlanRun {
    const { clients, trials, written } = this;
    const { moves, inventory, timesUs } = plan;
    const before = trials.baseline.run.result;
    const { scorecard, work, steps = [] } = result;
    const restarted = moves.flatMap((move) => (move.kind === 'restart_client' ? move.subjects.clients : []));
    // A stopped client keeps its last state, so it is not counted once the plan restarts it. Its probe is judged.
    const waitingClients = clients.all.flatMap((workload) =>
      getWorkloadClients(workload)
        .map(({ name }) => name)
        .filter((name) => result.clients?.[name] === 'not_recovered')
        .filter((name) => clients.live.includes(workload) || !restarted.includes(name)),
    );
    const count = (probe: string, metric: string): number => result.by_workload[probe]?.[metric] ?? 0;
    const countLost = (probe: string): number =>
      count(probe, 'confirmed_lost') + count(probe, 'unconfirmed_lost');
    const failedProbes = [...probes].filter(
      ([name, workload]) =>
        result.clients?.[name] === 'not_recovered' ||
        (isPublisher(workload) && (count(name, 'published') === 0 || countLost(name) > 0)),
    );
    const losses = measureLosses({ ...written, result: before }, { inventory, result }, clients);
    const state = { ...plan, ...losses, scenario, result, clients, waitingClients };
    const waiting = work.groups.filter(({ reason }) => reason === 'stalled' || reason === 'unreachable');
    const hasOtherOutage = scorecard.outage.end === 'never' && scorecard.not_recovered + waiting.length === 0;
    // Mixed tables are a problem too: nodes that restart in turn can load tables from different sides of a partition.
    const hasMixedTables = inventory.inconsistentIds.some(
      (id) => !written.inventory.inconsistentIds.includes(id),
    );
    return {
      ...state,
      changes: this.schedule(moves, timesUs, probes),
      problems: [
        ...scorecard.ends,
        ...(scorecard.absentNodes ?? []).map((node) => `absent ${node}`),
        ...listForgottenNodes(result).map((node) => `forgotten ${node}`),
        ...listNodesApart(state).map((node) => `apart ${node}`),
        ...waitingClients.map((name) => `client ${name}`),
        ...failedProbes.map(([name]) => `probe ${name}`),
        ...new Set(waiting.map(({ queue }) => `stuck ${queue}`)),
        ...(hasMixedTables ? ['inconsistent'] : []),
        ...(hasOtherOutage ? ['outage'] : []),
      ],
      hasFailedStep: steps.some(
        ({ time, outcome, purpose }) =>
          time > before.duration && purpose !== 'query' && (outcome === 'failed' || outcome === 'unfinished'),
      ),
    };
  }
}
