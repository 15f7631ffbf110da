/** Words a recovery plan, and what its runs and that of a tempting mistake have shown. */
import type { RecoveryPlan, RehearsedPlan } from '../../analysis/result/recovery.ts';
import type { PlannedRecovery, RehearsedMistake } from '../../fixes/recovery/plan.ts';
import { formatCounted, formatNounWithNames, formatNumber, list } from '../../text/phrases.ts';
import { formatDefinitions } from '../words/definitions.ts';
import { describeRecoveryStep } from './describe-step.ts';
import { describeTemptation } from './moves.ts';
import { describeReduction } from '../words/reduction.ts';

export function describeRecoveryPlan(plan: PlannedRecovery): RecoveryPlan {
  const { set, command, site, measured, mistake, isAssumed, reduction } = plan;
  const steps = plan.steps.map((step) => describeRecoveryStep(step, site));
  return {
    sentence: steps.map((step) => step.sentence).join(' '),
    set,
    command,
    lost: isAssumed ? null : measured.lostMax,
    steps,
    outcome: [
      describeGains(plan),
      ...describeLoss(plan),
      ...describeSacrifices(plan),
      ...(reduction === undefined ? [] : [`It was rehearsed ${describeReduction(reduction)}.`]),
    ].join(' '),
    timings: measured.timings,
    discards: measured.discards,
    missing_replicas: measured.missingReplicas,
    ...(mistake && { avoid: describeMistake(mistake, plan) }),
  };
}

function describeGains({ measured, isAssumed }: PlannedRecovery): string {
  const { timings, hasTraffic, hasClients, hasEarlierLoss, lostMax, missingReplicas } = measured;
  const traffic = hasTraffic ? ', while publishing went on' : '';
  const gains = [
    missingReplicas.length === 0 ? 'the cluster is whole' : 'the cluster runs',
    hasClients && !isAssumed ? 'clients work' : '',
    lostMax === 0 && !isAssumed ? `no ${hasEarlierLoss ? 'further ' : ''}message is lost` : '',
  ];
  return `Tested ${timings === 1 ? 'once' : `with ${timings} timings`}${traffic}: ${list(gains)}.`;
}

function describeLoss({ measured, isAssumed }: PlannedRecovery): readonly string[] {
  const { lostMin, lostMax, losingQueues, hasEarlierLoss } = measured;
  if (isAssumed) return ['The traffic is assumed, so messages may still be lost.'];
  if (lostMax === 0) return [];
  const loss = formatLoss(lostMax, losingQueues, hasEarlierLoss ? 'more message' : 'message');
  return lostMin < lostMax
    ? [`The plan loses ${formatNumber(lostMin)} to ${loss}, and another timing may lose more.`]
    : [`The plan loses up to ${loss}.`];
}

function describeSacrifices({ measured: { discards, missingReplicas } }: PlannedRecovery): readonly string[] {
  const sentences: string[] = [];
  if (discards.length > 0) {
    const verb = discards.some((each) => each.depends_on_timing) ? 'can discard' : 'discards';
    sentences.push(`The plan ${verb} ${formatDefinitions(discards)}.`);
  }
  const [gap, ...others] = missingReplicas;
  if (gap !== undefined) {
    const queues = missingReplicas.map(({ queue }) => queue);
    const replicas = others.length === 0 ? `${gap.replicas} of ${gap.wanted}` : 'too few';
    sentences.push(`The plan leaves ${formatNounWithNames('queue', queues)} with ${replicas} replicas.`);
  }
  return sentences;
}

function describeMistake(
  mistake: RehearsedMistake,
  { site, isAssumed, reduction }: PlannedRecovery,
): RehearsedPlan {
  const { move, set, command, lost } = mistake;
  // The sentence names the reduction, because its count understates what the mistake costs at full size.
  const scale = reduction === undefined ? '' : ` That run was ${describeReduction(reduction)}.`;
  return {
    sentence: `${describeTemptation(move, site)} ${describeCost(mistake, isAssumed)}.${scale}`,
    set,
    command,
    lost: isAssumed ? null : lost,
  };
}

function describeCost({ cost, discarded, lost, losingQueues }: RehearsedMistake, isAssumed: boolean): string {
  if (cost === 'partition') return 'leaves the cluster partitioned';
  if (cost === 'definitions') return `discards ${formatDefinitions(discarded)}`;
  return `loses ${isAssumed ? 'the messages that only one side has' : formatLoss(lost, losingQueues, 'message')}`;
}

function formatLoss(lost: number, queues: readonly string[], noun: string): string {
  const place = queues.length === 0 ? '' : ` of ${formatNounWithNames('queue', queues)}`;
  return formatCounted(lost, noun) + place;
}
