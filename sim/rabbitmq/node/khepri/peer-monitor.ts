/**
 * The node monitor (`rabbit_node_monitor`) of a node with Khepri. It reports nodes that come and go, and looks for
 * missing members every second. It does not handle partitions (K-30). Keepalives are left out.
 */
import { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import {
  defineName,
  type CallFrom,
  type DownMessage,
  type Message,
  type NodeMessage,
  type RegisteredName,
} from '../../../world/erlang/message.ts';
import { listAliveMembers, pingAll } from '../../partitions/alive.ts';
import type { MonitorStatus, StatusCall } from '../../partitions/autoheal.ts';
import { NODE_MONITOR, RABBIT, type MonitorPort } from '../../partitions/port.ts';
import * as records from '../../../world/records/cluster.ts';
import type { PeerLoss } from '../../../world/records/cluster.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { NO_RECORD } from '../../../kernel/record-values.ts';
import type { ClusterMonitor } from '../metadata-store.ts';

const { CLU_30, K_30, PAR_37 } = rulesByName;

const PING_INTERVAL_US = 1_000_000;
const PING: Message<'ping_down_nodes'> = { type: 'ping_down_nodes' };

/** Sent when the application of a node has booted, or still runs after a lost connection. */
interface NodeUp extends Message {
  readonly type: 'node_up';
  readonly node: string;
}

type PeerMonitorMailbox =
  | NodeUp
  | NodeMessage
  | DownMessage<RegisteredName>
  | Message<'notify_node_up' | 'ping_down_nodes'>;

/** The name of Mnesia's monitor, with this mailbox. The two kinds only meet while a cluster moves to Khepri. */
const PEER_MONITOR = defineName<NodeUp, StatusCall>(NODE_MONITOR);

export class PeerMonitor extends ErlangProcess<PeerMonitorMailbox, StatusCall> implements ClusterMonitor {
  readonly partitions: readonly string[] = [];
  private readonly monitored = new Set<string>();
  /** Members that count as running only because they would say so if asked (CLU-30). Nothing reacts to their end. */
  private readonly unannounced = new Set<string>();
  private readonly lost = new Set<string>();
  private pingTimer = 0;

  constructor(
    private readonly port: MonitorPort,
    /** Nodes whose application runs. */
    private readonly running: Set<string>,
    readonly mayConfirm: () => boolean,
  ) {
    super(port.vm, NODE_MONITOR);
    port.vm.register(PEER_MONITOR, this);
    port.vm.monitorNodes(this);
    for (const node of running) this.watch(node);
    this.lookForMissing();
  }

  announce(): void {
    this.deliver({ type: 'notify_node_up' });
  }

  stop(): void {
    this.shutdown();
  }

  protected override handleCall(_request: StatusCall, from: CallFrom<StatusCall>): void {
    const status: MonitorStatus = { partitions: [], nodes: [this.vm.node, ...this.vm.connectedNodes()] };
    this.reply(from, status);
  }

  protected handleMessage(message: PeerMonitorMailbox): void {
    switch (message.type) {
      case 'notify_node_up':
        return this.introduce();
      case 'node_up':
        return this.rabbitUp(message.node);
      case 'DOWN':
        return this.rabbitDown(message.target.node);
      case 'nodeup':
        return this.nodeUp(message.node);
      case 'nodedown':
        return this.nodeDown(message);
      case 'ping_down_nodes':
        this.pingTimer = 0;
        return pingAll(this.port, () => this.lookForMissing());
      default:
        return message satisfies never;
    }
  }

  /**
   * Notifies every connected member that the application runs here, and assumes that theirs run, too. If the
   * application of a member does not run, the monitor notices the missing process at once. So a node that is still
   * booting appears up and then down for a moment.
   */
  private introduce(): void {
    for (const node of listAliveMembers(this.port)) {
      if (node === this.vm.node) continue;
      const up: NodeUp = { type: 'node_up', node: this.vm.node };
      this.send({ node, name: PEER_MONITOR }, up);
      const isUp: NodeUp = { type: 'node_up', node };
      this.deliver(isUp);
    }
  }

  private watch(node: string): void {
    if (node === this.vm.node || this.monitored.has(node)) return;
    this.monitored.add(node);
    this.monitor({ node, name: RABBIT });
  }

  private rabbitUp(node: string): void {
    this.write(records.rabbitUp, node);
    this.unannounced.delete(node);
    this.lost.delete(node);
    this.running.add(node);
    this.watch(node);
    this.port.liveRabbit(this, node, () => {});
  }

  private rabbitDown(node: string): void {
    this.monitored.delete(node);
    this.running.delete(node);
    if (this.unannounced.delete(node)) return;
    this.write(records.rabbitDown, node);
    this.port.deadRabbit(this, node, () => this.lookForMissing());
  }

  /** From 4.2 on, introduces this node again, because no application restarts after a partition (PAR-37). */
  private nodeUp(node: string): void {
    this.write(records.nodeup, node);
    if (this.port.behaviour.announcesOnNodeup === true) {
      this.vm.markRule(PAR_37);
      this.introduce();
    } else if (this.lost.delete(node) && !this.running.has(node)) {
      this.vm.markRule(CLU_30);
      this.unannounced.add(node);
      this.running.add(node);
      this.watch(node);
    }
  }

  private nodeDown({ node, reason, because = NO_RECORD }: NodeMessage): void {
    this.vm.markRule(K_30);
    const { why, simulation } = this.vm;
    const loss = simulation.journal.record(records.nodedown, {
      node: this.vm.node,
      peer: node,
      reason: reason as PeerLoss,
      because,
    });
    if (reason === 'net_tick_timeout') this.vm.netKernel.ticker.citeTicktime(loss);
    why.now.lostPeer = loss;
    this.lost.add(node);
    this.lookForMissing();
  }

  private lookForMissing(): void {
    if (!this.alive || this.pingTimer !== 0) return;
    if (listAliveMembers(this.port).length < this.port.members().length)
      this.pingTimer = this.startTimer(PING_INTERVAL_US, PING);
  }

  private write(type: typeof records.nodeup, peer: string): void {
    this.vm.simulation.journal.record(type, { node: this.vm.node, peer });
  }
}
