/**
 * The `rabbit` application on one VM, from boot to stop: the order in which its parts start and stop (CLU-15, CLU-22).
 * This file also connects the parts of the simulator that need each other on one node.
 */
import type { RecordNumber } from '../../kernel/record-values.ts';
import { NodeListeners } from '../broker/connections/listeners.ts';
import { BrokerNode } from '../broker/broker-node.ts';
import { NodeCounters } from '../broker/counters.ts';
import type { TrackingProcess } from '../broker/access/connection-tracking.ts';
import { DelegateSupervisor } from '../broker/delegates/delegate.ts';
import { isBeingDrained, setDrained } from '../broker/connections/maintenance.ts';
import type { NodeContext } from '../broker/node-context.ts';
import type { QueueType } from '../broker/queue-type.ts';
import { ResourceMonitors } from '../broker/alarms/resource-monitors.ts';
import { Router } from '../broker/routing/router.ts';
import { inTurn } from '../../kernel/callbacks.ts';
import { Priority } from '../../kernel/virtual-clock.ts';
import { perform, wait, type Task } from '../../kernel/task.ts';
import { ErlangProcess } from '../../world/erlang/erlang-process.ts';
import type { HostResources } from '../../world/erlang/resources.ts';
import type { Vm } from '../../world/erlang/vm.ts';
import type { DelayPlugin } from './delays/delay-plugin.ts';
import { NodeLinks } from './links/links.ts';
import { CONNECTION_COUNTER, type ConnectionCounter } from '../partitions/autoheal-actions.ts';
import { RABBIT, type MonitorPort, type RabbitApplication } from '../partitions/port.ts';
import type { AutohealMemory } from '../partitions/outside-process.ts';
import { toQueueKey } from '../../world/records/queue-key.ts';
import type { Resource } from '../../world/records/resources.ts';
import type { QueueId } from '../../world/records/names.ts';
import { rulesByName } from '../../catalog/rules/registry.ts';
import type { MetadataStore, OpenStore, PresentStore, StoreOwner } from './metadata-store.ts';
import type { BootTimings } from './settings.ts';
import { TaskProcess } from '../../world/erlang/task-process.ts';
import type { Protocol } from '../broker/connections/protocol.ts';

const { CLU_15, CLU_22 } = rulesByName;

/** The time that a supervisor gives a worker to end. */
const WORKER_WAIT_US = 300_000_000;

/** The parts of a node that its application uses and changes. */
export interface ApplicationOwner extends StoreOwner {
  readonly store: MetadataStore;
  readonly resources: HostResources;
  readonly resourceGuard: { explainAlarm(resource: Resource): RecordNumber };
  readonly flags: ReadonlySet<string>;
  readonly delayPlugin: DelayPlugin;
  /** True: this start converts the classic queues, and their journals are lost (U-41). */
  readonly losesJournals: boolean;
  /** The partition strategies stop and start the application through these methods. */
  stopApplication: MonitorPort['stopApplication'];
  startApplication: MonitorPort['startApplication'];
  rememberAutoheal(memory: AutohealMemory): void;
}

export class ApplicationMaster {
  private readonly queueTypes: readonly QueueType[];
  private readonly protocols: readonly Protocol[];
  private readonly opened: OpenStore;
  readonly context: NodeContext;
  private readonly steps: TaskProcess;
  private rabbit: RabbitProcess | undefined;
  private networking: NetworkingProcess | undefined;
  private delegates: DelegateSupervisor | undefined;
  readonly broker: BrokerNode;
  /** The ports for clients, and their connections. */
  readonly listener: NodeListeners;
  readonly resourceMonitors: ResourceMonitors;
  /** Shovels and federation. Undefined: their plugins are not enabled. */
  readonly links: NodeLinks | undefined = undefined;
  /** Ends the boot with an error. */
  private bootFailed: ((reason: string) => void) | undefined;
  isUp = false;

  constructor(
    private readonly vm: Vm,
    private readonly owner: ApplicationOwner,
  ) {
    this.protocols = owner.settings.protocols?.() ?? [];
    this.queueTypes = [
      ...owner.settings.queueTypes(),
      ...this.protocols.flatMap(({ queueType }) => queueType ?? []),
    ];
    // A step of the boot fails if it needs a change of the metadata and the change takes too long.
    this.steps = new TaskProcess(vm, 'rabbit_boot', () => this.bootFailed?.('timeout'));
    this.opened = owner.store.open(vm, owner);
    const { database } = this.opened;
    const intern: NodeContext['intern'] = (text) => vm.simulation.journal.intern(text);
    const { cluster } = owner.settings;
    const queueId = (queue: string): QueueId => intern(toQueueKey(cluster, queue));
    this.context = {
      vm,
      node: vm.node,
      database,
      config: owner.settings.config,
      queueTypes: new Map(this.queueTypes.map((type) => [type.name, type])),
      router: new Router(vm, database, queueId, owner.settings.missingTopology.formerRoutes),
      serials: owner.settings.serials,
      missingTopology: owner.settings.missingTopology,
      ...(owner.settings.installsDelayPlugin && { delayedMessages: owner.delayPlugin }),
      ...(owner.settings.mayUpgrade && { featureFlags: owner.flags }),
      ...(owner.losesJournals && { losesJournals: true }),
      ...(owner.settings.countsMetrics === true && {
        counters: new NodeCounters(owner.settings.version.metrics.includes('missing_queues')),
      }),
      mayConfirm: () => this.store.monitor?.mayConfirm() ?? true,
      listPartitionedPeers: () => this.listPeersApart().filter((peer) => this.partitions.includes(peer)),
      intern,
      queueId,
    };
    this.broker = new BrokerNode(this.context, owner.settings.broker);
    this.listener = new NodeListeners(this.broker, this.protocols);
    const { resources, settings } = owner;
    if (settings.links !== null) {
      const links = new NodeLinks(this.context, settings.links, this.broker.alarms);
      const notifyLinks: NodeContext['consumerStateChanged'] = (leader, queue, run) =>
        links.consumerStateChanged(leader, queue, run);
      this.links = links;
      this.context.federation = links;
      this.context.consumerStateChanged = notifyLinks;
    }
    this.resourceMonitors = new ResourceMonitors(
      this.context,
      resources,
      this.broker.alarms,
      settings.resourceLimits,
      (resource) => owner.resourceGuard.explainAlarm(resource),
    );
  }

  private get store(): PresentStore {
    return this.opened.present;
  }

  /** The nodes from which this node reports itself partitioned. */
  get partitions(): readonly string[] {
    return this.store.monitor?.partitions ?? [];
  }

  // --- boot ------------------------------------------------------------------------------------------------

  /** Boots the application. Calls either `up` or `failed` once, unless the VM dies first. */
  start(timings: BootTimings, up: () => void, failed: (reason: string) => void): void {
    this.vm.markRule(CLU_15);
    this.bootFailed = failed;
    this.opened.boot(this.steps, () => perform(this.recover(timings), up), failed);
  }

  private *recover(timings: BootTimings): Task {
    const { vm, steps, context } = this;
    const bootStepsUs = timings.bootStepsUs();
    if (bootStepsUs > 0) yield* wait((rested) => steps.sleep(bootStepsUs, rested));
    this.rabbit = new RabbitProcess(vm);
    this.networking = new NetworkingProcess(vm, this.listener);
    this.store.serve();
    this.delegates = new DelegateSupervisor(vm);
    yield* wait((seen) => this.store.lookAround(steps, seen));
    this.resourceMonitors.start();
    this.opened.startMonitor(this.monitorPort());
    yield* wait((recovered) => this.store.recover(context, steps, recovered));
    for (const type of this.queueTypes) type.virtualHostUp(context);
    this.store.monitor!.announce();
    this.owner.delayPlugin.start(this.broker);
    yield* wait((rested) => steps.sleep(timings.listenersUs(), rested));
    this.listener.open();
    this.isUp = true;
    this.rabbit.isRunning = true;
    yield* wait((left) => this.leaveMaintenance(left));
    this.links?.start();
  }

  /** The members that are connected, but whose Mnesia is apart from this node's. They may count as running (CLU-30). */
  listPeersApart(): readonly string[] {
    const { config, database } = this.context;
    if (!config.asksWhoIsRunning || database.group !== undefined) return [];
    const connected = this.vm.connectedNodes();
    return database
      .members()
      .filter((node) => connected.includes(node) && !database.isRunning(node))
      .toSorted();
  }

  /** Ends maintenance: a node that boots is no longer under maintenance (BRK-56). */
  private leaveMaintenance(done: () => void): void {
    const { database, node } = this.context;
    if (isBeingDrained(database, node)) setDrained(database, this.steps, node, false, done);
    else done();
  }

  private monitorPort(): MonitorPort {
    const { owner, context } = this;
    const { database } = this.opened;
    return {
      vm: this.vm,
      behaviour: context.config,
      members: () => database.members(),
      runningNodes: () => database.runningNodes(),
      deadRabbit: (caller, peer, done) => {
        this.forgetQueueCounts();
        this.surroundingsChanged();
        this.store.peerDown(context, caller, peer, () => {
          this.broker.alarms.nodeDown(peer);
          done();
        });
      },
      liveRabbit: (caller, peer, done) => {
        this.broker.alarms.nodeUp(peer);
        this.surroundingsChanged();
        this.store.peerUp(context, caller, peer, done);
      },
      stopApplication: (why, done) => owner.stopApplication(why, done),
      startApplication: (why, started) => owner.startApplication(why, started),
      rememberAutoheal: (memory) => owner.rememberAutoheal(memory),
    };
  }

  /** The counts of channels about queues begin again when another node goes down. Only metrics show this. */
  private forgetQueueCounts(): void {
    if (this.context.counters === undefined) return;
    for (const connection of this.listener.connections)
      for (const { counters } of connection.livingChannels()) counters?.traffic.forgetQueues();
  }

  private surroundingsChanged(): void {
    for (const type of this.queueTypes) type.surroundingsChanged?.(this.context);
  }

  // --- stop ------------------------------------------------------------------------------------------------

  /** Stops in this order: plugins and clients, the queues, the process `rabbit`, and the metadata store. */
  stop(stopUs: number, done: () => void): void {
    perform(this.end(stopUs), done);
  }

  private *end(stopUs: number): Task {
    const { vm, links, listener } = this;
    if (links !== undefined) {
      const steps = new TaskProcess(vm, 'plugins_stop');
      yield* wait((stopped) => links.stop(steps, stopped));
      steps.finish();
    }
    vm.markRule(CLU_22);
    const steps = new TaskProcess(vm, 'rabbit_stop');
    // While the node waits for other nodes, it still serves clients.
    yield* wait((left) => this.store.takeLeave(steps, left));
    this.isUp = false;
    if (this.rabbit !== undefined) this.rabbit.isRunning = false;
    this.store.stopBoot();
    this.steps.finish();
    const queuesEndUs = Math.round(stopUs * QUEUES_END_SHARE);
    yield* wait((rested) => steps.sleep(queuesEndUs, rested));
    listener.close();
    yield* wait((closed) => listener.closeAllConnections(closed));
    for (const protocol of this.protocols) protocol.stop?.();
    this.owner.delayPlugin.stop(vm.why.now.outage);
    yield* wait((ended) => this.stopQueueTypes(steps, ended));
    yield* wait((rested) => steps.sleep(stopUs - queuesEndUs, rested));
    this.resourceMonitors.stop();
    this.broker.alarms.exit('shutdown');
    yield* wait((ended) => this.stopMonitor(steps, ended));
    this.store.stopServing('shutdown');
    this.delegates?.exit('shutdown');
    this.networking?.exit('shutdown');
    this.rabbit?.exit('shutdown');
    this.store.close('shutdown');
    steps.finish();
  }

  /** Waits for the node monitor, which may be dialling lost peers. Mnesia keeps running meanwhile (PAR-39). */
  private stopMonitor(steps: TaskProcess, done: () => void): void {
    const { monitor } = this.store;
    if (monitor?.alive !== true) return done();
    const { simulation } = this.vm;
    const kill = simulation.after(WORKER_WAIT_US, Priority.timer, () => monitor.kill());
    steps.whenDown(monitor.pid, () => {
      simulation.cancel(kill);
      done();
    });
    monitor.stop();
  }

  /** Ends all queues while the application runs on. */
  endQueues(done: () => void): void {
    const steps = new TaskProcess(this.vm, 'rabbit_vhost_sup');
    this.stopQueueTypes(steps, () => {
      steps.finish();
      done();
    });
  }

  /** Records the losses of all connections. Called just before the VM dies. */
  abandon(): void {
    this.resourceMonitors.stop();
    this.listener.abandonAll();
  }

  private stopQueueTypes(steps: TaskProcess, done: () => void): void {
    inTurn(this.queueTypes, (type, next) => type.stop(this.context, steps, next), done);
  }
}

/**
 * The share of the application's stop time after which connections and queues end. On a real cluster, rings and queues
 * are dead after 0.74 of the time (0.34 to 0.97 in 22 stops). A ring sleeps 100 ms after the death of another member
 * (MIR-15). The records that a pausing node leaves in the shared tables depend on whether its ring dies before or after
 * the end of this sleep.
 */
const QUEUES_END_SHARE = 0.74;

/** The process `rabbit`. It does nothing but exist: peers monitor it to know whether the application is up (OVR-1). */
class RabbitProcess extends ErlangProcess implements RabbitApplication {
  isRunning = false;

  constructor(vm: Vm) {
    super(vm, RABBIT);
    vm.register(RABBIT, this);
  }

  protected handleMessage(_message: never): void {}
}

/** Counts the client connections of this node, for the leader of autoheal (PAR-20) and for connection limits. */
class NetworkingProcess extends ErlangProcess implements TrackingProcess, ConnectionCounter {
  constructor(
    vm: Vm,
    readonly tracking: NodeListeners,
  ) {
    super(vm, CONNECTION_COUNTER);
    vm.register(CONNECTION_COUNTER, this);
  }

  countConnections(): number {
    return this.tracking.countConnections();
  }

  protected handleMessage(_message: never): void {}
}
