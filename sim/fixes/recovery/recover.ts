/** Plans the recovery of a run that ends badly, and adds the plan to its advice. */
import { translateCommands } from '../../catalog/versions/old-releases/translate-lines.ts';
import { redactSetOptions } from '../../scenario/redaction/scenario-text.ts';
import type { Advice } from '../../analysis/result/answer.ts';
import type { RecoveryPlan, RecoveryStep, RehearsedPlan } from '../../analysis/result/recovery.ts';
import { formatChange, toRereadOptions } from '../edits/change.ts';
import type { ScenarioRunner, Steps, Trials } from '../trials/trials.ts';
import { describeDoneWhen } from './done-when.ts';
import type { EndState } from './end-state.ts';
import { listPlanSteps, type RecoveryMove } from './move.ts';
import type { RecoveryGuess } from './moves/rescues.ts';
import { describeMistake, describePlanOutcome } from './outcome.ts';
import { type PlanRun, prepareRehearsals } from './rehearsal.ts';
import { hasRecovered, RecoverySearch } from './search.ts';

export interface RecoveryOutcome {
  /** The plan as advice of its own; null if none recovers. */
  readonly repair: (Advice & { readonly first_step: RecoveryPlan }) | null;
  /** Why a cluster that is down or partitioned has no plan. */
  readonly caveats: readonly string[];
}

const NO_ADVICE: Advice = { sentence: '', gain: '', price: '', lines: [], command: '' };

/** The share of the budget for fixes that a recovery gets on top. */
export const RECOVERY_EFFORT = 0.4;

export function* planRecovery(
  trials: Trials,
  formatCommand: ScenarioRunner['command'],
  guess: RecoveryGuess,
): Steps<RecoveryOutcome> {
  const isAssumed = guess !== 'nothing';
  const { result } = trials.baseline.run;
  const rehearsals = yield* prepareRehearsals(trials);
  const search = rehearsals && new RecoverySearch(rehearsals, guess);
  const found = search && (yield* search.findPlan());
  const most = found && (yield* rehearsals.replay(found.worst));
  // If the replay does not show a recovery, probes publish in a second one: a stalled publisher may have sent no more.
  const shown =
    most === null || hasRecovered(most) ? most : yield* rehearsals!.replay(most, { hasProbeMessages: true });
  if (found === null || most === null || shown === null || !hasRecovered(shown)) {
    const caveat = `No safe way to recover the cluster was found${trials.countRunsLeft() === 0 ? ' within the budget' : ''}.`;
    return { repair: null, caveats: result.scorecard.ends.length > 0 ? [caveat] : [] };
  }
  const { worst, runs } = found;
  const mildest = runs.reduce((a, b) => (b.lost < a.lost ? b : a), worst);
  const least = (yield* rehearsals!.replay(mildest)) ?? most;
  const mistake = yield* search!.findMistake(found, most);
  const record = (run: PlanRun, sentence: string, { lost } = run): RehearsedPlan => ({
    sentence,
    // The copy of a client keeps a secret header that routes its messages.
    set: run.changes.map((change) => redactSetOptions(['--set', formatChange(change)])[1]!),
    command: formatCommand(toRereadOptions(trials.scenario, run.changes)),
    lost: isAssumed ? null : lost,
  });
  const steps = listPlanSteps(worst.moves).map((move) => toRecoveryStep(move, worst));
  const sacrifices = listSacrifices(runs);
  const plan: RecoveryPlan = {
    ...record(shown, steps.map((step) => step.sentence).join(' '), most),
    steps,
    outcome: describePlanOutcome(found, result, sacrifices, [least, most], isAssumed),
    timings: runs.length,
    ...sacrifices,
    ...(mistake && { avoid: record(mistake.run, describeMistake(mistake, isAssumed)) }),
  };
  const { sentence, set, command, outcome } = plan;
  const lines = steps
    .flatMap(({ commands }) => commands)
    .map(({ node, text }) => ({ place: 'shell', text: `${text} # on ${node}` }) as const);
  return {
    repair: { sentence, set, command, lines, gain: outcome, price: '', kind: 'repair', first_step: plan },
    caveats: [],
  };
}

/** Puts the plan before the advice. If there is no tested change, the plan takes its place. */
export function addRecovery(given: Advice | null, { repair, caveats }: RecoveryOutcome): Advice | null {
  const advice = given ?? NO_ADVICE;
  if (repair === null) {
    const { caveats: known = [], claims = [] } = advice;
    return caveats.length === 0 ? given : { ...advice, claims, caveats: [...known, ...caveats] };
  }
  const hasChange = advice.set !== undefined || advice.kind === 'choice';
  const untested = advice.kind === 'no_change' ? '' : `${advice.sentence} ${advice.price}`.trim();
  const nextTime = hasChange ? advice.sentence : untested;
  return {
    ...advice,
    ...(!hasChange && repair),
    first_step: repair.first_step,
    sentence: repair.sentence + (nextTime && ` For next time: ${nextTime}`),
    next_time: nextTime,
  };
}

export function toRecoveryStep(move: RecoveryMove, state: EndState): Required<RecoveryStep> {
  const { name, instruction, acts, doneWhen, notes = [], isIrreversible = false } = move;
  return {
    move: name,
    sentence: `${instruction}.${isIrreversible ? ' This cannot be undone.' : ''}`,
    notes,
    commands: translateCommands(
      state.result.release,
      acts.flatMap(({ commands }) => commands),
    ),
    ...describeDoneWhen(doneWhen, state),
    is_irreversible: isIrreversible,
  };
}

/** What any of the runs has given up, besides messages. */
export function listSacrifices(
  runs: readonly PlanRun[],
): Pick<RecoveryPlan, 'discards' | 'missing_replicas'> {
  const byRun = runs.map((run) => new Map(run.discarded.map((each) => [`${each.kind} ${each.name}`, each])));
  const gaps = runs
    .flatMap((run) => run.replicaGaps)
    .map(({ queue, replicas, wanted }) => ({ queue: queue.key, replicas, wanted }))
    .toSorted((a, b) => b.replicas - a.replicas);
  return {
    discards: [...new Map(byRun.flatMap((own) => [...own]))].map(([key, each]) =>
      byRun.every((own) => own.has(key)) ? each : { ...each, depends_on_timing: true },
    ),
    missing_replicas: [...new Map(gaps.map((gap) => [gap.queue, gap])).values()],
  };
}
