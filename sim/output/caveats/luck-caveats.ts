/** Caveats for a run that lost nothing: what only its timing, or chance, protected. */
import type { Scenario, Workload } from '../../scenario/model.ts';
import { getVerb } from '../../scenario/chaos/verbs.ts';
import type { MessagesAtStake } from '../../analysis/result/measured-run.ts';
import type { MessageMetrics } from '../../analysis/result/result.ts';
import { list, formatCounted, formatSubject, chooseVerb } from '../../text/phrases.ts';
import type { MeasuredWaitCause } from '../../analysis/result/wait-cause.ts';
import { type ProblemSummary, isLoss } from '../../analysis/result/problem-summary.ts';

export interface LuckFacts {
  readonly scenario: Pick<Scenario, 'chaos'>;
  readonly worst: ProblemSummary;
  readonly waitCauses: readonly Pick<MeasuredWaitCause, 'kind'>[];
  readonly atStake?: readonly MessagesAtStake[] | undefined;
}

/** A run that has lost messages, or has not ended, needs no warning that it could. */
function mayBeLucky({ scenario, worst }: LuckFacts): boolean {
  const hasFault = scenario.chaos.some(({ action }) => getVerb(action).kind !== 'harmless');
  return hasFault && !isLoss(worst) && worst.kind !== 'incomplete';
}

export function describeStakes(facts: LuckFacts): readonly string[] {
  const { atStake: stakes = [], waitCauses } = facts;
  // While a split-brain lasts, no side has been kept.
  if (stakes.length === 0 || !mayBeLucky(facts) || waitCauses.some(({ kind }) => kind === 'cluster_split'))
    return [];
  const [queues, nodes] = (['queue', 'node'] as const).map((key) => [
    ...new Set(stakes.map((each) => each[key])),
  ]);
  const messages = formatCounted(
    stakes.reduce((sum, each) => sum + each.messages, 0),
    'message',
  );
  return [
    `${formatSubject('queue', queues!)} had two leaders (a split-brain), and the side of ${list(nodes!)} was kept. If the other side wins, ${messages} that only this side had would be lost.`,
  ];
}

/** `fail` is drawn for each delivery, so a failed message that is delivered again usually succeeds. */
export function describeHealedFailures(
  workloads: readonly Workload[],
  byWorkload: ReadonlyMap<string, MessageMetrics>,
): readonly string[] {
  const names = workloads.flatMap((workload) => {
    const isRandom =
      'fail' in workload && workload.fail > 0 && workload.fail < 1 && workload.diesOfFailures !== true;
    const { delivered = 0, delivered_unique: unique = 0 } = byWorkload.get(workload.name) ?? {};
    return isRandom && workload.poison === undefined && delivered > unique ? [workload.name] : [];
  });
  if (names.length === 0) return [];
  return [
    `${formatSubject('consumer', names)} ${chooseVerb(names, 'fails', 'fail')} at random, so a redelivered message usually succeeds. If the same messages always fail, write "poison" instead of "fail".`,
  ];
}
