/** Records the publishes of one process that found no queue, with the reason and the queue that they missed. */
import { rulesByName, type Rule } from '../../../catalog/rules/registry.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import { metadataOutOfReach, staleBucketHit } from '../../../world/records/cluster.ts';
import { unroutable } from '../../../world/records/messages.ts';
import type { QueueId } from '../../../world/records/names.ts';
import { formatDisplayName, toDisplayName, toResourceName } from '../../../world/records/resource-name.ts';
import type { BasicMessage } from '../amqp/basic-message.ts';
import type { BrokerNode } from '../broker-node.ts';
import type { NodeContext } from '../node-context.ts';
import type { Route } from './router.ts';

const { K_6, K_32, B4_18, DM_3 } = rulesByName;

export class UnroutableRecords {
  /** The latest separation from newer metadata that was recorded. */
  private readonly cutOff = { because: NO_RECORD };

  constructor(private readonly node: BrokerNode) {}

  /** `usual` is the protocol's rule for a message without a route. A delayed message only seems to have none. */
  record(vhost: string, route: Route, message: BasicMessage, usual: Rule): void {
    const { context, nodeId } = this.node;
    if (route.isDelayed === true) return context.vm.markRule(DM_3);
    // These rules are about routes that still exist.
    const hiddenBy = this.ruleOfStaleBucket(route) ?? this.ruleOfOldMetadata(vhost, message);
    const rule = hiddenBy ?? usual;
    context.vm.markRule(rule);
    context.vm.simulation.journal.record(unroutable, {
      message,
      node: nodeId,
      rule,
      queue: findMissedQueue(context, toResourceName(vhost, message.exchange), message, hiddenBy === null),
      exchange: message.exchange === '' ? '' : formatDisplayName(vhost, message.exchange),
    });
  }

  /** Records the deleted exchange to which a hash ring led, and returns the rule for that. Null: there is none. */
  private ruleOfStaleBucket({ deletedExchange }: Route): Rule | null {
    if (deletedExchange === undefined) return null;
    const { node } = this;
    const { vm } = node.context;
    vm.simulation.journal.record(staleBucketHit, {
      node: node.nodeId,
      exchange: toDisplayName(deletedExchange),
    });
    return B4_18;
  }

  /** The rule by which a message found no queue that another node knows: the metadata here is behind. Or null. */
  private ruleOfOldMetadata(vhost: string, { exchange, routingKey, properties }: BasicMessage): Rule | null {
    const { context } = this.node;
    const resource = toResourceName(vhost, exchange);
    const newer = context.router.knownElsewhere(resource, routingKey, properties.headers);
    if (newer?.isCutOff !== true) return newer && K_6;
    this.noteCutOff(newer.because);
    return K_32;
  }

  /** Records that this node cannot reach newer metadata, once for each reason. */
  private noteCutOff(because: RecordNumber): void {
    if (because === this.cutOff.because) return;
    this.cutOff.because = because;
    const { node } = this;
    node.context.vm.simulation.journal.record(metadataOutOfReach, { node: node.nodeId, because });
  }
}

/**
 * The queue that a publish or a dead letter has missed, as its record stores it. `exchange` is a resource name.
 * `isGone` is false if the route exists, and only this node does not see it.
 */
export function findMissedQueue(
  context: NodeContext,
  exchange: string,
  { routingKey, properties: { headers } }: BasicMessage,
  isGone = true,
): QueueId {
  const missing = context.missingTopology;
  const queue =
    missing?.formerRoutes.findTaken(exchange, routingKey, headers) ??
    missing?.queueFor(exchange, routingKey) ??
    (isGone ? missing?.formerRoutes.findBound(exchange, routingKey, headers) : null);
  return queue ? context.queueId(queue) : context.intern('');
}
