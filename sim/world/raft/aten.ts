/**
 * Ra's failure detector on one node (`aten`). Every 5 s it checks which nodes have been silent, and tells the members
 * whose leader is on such a node. RabbitMQ's settings are: a heartbeat every 100 ms, and suspicion after a silence 1.5
 * times as long as almost all earlier gaps. Heartbeats are not simulated one by one, because the connection knows when
 * it last received something (NET-4). Gaps have their usual length, unless the link loses packets.
 */
import { ErlangProcess } from '../erlang/erlang-process.ts';
import type { Message } from '../erlang/message.ts';
import type { Vm } from '../erlang/vm.ts';
import { CHATTER_GAPS_KEPT } from '../network/packet-flow.ts';
import type { Rule } from '../../catalog/rules/registry.ts';

const ATEN_NAME = 'aten_detector';
const POLL_INTERVAL_US = 5_000_000;
/** Silence after which a node is suspected: a gap of 100 ms, half as much again, and the variation of heartbeats. */
const SUSPICIOUS_SILENCE_US = 200_000;
/** A silence is not suspicious if more than this share of the latest gaps, times `GAP_FACTOR`, were as long. */
const LONG_GAPS_SHARE = 0.01;
const GAP_FACTOR = 1.5;
const POLL: Message<'poll'> = { type: 'poll' };

/** Notifies a member that a node is suspected, or no longer is. */
export interface NodeEvent extends Message {
  readonly type: 'node_event';
  readonly node: string;
  readonly event: 'up' | 'down';
}

type Watcher = Pick<ErlangProcess<NodeEvent>, 'alive' | 'pid'>;

export class Aten extends ErlangProcess<typeof POLL> {
  private readonly watchers = new Map<string, Set<Watcher>>();
  /** Result of the last check for each connected node: true if the node was suspected. */
  private suspected = new Map<string, boolean>();

  private constructor(
    vm: Vm,
    private readonly rule: Rule,
  ) {
    super(vm, ATEN_NAME);
    vm.register(ATEN_NAME, this);
    const random = vm.simulation.random.stream(`aten/poll/${vm.node}`);
    this.startTimer(random.uniformUs(0, POLL_INTERVAL_US - 1), POLL);
  }

  /** The detector of this VM. Starts one if there is none; it cites this rule. */
  static of(vm: Vm, rule: Rule): Aten {
    const running = vm.whereis(ATEN_NAME);
    return running instanceof Aten ? running : new Aten(vm, rule);
  }

  /** Tells the watcher about this node from now on. The result of the last check is sent at once. */
  watch(node: string, watcher: Watcher): void {
    if (node === this.vm.node) return;
    let watchers = this.watchers.get(node);
    if (watchers === undefined) this.watchers.set(node, (watchers = new Set()));
    if (watchers.has(watcher)) return;
    watchers.add(watcher);
    this.tell(watcher, node, this.suspected.get(node) === false ? 'up' : 'down');
  }

  unwatch(node: string, watcher: Watcher): void {
    this.watchers.get(node)?.delete(watcher);
  }

  protected handleMessage(_poll: typeof POLL): void {
    this.startTimer(POLL_INTERVAL_US, POLL);
    const before = this.suspected;
    this.suspected = new Map();
    for (const node of this.vm.connectedNodes()) this.suspected.set(node, this.isSuspicious(node));
    for (const node of before.keys()) if (!this.suspected.has(node)) this.tellAll(node, 'down');
    for (const [node, isSuspected] of this.suspected) {
      const was = before.get(node);
      if (was === undefined) this.tellAll(node, 'up');
      else if (was !== isSuspected) this.tellAll(node, isSuspected ? 'down' : 'up');
    }
  }

  private isSuspicious(node: string): boolean {
    const { netKernel, simulation } = this.vm;
    const silentUs = simulation.nowUs - (netKernel.lastHeardUs(node) ?? simulation.nowUs);
    if (silentUs < SUSPICIOUS_SILENCE_US) return false;
    const longGaps = netKernel.socketTo(node)!.chatterGapsUs.filter((gapUs) => GAP_FACTOR * gapUs > silentUs);
    return longGaps.length <= LONG_GAPS_SHARE * CHATTER_GAPS_KEPT;
  }

  private tellAll(node: string, event: NodeEvent['event']): void {
    if (event === 'down') this.vm.markRule(this.rule);
    for (const watcher of this.watchers.get(node) ?? []) {
      if (watcher.alive) this.tell(watcher, node, event);
      else this.watchers.get(node)!.delete(watcher);
    }
  }

  private tell(watcher: Watcher, node: string, event: NodeEvent['event']): void {
    const message: NodeEvent = { type: 'node_event', node, event };
    this.send(watcher.pid, message);
  }
}
