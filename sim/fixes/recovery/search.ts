/**
 * Chooses a recovery plan, which is a sequence of an operator's moves, by running it. Each run shows what is still
 * wrong, and the catalog offers the next moves for that. Of the plans that recover with every timing, the one that
 * keeps the most wins, and then the simplest.
 */
import { isOriginator } from '../../scenario/workload-roles.ts';
import type { Steps } from '../trials/trials.ts';
import { listPrerequisites, listRecoveryOffers } from './catalog.ts';
import { needsRecovery } from './end-state.ts';
import { isTempting, type MoveStatement, type TemptingKind, toMoveStatement } from './move-kinds.ts';
import { identifyMoves, type RecoveryMove, type RecoveryOffer } from './move.ts';
import { reverseCommands } from './moves/faults.ts';
import { restoreReplicas } from './moves/replicas.ts';
import { listRescues, type RecoveryGuess } from './moves/rescues.ts';
import type { MistakeCost } from './plan.ts';
import type { PlanRun, Rehearsals } from './rehearsal.ts';

export const TIMINGS = 4;
const PLANS_MAX = 40;
const MOVES_MAX = 12;

export interface FoundRecovery {
  /** The run of the plan that lost the most. */
  readonly worst: PlanRun;
  /** One for each timing. */
  readonly runs: readonly PlanRun[];
  /** The runs after each of its stages, beginning with the run as written. */
  readonly path: readonly PlanRun[];
}

export interface TemptingMistake {
  readonly move: MoveStatement<TemptingKind>;
  readonly run: PlanRun;
  readonly cost: MistakeCost;
}

const MISTAKES = new Map<MistakeCost, (run: PlanRun, plan: PlanRun, before: PlanRun) => boolean>([
  ['messages', (run, plan) => run.lost > plan.lost && run.losingQueues.length > 0],
  ['definitions', (run, plan) => run.discarded.length > plan.discarded.length],
  ['partition', (run, _, before) => [before, run].every(({ problems }) => problems.includes('partitioned'))],
]);

export class RecoverySearch {
  /** The number of plans that were run. */
  tried = 0;
  private best: FoundRecovery | null = null;
  /** The cheapest plan that has led to each state. */
  private readonly reached = new Map<string, PlanRun>();

  /** If the traffic is a guess, messages could be anywhere, so each side is rescued first. */
  constructor(
    private readonly rehearsals: Rehearsals,
    private readonly guess: RecoveryGuess,
  ) {}

  *findPlan(): Steps<FoundRecovery | null> {
    const { start } = this.rehearsals;
    if (!needsRecovery(start.result)) {
      const probed = yield* this.rehearsals.run([], 0);
      if (probed === null || hasRecovered(probed)) return null;
    }
    yield* this.extend([start]);
    if (this.best !== null) yield* this.dropStages(this.best);
    return this.best;
  }

  /** Finds the costliest move that an operator might try instead. It must have finished, and its run settled. */
  *findMistake({ path }: FoundRecovery, plan: PlanRun): Steps<TemptingMistake | null> {
    for (const [cost, applies] of MISTAKES)
      for (const state of path)
        for (const { moves } of listRecoveryOffers(state)) {
          const move = toMoveStatement(moves[0]!);
          const tempting = [...state.moves, ...moves];
          if (!isTempting(move) || identifyMoves(plan.moves).startsWith(identifyMoves(tempting))) continue;
          const isProof = (run: PlanRun | null): run is PlanRun =>
            run !== null && run.progress !== 'abandoned' && !run.hasFailedStep && applies(run, plan, state);
          const paced = yield* this.rehearsals.run(tempting, 0);
          const run = isProof(paced) ? yield* this.rehearsals.replay(paced) : null;
          if (isProof(run) && !run.result.unsettled) return { move, run, cost };
        }
    return null;
  }

  private *extend(path: readonly PlanRun[]): Steps<void> {
    const state = path.at(-1)!;
    const rival = this.reached.get(identifyState(state));
    if (rival !== undefined && !isBetter(state, rival)) return;
    this.reached.set(identifyState(state), state);
    const open: PlanRun[] = [];
    for (const offer of listRecoveryOffers(state))
      for (const run of yield* this.tryOffer(state, offer)) {
        const failure = hasRecovered(run) ? yield* this.confirm(yield* this.addReplicas(run), path) : run;
        if (failure !== null && isDone(failure)) open.push(failure);
      }
    for (const run of open.toSorted((a, b) => a.lost - b.lost || a.problems.length - b.problems.length))
      yield* this.extend([...path, run]);
  }

  private *addReplicas(recovered: PlanRun): Steps<PlanRun> {
    let best = recovered;
    if (!this.mayWin({ ...recovered, replicaGaps: [] })) return best;
    for (const { moves } of restoreReplicas(recovered)) {
      const run = yield* this.rehearsals.run([...best.moves, ...moves], best.timing);
      if (run !== null && hasRecovered(run) && isBetter(run, best)) best = run;
    }
    return best;
  }

  /** Drops each stage that the plan recovers without. A stage is the moves of one offer, with their rescue. */
  private *dropStages({ worst, path }: FoundRecovery): Steps<void> {
    for (let nth = path.length - 1; nth > 0; nth -= 1) {
      const stage = path[nth]!.moves.slice(path[nth - 1]!.moves.length);
      // A wait is never dropped: time passes in every rehearsal, so the next move would seem to do its work.
      if (stage.some(({ kind }) => kind === 'wait')) continue;
      const moves = this.best!.worst.moves.filter((move) => !stage.includes(move));
      const run = yield* this.rehearsals.run(moves, worst.timing);
      if (run !== null && hasRecovered(run)) yield* this.confirm(run, path.slice(0, nth));
    }
  }

  /** The offer alone, and after each rescue until nothing more is lost. The run that loses the least comes first. */
  private *tryOffer(state: PlanRun, { moves, ...risk }: RecoveryOffer): Steps<readonly PlanRun[]> {
    const rescue = (isAtRisk: (queue: string) => boolean) => listRescues(state, risk, isAtRisk, this.guess);
    const ofAll = rescue(() => true);
    const mustRescue = this.guess !== 'nothing' && ofAll.length > 0;
    const bare = mustRescue ? null : yield* this.tryMoves(state, moves);
    if (bare === null && !mustRescue) return [];
    const runs = bare === null ? [] : [bare];
    // First rescue only the queues that lose messages. Then try all queues, because draining one can fill the next.
    const rescues = [
      ...(bare === null ? [] : rescue((queue) => bare.losingQueues.includes(queue))),
      ...ofAll,
    ];
    for (const first of new Map(rescues.map((each) => [identifyMoves(each), each])).values()) {
      if (runs.some((run) => run.lost <= state.lost && (run === bare || isDone(run)))) break;
      const run = yield* this.tryMoves(state, [...first, ...moves]);
      if (run !== null) runs.push(run);
    }
    return runs.toSorted((a, b) => a.lost - b.lost);
  }

  private *tryMoves(state: PlanRun, added: readonly RecoveryMove[]): Steps<PlanRun | null> {
    const moves = [...state.moves, ...added];
    // Losses outside any queue are ignored here. They are unroutable test messages, which a later move can save.
    const lost = state.losingQueues.length === 0 ? 0 : state.lost;
    if (
      this.tried >= PLANS_MAX ||
      moves.length > MOVES_MAX ||
      !this.mayWin({ moves, lost, discarded: state.discarded, replicaGaps: [] })
    )
      return null;
    const run = yield* this.rehearsals.run(moves, state.timing);
    if (run !== null) this.tried += 1;
    return run;
  }

  private mayWin(plan: RankedPlan): boolean {
    return this.best === null || isBetter(plan, this.best.worst);
  }

  /** Adopts the plan if it wins with every timing that it needs and can afford. Returns the run in which it fails. */
  private *confirm(first: PlanRun, path: readonly PlanRun[]): Steps<PlanRun | null> {
    const runs = [first];
    let worst = first;
    const timings = dependsOnTiming(first.moves, this.rehearsals.start) ? TIMINGS : 0;
    for (let timing = 0; timing < timings && this.mayWin(worst); timing += 1) {
      if (timing === first.timing || this.rehearsals.trials.countRunsLeft() === 0) continue;
      const run = yield* this.rehearsals.run(first.moves, timing);
      if (run === null || !hasRecovered(run)) return run;
      if (isBetter(worst, run)) worst = run;
      runs.push(run);
    }
    if (this.mayWin(worst)) this.best = { worst, runs, path };
    return null;
  }
}

/**
 * False if the operator's pauses cannot matter: the run has come to rest, no node changes its state, and no publisher
 * has anything left to send. Even one command has a race otherwise, with the clients that keep trying.
 */
function dependsOnTiming(moves: readonly RecoveryMove[], { result, clients }: PlanRun): boolean {
  const mayPublish =
    clients.live.some(isOriginator) || result.work.groups.some(({ state }) => state === 'refused');
  return Boolean(result.unsettled) || mayPublish || moves.some(({ sparesNodes }) => !sparesNodes);
}

function isDone({ progress, hasFailedStep }: PlanRun): boolean {
  return progress === 'done' && !hasFailedStep;
}

export function hasRecovered(run: PlanRun): boolean {
  return run.problems.length === 0 && isDone(run);
}

type RankedPlan = Pick<PlanRun, 'moves' | 'lost' | 'discarded' | 'replicaGaps'>;

/** The costs of a plan, the most important first. Messages outrank definitions, which an export can restore. */
const COSTS: readonly ((plan: RankedPlan) => number)[] = [
  ({ lost }) => lost,
  ({ discarded }) => discarded.length,
  ({ moves }) => Number(moves.some((move) => move.isIrreversible)),
  ({ replicaGaps }) => replicaGaps.reduce((sum, { wanted, replicas }) => sum + wanted - replicas, 0),
  ({ moves }) => moves.filter((move) => move.isIrreversible).length,
  ({ moves }) => moves.flatMap(({ acts }) => acts).filter(({ isChained }) => !isChained).length,
];

function isBetter(a: RankedPlan, b: RankedPlan): boolean {
  return (COSTS.map((cost) => cost(a) - cost(b)).find((difference) => difference !== 0) ?? 0) < 0;
}

/** Returns a key for the state that a run ends in. Probes are left out, because the run as written has none. */
function identifyState(run: PlanRun): string {
  const { nodes, members, queues } = run.result;
  const problems = run.problems.filter((problem) => !problem.startsWith('probe '));
  const states = Object.entries(queues).map(([name, { state }]) => `${name} ${state}`);
  return JSON.stringify([
    problems,
    nodes,
    members,
    states.toSorted(),
    listPrerequisites(run).length,
    reverseCommands(run).length,
    run.inventory.definitions.length,
  ]);
}
