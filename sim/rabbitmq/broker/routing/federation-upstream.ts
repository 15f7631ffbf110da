/**
 * The messages that a federation link may carry (BRK-54). Every link adds itself to a header of the message. A message
 * stays where it is if it has crossed the largest allowed number of links, or has already been in the cluster to which
 * the link leads. Exchanges of the type `x-federation-upstream` decide this in the upstream cluster, so that such
 * messages never wait for the link.
 */
import { isTable, type FieldTable, type FieldValue } from '../amqp/basic-message.ts';
import { DEFAULT_VHOST } from '../../../world/records/resource-name.ts';
import type { ExchangeRecord } from './exchange.ts';

/** The header with the links that a message has crossed: one table for each link, the latest first. */
export const RECEIVED_FROM = 'x-received-from';
/** The arguments of the exchange that a link declares upstream. */
export const MAX_HOPS = 'x-max-hops';
export const DOWNSTREAM_NAME = 'x-downstream-name';
export const DOWNSTREAM_VHOST = 'x-downstream-vhost';

/** The tables in a list. Values that are not tables are ignored. */
export function selectTables(list: FieldValue | undefined): readonly FieldTable[] {
  return Array.isArray(list) ? (list as readonly FieldValue[]).filter(isTable) : [];
}

/** Returns whether a link has brought this message. */
export function hasTravelled(headers: FieldTable): boolean {
  return headers[RECEIVED_FROM] !== undefined;
}

export function alreadySeen(been: readonly FieldTable[], cluster: FieldValue, vhost: FieldValue): boolean {
  return been.some((entry) => entry['cluster-name'] === cluster && entry['vhost'] === vhost);
}

/** Returns whether a message may leave through this exchange, by the limits in the arguments from the link. */
export function mayLeave({ arguments: args }: ExchangeRecord, headers: FieldTable): boolean {
  const been = selectTables(headers[RECEIVED_FROM]);
  if (been.length === 0) return true;
  const { [MAX_HOPS]: maxHops = 1, [DOWNSTREAM_NAME]: cluster = '', [DOWNSTREAM_VHOST]: vhost } = args;
  return been.length < Number(maxHops) && !alreadySeen(been, cluster, vhost ?? DEFAULT_VHOST);
}
