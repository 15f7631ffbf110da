/** Finds out why messages found no queue. */
import { deadLetterHeld } from '../../../world/records/messages.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { LoggedRecord } from '../../facts/cluster/record-log.ts';
import type { QueueWithType } from './queue-with-type.ts';

export interface MissedRoute {
  readonly exchange: string;
  readonly keys: readonly string[];
  /** The queue that the messages have missed; empty if none is known. */
  readonly queue: string;
  /** The record that took the route away, from `MissingRoutes`. */
  readonly loss: LoggedRecord | undefined;
  readonly timeUs: number;
}

export interface RouteFailure extends Pick<MissedRoute, 'exchange' | 'keys'> {
  readonly kind: 'unmatched' | 'unbound' | 'deleted' | 'unavailable';
  readonly queue: QueueWithType;
}

export function findMissingRoute(history: History, missed: MissedRoute): RouteFailure {
  const { exchange, keys, queue: name } = missed;
  return { kind: classify(history, missed), exchange, keys, queue: { name, type: history.queue(name).type } };
}

function classify(history: History, { exchange, queue, loss, timeUs }: MissedRoute): RouteFailure['kind'] {
  const gone = history.at(loss?.number);
  const queueHistory = history.queue(queue);
  const { claimants } = queueHistory.replicas;
  if (!claimants.all.some(({ fromUs }) => fromUs <= timeUs)) return 'unmatched';
  const isGone =
    gone?.kind === 'queue_gone' &&
    !claimants.all.some(({ fromUs }) => fromUs > gone.timeUs && fromUs <= timeUs);
  if (!isGone && exchange !== '') return 'unbound';
  // The process of a queue ends a moment before its deletion is recorded.
  const isDeleted =
    queueHistory.findDeletion(timeUs) === gone ||
    queueHistory.findDeletionAt(gone?.timeUs ?? timeUs) !== undefined;
  return isDeleted ? 'deleted' : 'unavailable';
}

/**
 * Finds the missing route of unroutable dead letters. It describes the first record, with the routing keys of all
 * similar ones.
 */
export function findMissingRouteOfLetters(history: History, records: readonly LoggedRecord[]): RouteFailure {
  const all = records.map((record) => history.records.read(record, deadLetterHeld));
  const { exchange, queue } = all[0]!;
  const keys = all.filter((each) => each.exchange === exchange && each.queue === queue).map(({ key }) => key);
  const { causes, timeUs } = records[0]!;
  return findMissingRoute(history, { exchange, keys: [...new Set(keys)], queue, loss: causes[0], timeUs });
}
