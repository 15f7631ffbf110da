/** Names of flows. */
import type { MessageFlowKey } from '../../analysis/result/flows.ts';
import { listFew, quote } from '../../text/phrases.ts';

/** `"order.paid" and "order.created"`. A flow without a routing key goes by its exchange. */
export function formatFlows(flows: readonly MessageFlowKey[]): string {
  const names = flows.map(({ exchange, key }) =>
    key === '' ? `the messages of exchange ${quote(exchange)}` : quote(key),
  );
  return listFew([...new Set(names)], 'routing keys');
}
