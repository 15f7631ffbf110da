/** Plans the recovery of a run that ends badly, and measures what the plan and a tempting mistake cost. */
import { translateCommands } from '../../catalog/versions/old-releases/translate-lines.ts';
import { redactSetOptions } from '../../scenario/redaction/scenario-text.ts';
import { isOriginator } from '../../scenario/workload-roles.ts';
import { formatChange, toRereadOptions } from '../edits/change.ts';
import type { ScenarioRunner, Steps, Trials } from '../trials/trials.ts';
import { buildChecks } from './checks.ts';
import type { EndState } from './end-state.ts';
import { toMoveStatement } from './move-kinds.ts';
import { listPlanSteps, type RecoveryMove } from './move.ts';
import type { RecoveryGuess } from './moves/rescues.ts';
import type { MeasuredRecovery, PlannedMove, RecoveryOutcome, RecoverySite, RehearsalRerun } from './plan.ts';
import { type PlanRun, prepareRehearsals } from './rehearsal.ts';
import { hasRecovered, RecoverySearch } from './search.ts';
import { hasSyntax } from './shell.ts';

/** The share of the budget for fixes that a recovery gets on top. */
export const RECOVERY_EFFORT = 0.4;

export function* planRecovery(
  trials: Trials,
  formatCommand: ScenarioRunner['command'],
  guess: RecoveryGuess,
): Steps<RecoveryOutcome> {
  const { scorecard } = trials.baseline.run.result;
  const rehearsals = yield* prepareRehearsals(trials);
  const search = rehearsals && new RecoverySearch(rehearsals, guess);
  const found = search && (yield* search.findPlan());
  const most = found && (yield* rehearsals.replay(found.worst));
  // If the replay does not show a recovery, probes publish in a second one: a stalled publisher may have sent no more.
  const shown =
    most === null || hasRecovered(most) ? most : yield* rehearsals!.replay(most, { hasProbeMessages: true });
  if (found === null || most === null || shown === null || !hasRecovered(shown)) {
    if (scorecard.ends.length === 0) return { plan: null };
    return { plan: null, failure: trials.countRunsLeft() === 0 ? 'out_of_budget' : 'no_safe_plan' };
  }
  const { worst, runs } = found;
  const mildest = runs.reduce((a, b) => (b.lost < a.lost ? b : a), worst);
  const least = (yield* rehearsals!.replay(mildest)) ?? most;
  const mistake = yield* search!.findMistake(found, most);
  const toRerun = ({ changes }: PlanRun): RehearsalRerun => ({
    // The copy of a client keeps a secret header that routes its messages.
    set: changes.map((change) => redactSetOptions(['--set', formatChange(change)])[1]!),
    command: formatCommand(toRereadOptions(trials.scenario, changes)),
  });
  return {
    plan: {
      ...toRerun(shown),
      steps: listPlanSteps(worst.moves).map((move) => toPlannedMove(move, worst)),
      site: readSite(worst),
      isAssumed: guess !== 'nothing',
      measured: {
        timings: runs.length,
        hasClients: most.clients.all.length > 0,
        hasTraffic: most.clients.live.some(isOriginator),
        hasEarlierLoss: scorecard.lost + scorecard.dropped > 0,
        lostMin: least.lost,
        lostMax: most.lost,
        losingQueues: [...new Set([most, ...runs].flatMap((run) => run.losingQueues))],
        ...listSacrifices(runs),
      },
      ...(mistake && {
        mistake: {
          ...toRerun(mistake.run),
          move: mistake.move,
          cost: mistake.cost,
          lost: mistake.run.lost,
          losingQueues: mistake.run.losingQueues,
          discarded: mistake.run.discarded,
        },
      }),
    },
  };
}

export function toPlannedMove(move: RecoveryMove, state: EndState): PlannedMove {
  const { acts, doneWhen, isIrreversible = false } = move;
  return {
    move: toMoveStatement(move),
    commands: translateCommands(
      state.result.release,
      acts.flatMap(({ commands }) => commands),
    ),
    doneWhen,
    checks: buildChecks(doneWhen, state),
    isIrreversible,
  };
}

export function readSite(state: EndState): RecoverySite {
  return {
    hasPods: state.scenario.statefulSet !== undefined,
    needsAdminTool: !hasSyntax(state, 'definitions'),
    listsOnlineMembers: hasSyntax(state, 'onlineMembers'),
  };
}

/** What any of the runs has given up, besides messages. */
export function listSacrifices(
  runs: readonly PlanRun[],
): Pick<MeasuredRecovery, 'discards' | 'missingReplicas'> {
  const byRun = runs.map((run) => new Map(run.discarded.map((each) => [`${each.kind} ${each.name}`, each])));
  const gaps = runs
    .flatMap((run) => run.replicaGaps)
    .map(({ queue, replicas, wanted }) => ({ queue: queue.key, replicas, wanted }))
    .toSorted((a, b) => b.replicas - a.replicas);
  return {
    discards: [...new Map(byRun.flatMap((own) => [...own]))].map(([key, each]) =>
      byRun.every((own) => own.has(key)) ? each : { ...each, depends_on_timing: true },
    ),
    missingReplicas: [...new Map(gaps.map((gap) => [gap.queue, gap])).values()],
  };
}
