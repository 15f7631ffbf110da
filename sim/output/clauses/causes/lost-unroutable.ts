/** The sentences for the causes of losses of messages for which routing found no queue. */
import { capitalise } from '../../../text/phrases.ts';
import { missingRouteTexts } from '../missing-route.ts';
import type { CauseTexts } from './cause-phrases.ts';

export const unroutableTexts = {
  deleted_while_silent: ({ queue }) =>
    `The non-durable ${queue} had been deleted, because its node did not answer the check that follows each new connection between nodes`,
  deleted_by_late_removal: ({ queue }) =>
    `${capitalise(queue)} had been redeclared while a node was still trying to delete the old queue, and that node deleted the new one`,
  stale_bucket: ({ deletedExchange }) =>
    `Exchange "${deletedExchange}" was deleted while it was bound to a consistent-hash exchange. Its bucket stayed in the hash ring, so its share of the messages reached no queue`,
  deleted_in_partition: ({ queue }) =>
    `The majority deleted the non-durable ${queue} and its bindings while its node was unreachable, so new messages reached no queue`,
  namesake_deleted: ({ queue }) =>
    `${capitalise(queue)} was redeclared while a node was still cleaning up after a failed peer, and the cleanup deleted the new queue too`,
  not_imported: ({ queue }) =>
    `A definitions import stopped before it created ${queue} or its bindings, so new messages were unroutable`,
  queue_went_with_link: ({ node, queue, link }) =>
    `${capitalise(link)} lost its temporary ${queue}, so ${node} dropped new messages as unroutable`,
  queue_deleted_by_link: ({ node, queue }) =>
    `Without the federation link's ${queue}, ${node} dropped new messages as unroutable`,
  queue_expired: ({ node, queue }) =>
    `${capitalise(queue)} went unused and expired, so ${node} dropped new messages as unroutable`,
  stream_without_record: ({ node, queue }) =>
    `${capitalise(queue)} had gone down and was missing from the metadata, so ${node} dropped new messages as unroutable`,
  queue_down_unroutable: ({ node, queue }) =>
    `${capitalise(queue)} went down with its node, so ${node} dropped its messages as unroutable`,
  queue_gone: ({ node, queue }) =>
    `The node that hosts ${queue} was unreachable, so ${node} had no route to the queue and dropped new messages as unroutable`,
  unbound: ({ node, queue, exchange }) =>
    `${capitalise(queue)} was declared again without its binding to exchange "${exchange}", so ${node} dropped its messages as unroutable`,
  transient_unroutable: ({ node, queue }) =>
    `${capitalise(queue)} is not durable, so it was deleted with its node, and ${node} dropped later messages as unroutable`,
  queue_deleted: ({ node, queue }) =>
    `${missingRouteTexts.deleted(queue)}, so ${node} dropped new messages as unroutable`,
  not_heard_of: ({ node }) =>
    `${node} had not yet learned of a new queue or binding, so it dropped the messages as unroutable`,
  cut_off_from_metadata: ({ node }) =>
    `${node} missed the queues and bindings that the other nodes created in the meantime, so it dropped new messages as unroutable`,
  queue_on_other_side: ({ node, queue }) =>
    `${capitalise(queue)} was created on the other side of the split-brain, so ${node} did not know it and dropped its messages as unroutable`,
  unbound_by_duplicate_link: ({ node, queue }) =>
    `The federation link's ${queue} was no longer bound, so ${node} dropped its messages as unroutable`,
  unroutable: ({ node, queue }) =>
    `${node} never joined the cluster that has ${queue}, so it dropped its messages as unroutable`,
  binding_removed: ({ node, queue, exchange }) =>
    `${missingRouteTexts.unbound(queue, exchange)}, so ${node} dropped its messages as unroutable`,
  no_route_after_outage: ({ node, queue }) =>
    `${node} had no route to ${queue}, so it dropped new messages as unroutable`,
  no_binding_matched: ({ node, exchange }) =>
    `${missingRouteTexts.unmatched(exchange)}, so ${node} dropped them as unroutable`,
} satisfies CauseTexts;
