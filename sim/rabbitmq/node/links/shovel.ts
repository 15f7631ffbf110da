/**
 * The worker of a shovel (`rabbit_shovel_worker`, `rabbit_amqp091_shovel`). It connects to its source and then to its
 * destination, sets up the queues, and moves messages (BRK-53).
 */
import type { BasicProperties, FieldTable } from '../../broker/amqp/basic-message.ts';
import type { BasicDeliver } from '../../broker/amqp/message-methods.ts';
import type { QueueDeclareOk } from '../../broker/amqp/methods.ts';
import type { ExitReason } from '../../../world/erlang/message.ts';
import { inTurn } from '../../../kernel/callbacks.ts';
import { perform, wait, type Task } from '../../../kernel/task.ts';
import { toPlainName, toDisplayName, getVhost } from '../../../world/records/resource-name.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { LinkContext } from './link-context.ts';
import { declareQueue, prependEntry, type LinkMethod, type LinkSide } from './link-methods.ts';
import { LinkWorker } from './link-worker.ts';
import type { ShovelDefinition } from './shovel-definition.ts';
import { SECOND_US } from '../../../time.ts';

const { BRK_53, V44_1 } = rulesByName;

/** Headers that record the route and the time of a shovelled message. The newest entry of the route comes first. */
const ROUTING_HEADER = 'x-shovelled';
const TIMESTAMP_HEADER = 'x-shovelled-timestamp';

/** The names of a shovel: `id` with its virtual host, `recordName` in the journal. `type` stands in its headers. */
export interface ShovelIdentity {
  readonly id: string;
  readonly recordName: string;
  readonly type: 'dynamic' | 'static';
}

export class ShovelWorker extends LinkWorker {
  private queue = '';
  /** The numbers of messages that the shovel still has to move and to publish before it deletes itself. */
  private remaining = Infinity;
  private toPublish = Infinity;

  constructor(
    home: LinkContext,
    private readonly identity: ShovelIdentity,
    private readonly definition: ShovelDefinition,
  ) {
    super(home, `shovel ${toDisplayName(identity.id)}`, {
      name: identity.recordName,
      kind: 'shovel',
      decidedBy: BRK_53,
      facts: describeShovel(identity, definition),
      ackMode: definition.ackMode,
      closesChannels: home.context.config.shovelsCloseChannelsFirst,
      flowControl: {
        heedsAlarms: home.context.config.shovelsPauseWhenBlocked,
        needsCredit: home.context.config.shovelsUseCreditFlow && definition.ackMode === 'on-publish',
      },
    });
  }

  protected begin(): void {
    perform(this.setUp());
  }

  protected override requeue(tags: readonly number[], multiple: boolean): void {
    const { config, vm } = this.home.context;
    if (!config.shovelsFailRefusedMessages) return super.requeue(tags, multiple);
    vm.markRule(V44_1);
    for (const tag of tags) this.requeueAsFailed(tag);
  }

  /** A source that closes the connection ends the shovel in order. The same from a destination is a crash (BRK-87). */
  protected override endFor(side: LinkSide, reason: string): ExitReason {
    return side === 'source' && reason.startsWith('server_initiated_close')
      ? 'normal'
      : super.endFor(side, reason);
  }

  private *setUp(): Task {
    const { source, destination } = this.definition;
    yield* wait((connected) => this.connect('source', source.uris, connected));
    yield* wait((connected) => this.connect('destination', destination.uris, connected));
    yield* wait((prepared) => this.prepareDestination(prepared));
    yield* wait((prepared) => this.prepareSource(prepared));
    yield* wait((limited) => this.limit(limited));
    this.startConsuming();
  }

  private prepareDestination(then: () => void): void {
    const { declarations, queue, queueArguments } = this.definition.destination;
    const select = (): void => this.selectConfirms(then);
    if (declarations !== null) this.declare('destination', declarations, select);
    else if (queue === null) select();
    else this.ensureQueue('destination', queue, queueArguments, select);
  }

  private declare(side: LinkSide, declarations: readonly LinkMethod[], then: () => void): void {
    // An empty name stands for the queue that the channel declared last.
    const isUnnamed = side === 'source' && this.queue === '';
    const declareOne = (method: LinkMethod, next: () => void): void =>
      this.rpc(side, method, (answer) => {
        if (isUnnamed && answer.type === 'queue.declare-ok') this.queue = answer.queue;
        next();
      });
    inTurn(declarations, declareOne, then);
  }

  private prepareSource(then: () => void): void {
    const { declarations, queue, queueArguments, prefetch, exchange, exchangeKey } = this.definition.source;
    const limit = (): void => this.limitUnacknowledged(prefetch, then);
    this.queue = queue ?? '';
    if (declarations !== null) this.declare('source', declarations, limit);
    else if (queue !== null) this.ensureQueue('source', queue, queueArguments, limit);
    else
      this.rpc('source', declareQueue('', { exclusive: true }), (answer) => {
        this.queue = (answer as QueueDeclareOk).queue;
        const binding = { queue: this.queue, exchange, routingKey: exchangeKey, arguments: {} };
        this.rpc('source', { type: 'queue.bind', ...binding }, limit);
      });
  }

  /** Sets the number of messages to move, for a shovel that deletes itself afterwards. */
  private limit(then: () => void): void {
    const { deleteAfter } = this.definition.source;
    const set = (count: number): void => {
      this.remaining = count;
      this.toPublish = count;
      if (count === 0) this.terminate('autodelete', 'autodelete');
      else then();
    };
    if (deleteAfter === 'never') then();
    else if (typeof deleteAfter === 'number') set(deleteAfter);
    else
      this.rpc('source', declareQueue(this.queue, { passive: true }), (answer) =>
        set((answer as QueueDeclareOk).messageCount),
      );
  }

  private startConsuming(): void {
    this.report(this.queue);
    const { consumerTag, consumerArguments } = this.definition.source;
    this.consume(this.queue, consumerTag, consumerArguments, () => {});
  }

  protected take(delivery: BasicDeliver): void {
    // Messages beyond the limit stay unacknowledged and return to the queue when the shovel ends.
    if (this.toPublish === 0) return;
    const { message } = delivery;
    const { exchange, exchangeKey } = this.definition.destination;
    this.toPublish -= 1;
    this.forward(delivery, {
      exchange: exchange ?? message.exchange,
      routingKey: exchangeKey ?? message.routingKey,
      properties: this.buildProperties(message.properties),
    });
  }

  protected override settled(count: number): void {
    this.remaining -= count;
    if (this.remaining <= 0) this.terminate('autodelete', 'autodelete');
  }

  private buildProperties(properties: BasicProperties): BasicProperties {
    const { addForwardHeaders, addTimestampHeader, deliveryMode } = this.definition.destination;
    if (!addForwardHeaders && !addTimestampHeader && deliveryMode === null) return properties;
    let headers = properties.headers ?? {};
    if (addForwardHeaders) headers = prependEntry(headers, ROUTING_HEADER, this.route());
    if (addTimestampHeader) headers = { ...headers, [TIMESTAMP_HEADER]: Math.floor(this.nowUs / SECOND_US) };
    const persistent = deliveryMode === null ? properties.persistent : deliveryMode === 2;
    return { ...properties, headers, persistent };
  }

  private route(): FieldTable {
    const { id, type } = this.identity;
    const { source, destination } = this.definition;
    return {
      'shovelled-by': this.home.clusterName,
      'shovel-type': type,
      'shovel-name': toPlainName(id),
      ...(type === 'dynamic' && { 'shovel-vhost': getVhost(id) }),
      'src-uri': source.uris[0]!.shown,
      'dest-uri': destination.uris[0]!.shown,
      ...(source.queue === null
        ? { 'src-exchange': source.exchange, 'src-exchange-key': source.exchangeKey }
        : { 'src-queue': source.queue }),
      ...(destination.queue !== null
        ? { 'dest-queue': destination.queue }
        : {
            ...(destination.exchange !== null && { 'dest-exchange': destination.exchange }),
            ...(destination.exchangeKey !== null && { 'dest-exchange-key': destination.exchangeKey }),
          }),
    };
  }
}

/** The facts that `shovel_status` prints about a shovel, with the tool's names for them. */
function describeShovel(
  { id, type }: ShovelIdentity,
  { source, destination }: ShovelDefinition,
): Readonly<Record<string, string>> {
  return {
    name: toPlainName(id),
    type,
    ...(type === 'dynamic' && { vhost: getVhost(id) }),
    source: source.uris[0]?.shown ?? '',
    source_protocol: 'amqp091',
    ...(source.queue === null
      ? { source_exchange: source.exchange, source_exchange_key: source.exchangeKey }
      : { source_queue: source.queue }),
    destination: destination.uris[0]?.shown ?? '',
    destination_protocol: 'amqp091',
    ...(destination.queue !== null && { destination_queue: destination.queue }),
  };
}
