/** Says why messages found no queue, in the same words for publishes, dead letters and replies. */
import type { History } from '../../analysis/facts/cluster/history.ts';
import type { LoggedRecord } from '../../analysis/facts/cluster/record-log.ts';
import { nameQueue } from '../words/names.ts';
import { capitalise, formatNounWithNames } from '../../text/phrases.ts';
import {
  findMissingRouteOfLetters,
  type RouteFailure,
} from '../../analysis/causes/evidence/missing-route.ts';

/** `queue` is a noun phrase. `exchange` is empty for the default one. `keys` are empty if they are not known. */
export const missingRouteTexts = {
  deleted: (queue: string) => `${capitalise(queue)} no longer existed`,
  unavailable: (queue: string) => `${capitalise(queue)} was unavailable`,
  unbound: (queue: string, exchange: string) =>
    `${capitalise(queue)} was no longer bound to exchange "${exchange}"`,
  unmatched: (exchange: string, keys: readonly string[] = []) => {
    const known = keys.length === 0 ? null : formatNounWithNames('routing key', keys);
    return exchange === ''
      ? `No queue named after ${known ?? 'the routing key'} existed when these messages arrived`
      : `No binding of exchange "${exchange}" matched ${known ?? 'these messages'}`;
  },
};

/** `name` is how the sentence calls the queue. */
export function formatMissingRoute(
  { kind, exchange, keys, queue }: RouteFailure,
  name = nameQueue(queue.name, queue.type),
): string {
  return kind === 'unmatched'
    ? missingRouteTexts.unmatched(exchange, keys)
    : missingRouteTexts[kind](name, exchange);
}

export function describeUnroutedLetters(history: History, records: readonly LoggedRecord[]): string {
  return formatMissingRoute(findMissingRouteOfLetters(history, records));
}
