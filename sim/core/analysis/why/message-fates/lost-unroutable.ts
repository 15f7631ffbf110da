/** Causes of the loss of messages for which routing found no queue. */
import { capitalise } from '../../../output/words/phrases.ts';
import {
  all,
  citedOr,
  cites,
  endedAs,
  type LossCauseRows,
  type LostCase,
  not,
  type Test,
} from './lost-case.ts';
import { indexByKind } from './cause.ts';
import { missingRouteTexts } from '../../../output/clauses/missing-route.ts';
import { findRecords, listMainLine } from '../evidence/trace.ts';
import { linkCleanedUp } from '../../../../model/world/records/links.ts';

/** The reason why the queue for a publish was not there; undefined if no record mentions such a queue. */
function findDeletionReason({ history, decision }: LostCase): string | undefined {
  const because = decision?.because ?? 0;
  const gone = history.behind(because, 'queue_gone');
  // A binding can go as a late effect of an outage that is over.
  const outage = history.queue(decision?.queue ?? '').outages.find((each) => each.gone === gone);
  return outage && outage.untilUs < (history.records.get(because)?.timeUs ?? 0) ? undefined : gone?.why;
}
/**
 * True if the queue was a stream that had stopped with its nodes. With Mnesia a node knows it again when its
 * coordinator has started a writer.
 */
const isStreamWithoutRecord: Test = (message) => {
  const { history, decision } = message;
  const why = findDeletionReason(message);
  return history.queue(decision?.queue ?? '').type === 'stream' && (why === 'shutdown' || why === 'vm_died');
};
/** True if the missing queue went away with its node. */
const wentWithNode: Test = (message) =>
  ['shutdown', 'vm_died', 'node_down'].includes(findDeletionReason(message) ?? '');
const missedDurable: Test = ({ history, decision }) => history.queue(decision!.queue).durable;
/** True if a shovel had declared the missing queue for itself, because it reads from an exchange. */
const wasOfShovel = ({ history, decision }: LostCase): boolean =>
  /(?:^|\/)amq\.gen-/.test(decision?.queue ?? '') && history.queue(decision!.queue).link !== null;
const wasDeclaredAgain: Test = ({ history, decision }) => {
  const { queue, exchange, because, timeUs } = decision!;
  const goneUs = history.behind(because, 'queue_gone')!.timeUs;
  const { claimants } = history.queue(queue).replicas;
  return exchange !== '' && claimants.all.some(({ fromUs }) => fromUs > goneUs && fromUs <= timeUs);
};
/** The last outage of the node that found no route. */
const lastOutage = ({ history, decision }: LostCase) =>
  history.node(decision!.node).outages.all.findLast(({ fromUs }) => fromUs <= decision!.timeUs);
const hasNeverJoined: Test = ({ history, decision }) => {
  const { node, queue } = decision!;
  const leaders = history.queue(queue).replicas.claimants.all;
  return !history.node(node).hasHadPeer && leaders.length > 0 && leaders.every((each) => each.node !== node);
};
/** True if the queue has only ever run on nodes from which this one was partitioned before the declaration. */
const isOnOtherSide: Test = ({ history, decision }) => {
  const { node, queue, timeUs } = decision!;
  const { lastingPartitions } = history.node(node);
  const leaders = history.queue(queue).replicas.claimants.all.filter(({ fromUs }) => fromUs <= timeUs);
  return (
    leaders.length > 0 &&
    leaders.every((each) => (lastingPartitions.get(each.node)?.timeUs ?? Infinity) < each.fromUs)
  );
};
const wasDeletedByLink: Test = ({ history, decision }) =>
  listMainLine(findRecords(history, decision!.because)).some(({ type }) => type === linkCleanedUp);
const wasUnboundByDuplicateLink: Test = ({ history, decision }) =>
  listMainLine(findRecords(history, decision!.because)).some(
    ({ number }) => history.links.findRival(number) !== undefined,
  );
const wasMissed = endedAs('unroutable');
const whenNotImported = ({ history, decision }: LostCase) =>
  history.behind(decision!.because, 'not_imported');

/** Deletions under a running queue process. They cost the messages in it, as well as later ones. */
export const unnoticedDeletions = indexByKind({
  deleted_while_silent: {
    identity: ['queue'],
    hazard: 'HAZ4-29',
    rule: 'K-40',
    text: ({ queue }) =>
      `The non-durable ${queue} had been deleted, because its node did not answer the check that follows each new connection between nodes`,
    covers: 'deletion',
  },
  deleted_by_late_removal: {
    identity: ['queue'],
    hazard: 'HAZ4-28',
    rule: 'K-39',
    text: ({ queue }) =>
      `${capitalise(queue)} had been redeclared while a node was still trying to delete the old queue, and that node deleted the new one`,
    covers: 'deletion',
  },
});

export const asUnroutable: LossCauseRows = [
  {
    kind: 'stale_bucket',
    identity: ['deletedExchange'],
    when: all(wasMissed, cites('B4-18')),
    hazard: 'HAZ4-27',
    rule: 'B4-18',
    text: ({ deletedExchange }) =>
      `Exchange "${deletedExchange}" was deleted while it was bound to a consistent-hash exchange. Its bucket stayed in the hash ring, so its share of the messages reached no queue`,
  },
  {
    kind: 'deleted_in_partition',
    identity: ['queue'],
    when: all(wasMissed, (message) => findDeletionReason(message) === 'node_unreachable'),
    hazard: 'HAZ4-26',
    rule: 'V40-6',
    text: ({ queue }) =>
      `The majority deleted the non-durable ${queue} and its bindings while its node was unreachable, so new messages reached no queue`,
  },
  {
    ...unnoticedDeletions.deleted_while_silent,
    when: all(wasMissed, (message) => findDeletionReason(message) === 'node_silent'),
  },
  {
    ...unnoticedDeletions.deleted_by_late_removal,
    when: all(wasMissed, (message) => findDeletionReason(message) === 'late_removal'),
  },
  {
    kind: 'namesake_deleted',
    identity: ['queue'],
    when: all(wasMissed, (message) => findDeletionReason(message) === 'namesake_died'),
    hazard: 'HAZ-71',
    rule: 'BRK-57',
    text: ({ queue }) =>
      `${capitalise(queue)} was redeclared while a node was still cleaning up after a failed peer, and the cleanup deleted the new queue too`,
  },
  {
    kind: 'not_imported',
    identity: ['queue'],
    when: all(wasMissed, (message) => whenNotImported(message) !== null),
    at: (message) => whenNotImported(message)!,
    hazard: 'HAZ4-20',
    text: ({ queue }) =>
      `A definitions import stopped before it created ${queue} or its bindings, so new messages were unroutable`,
  },
  {
    kind: 'queue_went_with_link',
    identity: ['link', 'node', 'queue'],
    when: all(wasMissed, wasOfShovel),
    at: ({ history, decision }) =>
      history.links.findLastEnd(history.queue(decision!.queue).link!, decision!.timeUs) ?? decision!,
    hazard: 'HAZ-1',
    rule: citedOr('BRK-10'),
    text: ({ node, queue, link }) =>
      `${capitalise(link)} lost its temporary ${queue}, so ${node} dropped new messages as unroutable`,
  },
  {
    kind: 'queue_deleted_by_link',
    identity: ['node', 'queue'],
    when: all(wasMissed, wasDeletedByLink),
    hazard: 'HAZ-91',
    rule: 'BRK-54',
    text: ({ node, queue }) =>
      `Without the federation link's ${queue}, ${node} dropped new messages as unroutable`,
    covers: 'deletion',
  },
  {
    kind: 'queue_expired',
    identity: ['node', 'queue'],
    when: all(wasMissed, (message) => findDeletionReason(message) === 'expired'),
    hazard: 'HAZ-1',
    rule: citedOr('BRK-10'),
    text: ({ node, queue }) =>
      `${capitalise(queue)} went unused and expired, so ${node} dropped new messages as unroutable`,
    covers: 'expiry',
  },
  {
    kind: 'stream_without_record',
    identity: ['node', 'queue'],
    when: all(wasMissed, isStreamWithoutRecord),
    hazard: 'HAZ-1',
    rule: citedOr('BRK-10'),
    text: ({ node, queue }) =>
      `${capitalise(queue)} had gone down and was missing from the metadata, so ${node} dropped new messages as unroutable`,
  },
  {
    kind: 'queue_down_unroutable',
    identity: ['node', 'queue'],
    when: all(
      wasMissed,
      wentWithNode,
      missedDurable,
      (message) => findDeletionReason(message) !== 'node_down',
    ),
    hazard: 'HAZ-1',
    rule: citedOr('BRK-10'),
    text: ({ node, queue }) =>
      `${capitalise(queue)} went down with its node, so ${node} dropped its messages as unroutable`,
  },
  {
    kind: 'queue_gone',
    identity: ['node', 'queue'],
    when: all(wasMissed, wentWithNode, missedDurable),
    hazard: 'HAZ-1',
    rule: citedOr('BRK-10'),
    text: ({ node, queue }) =>
      `The node that hosts ${queue} was unreachable, so ${node} had no route to the queue and dropped new messages as unroutable`,
  },
  {
    kind: 'unbound',
    identity: ['exchange', 'node', 'queue'],
    when: all(wasMissed, (message) => findDeletionReason(message) !== undefined, wasDeclaredAgain),
    hazard: 'HAZ-1',
    rule: citedOr('BRK-10'),
    text: ({ node, queue, exchange }) =>
      `${capitalise(queue)} was declared again without its binding to exchange "${exchange}", so ${node} dropped its messages as unroutable`,
  },
  {
    kind: 'transient_unroutable',
    identity: ['node', 'queue'],
    when: all(wasMissed, wentWithNode, not(missedDurable)),
    hazard: 'HAZ-1',
    rule: citedOr('BRK-10'),
    text: ({ node, queue }) =>
      `${capitalise(queue)} is not durable, so it was deleted with its node, and ${node} dropped later messages as unroutable`,
    covers: 'deletion_with_node',
  },
  {
    kind: 'queue_gone',
    identity: ['node', 'queue'],
    when: all(wasMissed, (message) => findDeletionReason(message) !== undefined),
    hazard: 'HAZ-1',
    rule: citedOr('BRK-10'),
    text: ({ node, queue }) =>
      `${missingRouteTexts.deleted(queue)}, so ${node} dropped new messages as unroutable`,
  },
  {
    kind: 'not_heard_of',
    identity: ['node'],
    when: all(wasMissed, cites('K-6')),
    hazard: 'HAZ4-3',
    rule: 'K-6',
    text: ({ node }) =>
      `${node} had not yet learned of a new queue or binding, so it dropped the messages as unroutable`,
  },
  {
    kind: 'cut_off_from_metadata',
    identity: ['node'],
    when: all(wasMissed, cites('K-32')),
    hazard: 'HAZ4-4',
    rule: 'K-32',
    text: ({ node }) =>
      `${node} missed the queues and bindings that the other nodes created in the meantime, so it dropped new messages as unroutable`,
  },
  {
    kind: 'queue_on_other_side',
    identity: ['node', 'queue'],
    when: all(wasMissed, isOnOtherSide),
    at: ({ history, decision }) => {
      const { node, queue, timeUs } = decision!;
      const home = history.queue(queue).replicas.claimants.all[0]!.node;
      return { timeUs, because: history.node(node).lastingPartitions.get(home)!.number };
    },
    hazard: 'HAZ-1',
    rule: citedOr('BRK-10'),
    text: ({ node, queue }) =>
      `${capitalise(queue)} was created on the other side of the split-brain, so ${node} did not know it and dropped its messages as unroutable`,
  },
  {
    kind: 'unbound_by_duplicate_link',
    identity: ['node', 'queue'],
    when: all(wasMissed, wasUnboundByDuplicateLink),
    hazard: 'HAZ-93',
    rule: 'BRK-54',
    text: ({ node, queue }) =>
      `The federation link's ${queue} was no longer bound, so ${node} dropped its messages as unroutable`,
  },
  {
    kind: 'unroutable',
    identity: ['exchange', 'node'],
    when: all(wasMissed, hasNeverJoined),
    hazard: 'HAZ-1',
    rule: citedOr('BRK-10'),
    text: ({ node, queue }) =>
      `${node} never joined the cluster that has ${queue}, so it dropped its messages as unroutable`,
  },
  {
    kind: 'unbound',
    identity: ['exchange', 'node', 'queue'],
    when: all(wasMissed, ({ decision }) => decision!.queue !== '' && decision!.exchange !== ''),
    hazard: 'HAZ-1',
    rule: citedOr('BRK-10'),
    text: ({ node, queue, exchange }) =>
      `${missingRouteTexts.unbound(queue, exchange)}, so ${node} dropped its messages as unroutable`,
  },
  {
    kind: 'queue_gone',
    identity: ['node', 'queue'],
    when: all(wasMissed, (message) => message.decision!.queue !== '' && lastOutage(message) !== undefined),
    at: (message) => ({ timeUs: message.decision!.timeUs, because: lastOutage(message)!.number }),
    hazard: 'HAZ-1',
    rule: citedOr('BRK-10'),
    text: ({ node, queue }) => `${node} had no route to ${queue}, so it dropped new messages as unroutable`,
  },
  {
    kind: 'unroutable',
    identity: ['exchange', 'node'],
    when: wasMissed,
    hazard: 'HAZ-1',
    rule: citedOr('BRK-10'),
    text: ({ node, exchange }) =>
      `${missingRouteTexts.unmatched(exchange)}, so ${node} dropped them as unroutable`,
  },
];
