/**
 * Causes of losses on the way from a publisher to a queue, or from a queue to a consumer. `cause.ts` explains the
 * table.
 */
import { NO_RECORD } from '../../../kernel/record-values.ts';
import { closeMissed } from '../../../world/records/messages.ts';
import { hasFlag } from '../../facts/messages/flags.ts';
import { CopyFlag, IdFlag } from '../../facts/messages/message-flags.ts';
import type { DecisionMoment } from '../../facts/cluster/fact.ts';
import { separates } from '../../facts/cluster/separations.ts';
import { indexByKind } from './cause.ts';
import {
  type LostCase,
  type LossCauseRows,
  type Test,
  endedAs,
  cites,
  all,
  autoAcked,
  atLossOfRecipient,
  not,
  refused,
  confirmed,
  neverArrived,
  hadNoLeader,
  holdingUp,
  isStuckWithOldLeader,
  refusedFor,
  citedOr,
  atEnd,
  gone,
  findHomeNode,
} from './lost-case.ts';
import { asUnroutable } from './lost-unroutable.ts';

/** The moment of the decision or, if the decision names no cause, at which the queue's leader came to lead. */
const underLeader = ({ decision, queue }: LostCase): DecisionMoment => {
  const { timeUs, node, because } = decision!;
  return { timeUs, because: because || queue?.leaderships.get(node)?.because || NO_RECORD };
};
/**
 * The moment at which the queue went away, for messages that never arrived and whose decision names no cause. The
 * leader had ended, had come back after an end, or was unreachable.
 */
const whileAway = (message: LostCase): DecisionMoment => {
  const { decision, queue, separation } = message;
  if (separation !== undefined) return { timeUs: separation.timeUs, because: separation.number };
  if (queue === null || (decision !== null && decision.because !== NO_RECORD)) return atEnd(message);
  const leader = queue.leader ?? '';
  const leadership = queue.leaderships.get(leader);
  const recovery =
    leadership?.how === 'recovered' ? (message.history.at(leadership.because) ?? leadership) : null;
  return queue.ends.get(leader) ?? recovery ?? message.history.peers.lastOfPeer(leader) ?? atEnd(message);
};

/**
 * Like `whileAway`, for a queue on one node. If it was down during the publisher's connection, the messages vanished
 * then, however long the connection went on.
 */
const whileHomeWasDown = (message: LostCase): DecisionMoment => {
  const { decision, queue, history, publisher } = message;
  if (decision?.kind !== 'connection_lost') return whileAway(message);
  const { timeUs } = decision;
  const connection = history.getWorkload(publisher).connections.all.findLast(({ fromUs }) => fromUs < timeUs);
  const outages = queue!.outages.filter(
    ({ fromUs, untilUs }) => fromUs < timeUs && untilUs > (connection?.fromUs ?? timeUs),
  );
  const outage =
    queue!.outages.find(({ fromUs }) => fromUs === message.outageFromUs && fromUs < timeUs) ?? outages.at(-1);
  return gone(outage?.gone ?? null) ?? whileAway(message);
};

/** Like `whileAway`, but from the record by which a replicated queue went down, if that was its last leader's end. */
const whileQueueWasDown = (message: LostCase): DecisionMoment => {
  const away = whileAway(message);
  const down = message.queue?.gone;
  return down?.timeUs === away.timeUs ? { timeUs: down.timeUs, because: down.number } : away;
};

/**
 * True if a queue held up the publisher's connection until the run ended, so that the broker never read the publish.
 */
const heldUpToTheEnd: Test = (message) =>
  endedAs('publish_dropped')(message) &&
  message.decision!.timeUs > message.endUs &&
  holdingUp(message) !== null;
/**
 * The moment at which the queue was gone. An end without a reason, as when a leader steps down after a partition, is
 * not the cause: the node had lost its peers before.
 */
const whenHeldUp = (message: LostCase): DecisionMoment => {
  const queue = holdingUp(message)!;
  const end = queue.gone ?? queue.steppedDown;
  const reason = end?.because === NO_RECORD ? message.history.peers.findLast(message.decision!.node) : null;
  return reason ?? gone(end) ?? message.history.queues.lastMemberLost(queue) ?? atEnd(message);
};

/** The moment at which the publisher's node lost another node. Streams forget the channels there (S4-8). */
const findRenumbering = (message: LostCase): DecisionMoment | undefined =>
  holdingUp(message)!.renumberings.findLast(({ node }) => node === message.decision!.node);
const whenPeerLost = ({ decision, history }: LostCase): DecisionMoment | null =>
  history.peers.findLast(decision!.node);

/** The moment of the drop. If the publisher gave up on a frozen node before, a later stop found the connection dead. */
const whenConnectionEnded = ({ decision, history, publisher }: LostCase): DecisionMoment => {
  const { node, timeUs } = decision!;
  const last = history
    .client(publisher)
    .connections.all.findLast((each) => each.node === node && each.fromUs <= timeUs);
  if (last === undefined) return decision!;
  const endUs = Math.min(last.untilUs, timeUs);
  const freeze = history
    .node(node)
    .outages.all.findLast(
      ({ how, fromUs, untilUs }) => how === 'frozen' && fromUs < endUs && endUs <= untilUs,
    );
  return freeze === undefined ? decision! : { ...decision!, because: freeze.number };
};

const isMirrored: Test = ({ queue }) => queue?.mirrored === true;
const isAlone: Test = ({ queue }) => queue?.type === 'classic' && !queue.mirrored;

const findLossOfHome = (message: LostCase) =>
  message.history.peers.behindSend(findHomeNode(message), message.decision!.node, message.decision!.timeUs);

/**
 * True if a partition had cut the publisher's node off from the queue's node before the queue went down, and still did
 * at the nack. The message could not have reached a running queue either.
 */
const wasCutOffFirst: Test = (message) => {
  const { history, decision } = message;
  const { node, timeUs, because } = decision!;
  const end = history.at(because);
  if (end?.kind !== 'replica_ended' || (findLossOfHome(message)?.timeUs ?? Infinity) >= end.timeUs)
    return false;
  return history.separations.all.some(
    (cut) => separates(cut, node, end.node) && cut.fromUs < end.timeUs && timeUs <= cut.untilUs,
  );
};

/** Causes that several rows have. */
const shared = indexByKind({
  held_up_without_majority: {
    identity: ['node', 'queue'],
    hazard: 'HAZ-62',
    rule: 'QQ-14',
  },
});

export const onTheWay: LossCauseRows = [
  {
    kind: 'full_in_silence',
    identity: ['queue'],
    when: all(endedAs('refused'), ({ idFlags }) => !hasFlag(idFlags, IdFlag.nacked)),
    hazard: 'HAZ-66',
    rule: 'BRK-41',
    covers: 'length_limit',
  },
  {
    kind: 'full',
    identity: ['queue'],
    chain: { follows: 'backlog' },
    when: endedAs('refused'),
    hazard: 'HAZ-66',
    rule: 'BRK-41',
  },
  {
    kind: 'discarded_by_library',
    identity: ['queue'],
    when: all(endedAs('delivery_lost'), cites('CLI-30')),
    hazard: 'HAZ-20',
    rule: 'CLI-30',
  },
  {
    kind: 'auto_acked',
    identity: ['queue'],
    when: all(endedAs('delivery_lost'), ({ copyFlags }) => hasFlag(copyFlags, CopyFlag.acked)),
    hazard: 'HAZ-20',
    rule: citedOr('MIR-42'),
  },
  {
    kind: 'auto_acked',
    identity: ['queue'],
    chain: { dependsOn: 'ack' },
    when: autoAcked,
    at: atLossOfRecipient,
    hazard: 'HAZ-20',
    rule: citedOr('MIR-42'),
    variant: 'acked_on_delivery',
  },
  {
    kind: 'skipped_by_flag',
    identity: ['queue'],
    when: all(endedAs('finished'), ({ copyFlags }) => hasFlag(copyFlags, CopyFlag.acked)),
    at: underLeader,
    hazard: 'HAZ-39',
    rule: 'CLI-20',
  },
  {
    kind: 'acked_by_mistake',
    identity: ['node', 'queue'],
    when: endedAs('finished'),
    at: underLeader,
    hazard: 'HAZ-65',
    rule: 'MIR-39',
  },
  ...asUnroutable,
  {
    kind: 'close_missed',
    identity: ['node'],
    when: all(endedAs('publish_dropped'), (message) => findMissedClose(message) !== undefined),
    at: (message) => ({ timeUs: message.decision!.timeUs, because: findMissedClose(message)!.number }),
    hazard: 'HAZ-23',
    rule: 'CLI-31',
  },
  {
    kind: 'channel_closed',
    identity: ['node', 'reply'],
    when: all(endedAs('publish_dropped'), cites('BRK-8'), missedTransientExchange),
    hazard: 'HAZ-25',
  },
  {
    kind: 'channel_closed',
    identity: ['node', 'reply'],
    when: all(endedAs('publish_dropped'), cites('BRK-8', 'BRK-47')),
    hazard: 'HAZ-23',
  },
  {
    kind: 'uncommitted_transaction',
    identity: ['node'],
    when: all(endedAs('publish_dropped'), cites('BRK-43')),
    hazard: 'HAZ-23',
    rule: 'BRK-43',
  },
  {
    kind: 'blocked_to_the_end',
    identity: ['node'],
    chain: { onlySays: 'alarm' },
    when: all(
      endedAs('publish_dropped'),
      ({ decision, endUs, blocked }) => decision!.timeUs > endUs && blocked !== null,
    ),
    at: ({ blocked }) => blocked!,
    hazard: 'HAZ-55',
    rule: 'BRK-45',
  },
  {
    kind: 'held_up_by_old_leader',
    identity: ['node', 'queue'],
    when: all(heldUpToTheEnd, (message) => isStuckWithOldLeader(holdingUp(message))),
    at: (message) => holdingUp(message)!.leaderAskedOnce!,
    hazard: 'HAZ-77',
    rule: 'QQ-30',
  },
  {
    kind: 'blocked_after_resend',
    identity: ['node', 'queue'],
    when: (message) =>
      heldUpToTheEnd(message) && message.isAwaitedQueueUp === true && findRenumbering(message) !== undefined,
    at: (message) => findRenumbering(message)!,
    hazard: 'HAZ4-Q-57',
    rule: 'S4-26',
  },
  {
    kind: 'forgotten_by_stream',
    identity: ['node', 'queue'],
    when: (message) =>
      heldUpToTheEnd(message) &&
      message.isAwaitedQueueUp === true &&
      message.history.streams.findDrop(holdingUp(message)!.name, message.decision!.node) !== undefined &&
      whenPeerLost(message) !== null,
    at: (message) => whenPeerLost(message)!,
    hazard: 'HAZ4-Q-41',
    rule: 'S4-8',
  },
  {
    ...shared.held_up_without_majority,
    when: all(heldUpToTheEnd, (message) => holdingUp(message)!.type === 'quorum'),
    at: whenHeldUp,
  },
  {
    ...shared.held_up_without_majority,
    when: all(heldUpToTheEnd, (message) => holdingUp(message)!.type === 'stream'),
    at: whenHeldUp,
    rule: 'S4-18',
  },
  {
    kind: 'held_up_to_the_end',
    identity: ['node', 'queue'],
    when: heldUpToTheEnd,
    at: whenHeldUp,
    hazard: 'HAZ-45',
    rule: 'MIR-47',
  },
  {
    kind: 'connection_ended',
    identity: ['node', 'target'],
    chain: { mayFollowAlarm: true },
    when: endedAs('publish_dropped'),
    at: whenConnectionEnded,
    hazard: 'HAZ-23',
    rule: citedOr('BRK-37'),
  },
  {
    kind: 'queue_went_with_user',
    identity: ['node', 'queue'],
    when: all(refused, refusedFor('auto_delete', 'expired', 'exclusive_owner_down')),
    hazard: 'HAZ-24',
    rule: 'BRK-16',
    covers: 'deletion',
  },
  {
    kind: 'queue_went_with_node',
    identity: ['node', 'queue'],
    when: all(refused, ({ queue }) => queue?.durable === false, refusedFor('vm_died', 'shutdown')),
    hazard: 'HAZ-25',
    rule: 'MIR-30',
    covers: 'deletion',
  },
  {
    kind: 'no_mirror_after_shutdown',
    identity: ['node', 'queue'],
    when: all(refused, isMirrored, hadNoLeader, refusedFor('shutdown')),
    hazard: 'HAZ-48',
    rule: 'MIR-21',
  },
  {
    kind: 'no_mirror_after_shutdown',
    identity: ['node', 'queue'],
    when: all(refused, isMirrored, refusedFor('shutdown')),
    hazard: 'HAZ-48',
    rule: 'MIR-21',
    variant: 'replica_shut_down',
  },
  {
    kind: 'no_mirror_after_death',
    identity: ['node', 'queue'],
    when: all(refused, isMirrored, hadNoLeader, refusedFor('vm_died', 'not_synchronised')),
    hazard: 'HAZ-48',
    rule: 'MIR-20',
  },
  {
    kind: 'no_mirror_after_death',
    identity: ['node', 'queue'],
    when: all(refused, isMirrored, refusedFor('vm_died', 'not_synchronised')),
    hazard: 'HAZ-48',
    rule: 'MIR-20',
    variant: 'replica_died',
  },
  {
    kind: 'home_refused',
    identity: ['home', 'node', 'queue'],
    // A message that was nacked and yet confirmed was republished, and then routed without its queue.
    when: all(refused, isAlone, ({ idFlags }) => hasFlag(idFlags, IdFlag.confirmed)),
    hazard: 'HAZ-48',
    rule: 'MIR-30',
  },
  {
    kind: 'home_refused',
    identity: ['home', 'node', 'queue'],
    when: all(refused, isAlone, refusedFor('vm_died', 'shutdown'), not(wasCutOffFirst)),
    hazard: 'HAZ-48',
    rule: 'MIR-30',
    variant: 'home_went_down',
  },
  {
    kind: 'home_out_of_reach',
    identity: ['home', 'node', 'queue'],
    when: all(
      refused,
      isAlone,
      (message) => message.history.at(message.decision!.because) === null || wasCutOffFirst(message),
    ),
    at: (message) => ({
      timeUs: message.decision!.timeUs,
      because: findLossOfHome(message)?.number ?? NO_RECORD,
    }),
    hazard: 'HAZ-48',
    rule: 'MIR-30',
  },
  {
    kind: 'process_ended',
    identity: ['node', 'queue'],
    when: refused,
    hazard: 'HAZ-48',
    rule: 'MIR-30',
  },
  {
    kind: 'cut_off_from_replicas',
    identity: ['queue'],
    when: (message) =>
      neverArrived(message) && message.history.behind(message.decision?.because, 'outage')?.how === 'paused',
    hazard: 'HAZ-14',
    rule: 'PAR-11',
    after: 'cut_off',
  },
  {
    kind: 'never_reached_home',
    identity: ['queue'],
    chain: { condition: 'bottleneck' },
    when: all(neverArrived, isAlone),
    at: whileHomeWasDown,
    hazard: 'HAZ-21',
    rule: 'MIR-8',
  },
  {
    kind: 'never_reached_replicas',
    identity: ['queue'],
    when: neverArrived,
    at: whileQueueWasDown,
    hazard: 'HAZ-21',
    rule: 'MIR-8',
  },
  {
    kind: 'unread',
    identity: ['node'],
    when: all(not(confirmed), endedAs('connection_lost')),
    at: whileNodeWasSilent,
    hazard: 'HAZ-21',
    rule: 'BRK-37',
  },
];

/**
 * The moment at which the connection ended. If its node had stopped responding before, that outage is the cause, and
 * not whatever made the client close the dead connection.
 */
function whileNodeWasSilent({ decision, history, publisher }: LostCase): DecisionMoment {
  const { timeUs, node } = decision!;
  const outage = history
    .node(history.findServer(node, publisher, timeUs - 1))
    .outages.at(timeUs)
    .find(({ how }) => how === 'powered_off' || how === 'frozen');
  return outage === undefined ? decision! : { timeUs, because: outage.number };
}

/** The record that the publisher did not read a close from the broker, on the connection that dropped the message. */
function findMissedClose({ decision, history, publisher }: LostCase) {
  const { timeUs } = decision!;
  return history.records.selectSeries(closeMissed, { client: publisher }).findLast((entry) => {
    if (entry.timeUs > timeUs) return false;
    const { connections } = history.getWorkload(publisher);
    return !connections.all.some(({ fromUs }) => entry.timeUs < fromUs && fromUs <= timeUs);
  });
}

function missedTransientExchange({ history, decision }: LostCase): boolean {
  const loss = history.behind(decision!.because, 'exchange_lost');
  return loss !== null && history.at(loss.because)?.kind === 'outage';
}
