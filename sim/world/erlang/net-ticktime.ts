/**
 * How a node detects a silent peer. Four times in each `net_ticktime`, one ticker checks all connections of the VM
 * (NET-1). Four checks in a row without a new byte end a connection (NET-2, NET-3). So with the default of 60 s, a
 * partition is detected after 60 to 75 s, and at another moment on each side (NET-5).
 */
import { rulesByName } from '../../catalog/rules/registry.ts';
import { type EventHandle, Priority, type Simulation } from '../../kernel/virtual-clock.ts';
import type { RecordNumber } from '../../kernel/record-values.ts';
import type { NodeName } from '../records/names.ts';
import { cite } from '../records/reasons.ts';
import type { Peer } from './peer.ts';

const { NET_1, NET_3, NET_5 } = rulesByName;

const LOOKS_PER_TICKTIME = 4;

export interface TickOptions {
  readonly netTicktimeUs: number;
  /** Time from the start of the distribution to the ticker's first check, at most one interval. */
  readonly tickPhaseUs: number;
  /** Called for every rule that the distribution uses. */
  readonly markRule: (rule: { readonly index: number }) => void;
}

interface TickingVm {
  readonly node: NodeName;
  readonly simulation: Simulation;
  readonly isFrozen: boolean;
}

export class NetTicker {
  private readonly tickIntervalUs: number;
  private timer: EventHandle;

  constructor(
    private readonly vm: TickingVm,
    private readonly options: TickOptions,
    private readonly peers: ReadonlyMap<string, Peer>,
    private readonly onTimeout: (peer: Peer) => void,
  ) {
    this.tickIntervalUs = Math.floor(options.netTicktimeUs / LOOKS_PER_TICKTIME);
    this.timer = vm.simulation.after(options.tickPhaseUs, Priority.timer, () => this.tick());
  }

  stop(): void {
    this.vm.simulation.cancel(this.timer);
  }

  /** Names `net_ticktime` as the setting behind a record. */
  citeTicktime(record: RecordNumber): void {
    const us = this.tickIntervalUs * LOOKS_PER_TICKTIME;
    cite(this.vm.simulation.journal, record, 'node', this.vm.node, { net_ticktime: { us } });
  }

  private tick(): void {
    this.timer = this.vm.simulation.after(this.tickIntervalUs, Priority.timer, () => this.tick());
    if (this.vm.isFrozen) return;
    this.options.markRule(NET_1);
    const nowUs = this.vm.simulation.nowUs;
    for (const peer of [...this.peers.values()]) {
      if (peer.state !== 'up') {
        peer.looksWaiting++;
        continue;
      }
      if (peer.end!.lastHeardUs() > peer.lastLookUs) peer.silentLooks = 0;
      else peer.silentLooks++;
      peer.lastLookUs = nowUs;
      if (peer.silentLooks >= LOOKS_PER_TICKTIME) {
        this.options.markRule(NET_3);
        this.options.markRule(NET_5);
        this.onTimeout(peer);
      }
    }
  }
}
