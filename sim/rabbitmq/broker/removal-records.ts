/** Records of who removes messages, bindings or exchanges. Those who miss them later do not know. */
import { NO_RECORD, type RecordNumber } from '../../kernel/record-values.ts';
import type { ErlangProcess } from '../../world/erlang/erlang-process.ts';
import { bindingRemoved, exchangeLost, purgeRequested } from '../../world/records/cluster.ts';
import { cite, type CitedSettings } from '../../world/records/reasons.ts';
import { toDisplayName } from '../../world/records/resource-name.ts';
import { rabbitExchange } from './routing/exchange.ts';
import type { NodeContext } from './node-context.ts';

export function notePurgeRequest(context: NodeContext, caller: ErlangProcess, queue: string): void {
  const { simulation, why } = context.vm;
  const because = why.acts(caller) || why.ended(caller);
  simulation.journal.record(purgeRequested, { queue: context.queueId(queue), node: context.node, because });
}

/** `queue` is null for all bindings of the exchange, or for one to another exchange. */
export function noteBindingRemoval(
  context: NodeContext,
  caller: ErlangProcess,
  exchange: string,
  queue: string | null,
): void {
  const { simulation, why } = context.vm;
  const destination = queue === null ? '' : context.queueId(queue);
  simulation.journal.record(bindingRemoved, {
    exchange: toDisplayName(exchange),
    queue: destination,
    node: context.node,
    because: why.acts(caller),
  });
}

/** Called while a node boots. Transient exchanges only come back from a peer that kept running. */
export function noteLostExchanges(context: NodeContext): void {
  for (const [name, known] of context.missingTopology?.exchanges ?? [])
    if (!known.durable && context.database.read(rabbitExchange, name) === undefined)
      known.goneBy ??= recordExchangeLoss(context, name, { durable: false }, context.vm.why.now.outage);
}

/**
 * The record of why a missing exchange is gone; `NO_RECORD` if it never existed. Auto-deletion is only recorded now.
 */
export function explainMissingExchange(context: NodeContext, name: string): RecordNumber {
  const known = context.missingTopology?.exchanges.get(name);
  if (known?.autoDelete === true && known.lastBoundQueue !== undefined)
    known.goneBy ??= recordExchangeLoss(
      context,
      name,
      { auto_delete: true },
      NO_RECORD,
      known.lastBoundQueue,
    );
  return known?.goneBy ?? NO_RECORD;
}

function recordExchangeLoss(
  context: NodeContext,
  name: string,
  settings: CitedSettings,
  because: RecordNumber,
  bound?: string,
): RecordNumber {
  const { journal } = context.vm.simulation;
  const exchange = toDisplayName(name);
  const queue = bound === undefined ? '' : context.queueId(bound);
  const lost = journal.record(exchangeLost, { exchange, queue, node: context.node, because });
  return cite(journal, lost, 'exchange', exchange, settings);
}
