/**
 * Causes of losses between two queues: of dead letters, and over a shovel or federation link. Also direct replies.
 * `cause.ts` explains the table.
 */
import { NO_RECORD } from '../../../kernel/record-values.ts';
import { DIRECT_REPLY_TO } from '../../../rabbitmq/broker/amqp/methods.ts';
import { hasFlag } from '../../facts/messages/flags.ts';
import { IdFlag } from '../../facts/messages/message-flags.ts';
import type { DecisionMoment } from '../../facts/cluster/fact.ts';
import {
  type LostCase,
  type LossCauseRows,
  endedAs,
  cites,
  all,
  autoAcked,
  not,
  destroyed,
  isDeadLetter,
  isQuorum,
  findHomeNode,
  wasStored,
  citedOr,
  atEnd,
  gone,
  UNFLUSHED,
} from './lost-case.ts';

/** A link does not notice that its destination queue is down. Otherwise the messages went with its connection. */
const atLossBehindLink = ({ decision, history }: LostCase): DecisionMoment => {
  const { link, queue, timeUs } = decision!;
  const outage = history.queues.all
    .filter(({ linkSources }) => linkSources.has(history.queue(queue)))
    .flatMap(({ outages }) => outages)
    .find(({ fromUs, untilUs }) => fromUs <= timeUs && timeUs < untilUs);
  return gone(outage?.gone ?? null) ?? history.links.findNextEnd(link, timeUs) ?? decision!;
};

/** The moment at which the node that sent a dead letter lost the node of the target queue. */
const whenUnreachable = (message: LostCase): DecisionMoment => {
  const { decision, queue, history } = message;
  if (decision?.kind !== 'letter_sent' || decision.because !== NO_RECORD) return atEnd(message);
  return history.peers.behindSend(queue?.leader ?? '', decision.node, decision.timeUs) ?? atEnd(message);
};

/**
 * Rows for messages that never left their publisher, for direct replies, which no queue keeps for the client that
 * asked, and for messages that a shovel or federation link had taken from one queue, and that were not safely in
 * another.
 */
export const beforeQueues: LossCauseRows = [
  {
    kind: 'unwritten_at_exit',
    identity: [],
    when: all(endedAs('publish_dropped'), cites('CLI-35')),
    hazard: 'HAZ-21',
  },
  {
    kind: 'stranded_in_library',
    identity: [],
    when: all(endedAs('publish_dropped'), cites('CLI-32')),
    hazard: '',
    rule: 'CLI-32',
  },
  {
    kind: 'beyond_max_hops',
    identity: ['link'],
    when: all(endedAs('forwarded'), cites('BRK-97')),
    hazard: '',
    rule: 'BRK-97',
  },
  {
    kind: 'reply_to_nobody',
    identity: [],
    when: ({ queue }) => queue?.name === DIRECT_REPLY_TO,
    hazard: 'HAZ4-Q-10',
    rule: 'B4-12',
  },
  {
    kind: 'routed_nowhere_by_link',
    identity: ['link'],
    when: all(endedAs('forwarded'), ({ idFlags }) => hasFlag(idFlags, IdFlag.unroutable)),
    hazard: 'HAZ-1',
    rule: 'BRK-10',
  },
  {
    kind: 'sent_by_link',
    identity: ['ackMode', 'link'],
    when: endedAs('forwarded'),
    at: atLossBehindLink,
    hazard: 'HAZ-67',
    rule: citedOr(''),
  },
  {
    kind: 'unsafe_behind_link',
    identity: ['ackMode', 'link', 'queue'],
    when: all(
      ({ forwarded }) => forwarded !== null && forwarded.ackMode !== 'on-confirm',
      destroyed,
      UNFLUSHED,
    ),
    hazard: 'HAZ-67',
    rule: ({ forwarded }) => forwarded!.rule!,
  },
  {
    kind: 'taken_by_link',
    identity: ['link', 'queue'],
    when: (message) => autoAcked(message) && (message.queue?.unacknowledgedLink ?? null) !== null,
    hazard: 'HAZ-67',
    rule: ({ queue }) => queue!.unacknowledgedLink!.rule,
  },
];

/** Rows for messages that were lost as dead letters, whatever became of their first queue later. */
export const asDeadLetters: LossCauseRows = [
  {
    kind: 'dead_letter_in_circle',
    identity: ['queue'],
    when: all(endedAs('dead_lettered'), ({ idFlags }) => hasFlag(idFlags, IdFlag.circled)),
    hazard: 'HAZ-74',
    rule: 'BRK-40',
  },
  {
    kind: 'dead_letter_unrouted',
    identity: ['target', 'missingRoute', 'queue'],
    when: endedAs('dead_lettered', 'letter_unrouted'),
    hazard: 'HAZ-27',
    rule: (message) => (isQuorum(message) && !cites('QQ-25')(message) ? 'QQ-16' : message.decision!.rule!),
    covers: 'target_deletion',
  },
];

/** A queue does not store a message that it hands straight to a consumer with automatic acks, but it has arrived. */
const isUndeliveredLetter = all(isDeadLetter, not(wasStored), not(autoAcked));

/** Rows for dead letters that were routed to a queue, and that it never stored. */
export const asUnstoredLetters: LossCauseRows = [
  {
    kind: 'dead_letter_refused',
    identity: ['queue'],
    when: all(isDeadLetter, endedAs('refused')),
    hazard: 'HAZ-27',
    rule: 'BRK-40',
  },
  {
    kind: 'dead_letter_home_out_of_reach',
    identity: ['home', 'node', 'queue'],
    when: all(
      isUndeliveredLetter,
      (message) => !['', message.decision?.node ?? ''].includes(findHomeNode(message)),
    ),
    at: whenUnreachable,
    hazard: 'HAZ-27',
    rule: 'BRK-40',
  },
  {
    kind: 'dead_letter_never_arrived',
    identity: ['queue'],
    when: isUndeliveredLetter,
    at: whenUnreachable,
    hazard: 'HAZ-27',
    rule: 'BRK-40',
  },
];
