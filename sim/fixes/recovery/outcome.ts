/** Words what the runs of a recovery plan, and of a tempting mistake, have shown. */
import type { RecoveryPlan } from '../../analysis/result/recovery.ts';
import type { AnalysedResult } from '../../analysis/result/result.ts';
import { formatDefinitions } from '../../output/words/definitions.ts';
import { formatCounted, formatNounWithNames, formatNumber, list } from '../../text/phrases.ts';
import { isOriginator } from '../../scenario/workload-roles.ts';
import type { PlanRun } from './rehearsal.ts';
import type { FoundRecovery, TemptingMistake } from './search.ts';

/** `least` and `most` are the runs without probes that lost the fewest and the most messages. */
export function describePlanOutcome(
  { runs }: FoundRecovery,
  written: AnalysedResult,
  { discards = [], missing_replicas: gaps = [] }: Pick<RecoveryPlan, 'discards' | 'missing_replicas'>,
  [least, most]: readonly [PlanRun, PlanRun],
  isAssumed: boolean,
): string {
  const { lost, dropped } = written.scorecard;
  const more = lost + dropped > 0 ? 'more ' : '';
  const traffic = most.clients.live.some(isOriginator) ? ', while publishing went on' : '';
  const gains = [
    gaps.length === 0 ? 'the cluster is whole' : 'the cluster runs',
    most.clients.all.length > 0 && !isAssumed ? 'clients work' : '',
    most.lost === 0 && !isAssumed ? `no ${more && 'further '}message is lost` : '',
  ];
  const losingQueues = [...new Set([most, ...runs].flatMap((run) => run.losingQueues))];
  const loss = formatLoss({ ...most, losingQueues }, more);
  const verb = discards.some((each) => each.depends_on_timing) ? 'can discard' : 'discards';
  const amount =
    least.lost < most.lost
      ? `${formatNumber(least.lost)} to ${loss}, and another timing may lose more`
      : `up to ${loss}`;
  const [gap] = gaps;
  const replicas = gaps.length === 1 ? `${gap!.replicas} of ${gap!.wanted}` : 'too few';
  return [
    `Tested ${runs.length === 1 ? 'once' : `with ${runs.length} timings`}${traffic}: ${list(gains)}.`,
    isAssumed
      ? 'The traffic is assumed, so messages may still be lost.'
      : most.lost > 0 && `The plan loses ${amount}.`,
    discards.length > 0 && `The plan ${verb} ${formatDefinitions(discards)}.`,
    gap &&
      `The plan leaves ${formatNounWithNames(
        'queue',
        gaps.map(({ queue }) => queue),
      )} with ${replicas} replicas.`,
  ]
    .filter(Boolean)
    .join(' ');
}

function formatLoss({ lost, losingQueues }: PlanRun, more = ''): string {
  const place = losingQueues.length === 0 ? '' : ` of ${formatNounWithNames('queue', losingQueues)}`;
  return formatCounted(lost, `${more}message`) + place;
}

export function describeMistake({ temptation, run, cost }: TemptingMistake, isAssumed: boolean): string {
  if (cost === 'partition') return `${temptation} leaves the cluster partitioned.`;
  if (cost === 'definitions') return `${temptation} discards ${formatDefinitions(run.discarded)}.`;
  return `${temptation} loses ${isAssumed ? 'the messages that only one side has' : formatLoss(run)}.`;
}
