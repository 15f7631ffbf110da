/** Makes a binding of what code states about it. */
import type { AppBinding } from '../application-facts.ts';

/** As a string, or as a library's constant, such as `ExchangeType.Topic` or `amqp.ExchangeTopic`. */
const ROUTES_BY_KEY = /^(?:.*exchange(?:types?\.)?)?(direct|fanout|topic)\}?$/i;

/** Empty if a part that decides the routing is unknown. */
export function createBinding(
  exchange: string | undefined,
  writtenType: string | undefined,
  key: string | undefined,
): readonly AppBinding[] {
  const type = ROUTES_BY_KEY.exec(writtenType ?? '')?.[1]?.toLowerCase();
  if (!exchange || type === undefined || (key === undefined && type !== 'fanout')) return [];
  return [{ exchange, type, key: key ?? '' }];
}
