/**
 * Federation on one node. Each exchange and queue that a policy federates has one supervisor in the cluster, with a
 * link for each upstream (BRK-91). Events start and stop them: a boot, a declaration, a deletion, and a change of a
 * policy or a parameter (BRK-90).
 *
 * Left out: federated streams, which RabbitMQ does not have.
 */
import { isNameless, rabbitExchange } from '../../broker/routing/exchange.ts';
import type { PolicyChange } from '../../broker/node-context.ts';
import { rabbitQueue, type EffectivePolicy } from '../../broker/queue-record.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import { defineName, type Pid } from '../../../world/erlang/message.ts';
import { inTurn } from '../../../kernel/callbacks.ts';
import { wait, type Task } from '../../../kernel/task.ts';
import { federationChanged } from '../../../world/records/links.ts';
import { toQueueKey } from '../../../world/records/queue-key.ts';
import { getVhost } from '../../../world/records/resource-name.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import { ExchangeLink } from './exchange-link.ts';
import { FederationLink } from './federation-link.ts';
import type { LinkContext } from './link-context.ts';
import { LinkSupervisor, type LinkSpec } from './link-supervisor.ts';
import { callSupervisor, MirroredSupervisor, type MirroredSupervisorName } from './mirrored-supervisor.ts';
import type { ParameterKey } from './parameters.ts';
import { QueueLink, type ConsumerState } from './queue-link.ts';
import { isFederated, findUpstreams, type Upstream } from './upstream.ts';
import { SECOND_US } from '../../../time.ts';

const { BRK_90, BRK_91 } = rulesByName;

type FederatedKind = PolicyChange['kind'];

export const FEDERATION_SUPERVISORS: Readonly<Record<FederatedKind, MirroredSupervisorName>> = {
  exchange: defineName('rabbit_federation_exchange_link_sup_sup'),
  queue: defineName('rabbit_federation_queue_link_sup_sup'),
};

export class Federation {
  readonly exchanges: MirroredSupervisor;
  readonly queues: MirroredSupervisor;
  /** The last leader of each federated queue. A new one starts the links, unless they run. */
  private readonly leaders = new Map<string, Pid>();
  private readonly subscriptions: readonly (() => void)[];

  constructor(private readonly home: LinkContext) {
    const { database, node } = home.context;
    this.exchanges = this.createSupervisor('exchange');
    this.queues = this.createSupervisor('queue');
    this.exchanges.begin(this.listFederated('exchange'));
    this.queues.begin(this.listFederated('queue').filter((name) => this.findStarter('queue', name) === node));
    // Exchanges and queues end in many ways, and queues start in many. All of them show in the tables.
    this.subscriptions = [
      database.subscribe(rabbitExchange, (names) => {
        for (const name of names)
          if (database.read(rabbitExchange, name) === undefined) this.exchanges.stop(name);
      }),
      database.subscribe(rabbitQueue, (names) => {
        for (const name of names) this.queueChanged(name);
      }),
    ];
  }

  unsubscribe(): void {
    for (const end of this.subscriptions) end();
  }

  // --- events -----------------------------------------------------------------------------------------------

  exchangeDeclared(name: string): void {
    if (this.readPolicy('exchange', name) !== null) this.exchanges.ensure(name);
  }

  private queueChanged(name: string): void {
    const { database, node } = this.home.context;
    const record = database.read(rabbitQueue, name);
    if (record === undefined) {
      this.leaders.delete(name);
      return this.queues.stop(name);
    }
    const { pid } = record;
    if (pid === null || pid === this.leaders.get(name) || this.readPolicy('queue', name) === null) return;
    this.leaders.set(name, pid);
    if (pid.node === node) this.queues.ensure(name);
  }

  /** Stops and starts the links of each exchange and queue, even if their upstreams are the same as before. */
  *applyPolicyChanges(caller: ErlangProcess, changes: readonly PolicyChange[]): Task {
    let because = NO_RECORD;
    for (const { kind, name: id, former } of changes) {
      const supervisor = FEDERATION_SUPERVISORS[kind];
      const node = this.findStarter(kind, id);
      if (isFederated(former)) {
        because ||= this.recordChange(caller, 'policy');
        const stop = { type: 'stop_child', id, because } as const;
        yield* wait((stopped) => callSupervisor(caller, supervisor, stop, stopped, node));
      }
      if (this.readPolicy(kind, id) !== null)
        yield* wait((started) =>
          callSupervisor(caller, supervisor, { type: 'start_child', id }, started, node),
        );
    }
  }

  /** Restarts links where they run. Only the clearing of an upstream is limited to its virtual host. */
  *applyParameterChange(caller: ErlangProcess, key: ParameterKey, how: 'set' | 'cleared'): Task {
    const { vm } = this.home.context;
    const upstream = key.component === 'federation-upstream' ? key.name : null;
    const isEverywhere = upstream === null || how === 'set';
    const because = this.recordChange(caller, upstream === null ? 'upstream_set' : 'upstream');
    for (const kind of ['exchange', 'queue'] as const) {
      const names = this.listFederated(kind).filter((name) => isEverywhere || getVhost(name) === key.vhost);
      if (names.length === 0) continue;
      const upstreams = new Map(names.map((name) => [name, this.listUpstreams(kind, name)]));
      const request = { type: 'adjust', change: { upstream, upstreams, because } } as const;
      yield* wait((adjusted) =>
        inTurn(
          [vm.node, ...vm.connectedNodes()].toSorted(),
          (node, next) => callSupervisor(caller, FEDERATION_SUPERVISORS[kind], request, next, node),
          adjusted,
        ),
      );
    }
  }

  disconnectLinks(because: RecordNumber): void {
    for (const supervisor of [this.exchanges, this.queues])
      for (const worker of supervisor.listWorkers())
        if (worker instanceof FederationLink) worker.disconnectForMaintenance(because);
  }

  private recordChange(caller: ErlangProcess, reason: 'policy' | 'upstream' | 'upstream_set'): RecordNumber {
    const { vm, node } = this.home.context;
    if (this.home.isSettingUp()) return NO_RECORD;
    vm.markRule(BRK_90);
    return vm.simulation.journal.record(federationChanged, { node, reason, because: vm.why.acts(caller) });
  }

  // --- definitions ------------------------------------------------------------------------------------------

  /** The policy that federates an exchange or queue. Null: it is not federated. */
  private readPolicy(kind: FederatedKind, name: string): EffectivePolicy | null {
    const { database } = this.home.context;
    const record =
      kind === 'exchange' ? database.read(rabbitExchange, name) : database.read(rabbitQueue, name);
    if (record === undefined || !isFederated(record.policy)) return null;
    const isExempt =
      'internal' in record
        ? record.internal || isNameless(name)
        : record.type === 'stream' || record.arguments['x-internal-purpose'] !== undefined;
    return isExempt ? null : record.policy;
  }

  private listFederated(kind: FederatedKind): string[] {
    const entries = this.home.context.database.entries<unknown>(
      kind === 'exchange' ? rabbitExchange : rabbitQueue,
    );
    return Array.from(entries, ([name]) => name).filter((name) => this.readPolicy(kind, name) !== null);
  }

  private listUpstreams(kind: FederatedKind, name: string): readonly Upstream[] {
    return findUpstreams(this.home.context.database, this.readPolicy(kind, name), getVhost(name));
  }

  /** The node on which the links start: that of a queue's leader, and this one for an exchange. */
  private findStarter(kind: FederatedKind, name: string): string {
    const { database, node } = this.home.context;
    return kind === 'queue' ? (database.read(rabbitQueue, name)?.pid?.node ?? node) : node;
  }

  // --- supervisors ------------------------------------------------------------------------------------------

  private createSupervisor(kind: FederatedKind): MirroredSupervisor {
    const { vm } = this.home.context;
    return new MirroredSupervisor(this.home, FEDERATION_SUPERVISORS[kind], {
      start: (name) => {
        if (this.readPolicy(kind, name) === null) return null;
        vm.markRule(BRK_91);
        const specs = this.listSpecs(kind, name, this.listUpstreams(kind, name));
        return new LinkSupervisor(vm, `supervisor of federated ${kind} ${name}`, specs);
      },
      adjust: (name, child, { upstream, upstreams, because }, done) => {
        const own = upstreams.get(name);
        if (own === undefined) done();
        else child.replace(upstream, this.listSpecs(kind, name, own), because, done);
      },
      notify: (message) => this.notifyLinks(message),
    });
  }

  private listSpecs(kind: FederatedKind, name: string, upstreams: readonly Upstream[]): LinkSpec[] {
    const { home } = this;
    const Link = kind === 'exchange' ? ExchangeLink : QueueLink;
    return upstreams.map((upstream) => {
      // A set can name one upstream several times, each time with another exchange or queue.
      const isRepeated = upstreams.find((other) => other.name === upstream.name) !== upstream;
      const source = isRepeated ? ` from ${upstream[kind] ?? name}` : '';
      const recordName = toQueueKey(
        home.findCluster(home.context.node),
        `${upstream.consumerTag} (${kind} ${name}${source})`,
      );
      return {
        name: recordName,
        upstream: upstream.name,
        restart: { kind: 'permanent', delayUs: upstream.reconnectDelayS * SECOND_US },
        startWorker: () => new Link(home, recordName, upstream, name),
        ended: () => home.statuses.delete(recordName),
      };
    });
  }

  /** Passes the consumer state of a queue to the links of this queue. The queue's leader sends it from any node. */
  private notifyLinks(message: ConsumerState): void {
    for (const worker of this.queues.listWorkers(message.queue))
      if (worker instanceof QueueLink) this.queues.send(worker.pid, message);
  }
}
