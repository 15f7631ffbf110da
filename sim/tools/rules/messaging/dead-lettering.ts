import { AT_LEAST_ONCE_POLICY } from '../../../catalog/versions/queue-options.ts';
import { toResourceName } from '../../../world/records/resource-name.ts';
import { powerLoss, createTarget } from '../trials/failures.ts';
import { createFlow, rotateNodes, setClientKeys, changeQueue } from '../trials/flow.ts';
import type { Cluster, ClusterQueue } from '../cluster/cluster.ts';
import {
  concernQueues,
  groupAlike,
  type RuleCheck,
  estimateExposure,
  formatSubjectAndVerb,
  type RuleTrial,
  createTrial,
  listQueueClients,
} from '../rule.ts';
import { buildDeadLetterKeys, createIdleFlow } from './dead-letter-fix.ts';
import { buildSettingLines } from './fix-lines.ts';
import { readNumber } from './limits.ts';

function asksForSafety({ settings }: ClusterQueue): boolean {
  return settings['dead-letter-strategy'] === 'at-least-once';
}

/**
 * At-most-once is the default, and harmless until messages are dead-lettered. So it is tried only where that is known
 * to happen, or where somebody asked for at-least-once and did not get it.
 */
export const checkAtMostOnceDeadLettering: RuleCheck = (cluster) => {
  const byName = new Map(cluster.queues.map((queue) => [toResourceName(queue.vhost, queue.name), queue]));
  const findTarget = ({ vhost, deadLetterQueue }: ClusterQueue) =>
    byName.get(toResourceName(vhost, deadLetterQueue ?? ''));
  const isInUse = (queue: ClusterQueue): boolean =>
    asksForSafety(queue) ||
    readNumber(queue, 'message-ttl') !== null ||
    listQueueClients(cluster, queue).some(
      ({ consuming }) =>
        consuming?.rejects === true ||
        (consuming?.requeuesPoison === true && readNumber(queue, 'delivery-limit') !== null),
    );
  const unsafe = cluster.queues.filter(
    (queue) =>
      queue.type === 'quorum' &&
      cluster.nodes.length > 1 &&
      (findTarget(queue) ?? queue) !== queue &&
      !(asksForSafety(queue) && queue.settings['overflow'] === AT_LEAST_ONCE_POLICY.overflow),
  );
  return groupAlike(unsafe, estimateExposure, (queue) => [asksForSafety(queue), isInUse(queue)]).map(
    (queues) => {
      const [queue] = queues;
      const fallback =
        'The at-least-once strategy is set, but RabbitMQ ignores it unless overflow is reject-publish.';
      return {
        kind: 'at_most_once_dead_lettering',
        severity: isInUse(queue) ? 'warning' : 'info',
        title: `${formatSubjectAndVerb('quorum queue', queues, 'dead-letters', 'dead-letter')} at most once`,
        message: `${asksForSafety(queue) ? `${fallback} ` : ''}Dead letters are republished without confirms, so they are lost if the target queue is unavailable or changes its leader at that moment.`,
        hazard: 'HAZ-27',
        ...(asksForSafety(queue) && { ineffective: fallback }),
        ...concernQueues(cluster, queues),
        fix: { lines: buildSettingLines(cluster, queues, AT_LEAST_ONCE_POLICY, 'safe-dead-lettering') },
        trials: isInUse(queue) ? tryTargetFailure(cluster, queue, findTarget(queue)!) : [],
      };
    },
  );
};

/** The source has to outlive the target's leader, so it is led by another node. */
function tryTargetFailure(
  cluster: Cluster,
  source: ClusterQueue,
  deadLetterQueue: ClusterQueue,
): readonly RuleTrial[] {
  const victim = deadLetterQueue.replicas[0]!;
  const leader = source.replicas.find((node) => node !== victim);
  if (leader === undefined) return [];
  const steady = changeQueue(createFlow(source), {
    replicas: rotateNodes({ nodes: source.replicas }, leader),
  });
  const flow = {
    ...steady,
    limits: buildDeadLetterKeys(deadLetterQueue.name),
    consumers: setClientKeys(steady.consumers, { fail: '100%' }),
  };
  const loss = powerLoss(createTarget(cluster, victim, 'the node that leads the dead-letter queue'));
  const failure = { ...loss, words: `${loss.words} while messages are being dead-lettered` };
  const parking = createIdleFlow(deadLetterQueue);
  // An unconfirmed dead letter is retried after three minutes.
  const cut = { cluster, flows: [flow, parking], failure, settleS: 240 };
  return [
    createTrial('dead_letters_lost', cut, {
      flows: [{ ...flow, limits: { ...flow.limits, ...AT_LEAST_ONCE_POLICY } }, parking],
    }),
  ];
}
