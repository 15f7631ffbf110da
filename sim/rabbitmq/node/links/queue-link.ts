/**
 * The link of a federated queue (`rabbit_federation_queue_link`, BRK-55). It consumes from the queue upstream while the
 * queue here is empty and has a consumer that could take more messages. Consumers upstream have priority over the link.
 * The link publishes the messages to the queue here.
 */
import type { FieldTable } from '../../broker/amqp/basic-message.ts';
import type { BasicDeliver } from '../../broker/amqp/message-methods.ts';
import { RECEIVED_FROM, selectTables } from '../../broker/routing/federation-upstream.ts';
import { rabbitQueue } from '../../broker/queue-record.ts';
import { assumePid, type Message, type Pid } from '../../../world/erlang/message.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { FederationLink } from './federation-link.ts';
import type { LinkContext } from './link-context.ts';
import { declareQueue, prependEntry } from './link-methods.ts';
import type { FederationNews } from './link-worker.ts';
import type { Upstream } from './upstream.ts';

const { BRK_55 } = rulesByName;

/** Consumer arguments with a low priority: the upstream queue serves its other consumers first. */
const BEHIND_ALL: FieldTable = { 'x-priority': -1 };
const NOTIFY: Message<'notify_decorators'> = { type: 'notify_decorators' };

/** Message from a queue's leader to the links of the queue. `run` is true if the queue here has an idle consumer. */
export interface ConsumerState extends Message {
  readonly type: 'consumer_state';
  readonly queue: string;
  readonly run: boolean;
}

export class QueueLink extends FederationLink {
  private wanted = false;
  private consuming = false;

  constructor(
    home: LinkContext,
    recordName: string,
    upstream: Upstream,
    readonly queue: string,
  ) {
    super(home, recordName, upstream, 'queue', queue, BRK_55);
  }

  protected begin(): void {
    const record = this.home.context.database.read(rabbitQueue, this.queue);
    if (record === undefined) return this.terminate('gone', 'gone');
    // Asks the leader for the state of its consumers. Only classic and quorum queues are federated.
    if (record.pid !== null) this.send(assumePid<Pid<typeof NOTIFY>>(record.pid), NOTIFY);
    const { durable, autoDelete, arguments: args } = record;
    const declaration = declareQueue(this.upstreamName, { durable, autoDelete, arguments: args });
    const ready = (): void => {
      this.report(this.upstreamName);
      this.obey();
    };
    this.connectBoth(() =>
      this.ensureUpstream(declaration, () => this.limitUnacknowledged(this.upstream.prefetch, ready)),
    );
  }

  protected override handleOther(message: FederationNews): void {
    if (message.type !== 'consumer_state') return;
    this.wanted = message.run;
    this.obey();
  }

  private obey(): void {
    if (!this.isRunning || this.wanted === this.consuming) return;
    this.vm.markRule(BRK_55);
    this.consuming = this.wanted;
    const { consumerTag } = this.upstream;
    if (this.wanted) this.consume(this.upstreamName, consumerTag, BEHIND_ALL, () => {});
    else this.notifySource({ type: 'basic.cancel', consumerTag });
  }

  protected take(delivery: BasicDeliver): void {
    const { message, redelivered } = delivery;
    // A `CC` header would route the message to further queues here.
    const { CC: copies, ...headers } = message.properties.headers ?? {};
    const where = { uri: this.sourceUri, queue: this.plainName };
    const been = selectTables(headers[RECEIVED_FROM]);
    const isSame = (entry: FieldTable): boolean =>
      entry['uri'] === where.uri && entry['queue'] === where.queue;
    const count = been.find(isSame)?.['visit-count'];
    const visits = (typeof count === 'number' ? count : 0) + 1;
    const original = {
      'x-original-exchange': message.exchange,
      'x-original-routing-key': message.routingKey,
    };
    const kept = {
      ...headers,
      ...(copies !== undefined && { 'x-original-cc': copies }),
      ...(been.length === 0 ? original : { [RECEIVED_FROM]: been.filter((entry) => !isSame(entry)) }),
    };
    const entry = { ...where, redelivered, 'visit-count': visits };
    this.forward(delivery, {
      exchange: '',
      routingKey: this.plainName,
      properties: { ...message.properties, headers: prependEntry(kept, RECEIVED_FROM, entry) },
    });
  }
}
