/**
 * The publishing channels that a mirror knows. The mirror forgets a channel when two sources have reported its death:
 * the mirror's own monitor, and the leader through the ring. If only the monitor has fired, the mirror asks the leader
 * to check the channel, every 20 s (MIR-36).
 */
import type { MonitorRef, Pid } from '../../../world/erlang/message.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { QueueProcess } from '../classic/queue-process.ts';
import type { GmPid } from './gm-messages.ts';
import type { RunBackingQueue } from './instructions.ts';
import type { CopyMatcher } from './copy-matcher.ts';

const { MIR_36 } = rulesByName;

const SENDER_DEATH_TIMEOUT_US = 20_000_000;

export class MirrorSenders {
  private readonly monitors = new Map<Pid, MonitorRef>();
  private last: Pid | undefined;

  constructor(
    private readonly process: QueueProcess,
    private readonly copyMatcher: CopyMatcher,
  ) {}

  note(channel: Pid): void {
    if (channel === this.last) return;
    this.last = channel;
    if (!this.monitors.has(channel)) this.monitors.set(channel, this.process.monitor(channel));
  }

  /** Handles a DOWN message of the mirror's own monitor. Does nothing if the process is not a known channel. */
  monitorFired(channel: Pid): void {
    if (!this.monitors.has(channel)) return;
    this.confirmLater(channel);
    this.heardOfDeath(channel, 'down_from_channel');
  }

  /** Handles the leader's report that a channel is dead. */
  leaderSawDeath(channel: Pid): void {
    if (this.monitors.has(channel)) this.heardOfDeath(channel, 'down_from_gm');
  }

  /** Runs 20 s after the mirror's monitor fired. A leader that has not reported the death is asked to monitor too. */
  confirmDeath({ action, channel }: RunBackingQueue, gm: GmPid): void {
    if (action !== 'confirm_sender_death' || channel === null || !this.monitors.has(channel)) return;
    this.process.vm.markRule(MIR_36);
    this.process.send(gm, { type: 'ensure_monitoring', channels: [channel] });
    this.confirmLater(channel);
  }

  /** Ends all monitors. Returns all channels, and those whose death the mirror's own monitor has not reported. */
  handOver(): { all: Pid[]; alive: Pid[] } {
    const all = [...this.monitors.keys()];
    const alive = all.filter((channel) => this.monitors.get(channel)!.active);
    for (const monitor of this.monitors.values()) this.process.demonitor(monitor);
    return { all, alive };
  }

  private heardOfDeath(channel: Pid, account: 'down_from_channel' | 'down_from_gm'): void {
    if (!this.copyMatcher.senderDown(channel, account)) return;
    this.process.credit.forget(channel);
    this.process.demonitor(this.monitors.get(channel)!);
    this.monitors.delete(channel);
    this.last = undefined;
  }

  private confirmLater(channel: Pid): void {
    const message: RunBackingQueue = { type: 'run_backing_queue', action: 'confirm_sender_death', channel };
    this.process.startTimer(SENDER_DEATH_TIMEOUT_US, message);
  }
}
