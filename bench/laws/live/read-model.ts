/** Reads states from the processes of a running model. It knows neither the journal nor the analysis. */
import type { OpenExperiment } from '../../../sim/engine/run/experiment.ts';
import type { RabbitWorldNode } from '../../../sim/engine/run/world-node.ts';
import { getOrInsert } from '../../../sim/kernel/get-or-insert.ts';
import { NO_RECORD } from '../../../sim/kernel/record-values.ts';
import type { ErlangProcess } from '../../../sim/world/erlang/erlang-process.ts';
import { rabbitDurableQueue, rabbitQueue } from '../../../sim/rabbitmq/broker/queue-record.ts';
import { QueueClientProcess } from '../../../sim/rabbitmq/broker/channels/queue-client-process.ts';
import { isBeingDrained } from '../../../sim/rabbitmq/broker/connections/maintenance.ts';
import { LinkWorker } from '../../../sim/rabbitmq/node/links/link-worker.ts';
import type { RabbitNode } from '../../../sim/rabbitmq/node/rabbit-node.ts';
import { Leader } from '../../../sim/rabbitmq/queues/classic/leader.ts';
import { QueueProcess } from '../../../sim/rabbitmq/queues/classic/queue-process.ts';
import { Mirror } from '../../../sim/rabbitmq/queues/mirrored/mirror.ts';
import { QuorumMachine } from '../../../sim/rabbitmq/queues/quorum/quorum-machine.ts';
import { CoordinatorMachine } from '../../../sim/rabbitmq/queues/stream/coordinator-machine.ts';
import { StreamClient } from '../../../sim/rabbitmq/queues/stream/stream-client.ts';
import { LogMember } from '../../../sim/rabbitmq/queues/stream/log-member.ts';
import { Writer } from '../../../sim/rabbitmq/queues/stream/writer.ts';
import { Member } from '../../../sim/world/raft/member.ts';
import { toQueueKey } from '../../../sim/world/records/queue-key.ts';

/** The values of each subject, such as `leaders of orders`. A subject without values is absent. */
export class StateSheet extends Map<string, string[]> {
  /** The queues that need a majority. */
  readonly groups = new Set<string>();
  /** Quorum queues that some node lists although their declaration is unfinished, or their deletion has begun. */
  readonly halfExisting = new Set<string>();
  /** The running nodes that lack a connection to a node of their cluster. */
  readonly unconnected = new Set<string>();
  /** The running nodes that are in maintenance mode, and so accept no client. */
  readonly drained = new Set<string>();
  /** The clients whose link to a node or a proxy is cut. */
  readonly cutOffClients = new Set<string>();
  /** The streams whose coordinator no longer knows a channel that has registered with it. */
  readonly forgetfulStreams = new Set<string>();

  add(subject: string, ...values: readonly string[]): void {
    if (values.length > 0) getOrInsert(this, subject, () => []).push(...values);
  }
}

/** A quorum queue or stream. */
interface LiveGroup {
  readonly processes: readonly ErlangProcess[];
  readonly claimants: readonly ErlangProcess[];
  readonly leader: ErlangProcess | undefined;
  readonly members: readonly string[];
  readonly voters: readonly string[];
  /** The nodes that can vote without a process. */
  readonly standIns: readonly string[];
}

export class ModelReader {
  private readonly hosts: readonly RabbitNode[];
  /** Also those that have ended, since their disks know of terms and members that no running process does. */
  private readonly raftMembers = new Map<string, Set<Member>>();
  private readonly logMembers = new Map<string, Set<LogMember>>();
  private sheet = new StateSheet();

  constructor(private readonly experiment: OpenExperiment) {
    this.hosts = [...experiment.world.nodes.values()].map((node) => (node as RabbitWorldNode).host);
  }

  read(): StateSheet {
    this.sheet = new StateSheet();
    const classic = new Map<string, (Leader | Mirror)[]>();
    for (const host of this.hosts) {
      this.readNode(host);
      const toKey = (queue: string): string => toQueueKey(host.settings.cluster, queue);
      for (const process of host.vm?.['processes'] ?? []) {
        const behaviour = process instanceof QueueProcess ? process.behaviour : null;
        if (
          behaviour instanceof Leader &&
          behaviour.process.leadership !== NO_RECORD &&
          behaviour.life['phase'] !== 'gone'
        )
          getOrInsert(classic, toKey(behaviour.declared.name), () => []).push(behaviour);
        else if (behaviour instanceof Mirror && behaviour['isStarted'] && !behaviour['isContentAccountedFor'])
          getOrInsert(classic, toKey(behaviour.queue), () => []).push(behaviour);
        else if (process instanceof Member && process.stateMachine instanceof QuorumMachine)
          getOrInsert(this.raftMembers, toKey(process.stateMachine.queue), () => new Set()).add(process);
        else if (process instanceof LogMember)
          getOrInsert(this.logMembers, toKey(process.log.queue), () => new Set()).add(process);
        else if (
          process instanceof LinkWorker &&
          process['isRunning'] &&
          process['exitReason'] === undefined &&
          !process.vm.isFrozen
        )
          this.sheet.add(`connections of ${process['options'].name}`, host.name);
      }
      // The connection of a clean QoS 0 session of MQTT is its own queue.
      for (const [name, { type, pid }] of host.application?.context.database.entries(rabbitQueue) ?? [])
        if (type === 'mqtt_qos0' && pid?.node === host.name && pid.process.alive)
          this.sheet.add(`leaders of ${toKey(name)}`, host.name);
    }
    for (const [queue, replicas] of classic) this.readClassicQueue(queue, replicas);
    for (const [queue, seen] of this.raftMembers) this.readQuorumQueue(queue, [...seen]);
    for (const [queue, seen] of this.logMembers) this.readStream(queue, [...seen]);
    this.readClients();
    this.readStreamChannels();
    return this.sheet;
  }

  private readNode({ name, state, isStopping, application, vm, settings }: RabbitNode): void {
    const peers = this.hosts.filter(
      (peer) => peer.name !== name && peer.settings.cluster === settings.cluster,
    );
    if (vm && peers.some((peer) => !vm.connectedNodes().includes(peer.name)))
      this.sheet.unconnected.add(name);
    if (application && isBeingDrained(application.context.database, name)) this.sheet.drained.add(name);
    this.sheet.add(`partitions listed by ${name}`, ...(application?.partitions ?? []));
    for (const resource of ['memory', 'disk'] as const)
      if (application?.broker.alarms.isSet(resource)) this.sheet.add(`alarms of ${name}`, resource);
    this.sheet.add(`state of ${name}`, isStopping && state !== 'frozen' ? 'stopping' : state);
    for (const peer of this.hosts)
      if (this.isCut(name, peer.name)) this.sheet.add(`cut links of ${name}`, peer.name);
  }

  private readClients(): void {
    for (const client of this.experiment['clients']) {
      const host = `client-${client.name}`;
      const peer = client['connection']?.node;
      if (peer !== undefined && this.isCut(host, peer)) this.sheet.cutOffClients.add(client.name);
      if (!client['isLive'] || client.state() === 'disconnected') continue;
      this.sheet.add(`connections of ${client.workload}`, client['connection']!.node);
      if (client['isBlocked']) this.sheet.add('blocked clients', client.name);
    }
  }

  private readStreamChannels(): void {
    const processes = this.hosts.flatMap(({ vm }) => [...(vm?.['processes'] ?? [])]);
    const streams = processes.flatMap((each) =>
      each instanceof Member && each.stateMachine instanceof CoordinatorMachine && each.state.isLeader
        ? [...each.stateMachine['streams'].values()]
        : [],
    );
    const channels = processes
      .flatMap((each) => (each instanceof QueueClientProcess ? each['ports'] : []))
      .flatMap(({ client }) => (client instanceof StreamClient ? [...client['clients'].values()] : []));
    for (const channel of channels.filter(({ isRegistered }) => isRegistered))
      if (
        streams.some(
          ({ id, listeners }) => id === channel.id && listeners.every(({ pid }) => pid !== channel.pid),
        )
      )
        this.sheet.forgetfulStreams.add(this.toKey(channel.pid.node, channel.queue));
  }

  private readClassicQueue(queue: string, replicas: readonly (Leader | Mirror)[]): void {
    const leaders = replicas
      .filter((each) => each instanceof Leader)
      .filter((each) => each.record()?.pid === each.process.pid)
      .map(({ process }) => process);
    this.sheet.add(`leaders of ${queue}`, ...listNodes(leaders));
    for (const mirror of replicas.filter((each) => each instanceof Mirror)) {
      const own = leaders.filter(({ vm }) => vm.node === mirror.leader?.node);
      this.readFollower(queue, mirror.process, own.length > 0 ? own : leaders);
      if (mirror.depthDelta !== 0) this.sheet.add(`unsynchronised mirrors of ${queue}`, mirror.context.node);
    }
  }

  private readQuorumQueue(queue: string, seen: readonly Member[]): void {
    if (!this.isListedAs(queue, 'quorum')) return;
    const [newest] = seen
      .toReversed()
      .toSorted(
        (a, b) =>
          b.log.cluster - a.log.cluster ||
          b.log.lastTerm - a.log.lastTerm ||
          b.log.lastIndex - a.log.lastIndex ||
          b.state.membersIndex - a.state.membersIndex,
      );
    const { state, log } = newest!;
    const isDeleted = seen.some(
      (each) => each.log.cluster === log.cluster && each.state.role === 'terminating',
    );
    if (log.lastTerm === 0 || isDeleted) this.sheet.halfExisting.add(queue);
    const processes = seen.filter(({ alive }) => alive);
    const claimants = processes.filter((each) => each.state.isLeader);
    const leader = claimants.find(
      (each) => each.log.cluster === log.cluster && each.state.term >= log.lastTerm,
    );
    const voters = state.members.filter((node) => state.isVoter(node));
    this.readGroup(queue, { processes, claimants, leader, members: state.members, voters, standIns: [] });
  }

  private readStream(queue: string, seen: readonly LogMember[]): void {
    const writers = seen.filter((each) => each instanceof Writer);
    const newest = writers
      .filter(({ stream }) => stream === writers.at(-1)!.stream)
      .toSorted((a, b) => a.epoch - b.epoch)
      .at(-1);
    if (newest === undefined || !this.isListedAs(queue, 'stream')) return;
    const members = [newest.vm.node, ...newest['acked'].keys()];
    this.readGroup(queue, {
      processes: seen.filter(({ alive }) => alive),
      claimants: writers.filter(({ alive }) => alive),
      leader: newest.alive ? newest : undefined,
      members,
      voters: members,
      standIns: this.hosts.flatMap(({ name, state }) => (state === 'running' ? name : [])),
    });
  }

  private readGroup(
    queue: string,
    { processes, claimants, leader, members, voters, standIns }: LiveGroup,
  ): void {
    this.sheet.groups.add(queue);
    const leaders = leader === undefined ? [] : [leader];
    this.sheet.add(`leaders of ${queue}`, ...listNodes(leaders));
    this.sheet.add(
      `superseded leaders of ${queue}`,
      ...listNodes(claimants.filter((each) => each !== leader)),
    );
    for (const each of processes)
      if (!claimants.includes(each) && members.includes(each.vm.node))
        this.readFollower(queue, each, leaders);
    const awake = new Set([...standIns, ...listNodes(processes.filter(({ vm }) => !vm.isFrozen))]);
    for (const node of members.filter((each) => awake.has(each))) {
      const votes = voters.filter((peer) => awake.has(peer) && !this.isCut(node, peer));
      if (2 * votes.length > voters.length)
        this.sheet.add(`majority of ${queue}`, `${node} of ${members.toSorted().join('+')}`);
    }
  }

  /** Members can outlive their deleted queue. */
  private isListedAs(queue: string, wanted: 'quorum' | 'stream'): boolean {
    return this.hosts.some(({ application, settings }) =>
      [rabbitQueue, rabbitDurableQueue]
        .flatMap((table) => [...(application?.context.database.entries(table) ?? [])])
        .some(([name, { type }]) => type === wanted && toQueueKey(settings.cluster, name) === queue),
    );
  }

  private readFollower(queue: string, { vm }: ErlangProcess, leaders: readonly ErlangProcess[]): void {
    this.sheet.add(`followers of ${queue}`, vm.node);
    const isSilent = (leader: ErlangProcess): boolean =>
      vm.isFrozen || leader.vm.isFrozen || this.isCut(vm.node, leader.vm.node);
    if (leaders.length > 0 && leaders.every(isSilent))
      this.sheet.add(`unreachable followers of ${queue}`, vm.node);
  }

  private toKey(node: string, queue: string): string {
    return toQueueKey(this.hosts.find(({ name }) => name === node)!.settings.cluster, queue);
  }

  private isCut(a: string, b: string): boolean {
    return a !== b && this.experiment.links.isCut(a, b);
  }
}

function listNodes(processes: readonly ErlangProcess[]): readonly string[] {
  return processes.map(({ vm }) => vm.node);
}
