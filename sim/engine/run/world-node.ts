/** A simulated node as an experiment uses it: its faults, its commands, and observations from outside. */
import { QueueIndex } from '../../rabbitmq/queues/classic/queue-index.ts';
import { rabbitDurableQueue, type QueueRecord } from '../../rabbitmq/broker/queue-record.ts';
import type { Pid } from '../../world/erlang/message.ts';
import { RabbitNodeCommands, type NodeCommands } from '../../rabbitmq/node/rabbit-node-commands.ts';
import { readHoldings } from '../../rabbitmq/node/holdings.ts';
import { listKnownQueues, type KnownQueue } from '../../rabbitmq/node/queue-info.ts';
import type { RabbitNode } from '../../rabbitmq/node/rabbit-node.ts';
import { RABBIT } from '../../rabbitmq/partitions/port.ts';
import { METADATA_GROUP } from '../../rabbitmq/metadata/khepri/request.ts';
import { QueueProcess } from '../../rabbitmq/queues/classic/queue-process.ts';
import { findListedLeader, toGroupName } from '../../rabbitmq/queues/quorum/queue-group.ts';
import type { QuorumMachine } from '../../rabbitmq/queues/quorum/quorum-machine.ts';
import type { LogMember } from '../../rabbitmq/queues/stream/log-member.ts';
import { LogSupervisor } from '../../rabbitmq/queues/stream/log-supervisor.ts';
import { LOG_SUPERVISOR, getStreamIdentity } from '../../rabbitmq/queues/stream/stream-identity.ts';
import { Writer } from '../../rabbitmq/queues/stream/writer.ts';
import { Member } from '../../world/raft/member.ts';
import type { ObservedNodeState, ObservedQueue } from '../../world/records/observation.ts';
import { toQueueKey } from '../../world/records/queue-key.ts';
import type { Duration } from '../../scenario/model.ts';
import type { Version } from '../../catalog/versions/versions.ts';
import { Leader } from '../../rabbitmq/queues/classic/leader.ts';
import { type BacklogHolder, ClassicHolder, QuorumHolder } from './backlog-holders.ts';
import { NodeFaults } from './node-faults.ts';
import { StreamHolder } from './stream-holder.ts';
import type { WorldNode } from './world.ts';
import { getMirrors } from '../../rabbitmq/queues/classic/mirror-lists.ts';

export class RabbitWorldNode implements WorldNode {
  readonly host: RabbitNode;
  readonly faults: NodeFaults;

  constructor(
    node: RabbitNode,
    /** All nodes by name, this one included. Members of a quorum queue are observed on their own nodes. */
    private readonly peers: ReadonlyMap<string, RabbitNode>,
    private readonly markRule: (rule: { readonly index: number }) => void,
    drawFsync: (fsync: Duration | null) => () => number,
  ) {
    this.host = node;
    this.faults = new NodeFaults(node, drawFsync);
  }

  get name(): string {
    return this.host.name;
  }

  get version(): Version {
    return this.host.settings.version;
  }

  commands(): NodeCommands {
    return new RabbitNodeCommands(this.host, this.markRule);
  }

  endWaits(): void {
    this.host.vm?.endWaits();
  }

  stopLinks(): void {
    this.host.application?.links?.end();
  }

  endDelays(): void {
    this.host.delayPlugin.endRun(this.host.outage);
  }

  listDelays(): ReturnType<WorldNode['listDelays']> {
    return this.host.delayPlugin.listScheduled();
  }

  get state(): ObservedNodeState {
    return this.host.state;
  }

  private get application(): RabbitNode['application'] {
    const { application } = this.host;
    return application?.isUp === true ? application : null;
  }

  partitions(): readonly string[] {
    return this.application?.partitions ?? [];
  }

  getTags(user: string): readonly string[] {
    return this.application?.broker.users.find(user)?.tags ?? [];
  }

  members(): readonly string[] | null {
    return this.application?.context.database.members() ?? null;
  }

  running(): readonly string[] | null {
    const { application } = this;
    if (application === null) return null;
    const isUp = (node: string): boolean => this.peers.get(node)?.application?.isUp === true;
    return [...application.context.database.runningNodes(), ...application.listPeersApart().filter(isUp)];
  }

  queues(): ReadonlyMap<string, ObservedQueue> {
    const { application } = this;
    const known = application === null ? [] : listKnownQueues(application.context);
    const { cluster } = this.host.settings;
    return new Map(known.map((queue) => [toQueueKey(cluster, queue.record.name), this.observe(queue)]));
  }

  leaders(): ReadonlyMap<string, BacklogHolder> {
    const { application } = this;
    const leaders = new Map<string, BacklogHolder>();
    for (const { record } of application === null ? [] : listKnownQueues(application.context)) {
      const member = record.quorum === undefined ? undefined : this.member(record, this.name);
      const key = toQueueKey(this.host.settings.cluster, record.name);
      const process = record.pid?.node === this.name ? record.pid.process : null;
      if (member?.state.isLeader === true)
        leaders.set(key, new QuorumHolder(member.stateMachine as QuorumMachine));
      else if (process instanceof QueueProcess && process.alive && process.behaviour instanceof Leader)
        leaders.set(key, new ClassicHolder(process.behaviour));
    }
    return leaders;
  }

  streams(): ReadonlyMap<string, StreamHolder> {
    const { application } = this;
    const streams = new Map<string, StreamHolder>();
    for (const { record } of application === null ? [] : listKnownQueues(application.context)) {
      const process = record.pid?.node === this.name ? record.pid.process : null;
      if (process instanceof Writer && process.alive)
        streams.set(toQueueKey(this.host.settings.cluster, record.name), new StreamHolder(process));
    }
    return streams;
  }

  openHoldings(): ReturnType<WorldNode['openHoldings']> {
    const { application, host } = this;
    return (
      application &&
      (() => readHoldings(application, host.settings.cluster, application !== this.application))
    );
  }

  get usesPageCache(): boolean {
    const disk = this.host.vm?.disk;
    return this.version.classicStorage === 2 || (disk !== undefined && QueueIndex.usesPageCache(disk));
  }

  get hasMetadataMember(): boolean {
    return this.host.vm?.whereis(METADATA_GROUP) !== undefined;
  }

  get leadsMetadata(): boolean {
    const member = this.host.vm?.whereis(METADATA_GROUP);
    return this.host.settings.cluster === '' && member instanceof Member && member.state.isLeader;
  }

  get isHeldUp(): boolean {
    return this.host.vm?.machine.heldUpEnd !== undefined;
  }

  get resources(): WorldNode['resources'] {
    return this.host.resources;
  }

  get resourceGuard(): WorldNode['resourceGuard'] {
    return this.host.resourceGuard;
  }

  /**
   * Observes a queue as a user at this node sees it. The queue's processes are read directly, on the nodes where they
   * run: a request would change the run. A leader that this node cannot reach gives no metrics.
   */
  private observe({ record, live }: KnownQueue): ObservedQueue {
    if (record.quorum !== undefined) return this.observeQuorum(record, record.quorum.nodes);
    if (record.type === 'stream') return this.observeStream(record);
    const leader = live ? record.pid : null;
    const process = leader !== null && this.reaches(leader) ? leader.process : null;
    const direct = record.type === 'mqtt_qos0' && process !== null ? ALWAYS_EMPTY : null;
    const statistics = process instanceof QueueProcess ? process.look() : direct;
    const stopped =
      live &&
      (record.state === 'stopped' || (statistics === null && this.waitsForItsOldLeader(record.name, leader)));
    const stateOfLeader = (): ObservedQueue['state'] => {
      if (record.state === 'crashed') return 'crashed';
      if (stopped) return 'stopped';
      if (statistics === null) return 'down';
      return statistics.syncing ? 'syncing' : 'running';
    };
    return {
      type: 'classic',
      state: stateOfLeader(),
      master: record.pid?.node ?? null,
      mirrors: live ? getMirrors(record).slavePids.map((pid) => pid.node) : [],
      synchronised_mirrors: live ? getMirrors(record).syncSlavePids.map((pid) => pid.node) : [],
      messages_ready: statistics?.messagesReady ?? 0,
      messages_unacknowledged: statistics?.messagesUnacknowledged ?? 0,
    };
  }

  /**
   * Observes a quorum queue. RabbitMQ asks only the leader. A leader without a majority keeps its role and its
   * messages, though nothing is committed any more (QQ-7); `online` shows whether there is a majority.
   */
  private observeQuorum(record: QueueRecord, members: readonly string[]): ObservedQueue {
    const online = members.filter((node) => this.findsMember(record, node));
    const leaders = online.map((node) => this.member(record, node)!).filter(({ state }) => state.isLeader);
    const listed = findListedLeader(this.application!.context, record);
    const leader = leaders.find(({ node }) => node === listed) ?? leaders[0];
    const statistics = leader === undefined ? null : (leader.stateMachine as QuorumMachine).statistics();
    const kept = statistics?.deadLettersKept ?? 0;
    const delayed = statistics?.messagesDelayed ?? 0;
    return {
      type: 'quorum',
      state: statistics === null ? 'down' : 'running',
      leader: listed,
      members,
      online,
      messages_ready: statistics?.messagesReady ?? 0,
      messages_unacknowledged: statistics?.messagesUnacknowledged ?? 0,
      ...(delayed > 0 && { messages_delayed: delayed }),
      ...(kept > 0 && { messages_dlx: kept }),
    };
  }

  /** Observes a stream: the log of its writer, and the members that this node can reach. */
  private observeStream(record: QueueRecord): ObservedQueue {
    const { id, nodes: members } = getStreamIdentity(record);
    const memberOn = (node: string): LogMember | undefined => {
      const supervisor = this.peers.get(node)?.vm?.whereis(LOG_SUPERVISOR);
      const member = supervisor instanceof LogSupervisor ? supervisor.member(id) : undefined;
      return member !== undefined && this.reaches(member.pid) ? member : undefined;
    };
    const leader = record.pid?.node ?? null;
    const writer = leader === null ? undefined : memberOn(leader);
    return {
      type: 'stream',
      state: writer instanceof Writer ? 'running' : 'down',
      leader,
      members,
      online: members.filter((node) => memberOn(node) !== undefined),
      messages_ready: writer?.log.length ?? 0,
      messages_unacknowledged: 0,
    };
  }

  private findsMember(record: QueueRecord, node: string): boolean {
    const member = this.member(record, node);
    return member !== undefined && this.reaches(member.pid);
  }

  private member({ name, quorum }: QueueRecord, node: string): Member | undefined {
    const process = this.peers.get(node)?.vm?.whereis(toGroupName(name));
    return process instanceof Member && process.log.cluster === quorum!.cluster ? process : undefined;
  }

  private reaches(pid: Pid): boolean {
    if (!pid.process.alive || !pid.process.vm.runnable) return false;
    return pid.node === this.host.name || this.host.vm?.netKernel.isConnected(pid.node) === true;
  }

  /**
   * Whether a mirrored queue without a living replica waits for the node of its last leader. The queue returns
   * with that node (MIR-20).
   */
  private waitsForItsOldLeader(queue: string, leader: Pid | null): boolean {
    const { application } = this.host;
    if (application === null || leader === null || leader.process.alive) return false;
    const record = application.context.database.read(rabbitDurableQueue, queue);
    return record?.policy?.definition['ha-mode'] !== undefined && !isAppUp(this.host, leader.node);
  }
}

/** A clean QoS 0 session of MQTT has no queue process, and holds no messages. */
const ALWAYS_EMPTY = { messagesReady: 0, messagesUnacknowledged: 0, syncing: false };

function isAppUp(from: RabbitNode, node: string): boolean {
  return (
    from.application?.context.database.isRunning(node) === true && from.vm?.whereis(RABBIT) !== undefined
  );
}
