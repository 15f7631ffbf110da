/** Draws the cluster, the queues and the clients of an incident: imperfect, with light and steady traffic. */
import type { SetupDice } from '../../../bench/planted/dice.ts';
import type { IncidentData, IncidentKeys, IncidentWorkload } from './incident.ts';

export const REMOTE_NODE = 'far1';
export const ENTRY_EXCHANGE = 'events';

export class IncidentSetup {
  readonly nodes: readonly string[];
  /** The queues with consumers. The first is bound to the entry exchange, or follows a delay. */
  readonly queueNames: string[] = [];
  readonly traits = new Set<string>();
  readonly data: IncidentData;
  private readonly rabbitmq: string;
  private readonly queues: IncidentKeys[] = [];
  private readonly policies: IncidentKeys[] = [];
  private readonly consumers: IncidentWorkload[] = [];

  constructor(
    name: string,
    private readonly dice: SetupDice,
  ) {
    this.rabbitmq = dice.pick(['3.10', '3.10', '3.12', '3.13', '3.13', '3.13', '4.1', '4.2', '4.3']);
    this.nodes = Array.from({ length: dice.pick([2, 2, 3, 3, 3, 3, 3, 4, 5]) }, (_, nth) => `mq${nth + 1}`);
    const proxies = this.has('proxy', 0.1) ? [{ name: 'lb', servers: this.nodes }] : [];
    const last = this.addStages();
    const parameters = this.has('two sites', 0.06) ? [this.drawShovel(last)] : [];
    if (parameters.length === 0) this.addConsumer('shipper', last);
    const bindings = this.addEntries().map((destination) => ({ source: ENTRY_EXCHANGE, destination }));
    const sites = [
      ...this.nodes.map((node) => [node, { cluster: 'home' }]),
      [REMOTE_NODE, { cluster: 'far' }],
    ];
    this.data = {
      name,
      rabbitmq: this.rabbitmq,
      seed: dice.between(1, 99),
      nodes: parameters.length > 0 ? Object.fromEntries(sites) : this.nodes,
      cluster_partition_handling: dice.pick(['ignore', 'ignore', 'pause_minority', 'autoheal']),
      net_ticktime: dice.pick(['8s', '10s', '10s', '20s']),
      proxies,
      exchanges: [{ name: ENTRY_EXCHANGE, type: 'fanout' }],
      queues: this.queues,
      bindings,
      policies: this.policies,
      parameters,
      workloads: [{ name: 'shop', ...this.drawCount(), publish: this.drawPublishing() }, ...this.consumers],
    };
  }

  private has(trait: string, chance: number): boolean {
    const isDrawn = this.dice.chance(chance);
    if (isDrawn) this.traits.add(trait);
    return isDrawn;
  }

  /** Returns the queue of the last stage. */
  private addStages(): string {
    const { dice } = this;
    this.addQueue('orders');
    this.queueNames.push('orders');
    if (!this.has('chain', 0.15)) return 'orders';
    const intake = this.drawIntake('orders');
    const safety = dice.pick([
      {},
      { confirms: true },
      { confirms: true },
      { transaction: intake.ack === 'manual' },
    ]);
    const publish = { routing_key: 'picking', persistent: dice.chance(0.7), ...safety };
    this.consumers.push({ name: 'checker', service: { ...intake, publish } });
    this.addQueue('picking');
    this.queueNames.push('picking');
    return 'picking';
  }

  /** Returns the queues that the publisher's messages reach first. */
  private addEntries(): readonly string[] {
    const first = this.has('delay', 0.06) ? this.addDelayQueue('delayed', 'orders') : 'orders';
    if (!this.has('fan-out', 0.15)) return [first];
    this.addQueue('audit');
    this.queueNames.push('audit');
    this.addConsumer('auditor', 'audit');
    return [first, 'audit'];
  }

  private addQueue(name: string, queueArguments?: IncidentKeys): void {
    const { dice } = this;
    const kind = dice.pick([
      ...(this.rabbitmq.startsWith('3.') ? ['mirrored', 'mirrored', 'mirrored'] : ['quorum']),
      'classic',
      'quorum',
    ]);
    this.traits.add(`${kind} queue`);
    this.queues.push({
      name,
      type: kind === 'quorum' ? kind : 'classic',
      declare_on: dice.chance(0.5) ? 'mq1' : dice.pick(this.nodes),
      ...(queueArguments && { arguments: queueArguments }),
    });
    const definition = {
      ...(kind === 'mirrored' && {
        ...(dice.chance(0.8) ? { 'ha-mode': 'all' } : { 'ha-mode': 'exactly', 'ha-params': 2 }),
        'ha-sync-mode': dice.pick(['manual', 'automatic']),
      }),
      ...(this.has('limit', 0.08) && dice.pick([{ 'max-length': 10 }, { 'message-ttl': 8000 }])),
    };
    if (Object.keys(definition).length > 0) this.policies.push({ name, pattern: `^${name}$`, definition });
  }

  private addDelayQueue(name: string, target: string): string {
    this.addQueue(name, {
      'x-message-ttl': this.dice.pick([1000, 4000]),
      'x-dead-letter-exchange': '',
      'x-dead-letter-routing-key': target,
    });
    return name;
  }

  private addConsumer(name: string, queue: string): void {
    this.consumers.push({ name, ...this.drawCount(), consume: this.drawIntake(queue) });
  }

  private drawCount(): Pick<IncidentWorkload, 'count'> {
    return this.has('instances', 0.12) ? { count: 2 } : {};
  }

  private drawShovel(source: string): IncidentKeys {
    this.queues.push({ name: 'arrivals', cluster: 'far' });
    this.consumers.push({ name: 'shipper', consume: { queue: 'arrivals', via: REMOTE_NODE, prefetch: 20 } });
    const value = {
      'src-uri': 'amqp://',
      'src-queue': source,
      'dest-uri': `amqp://${REMOTE_NODE}?heartbeat=5`,
      'dest-queue': 'arrivals',
      'ack-mode': this.dice.pick(['on-confirm', 'on-confirm', 'on-publish', 'no-ack']),
    };
    return { component: 'shovel', name: 'to-far', value };
  }

  private drawConnection(): IncidentKeys {
    const { dice, nodes } = this;
    const via = dice.chance(0.3) ? dice.pick(nodes) : dice.shuffle([...nodes]);
    return { via: this.traits.has('proxy') ? 'lb' : via, ...(dice.chance(0.6) && { heartbeat: '10s' }) };
  }

  private drawPublishing(): IncidentKeys {
    const { dice } = this;
    const confirms = dice.chance(0.85);
    const isDirect = !['fan-out', 'delay'].some((trait) => this.traits.has(trait)) && dice.chance(0.4);
    const declares = this.queues[0]!['type'] === 'classic' && dice.chance(0.3);
    return {
      ...(isDirect
        ? { routing_key: 'orders', ...(declares && { declare: { durable: true } }) }
        : { exchange: ENTRY_EXCHANGE }),
      ...this.drawConnection(),
      rate: `${dice.pick([1, 1, 2])}/s`,
      stop: '60s',
      confirms,
      ...(dice.chance(0.15) && { persistent: false }),
      ...(dice.chance(0.15) && { mandatory: true }),
      ...(confirms && dice.pick([{}, {}, {}, { republish_unconfirmed: true }, { buffer: 'outbox' }])),
    };
  }

  /** Every consumer can keep up with the traffic. */
  private drawIntake(queue: string): IncidentKeys & { readonly ack: string } {
    const { dice } = this;
    const ack = dice.chance(0.8) ? 'manual' : dice.pick(['early', 'auto']);
    return {
      queue,
      ...this.drawConnection(),
      ack,
      prefetch: 20,
      ...(dice.chance(0.7) ? { processing_time: '50ms' } : { processing_time: '2s', concurrency: 20 }),
      ...(ack === 'manual' && this.has('retries', 0.08) && this.drawRetries(queue)),
    };
  }

  private drawRetries(queue: string): IncidentKeys {
    if (this.dice.chance(0.3)) return { fail: '10%', requeue: true };
    this.addQueue(`${queue}-failed`);
    const retry = { attempts: 2, mode: 'delay_queue', queue: this.addDelayQueue(`${queue}-retry`, queue) };
    return { fail: '10%', retry, error_queue: `${queue}-failed` };
  }
}
