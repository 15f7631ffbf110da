/**
 * The node monitor (`rabbit_node_monitor`) knows which nodes are up, reacts to lost nodes, and finds partial
 * partitions.
 *
 * The monitor is one process that does one thing at a time. The death of a peer costs the monitor transactions
 * (CLU-17), a forced disconnect one second, and a decision of autoheal several round trips. Other events wait in its
 * mailbox meanwhile. So a connection may be back when the monitor counts the living members after a nodedown (HAZ-64,
 * HAZ-70). Status files and keepalives are left out.
 */
import { ErlangProcess } from '../../world/erlang/erlang-process.ts';
import type {
  CallFrom,
  DownMessage,
  ExitReason,
  Message,
  NodeMessage,
  RegisteredName,
} from '../../world/erlang/message.ts';
import type { Journal } from '../../kernel/journal.ts';
import { perform, wait, type Task } from '../../kernel/task.ts';
import { partitionsListed } from '../../world/records/announcements.ts';
import * as records from '../../world/records/cluster.ts';
import { rulesByName } from '../../catalog/rules/registry.ts';
import { NO_RECORD, pickLaterRecord, type RecordNumber } from '../../kernel/record-values.ts';
import { listAliveMembers, allMembersAlive, findWhoRuns, letOthersDialFirst, pingAll } from './alive.ts';
import { Autoheal, type AutohealMessage, type MonitorStatus, type StatusCall } from './autoheal.ts';
import { AutohealActions } from './autoheal-actions.ts';
import { pauseUntil, type AutohealMemory } from './outside-process.ts';
import { NODE_MONITOR, RABBIT, type MonitorPort } from './port.ts';
import type { PartitionStrategy, StrategyFactory } from './strategies.ts';
import { cite } from '../../world/records/reasons.ts';
import type { PeerLoss } from '../../world/records/cluster.ts';

const {
  NET_19,
  PAR_1,
  PAR_2,
  PAR_4,
  PAR_13,
  PAR_14,
  PAR_27,
  PAR_36,
  PAR_37,
  PAR_39,
  PAR_42,
  CLU_17,
  CLU_18,
} = rulesByName;

const DOWN_PING_INTERVAL_US = 1_000_000;
const FORCED_DISCONNECT_US = 1_000_000;
/**
 * Time from the decision to disconnect to the closed socket, which takes calls to the application controller and to
 * `net_kernel`. The logs of `p14-reset-autoheal` have about 1 ms, and the witness hears of the decision after 0.2 ms.
 */
const DISCONNECT_MEDIAN_US = 1_000;
const DISCONNECT_P99_US = 3_000;
/**
 * Processor time of the housekeeping for a dead application, without its transactions. In the recordings the message
 * "node down" waits behind "rabbit on node down". "node down" comes 6 to 12 ms later in `t02-mirrored-master-kill`, and
 * 9 to 16 ms later on a node that wakes up (`t08-freeze-mirror-pause-minority`).
 */
const DEAD_RABBIT_COST_US = { least: 7_000, most: 14_000 } as const;
/**
 * Time from the report of a partition to the request for autoheal: 1 to 3 ms in the recordings, and 7 ms on a busy
 * machine. Meanwhile the monitor tells the queues and the alarms about the peer.
 */
const RETURNED_PEER_MEDIAN_US = 2_000;
const RETURNED_PEER_P99_US = 7_000;

export type MonitorMessage =
  | { readonly type: 'node_up'; readonly node: string; readonly creation: number | null }
  | { readonly type: 'announce_creation'; readonly node: string; readonly creation: number }
  | {
      readonly type: 'check_partial_partition';
      readonly node: string;
      readonly reporter: string;
      readonly nodeCreation: number;
      readonly ownCreation: number;
      readonly reporterCreation: number;
    }
  | {
      readonly type: 'partial_partition';
      readonly notReallyDown: string;
      readonly proxy: string;
      readonly creation: number;
    }
  | { readonly type: 'partial_partition_disconnect'; readonly other: string; readonly because: RecordNumber }
  | { readonly type: 'inconsistent_database'; readonly peer: string; readonly detected: RecordNumber }
  | { readonly type: 'ping_down_nodes' }
  | { readonly type: 'autoheal'; readonly message: AutohealMessage };

type MonitorMailbox =
  | MonitorMessage
  | NodeMessage
  | DownMessage<RegisteredName>
  | Message<'notify_node_up' | 'shutdown'>;

export class NodeMonitor extends ErlangProcess<MonitorMailbox, StatusCall> {
  readonly strategy: PartitionStrategy;
  private readonly autoheal: Autoheal;
  private readonly monitored = new Set<string>();
  private readonly creations = new Map<string, number>();
  /** The peers from which this node reports itself partitioned. */
  partitions: readonly string[] = [];
  /** The record of the last loss of each peer. */
  private readonly lostPeers = new Map<string, RecordNumber>();
  private pingTimer = 0;
  private pinging = false;
  private isStopping = false;

  /**
   * `possiblyPartitioned`: connected peers whose application runs but shares no state with this node. `restart` starts
   * another monitor after a crash.
   */
  constructor(
    private readonly port: MonitorPort,
    makeStrategy: StrategyFactory,
    memory: AutohealMemory,
    possiblyPartitioned: readonly string[],
    private readonly restart: (possiblyPartitioned: readonly string[]) => void,
  ) {
    super(port.vm, NODE_MONITOR);
    port.vm.register(NODE_MONITOR, this);
    port.vm.monitorNodes(this);
    for (const node of possiblyPartitioned) this.monitorRabbit(node);
    this.strategy = makeStrategy(port, {
      pauseUntil: (condition) => {
        if (pauseUntil(port, condition)) this.journal.record(records.nodePaused, { node: this.vm.node });
      },
      upgradeToFullPartition: (proxy) => this.upgradeToFullPartition(proxy),
      autohealNodeDown: (node) => this.autoheal.nodeDown(node),
    });
    this.autoheal = new Autoheal(new AutohealActions(this, port), memory);
  }

  /** False: channels must hold back their confirms. */
  mayConfirm(): boolean {
    return this.strategy.mayConfirm();
  }

  private get journal(): Journal {
    return this.vm.simulation.journal;
  }

  /** Sends to the monitor of another node. */
  cast(node: string, message: MonitorMessage): void {
    this.send({ node, name: NODE_MONITOR }, message);
  }

  private monitorRabbit(node: string): void {
    if (this.monitored.has(node)) return;
    this.monitored.add(node);
    this.monitor({ node, name: RABBIT });
  }

  /** Notifies all running nodes that this application has booted, and registers these nodes here (CLU-15). */
  announce(): void {
    this.deliver({ type: 'notify_node_up' });
  }

  /** Asks the monitor to end. It is a plain `gen_server`, so it first works off its mailbox (PAR-39). */
  stop(): void {
    if (this.isSuspended) this.vm.markRule(PAR_39);
    this.isStopping = true;
    this.deliver({ type: 'shutdown' });
  }

  /** The next monitor knows of no partition, and watches only the peers on other sides (PAR-42). */
  crashAndRestart(): void {
    this.vm.markRule(PAR_42);
    this.setPartitions([]);
    this.exit('function_clause');
    const running = this.port.runningNodes();
    if (!this.isStopping) this.restart([...this.monitored].filter((node) => !running.includes(node)));
  }

  protected override handleCall(_request: StatusCall, from: CallFrom<StatusCall>): void {
    const status: MonitorStatus = {
      partitions: this.partitions,
      nodes: [this.vm.node, ...this.vm.connectedNodes()],
    };
    this.reply(from, status);
  }

  protected handleMessage(message: MonitorMailbox): void {
    switch (message.type) {
      case 'notify_node_up':
        return this.introduce();
      case 'shutdown':
        return this.exit('shutdown');
      case 'node_up':
        return this.nodeUp(message.node, message.creation);
      case 'announce_creation':
        this.creations.set(message.node, message.creation);
        return;
      case 'DOWN':
        return perform(this.rabbitDown(message.target.node, message.reason));
      case 'nodeup':
        this.journal.record(records.nodeup, { node: this.vm.node, peer: message.node });
        if (this.port.behaviour.announcesOnNodeup !== true) return;
        this.vm.markRule(PAR_37);
        return this.introduce();
      case 'nodedown':
        return this.nodeDown(message);
      case 'inconsistent_database':
        return perform(this.listPartition(message.peer, message.detected));
      case 'check_partial_partition':
        return this.checkPartialPartition(message);
      case 'partial_partition':
        if (message.creation !== this.vm.creation) return;
        this.vm.markRule(PAR_14);
        this.journal.record(records.partialPartitionDetected, {
          node: this.vm.node,
          peer: message.notReallyDown,
          proxy: message.proxy,
        });
        // The strategy reacts to the loss of this peer, even if another one was lost since.
        this.vm.why.now.lostPeer = this.lostPeers.get(message.notReallyDown) ?? this.vm.why.now.lostPeer;
        return this.strategy.partialPartition(message.proxy);
      case 'partial_partition_disconnect':
        return perform(this.disconnect(message.other, message.because));
      case 'ping_down_nodes':
        return this.pingDownNodes();
      case 'autoheal':
        return this.autoheal.handle(message.message);
      default:
        return message satisfies never;
    }
  }

  // --- applications ----------------------------------------------------------------------------------------

  private introduce(): void {
    const { port, vm } = this;
    const peers = port.behaviour.asksWhoIsRunning === true ? listAliveMembers(port) : port.runningNodes();
    for (const node of peers) {
      if (node === vm.node) continue;
      this.cast(node, { type: 'node_up', node: vm.node, creation: vm.creation });
      this.deliver({ type: 'node_up', node, creation: null });
    }
  }

  private nodeUp(node: string, creation: number | null): void {
    if (creation !== null) {
      this.creations.set(node, creation);
      this.cast(node, { type: 'announce_creation', node: this.vm.node, creation: this.vm.creation });
    }
    this.journal.record(records.rabbitUp, { node: this.vm.node, peer: node });
    this.port.liveRabbit(this, node, () => {
      this.monitorRabbit(node);
      this.maybeAutoheal();
    });
  }

  private *rabbitDown(node: string, reason: ExitReason): Task {
    this.vm.markRule(CLU_17);
    this.vm.markRule(CLU_18);
    this.monitored.delete(node);
    this.journal.record(records.rabbitDown, { node: this.vm.node, peer: node });
    letOthersDialFirst(this.port);
    // In a graceful shutdown, Mnesia stops last, so this node still lists the peer as running.
    const leaving = reason !== 'noconnection' && this.port.runningNodes().includes(node) ? node : null;
    const { least, most } = DEAD_RABBIT_COST_US;
    const costUs = this.vm.simulation.random.stream(`node_monitor/${this.vm.node}`).uniformUs(least, most);
    // The queues are cleared after half of the time. Before that, the monitor removes the dead node's listeners and
    // searches for its queues. The time is random, so two survivors do not begin to clear the queues at the same
    // instant.
    const untilQueuesUs = Math.floor(costUs / 2);
    yield* wait((over) => this.sleep(untilQueuesUs, over));
    this.spend(costUs - untilQueuesUs);
    yield* wait((cleared) => this.port.deadRabbit(this, node, cleared));
    yield* findWhoRuns(this.port, this);
    this.forgetPartitions(leaving);
    this.ensurePingTimer();
    this.autoheal.rabbitDown(node);
  }

  /**
   * Empties the list of partitioned peers as a whole, when the application of each peer is down and no running node
   * shares state with that peer (PAR-2). `leaving`: a node whose Mnesia has not stopped yet.
   */
  private forgetPartitions(leaving: string | null): void {
    if (this.partitions.length === 0) return;
    this.vm.markRule(PAR_2);
    const running = this.port.runningNodes();
    const isGone = (node: string): boolean =>
      !this.monitored.has(node) && node !== leaving && !running.includes(node);
    if (!this.partitions.every(isGone)) return;
    this.setPartitions([]);
    this.vm.why.now.partition = NO_RECORD;
  }

  private setPartitions(peers: readonly string[]): void {
    this.partitions = peers;
    this.journal.announce(partitionsListed, { node: this.vm.node, members: peers.join(' ') });
  }

  // --- connections -----------------------------------------------------------------------------------------

  private nodeDown({ node, reason, because = NO_RECORD }: NodeMessage): void {
    this.vm.markRule(PAR_4);
    const lost = this.journal.record(records.nodedown, {
      node: this.vm.node,
      peer: node,
      reason: reason as PeerLoss,
      because,
    });
    if (reason === 'net_tick_timeout') this.vm.netKernel.ticker.citeTicktime(lost);
    this.vm.why.now.lostPeer = lost;
    this.lostPeers.set(node, lost);
    const nodeCreation = this.creations.get(node);
    if (nodeCreation !== undefined) {
      for (const proxy of this.port.runningNodes()) {
        const ownCreation = this.creations.get(proxy);
        if (proxy === this.vm.node || proxy === node || ownCreation === undefined) continue;
        this.cast(proxy, {
          type: 'check_partial_partition',
          node,
          reporter: this.vm.node,
          nodeCreation,
          ownCreation,
          reporterCreation: this.vm.creation,
        });
      }
    }
    this.strategy.nodeDown(node);
  }

  /**
   * Checks a peer that another node has lost. If this node still reaches the peer, the other node is notified (PAR-13).
   */
  private checkPartialPartition(check: Extract<MonitorMessage, { type: 'check_partial_partition' }>): void {
    const { node, reporter } = check;
    if (check.ownCreation !== this.vm.creation) return;
    if (!this.port.runningNodes().includes(node) || this.creations.get(node) !== check.nodeCreation) return;
    this.vm.remoteCall(node, (vm) => vm.creation, {
      reply: (creation) => {
        if (creation !== check.nodeCreation || !this.alive) return;
        this.vm.markRule(PAR_13);
        this.cast(reporter, {
          type: 'partial_partition',
          notReallyDown: node,
          proxy: this.vm.node,
          creation: check.reporterCreation,
        });
      },
      failed: () => {},
    });
  }

  private upgradeToFullPartition(proxy: string): void {
    this.journal.record(records.intentionalDisconnect, { node: this.vm.node, peer: proxy });
    const because = this.vm.why.now.lostPeer;
    this.cast(proxy, { type: 'partial_partition_disconnect', other: this.vm.node, because });
    perform(this.disconnect(proxy, because));
  }

  /**
   * Disconnects a node for long enough that the Mnesias of both sides notice. This VM connects to no other node
   * meanwhile. `because` is the record of the lost connection that made the partition partial.
   */
  private *disconnect(node: string, because: RecordNumber): Task {
    const { netKernel } = this.vm;
    if (this.port.behaviour.skipsNeedlessDisconnect === true && !this.vm.connectedNodes().includes(node))
      return this.vm.markRule(PAR_36);
    const delayUs = this.vm.simulation.random
      .stream(`node_monitor/disconnect/${this.vm.node}`)
      .lognormalUs(DISCONNECT_MEDIAN_US, DISCONNECT_P99_US);
    netKernel.setAutoConnect(false);
    yield* wait((over) => this.sleep(delayUs, over));
    netKernel.disconnect(node, 'disconnect', because);
    yield* wait((over) => this.sleep(FORCED_DISCONNECT_US, over));
    netKernel.setAutoConnect(true);
  }

  protected override onExit(): void {
    // The application may end during a forced disconnect. The VM must be able to connect again afterwards.
    this.vm.netKernel.setAutoConnect(true);
  }

  /**
   * Logs a partition that Mnesia has found, and notifies the monitor. This runs in Mnesia's event handler, so the log
   * has the partition at once, even while the monitor is busy for seconds (PAR-1).
   */
  reportPartition(peer: string): void {
    if (!this.alive) return;
    const { node, why } = this.vm;
    this.vm.markRule(PAR_1);
    this.vm.markRule(NET_19);
    // If the monitor has not handled the nodedown yet, the cause of the lost connection is used instead.
    const because =
      pickLaterRecord(this.lostPeers.get(peer) ?? NO_RECORD, why.lost(peer)) || why.now.lostPeer;
    const detected = this.journal.record(records.partitionDetected, { node, peer, because });
    cite(this.journal, detected, 'node', node, { cluster_partition_handling: this.strategy.name });
    this.deliver({ type: 'inconsistent_database', peer, detected });
  }

  private *listPartition(peer: string, detected: RecordNumber): Task {
    this.vm.why.now.partition = detected;
    this.monitorRabbit(peer);
    const costUs = this.vm.simulation.random
      .stream(`node_monitor/returned_peer/${this.vm.node}`)
      .lognormalUs(RETURNED_PEER_MEDIAN_US, RETURNED_PEER_P99_US);
    yield* wait((over) => this.sleep(costUs, over));
    yield* wait((told) => this.port.liveRabbit(this, peer, told));
    if (!this.partitions.includes(peer)) this.setPartitions([...this.partitions, peer].toSorted());
    this.maybeAutoheal();
  }

  private maybeAutoheal(): void {
    if (this.partitions.length === 0 || !this.strategy.heals) return;
    if (allMembersAlive(this.port)) this.autoheal.maybeStart();
    else this.vm.markRule(PAR_27);
  }

  // --- reconnecting ----------------------------------------------------------------------------------------

  private ensurePingTimer(): void {
    if (this.pingTimer !== 0 || this.pinging) return;
    this.pingTimer = this.startTimer(DOWN_PING_INTERVAL_US, { type: 'ping_down_nodes' });
  }

  private pingDownNodes(): void {
    this.pingTimer = 0;
    this.pinging = true;
    pingAll(this.port, () => {
      this.pinging = false;
      if (this.alive && listAliveMembers(this.port).length < this.port.members().length)
        this.ensurePingTimer();
    });
  }
}
