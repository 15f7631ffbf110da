/**
 * Pairs the two copies of a publish that a mirror gets: the channel's own copy and the one in the leader's broadcast
 * (MIR-35). Also decides when the mirror confirms the publish to the channel (MIR-31). For each channel, the matcher
 * keeps the direct copies whose broadcast has not come yet. For each message, it keeps the copy that has come. A
 * broadcast is only compared with the oldest direct copy of its channel. That works while both kinds come in the
 * channel's order. If one copy never gets its counterpart, the channel's later copies are never matched (MIR-38).
 */
import type { Pid } from '../../../world/erlang/message.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { RingQueue } from '../../../kernel/ring-queue.ts';
import { IntMap } from '../../../kernel/int-map.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { ChannelPid } from '../../broker/queue-type.ts';
import type { DeliverToQueue } from '../classic/leader-messages.ts';
import type { Promotion } from '../classic/mirroring.ts';
import type { Discard, Publish } from './instructions.ts';
import type { SeenStatus } from './leader-queue.ts';

const { MIR_31, MIR_35, MIR_36, MIR_38 } = rulesByName;

/** The message came through the ring and is safe, but its direct copy has not come yet. */
interface SafeAlready {
  readonly type: 'confirmed';
  readonly channel: ChannelPid;
}

/**
 * Status of a message. `Publish` or `Discard`: only the broadcast has come. `SafeAlready`: only the broadcast has come,
 * and the message is safe. `DeliverToQueue`: both copies have come, and the disk sync is awaited.
 */
type CopyStatus = Publish | Discard | SafeAlready | DeliverToQueue;

interface Sender {
  readonly unmatched: RingQueue<DeliverToQueue>;
  lifecycle: 'running' | 'down_from_channel' | 'down_from_gm';
}

export interface CopyMatcherOwner {
  isDurable(): boolean;
  markRule(rule: { readonly index: number }): void;
  confirm(copy: DeliverToQueue): void;
}

export class CopyMatcher {
  readonly senders = new Map<Pid, Sender>();
  private readonly statuses = new IntMap<CopyStatus>();
  private lastChannel: Pid | undefined;
  private lastSender: Sender | undefined;

  constructor(private readonly owner: CopyMatcherOwner) {}

  direct(copy: DeliverToQueue): void {
    const { serial } = copy.delivery.message;
    const status = this.statuses.get(serial);
    if (status === undefined) return this.sender(copy.channel).unmatched.push(copy);
    this.statuses.delete(serial);
    this.bothHere(status.type === 'publish' || status.type === 'publish_delivered', copy);
  }

  broadcast(instruction: Publish | Discard): void {
    const { serial } = instruction.message;
    const { unmatched } = this.sender(instruction.channel);
    const head = unmatched.peek();
    if (head === undefined) {
      this.owner.markRule(MIR_35);
      this.statuses.set(serial, instruction);
    } else if (head.delivery.message.serial === serial) {
      unmatched.shift();
      this.bothHere(instruction.type !== 'discard', head);
    } else this.owner.markRule(MIR_38);
  }

  /** Handles a message that is on disk, or that was removed before it got there. */
  safe(serial: number): void {
    const status = this.statuses.get(serial);
    if (status === undefined) return;
    if (status.type === 'deliver') {
      this.statuses.delete(serial);
      this.owner.confirm(status);
    } else if (status.type !== 'confirmed') {
      this.statuses.set(serial, { type: 'confirmed', channel: status.channel });
    }
  }

  /**
   * Notes that a channel is dead, as reported by the mirror's own monitor or by the leader. The channel is forgotten
   * when both have reported it (MIR-36); only then the result is true.
   */
  senderDown(channel: Pid, account: 'down_from_channel' | 'down_from_gm'): boolean {
    const sender = this.senders.get(channel);
    if (sender === undefined) return false;
    if (sender.lifecycle === 'running' || sender.lifecycle === account) {
      sender.lifecycle = account;
      return false;
    }
    this.owner.markRule(MIR_36);
    this.senders.delete(channel);
    this.lastChannel = undefined;
    for (const [serial, status] of this.statuses) {
      if (status.channel === channel && status.type !== 'deliver') this.statuses.delete(serial);
    }
    return true;
  }

  /** Passes all state to the leader that this mirror becomes (MIR-33). */
  handOver(): {
    seen: Map<number, SeenStatus>;
    awaitingConfirm: Promotion['awaitingConfirm'];
    unmatched: DeliverToQueue[];
  } {
    const seen = new Map<number, SeenStatus>();
    const awaitingConfirm: { serial: number; channel: ChannelPid; confirmNumber: number }[] = [];
    for (const [serial, status] of this.statuses) {
      if (status.type === 'deliver') {
        const { channel, delivery } = status;
        awaitingConfirm.push({ serial, channel, confirmNumber: delivery.confirmNumber });
      } else if (status.type === 'confirmed') seen.set(serial, 'confirmed');
      else seen.set(serial, status.type === 'discard' ? 'discarded' : 'published');
    }
    const unmatched: DeliverToQueue[] = [];
    // An Erlang map lists up to 32 channels in the order of their numbers. The first ones come before all others.
    const inOrder = [...this.senders].toSorted(([a], [b]) => a.process.pidNumber - b.process.pidNumber);
    for (const [, sender] of inOrder) unmatched.push(...sender.unmatched);
    return { seen, awaitingConfirm, unmatched };
  }

  private bothHere(awaitsDisk: boolean, copy: DeliverToQueue): void {
    if (copy.delivery.confirmNumber === 0) return;
    const { message } = copy.delivery;
    this.owner.markRule(MIR_31);
    if (awaitsDisk && message.properties.persistent && this.owner.isDurable()) {
      this.statuses.set(message.serial, copy);
    } else this.owner.confirm(copy);
  }

  private sender(channel: Pid): Sender {
    if (channel === this.lastChannel) return this.lastSender!;
    this.lastChannel = channel;
    this.lastSender = getOrInsert(this.senders, channel, () => ({
      unmatched: new RingQueue<DeliverToQueue>(),
      lifecycle: 'running',
    }));
    return this.lastSender;
  }
}
