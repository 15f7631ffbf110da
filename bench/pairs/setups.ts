/**
 * Builds a sound setup with given features. Orders go from publisher `shop`, through federation and a shovel, to queue
 * `work` and its `worker`. In a chain, that is a service whose outputs go to consumer `archive`.
 */
import type { SetupDice } from '../planted/dice.ts';
import {
  ATTEMPTS,
  createPublisher,
  createReceiver,
  createWorker,
  EXCHANGE,
  hasDeadQueue,
  isMqtt,
  type SetupKeys,
} from './clients.ts';
import { type Features, isSince } from './features.ts';

type WorkloadKind = 'publish' | 'consume' | 'service' | 'rpc';

/** A scenario as its file has it. */
export interface PairSetup extends SetupKeys {
  nodes: SetupKeys;
  readonly queues: (SetupKeys & { name: string })[];
  readonly bindings: SetupKeys[];
  readonly policies: (SetupKeys & { name: string; definition: SetupKeys })[];
  readonly parameters: (SetupKeys & { name: string; value: SetupKeys })[];
  readonly proxies: { name: string; servers: readonly string[]; options: readonly string[] }[];
  readonly workloads: ({ name: string } & Partial<Record<WorkloadKind, SetupKeys>>)[];
}

const CORE = ['core-0', 'core-1', 'core-2'];
const EDGE = ['edge-0', 'edge-1', 'edge-2'];
const WORKERS = ['worker-0', 'worker-1', 'worker-2'];
const ZONES = ['a', 'b', 'c'];
const MIRRORS = { 'ha-mode': 'all', 'ha-sync-mode': 'automatic' };
export const TRAFFIC = { rate: '1/s', start: '3s', stop: '30s' };

export function buildSoundSetup(name: string, features: Features, dice: SetupDice): PairSetup {
  return new SetupBuilder(name, features, dice).setup;
}

/** An isolated node starts its own link of a federated exchange, which publishes on a new channel. */
function listAcceptedLosses({ federation, queue }: Features): readonly string[] {
  if (federation !== 'exchange') return [];
  return ['duplicate_federation_link', ...(queue === 'mirrored' ? ['mirror_confirms_before_pause'] : [])];
}

/** None of them loses a message under the faults of `survives`. */
function listAcceptedRisks({ federation }: Features): readonly SetupKeys[] {
  const risk = [
    'budget',
    'stream_without_retention:work',
    'unlimited_prefetch:archive',
    'unconfirmed_copies:worker',
  ];
  // The policy of a federated queue also applies upstream, where there is no dead-letter queue.
  return [
    { risk },
    ...(federation === 'queue' ? [{ ineffective_setting: 'dead_letters_lead_nowhere:work' }] : []),
  ];
}

class SetupBuilder {
  readonly setup: PairSetup;
  /** The publisher has a cluster of its own. */
  private readonly hasEdge: boolean;

  constructor(
    name: string,
    private readonly features: Features,
    private readonly dice: SetupDice,
  ) {
    this.hasEdge = features.shovel || features.federation !== 'none';
    this.setup = {
      name,
      description: Object.entries(features)
        .map(([key, value]) => `${key}=${value}`)
        .join(' '),
      rabbitmq: features.release,
      seed: dice.between(1, 9_999),
      ...this.createClusters(),
      ...(!isSince(features, '4.2') && { cluster_partition_handling: 'pause_minority' }),
      ...(isMqtt(features) && { config: { 'mqtt.durable_queue_type': 'quorum' } }),
      proxies: this.listProxies().map((proxy, nth) => ({
        name: proxy,
        // A single proxy stands for a managed load balancer, which outlives any zone.
        ...(features.haproxy === 'pair' && this.placeInZone(nth)),
        servers: CORE,
        options: ['timeout connect 5s', 'option redispatch'],
      })),
      links: (this.hasEdge ? EDGE : []).flatMap((edge) =>
        [...CORE, ...this.listProxies()].map((host) => ({
          between: [edge, host],
          latency: '40ms',
        })),
      ),
      queues: [],
      bindings: [],
      policies: [],
      parameters: [],
      workloads: [],
      expect: {
        survives: [
          'any_node',
          ...(features.zones ? ['any_zone'] : []),
          ...(features.haproxy === 'pair' ? ['any_proxy'] : []),
        ],
        accept: [
          'mnesia_split_brain',
          'stalled_quorum_consumer',
          'stalled_stream_client',
          ...listAcceptedLosses(features),
          ...listAcceptedRisks(features),
        ],
        // A handler does nothing else between its attempts, even without a fault.
        ...(features.retry === 'in_process' && { outage: 'any' }),
      },
    };
    this.addQueue('work', features.queue);
    this.addFailureRoutes();
    this.addIntake();
    this.addWorker();
    if (features.rpc) this.addCalls();
  }

  private createClusters(): Pick<PairSetup, 'nodes'> {
    const { hasEdge, features } = this;
    const place = (hosts: readonly string[], keys: SetupKeys = {}): SetupKeys =>
      Object.fromEntries(hosts.map((host, nth) => [host, { ...keys, ...this.placeInZone(nth) }]));
    if (features.kubernetes)
      return {
        nodes: {
          kind: 'StatefulSet',
          name: 'core',
          operator: '2.21',
          ...(features.zones && { machines: place(WORKERS) }),
        },
        ...(hasEdge && { other_clusters: { edge: place(EDGE) } }),
      };
    if (!hasEdge) return { nodes: place(CORE) };
    return { nodes: { ...place(CORE, { cluster: 'core' }), ...place(EDGE, { cluster: 'edge' }) } };
  }

  private placeInZone(nth: number): { zone?: string } {
    return this.features.zones ? { zone: ZONES[nth]! } : {};
  }

  private listProxies(): string[] {
    const { haproxy } = this.features;
    return haproxy ? ['lb', ...(haproxy === 'pair' ? ['lb-2'] : [])] : [];
  }

  private listCoreHosts(): readonly string[] {
    if (this.features.haproxy) return this.dice.shuffle(this.listProxies());
    return this.features.kubernetes ? ['core'] : this.dice.shuffle([...CORE]);
  }

  private addClient(name: string, kind: WorkloadKind, keys: SetupKeys, via = this.listCoreHosts()): void {
    this.setup.workloads.push({ name, [kind]: { ...keys, via } });
  }

  private addQueue(name: string, type: Features['queue'] = 'quorum', place: SetupKeys = {}): void {
    this.setup.queues.push({ name, type: type === 'mirrored' ? 'classic' : type, ...place });
    if (type === 'mirrored') this.configure(name, MIRRORS);
  }

  private bind(queue: string, key: string, place: SetupKeys = {}): void {
    this.setup.bindings.push({ source: EXCHANGE, destination: queue, routing_key: key, ...place });
  }

  /** Only one policy applies to a queue. Unlike arguments, it does not conflict with what frameworks declare. */
  private configure(name: string, definition: SetupKeys): void {
    const { policies } = this.setup;
    const known = policies.find((policy) => policy.name === name);
    if (known !== undefined) Object.assign(known.definition, definition);
    else policies.push({ name, pattern: `^${name.replace('.', '\\.')}$`, definition: { ...definition } });
  }

  private deadLetter(from: string, to: string): void {
    this.configure(from, {
      'dead-letter-exchange': '',
      'dead-letter-routing-key': to,
      'dead-letter-strategy': 'at-least-once',
      overflow: 'reject-publish',
    });
  }

  private addFailureRoutes(): void {
    const { retry, deadLetters } = this.features;
    const delayMs = 1_000 * this.dice.between(2, 30);
    if (retry === 'delay_queue' || retry === 'dead_letter_loop') {
      this.addQueue('work.retry');
      this.configure('work.retry', { 'message-ttl': delayMs });
      this.deadLetter('work.retry', 'work');
    }
    if (retry === 'dead_letter_loop') this.deadLetter('work', 'work.retry');
    if (retry === 'delayed_requeue')
      this.configure('work', { 'delayed-retry-type': 'all', 'delayed-retry-min': delayMs });
    if (!hasDeadQueue(this.features)) return;
    this.addQueue('work.dead');
    if (deadLetters !== 'error_queue') this.deadLetter('work', 'work.dead');
    if (deadLetters === 'consumed')
      this.addClient('janitor', 'consume', { queue: 'work.dead', prefetch: 10 });
    if (retry === 'requeue' || retry === 'delayed_requeue')
      this.configure('work', { 'delivery-limit': ATTEMPTS });
  }

  /** With federation, the shovel is a local one behind it. */
  private addIntake(): void {
    const { features, setup, hasEdge } = this;
    const { shovel, federation } = features;
    const toUris = (hosts: readonly string[]) => hosts.map((host) => `amqp://${host}`);
    const onEdge = { cluster: 'edge' };
    const first = shovel ? 'inbox' : 'work';
    const publisher = { ...createPublisher(features, 'orders'), ...TRAFFIC };
    this.addClient('shop', 'publish', publisher, hasEdge ? this.dice.shuffle([...EDGE]) : undefined);
    if (hasEdge && federation !== 'exchange') {
      this.addQueue(first, 'quorum', onEdge);
      this.bind(first, 'orders', onEdge);
    } else this.bind(first, 'orders');
    if (shovel) {
      const value = {
        'src-uri': 'amqp://',
        'src-queue': first,
        'dest-uri': toUris(this.listCoreHosts()),
        'dest-queue': 'work',
      };
      setup.parameters.push({
        component: 'shovel',
        name: 'mover',
        value,
        ...(federation === 'none' && onEdge),
      });
    }
    if (federation === 'none') return;
    if (shovel) this.addQueue(first);
    const hasMirrors = !isSince(features, '4.0');
    const value = {
      uri: toUris(EDGE),
      ...(federation === 'exchange' && { 'resource-cleanup-mode': 'never' }),
      ...(federation === 'exchange' && !hasMirrors && { 'queue-type': 'quorum' }),
    };
    setup.parameters.push({ component: 'federation-upstream', name: 'edge', value });
    this.configure(federation === 'queue' ? first : EXCHANGE, { 'federation-upstream': 'edge' });
    if (federation === 'exchange' && hasMirrors)
      setup.policies.push({
        name: 'upstream',
        pattern: '^federation:',
        'apply-to': 'queues',
        definition: { ...MIRRORS },
        ...onEdge,
      });
  }

  private addWorker(): void {
    const { features } = this;
    const worker = createWorker(features, this.dice);
    if (!features.chain) return this.addClient('worker', 'consume', worker);
    const publish = { exchange: EXCHANGE, routing_key: 'results', confirms: true };
    this.addClient('worker', 'service', { ...worker, publish });
    this.addClient('archive', 'consume', createReceiver(features, 'results'));
    if (isMqtt(features)) return;
    this.addQueue('results');
    this.bind('results', 'results');
  }

  private addCalls(): void {
    this.addQueue('quotes', this.features.queue === 'mirrored' ? 'mirrored' : 'quorum');
    this.addClient('caller', 'rpc', { queue: 'quotes', ...TRAFFIC, rate: '0.5/s', timeout: '5s' });
    this.addClient('pricer', 'rpc', { role: 'server', queue: 'quotes', prefetch: 5 });
  }
}
