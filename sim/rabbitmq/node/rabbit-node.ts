/**
 * A RabbitMQ node, seen from outside: a host with a disk, the VM that runs on it at the moment, and the application in
 * the VM. Faults and operators act on a node through this class. The broker inside never learns why something happens
 * (law 2).
 */
import { Disk } from '../../world/erlang/disk.ts';
import { HostResources } from '../../world/erlang/resources.ts';
import { startNameServer } from '../../world/erlang/global-name-server.ts';
import { Vm } from '../../world/erlang/vm.ts';
import type { Journal } from '../../kernel/journal.ts';
import type { Scheduler } from '../../kernel/process-execution.ts';
import { Priority, type EventHandle, type Simulation } from '../../kernel/virtual-clock.ts';
import { perform, wait, type Task } from '../../kernel/task.ts';
import type { Internet } from '../../world/network/dial.ts';
import type { AutohealMemory } from '../partitions/outside-process.ts';
import { rabbitQueue } from '../broker/queue-record.ts';
import { getMirrors } from '../queues/classic/mirror-lists.ts';
import { wipeQueues } from '../queues/classic/wipe.ts';
import { wipeLogs } from '../queues/quorum/erase-log.ts';
import { wipeStreams } from '../queues/stream/stream-records.ts';
import * as records from '../../world/records/cluster.ts';
import type { ObservedNodeState } from '../../world/records/observation.ts';
import type { Resource } from '../../world/records/resources.ts';
import { rulesByName, type Rule } from '../../catalog/rules/registry.ts';
import { KHEPRI, listOwnFlags } from '../../catalog/versions/feature-flags.ts';
import type { Version } from '../../catalog/versions/versions.ts';
import { NO_RECORD, type RecordNumber } from '../../kernel/record-values.ts';
import { ApplicationMaster, type ApplicationOwner } from './application.ts';
import { checkBoot, type VersionedNode } from './boot-gate.ts';
import type { CreateStore, MemberNode, MetadataStore } from './metadata-store.ts';
import { DelayPlugin } from './delays/delay-plugin.ts';
import { startNodeCleanup } from './node-cleanup.ts';
import { NodeOutages } from './outages.ts';
import { createMembershipCommands } from './parts.ts';
import { ResourceGuard } from './resource-guard.ts';
import type { BootTimings, NodeSettings } from './settings.ts';
import { cite } from '../../world/records/reasons.ts';
import type { NodeName } from '../../world/records/names.ts';
import { ALREADY_RUNNING } from '../../world/network/fault-target.ts';

const { CLU_6, CLU_27, NET_9 } = rulesByName;

/** A stop by an operator, by a pause, by autoheal (of a loser), or as part of an orderly stop of the whole VM. */
export type StopReason = 'stop_app' | 'paused' | 'autoheal' | 'stop';
export type StartReason = 'start' | 'start_app' | 'resumed' | 'autoheal';

const OUTAGE_KINDS = {
  stop_app: 'app_stopped',
  paused: 'paused',
  autoheal: 'autoheal',
  stop: 'stopped',
} as const satisfies Record<StopReason, records.OutageKind>;

/** The time from the end of the application to the end of the VM: 17 to 35 ms in `t09-full-stop-start-wrong-order`. */
const VM_HALT_US = 20_000;

/** The state of a node that ends with its VM. */
class Incarnation {
  autohealMemory: AutohealMemory = null;
  /**
   * Starts and stops that came while another start or stop was under way. They run when the earlier start or stop has
   * ended.
   */
  settled: (() => void)[] = [];
  /** True: the VM has been told to stop and is not down yet. */
  isHalting = false;
  /** A start that came while the VM was stopping. Like a service manager, the node starts again after the stop. */
  nextStart: (() => void) | null = null;
  /** Notified when the VM has ended. */
  readonly watchers = new Set<() => void>();
}

export class RabbitNode implements ApplicationOwner, MemberNode, VersionedNode {
  readonly name: NodeName;
  readonly flags: Set<string>;
  hasChangedVersion = false;
  hasRunAs4: boolean;
  hasMovedAlone = false;
  /** True: 3.13 kept the metadata in Khepri, in a form that no later version reads (U-25). */
  hasKhepriOf3: boolean;
  readonly disk: Disk;
  readonly resources: HostResources;
  readonly resourceGuard: ResourceGuard;
  readonly store: MetadataStore;
  readonly delayPlugin: DelayPlugin;
  /** The Erlang cookie for the next start of the VM. */
  cookie: string;
  /**
   * The `fault_began` record of the step of `chaos` that last changed this node. `NO_RECORD` if the node acted by
   * itself.
   */
  because = NO_RECORD;
  /** The storage version of the classic queues on this disk. */
  private classicStorage: 1 | 2;
  /** True: the node was killed, or it held copies of mirrored queues when it stopped (U-41). */
  private endedUncleanly = false;
  vm: Vm | null = null;
  /** The application while it runs or boots. */
  application: ApplicationMaster | null = null;
  private phase: 'down' | 'vm_boot' | 'booting' | 'running' | 'stopping' | 'stopped' | 'paused' = 'down';
  private vmBoot: EventHandle = 0;
  private creation = 0;
  private readonly outages: NodeOutages;
  private incarnation = new Incarnation();

  constructor(
    private readonly scheduler: Scheduler,
    private readonly internet: Internet,
    public settings: NodeSettings,
    createStore: CreateStore,
    readonly everyNode: () => readonly VersionedNode[],
    private readonly markRule: (rule: { readonly index: number }) => void,
  ) {
    this.flags = new Set(settings.featureFlags);
    this.hasRunAs4 = settings.version.configKeys === 4;
    this.classicStorage = settings.version.classicStorage;
    this.name = settings.name;
    this.cookie = settings.cookie;
    this.outages = new NodeOutages(this.journal, this.name, internet.host(this.name).circumstances);
    this.resources = new HostResources(scheduler.simulation, settings.resources, settings.cluster);
    this.resourceGuard = new ResourceGuard(this, markRule);
    this.disk = new Disk(scheduler.simulation, settings.fsyncUs, this.name);
    this.delayPlugin = new DelayPlugin(scheduler.simulation, this.name, () => this.settings.version);
    this.store = createStore(settings, this);
    this.hasKhepriOf3 = !this.hasRunAs4 && (this.store.kind === 'khepri' || this.flags.has(KHEPRI));
  }

  get simulation(): Simulation {
    return this.scheduler.simulation;
  }

  get journal(): Journal {
    return this.simulation.journal;
  }

  /** The record of the node's present outage; `NO_RECORD` if it has none. */
  get outage(): RecordNumber {
    return this.internet.host(this.name).circumstances.outage;
  }

  get state(): ObservedNodeState {
    if (this.vm?.isFrozen === true) return 'frozen';
    if (this.phase === 'vm_boot') return 'booting';
    return this.phase === 'stopping' ? 'running' : this.phase;
  }

  private note(why: string): void {
    this.journal.record(records.nodeState, { node: this.name, state: this.state, why });
  }

  private settle(phase: typeof this.phase, why: string): void {
    this.phase = phase;
    if (phase !== 'running') this.resourceGuard.stopped(phase !== 'down');
    this.note(why);
    for (const action of this.incarnation.settled.splice(0)) action();
  }

  // --- the VM ----------------------------------------------------------------------------------------------

  /** Boots the VM and then the application, in `version` from now on. If the node is up, nothing changes. */
  start(done: (error: string | null) => void = () => {}, version = this.settings.version): void {
    if (this.incarnation.isHalting) {
      this.incarnation.nextStart = this.simulation.continued(() => this.start(done, version));
      return;
    }
    if (this.phase !== 'down') return done(ALREADY_RUNNING);
    this.become(version);
    this.because = this.simulation.because;
    this.internet.host(this.name).powerOn();
    this.phase = 'vm_boot';
    this.note('start');
    perform(this.bootVm(), () => this.bootApplication('start', this.settings.timings, done));
  }

  /** Boots the VM up to the point at which it starts the application. */
  private *bootVm(): Task {
    yield* this.bootFor(this.settings.timings.vmBootUs());
    this.startVm();
    // The VM starts the application by itself. The phase `booting` keeps `start_app` from starting it a second time.
    this.phase = 'booting';
    yield* this.bootFor(this.settings.timings.firstAppBootUs());
    yield* wait((running) => this.whenVmRuns(running));
  }

  /** Waits for a part of the VM's boot. If the VM dies meanwhile, the task ends here. */
  private bootFor(durationUs: number): Task {
    return wait((over) => {
      this.vmBoot = this.simulation.after(durationUs, Priority.world, over);
    });
  }

  /** True: this start converts the classic queues, and their journals are lost (U-41). */
  get losesJournals(): boolean {
    return this.classicStorage < this.settings.version.classicStorage && this.endedUncleanly;
  }

  private holdsMirrors(): boolean {
    const { context } = this.application ?? {};
    if (context === undefined || !this.settings.version.mirrorsQueues) return false;
    return [...context.database.entries(rabbitQueue)].some(
      ([, record]) =>
        record.type === 'classic' && getMirrors(record).slavePids.some(({ node }) => node === this.name),
    );
  }

  /** Changes the version of the node. The disk stays the same. */
  private become(version: Version): void {
    if (version.name === this.settings.version.name) return;
    const store = listOwnFlags(version).includes(KHEPRI) ? 'khepri' : this.store.kind;
    this.settings = this.settings.inVersion(version.name, store);
    this.hasChangedVersion = true;
  }

  get needsKhepri(): boolean {
    return this.hasChangedVersion && listOwnFlags(this.settings.version).includes(KHEPRI);
  }

  movedToKhepri(because: RecordNumber): void {
    this.delayPlugin.loseMnesia(because);
    this.flags.add(KHEPRI);
    this.hasKhepriOf3 ||= this.settings.version.configKeys === 3;
    this.settings = this.settings.inVersion(this.settings.version.name, 'khepri');
  }

  denyMirroring(): void {
    const { config } = this.settings;
    this.settings = { ...this.settings, config: { ...config, deniesMirroring: true } };
  }

  private startVm(): void {
    this.creation++;
    if (this.creation > 1) this.markRule(CLU_27);
    const tickPhase = this.simulation.random.stream(`net_tick/${this.name}`);
    const tickIntervalUs = Math.floor(this.settings.netTicktimeUs / 4);
    const vm = new Vm(this.scheduler, this.internet, {
      node: this.name,
      creation: this.creation,
      disk: this.disk,
      resources: this.resources,
      markRule: this.markRule,
      netTicktimeUs: this.settings.netTicktimeUs,
      cookie: this.cookie,
      tickPhaseUs: tickPhase.uniformUs(0, tickIntervalUs - 1),
      portBusy: (peer) => this.journal.record(records.busyDistPort, { node: this.name, peer }),
    });
    startNameServer(vm);
    this.vm = vm;
    this.phase = 'stopped';
  }

  /** Runs `action` in the present VM, unless the VM dies first. */
  private whenVmRuns(action: () => void): void {
    const vm = this.vm;
    vm?.whenRunning(() => {
      if (this.vm === vm && vm.isAlive) action();
    });
  }

  /** Calls `ended` when the present VM has ended. Returns a function that cancels this. */
  watchVm(ended: () => void): () => void {
    const { watchers } = this.incarnation;
    watchers.add(ended);
    return () => void watchers.delete(ended);
  }

  kill(): void {
    this.killFor('kill', this.simulation.because);
  }

  exhaustResource(resource: Resource, because: RecordNumber): void {
    this.killFor(resource === 'memory' ? 'out_of_memory' : 'disk_full', because);
  }

  private killFor(why: string, because: RecordNumber): void {
    if (this.phase !== 'down') this.outages.begin('killed', because);
    this.application?.abandon();
    this.vm?.kill();
    this.die(why, because);
  }

  powerOff(): void {
    if (this.phase !== 'down') this.outages.begin('powered_off', this.simulation.because);
    this.application?.abandon();
    if (this.vm === null) this.internet.host(this.name).powerOff();
    else this.vm.powerOff();
    this.delayPlugin.crash(true, this.outage);
    this.die('power_off', this.simulation.because);
  }

  private die(why: string, because: RecordNumber): void {
    if (this.phase === 'down') return;
    this.because = because;
    this.markRule(NET_9);
    this.simulation.cancel(this.vmBoot);
    this.delayPlugin.crash(false, this.outage);
    this.vm = null;
    this.application = null;
    const { watchers } = this.incarnation;
    this.incarnation = new Incarnation();
    // The watchers are notified later, so that a command that has stopped the VM itself reports its success first.
    for (const ended of watchers) this.simulation.after(0, Priority.world, ended);
    if (why !== 'stop') {
      this.endedUncleanly = true;
      this.journal.record(records.nodeKilled, { node: this.name });
    }
    this.settle('down', why);
  }

  freeze(): void {
    if (this.vm === null || this.vm.isFrozen) return;
    this.because = this.simulation.because;
    this.markRule(NET_9);
    this.outages.freeze(this.because);
    this.vm.freeze();
    this.note('freeze');
  }

  unfreeze(): void {
    if (this.vm?.isFrozen !== true) return;
    this.because = this.simulation.because;
    const vm = this.vm;
    vm.thaw();
    this.outages.unfreeze();
    this.note('unfreeze');
  }

  /** Stops the whole VM in order: the application first (CLU-22). */
  stop(done: () => void, because = NO_RECORD): void {
    const halt = (): void => {
      const vm = this.vm;
      this.simulation.after(VM_HALT_US, Priority.world, () => {
        if (vm === null || this.vm !== vm) return;
        const { nextStart } = this.incarnation;
        vm.kill();
        this.die('stop', because);
        done();
        nextStart?.();
      });
    };
    this.incarnation.isHalting = this.phase !== 'down';
    if (this.settings.mayUpgrade) this.endedUncleanly = this.holdsMirrors();
    this.stopApplication('stop', halt, because);
  }

  // --- the application -------------------------------------------------------------------------------------

  get isStopping(): boolean {
    return this.phase === 'stopping';
  }

  /** Calls `action` when the present start or stop has ended. */
  onceSettled(action: () => void): void {
    this.incarnation.settled.push(action);
  }

  /** Starts the application in the running VM. `done` gets the error, or null when the application is up. */
  startApplication(
    why: StartReason,
    done: (error: string | null) => void = () => {},
    because = NO_RECORD,
  ): void {
    if (this.phase === 'booting' || this.phase === 'stopping') {
      this.incarnation.settled.push(() => this.startApplication(why, done, because));
      return;
    }
    const vm = this.vm;
    if (this.phase === 'running') return done(null);
    if (vm === null) return done('nodedown');
    this.because = because;
    this.phase = 'booting';
    this.note(why);
    const isByStrategy = why === 'resumed' || why === 'autoheal';
    const timings = isByStrategy ? this.settings.timings.strategyBoot() : this.settings.timings;
    this.simulation.after(timings.appBootUs(), Priority.world, () => {
      if (this.vm === vm) this.whenVmRuns(() => this.bootApplication(why, timings, done));
    });
  }

  private bootApplication(
    why: StartReason,
    timings: BootTimings,
    done: (error: string | null) => void,
  ): void {
    this.phase = 'booting';
    const refusal = checkBoot(this, this.markRule);
    if (refusal !== null) {
      const { reason, decidedBy, afterUs } = refusal;
      this.journal.record(records.bootRefused, { node: this.name, reason, rule: decidedBy });
      this.vmBoot = this.simulation.after(afterUs, Priority.world, () => this.bootFailed(null, reason, done));
      return;
    }
    if (!this.resourceGuard.boot()) return done('the node ran out of memory or disk space');
    const app = new ApplicationMaster(this.vm!, this);
    this.application = app;
    this.phase = 'booting';
    app.start(
      timings,
      () => {
        this.classicStorage = this.settings.version.classicStorage;
        this.outages.end();
        this.journal.record(why === 'resumed' ? records.nodeResumed : records.nodeStarted, {
          node: this.name,
        });
        this.startCleanup(app);
        this.settle('running', why);
        done(null);
      },
      (reason) => this.bootFailed(why === 'start' ? null : app, reason, done),
    );
  }

  private startCleanup(app: ApplicationMaster): void {
    const { settings, store, markRule } = this;
    if (settings.cleanup === undefined) return;
    startNodeCleanup(app, settings.cleanup, (because) =>
      createMembershipCommands(store, this, { markRule, because }),
    );
  }

  /**
   * Ends a boot that failed. `app` is the application to stop. Null: the whole VM ends, because it cannot boot its
   * application (CLU-13), or because the node failed the checks before the start of its application.
   */
  private bootFailed(
    app: ApplicationMaster | null,
    reason: string,
    done: (error: string | null) => void,
  ): void {
    this.journal.record(records.bootFailed, { node: this.name, reason });
    this.outages.begin('boot_failed', this.because);
    if (app === null) {
      this.vm?.kill();
      this.die('stop', this.because);
      return done(reason);
    }
    app.stop(this.settings.timings.appStopUs(), () => {
      this.application = null;
      this.settle('stopped', 'boot_failed');
      done(reason);
    });
  }

  /** Stops the application. The VM and its connections to other nodes stay (CLU-22). */
  stopApplication(why: StopReason, done: () => void = () => {}, because = NO_RECORD): void {
    if (this.phase === 'stopping' || (this.phase === 'booting' && this.application === null)) {
      this.incarnation.settled.push(() => this.stopApplication(why, done, because));
      return;
    }
    const app = this.application;
    if (app === null || (this.phase !== 'running' && this.phase !== 'booting')) {
      if (this.phase === 'paused' && why === 'stop_app') this.settle('stopped', why);
      return done();
    }
    this.because = because;
    this.phase = 'stopping';
    const outage = this.outages.begin(OUTAGE_KINDS[why], because);
    const isByStrategy = why === 'paused' || why === 'autoheal';
    if (isByStrategy)
      cite(this.journal, outage, 'node', this.name, {
        cluster_partition_handling: this.settings.partitionHandling.kind,
      });
    const { timings } = this.settings;
    app.stop(isByStrategy ? timings.strategyStopUs() : timings.appStopUs(), () => {
      if (this.application !== app) return;
      this.application = null;
      this.journal.record(records.nodeStopped, { node: this.name });
      this.settle(why === 'paused' ? 'paused' : 'stopped', why);
      done();
    });
  }

  rememberAutoheal(memory: AutohealMemory): void {
    this.incarnation.autohealMemory = memory;
  }

  takeAutohealMemory(): AutohealMemory {
    const memory = this.incarnation.autohealMemory;
    this.incarnation.autohealMemory = null;
    return memory;
  }

  /**
   * Replaces the disk by an empty disk. A running node is killed. The effect is that of a forced reset: the peers go on
   * listing the node (CLU-6).
   */
  loseDisk(): void {
    this.kill();
    this.wipe('disk_lost', CLU_6, this.simulation.because);
  }

  /** Deletes everything on the disk, by the rule of the command. The node is then a cluster of its own. */
  wipe(kind: 'reset' | 'joined' | 'disk_lost', decidedBy: Rule, because = NO_RECORD): void {
    this.because = because;
    this.outages.begin(kind, because);
    this.eraseQueues(decidedBy, this.outage);
    this.delayPlugin.wipe(this.outage);
    for (const path of this.disk.list('')) this.disk.remove(path);
    this.resources.wiped();
    this.store.forget();
    if (kind === 'joined' && this.settings.version.takesFlagsOnJoin) this.flags.clear();
  }

  eraseQueues(decidedBy: Rule, because: RecordNumber): void {
    const end = { cluster: this.settings.cluster, node: this.name, rule: decidedBy, because };
    wipeQueues(this.disk, this.journal, end);
    wipeLogs(this.disk, this.journal, end);
    wipeStreams(this.disk, this.journal, end);
  }
}
