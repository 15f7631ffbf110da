/**
 * The link of a federated exchange (`rabbit_federation_exchange_link`, BRK-54). The link has its own queue upstream,
 * where messages wait while the link is down. An internal exchange upstream feeds this queue and has the same bindings
 * as the federated exchange here. The link publishes all messages from the queue to the exchange here. Bindings that
 * are made here are also made upstream, and passed on to further clusters as far as the hops allow.
 *
 * Left out: the check of the internal exchange every 90 seconds.
 */
import { formatUpstreamQueue } from '../../../world/records/resource-name.ts';
import type { FieldTable } from '../../broker/amqp/basic-message.ts';
import type { BasicDeliver } from '../../broker/amqp/message-methods.ts';
import { toBindingKey, rabbitRoute, type BindingRecord } from '../../broker/routing/binding.ts';
import { rabbitExchange, type ExchangeRecord } from '../../broker/routing/exchange.ts';
import {
  alreadySeen,
  DOWNSTREAM_NAME,
  DOWNSTREAM_VHOST,
  MAX_HOPS,
  RECEIVED_FROM,
  selectTables,
} from '../../broker/routing/federation-upstream.ts';
import type { ExitReason, Message } from '../../../world/erlang/message.ts';
import { perform, wait, type Task } from '../../../kernel/task.ts';
import { defineTable } from '../../metadata/database.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { FederationLink } from './federation-link.ts';
import type { LinkContext } from './link-context.ts';
import { declareQueue, prependEntry, type LinkMethod, type LinkSide } from './link-methods.ts';
import type { FederationNews } from './link-worker.ts';
import type { Upstream } from './upstream.ts';

const { BRK_54, BRK_58, BRK_97, BRK_99 } = rulesByName;

/** The argument of a binding that lists the clusters for which the binding was made. */
const BOUND_FROM = 'x-bound-from';
const INTERNAL: FieldTable = { 'x-internal-purpose': 'federation' };

const BINDINGS_CHANGED: Message<'bindings_changed'> = { type: 'bindings_changed' };

/** The suffix of the internal exchange upstream (`rabbit_federation_db`). Links take the two suffixes in turn. */
const activeSuffixes = defineTable<'A' | 'B'>('rabbit_exchange_scratch', 'disc');

/** A binding upstream. */
type UpstreamBinding = Pick<BindingRecord, 'routingKey' | 'arguments'>;

export class ExchangeLink extends FederationLink {
  private readonly queue: string;
  /** Bindings that this link has made upstream, by their key and arguments here. */
  private readonly bound = new Map<string, UpstreamBinding>();
  private internalExchange = '';
  private isBinding = false;
  private isSetUp = false;
  private readonly hearNoMore: () => void;

  constructor(
    home: LinkContext,
    recordName: string,
    upstream: Upstream,
    private readonly exchange: string,
  ) {
    super(home, recordName, upstream, 'exchange', exchange, BRK_54);
    this.queue = formatUpstreamQueue(this.upstreamName, `${home.clusterName}${this.ownPart()}`);
    this.hearNoMore = home.context.database.subscribe(rabbitRoute, () => this.deliver(BINDINGS_CHANGED));
  }

  /** The part of the upstream names that distinguishes this link from others to the same upstream exchange. */
  private ownPart(): string {
    if (this.upstream.uris[0]?.vhost !== this.vhost) return `:${this.vhost}:${this.plainName}`;
    return this.upstreamName === this.plainName ? '' : `:${this.plainName}`;
  }

  // --- setting up -------------------------------------------------------------------------------------------

  protected begin(): void {
    perform(this.setUp());
  }

  private *setUp(): Task {
    yield* wait((connected) => this.connectBoth(connected));
    const record = this.home.context.database.read(rabbitExchange, this.exchange);
    if (record === undefined) return this.terminate('gone', 'gone');
    yield* this.prepareQueue();
    yield* this.prepareExchanges(record);
  }

  private *prepareQueue(): Task {
    const { clusterName, context } = this.home;
    if (clusterName === `rabbit@${context.node}`) context.vm.markRule(BRK_58);
    const { expiresMs, messageTtlMs, queueType, prefetch, consumerTag } = this.upstream;
    const args = {
      ...(expiresMs !== null && { 'x-expires': expiresMs }),
      ...(messageTtlMs !== null && { 'x-message-ttl': messageTtlMs }),
      ...(context.config.upstreamsHaveQueueType && { 'x-queue-type': queueType }),
      ...INTERNAL,
    };
    yield* this.askUpstream(declareQueue(this.queue, { durable: true, arguments: args }));
    yield* wait((limited) => this.limitUnacknowledged(prefetch, limited));
    this.report(this.queue);
    yield* wait((consuming) => this.consume(this.queue, consumerTag, {}, consuming));
  }

  /** Sends a method upstream, and waits for the answer. */
  private *askUpstream(method: LinkMethod): Task {
    yield* wait((answered) => this.rpc('source', method, () => answered()));
  }

  /**
   * Declares the exchange upstream, if it does not exist, and a new internal exchange beside it. The new one gets the
   * name that the previous link did not use. So the bindings of the old internal exchange stay valid until the new ones
   * are made.
   */
  private *prepareExchanges(record: ExchangeRecord): Task {
    const { database } = this.home.context;
    const { type, durable, autoDelete, internal } = record;
    const former = database.read(activeSuffixes, this.options.name) ?? 'A';
    const suffix = former === 'A' ? 'B' : 'A';
    this.internalExchange = `${this.queue} ${suffix}`;
    const upstream = {
      type: 'exchange.declare',
      exchange: this.upstreamName,
      exchangeType: type,
      passive: false,
      durable,
      autoDelete,
      internal,
      arguments: record.arguments,
    } as const;
    yield* wait((declared) => this.ensureUpstream(upstream, declared));
    yield* this.declareInternal();
    yield* wait((written) =>
      database.transaction(
        this,
        { locks: [`${activeSuffixes.name}/${this.options.name}`] },
        (transaction) => transaction.write(activeSuffixes, this.options.name, suffix),
        written,
      ),
    );
    yield* wait((bound) => this.bindAnew(bound));
    yield* this.askUpstream(toDeleteMethod(`${this.queue} ${former}`));
    this.isSetUp = true;
    // Adds the bindings that were made here meanwhile.
    this.bindAnew(() => {});
  }

  /** Declares the internal exchange anew and binds the queue to it. */
  private *declareInternal(): Task {
    const exchange = this.internalExchange;
    const declaration: LinkMethod = {
      type: 'exchange.declare',
      exchange,
      exchangeType: 'x-federation-upstream',
      passive: false,
      durable: true,
      autoDelete: true,
      internal: true,
      arguments: {
        [MAX_HOPS]: this.upstream.maxHops,
        [DOWNSTREAM_NAME]: this.home.clusterName,
        [DOWNSTREAM_VHOST]: this.vhost,
        ...INTERNAL,
      },
    };
    const bind: LinkMethod = {
      type: 'queue.bind',
      queue: this.queue,
      exchange,
      routingKey: '',
      arguments: {},
    };
    yield* this.askUpstream(toDeleteMethod(exchange));
    yield* this.askUpstream(declaration);
    yield* this.askUpstream(bind);
  }

  // --- bindings ---------------------------------------------------------------------------------------------

  protected override handleOther(message: FederationNews): void {
    if (message.type === BINDINGS_CHANGED.type && this.isSetUp && !this.isBinding) this.bindAnew(() => {});
  }

  /** Makes the bindings upstream equal to the bindings here, one after the other. */
  private bindAnew(done: () => void): void {
    const wanted = this.wantedBindings();
    this.isBinding = true;
    for (const [key, binding] of wanted) {
      if (this.bound.has(key)) continue;
      this.bound.set(key, binding);
      return this.changeBinding('exchange.bind', binding, () => this.bindAnew(done));
    }
    for (const [key, binding] of this.bound) {
      if (wanted.has(key)) continue;
      this.bound.delete(key);
      return this.changeBinding('exchange.unbind', binding, () => this.bindAnew(done));
    }
    this.isBinding = false;
    done();
  }

  private changeBinding(
    type: 'exchange.bind' | 'exchange.unbind',
    binding: UpstreamBinding,
    then: () => void,
  ): void {
    const ends = { source: this.upstreamName, destination: this.internalExchange };
    this.rpc('source', { type, ...ends, ...binding }, then);
  }

  /** The bindings that must exist upstream, by routing key and arguments. Their destination does not matter. */
  private wantedBindings(): Map<string, UpstreamBinding> {
    const wanted = new Map<string, UpstreamBinding>();
    for (const [, binding] of this.home.context.database.entries(rabbitRoute)) {
      if (binding.source !== this.exchange) continue;
      const args = this.argumentsUpstream(binding);
      if (args === null) continue;
      const key = toBindingKey({ ...binding, destination: '', destinationKind: 'queue' });
      wanted.set(key, { routingKey: binding.routingKey, arguments: args });
    }
    return wanted;
  }

  /** The arguments for a binding upstream, with this cluster added. Null: the binding must not go any further. */
  private argumentsUpstream({ arguments: args }: BindingRecord): FieldTable | null {
    const hops = this.hopsLeft(selectTables(args[BOUND_FROM]));
    if (hops <= 0) return null;
    const suffix = this.internalExchange.slice(-1);
    return prependEntry(args, BOUND_FROM, {
      'cluster-name': this.home.clusterName,
      vhost: this.vhost,
      exchange: `${this.vhost}:${this.plainName} ${suffix}`,
      hops,
    });
  }

  /** The number of links over which a binding may still go, after it came this way, the latest link first. */
  private hopsLeft(way: readonly FieldTable[]): number {
    const [latest] = way;
    const { maxHops } = this.upstream;
    if (latest === undefined) return maxHops;
    if (alreadySeen(way, this.upstreamCluster, this.sourceVhost)) return 0;
    const { hops: left } = latest;
    return Math.min((typeof left === 'number' ? left : 1) - 1, maxHops);
  }

  private get upstreamCluster(): string {
    return this.home.getClusterName(this.sourceHost);
  }

  // --- messages ---------------------------------------------------------------------------------------------

  /** Forwards a message to the exchange here. A backlog can have messages that exceed a lowered limit of hops. */
  protected take(delivery: BasicDeliver): void {
    const { message, redelivered } = delivery;
    const { headers = {} } = message.properties;
    if (selectTables(headers[RECEIVED_FROM]).length >= this.upstream.maxHops)
      return this.discard(delivery, BRK_97);
    const entry = {
      uri: this.sourceUri,
      exchange: this.plainName,
      redelivered,
      'cluster-name': this.upstreamCluster,
      vhost: this.sourceVhost,
    };
    this.forward(delivery, {
      exchange: this.plainName,
      routingKey: message.routingKey,
      properties: { ...message.properties, headers: prependEntry(headers, RECEIVED_FROM, entry) },
    });
  }

  // --- the end ----------------------------------------------------------------------------------------------

  /** A running link whose upstream channel is closed restarts in order, and so cleans up (BRK-99). */
  protected override endAfterRefusal(side: LinkSide): ExitReason {
    if (side !== 'source' || !this.isSetUp) return 'crash';
    this.vm.markRule(BRK_99);
    return 'restart';
  }

  /** Deletes the queue upstream with its messages at an orderly end, unless the upstream's settings keep the queue. */
  protected override cleanUp(reason: ExitReason, then: () => void): void {
    const { keepsQueue } = this.upstream;
    if (keepsQueue || this.internalExchange === '' || !['shutdown', 'restart', 'gone'].includes(reason))
      return then();
    const { queue, internalExchange } = this;
    const because = this.recordCleanUp({ 'resource-cleanup-mode': 'default' });
    this.rpc('source', { type: 'queue.delete', queue, ifUnused: false, ifEmpty: false, because }, () =>
      this.rpc('source', toDeleteMethod(internalExchange), then),
    );
  }

  /** Ends the subscription to the bindings. The next link makes its own subscription. */
  protected override onExit(): void {
    this.hearNoMore();
  }
}

function toDeleteMethod(exchange: string): LinkMethod {
  return { type: 'exchange.delete', exchange, ifUnused: false };
}
