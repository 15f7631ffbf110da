/**
 * A queue with priorities (`rabbit_priority_queue`, BRK-51). Each priority from 0 to the maximum is a band: a variable
 * queue of its own. The highest band comes first; messages within a band keep the order of arrival. The head of the
 * queue is the head of the highest band with a ready message, also when a length limit drops messages. The ack tag of a
 * message contains its band.
 */
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import { allAtOnce } from '../../../kernel/callbacks.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { ChannelPid } from '../../broker/queue-type.ts';
import type {
  BackingQueue,
  Fetched,
  HeldMessage,
  MessageProperties,
  SyncNeed,
  TerminateReason,
} from './backing-queue.ts';
import type { StorageTraits } from './storage.ts';
import type { VariableQueue } from './variable-queue.ts';

const { BRK_51, BRK_72 } = rulesByName;

/** Number of possible bands: priorities are bytes. */
const BANDS_MAX = 256;
const NEEDS: readonly SyncNeed[] = ['none', 'idle', 'confirms', 'full'];

export class PriorityQueue implements BackingQueue {
  /** Bands, the highest priority first. */
  private readonly bands: readonly VariableQueue[];

  /** `bands` start with priority 0. */
  constructor(
    private readonly vm: Vm,
    bands: readonly VariableQueue[],
  ) {
    this.bands = bands.toReversed();
  }

  private sum(metric: (band: VariableQueue) => number): number {
    let sum = 0;
    for (const band of this.bands) sum += metric(band);
    return sum;
  }

  get length(): number {
    return this.sum((band) => band.length);
  }

  get depth(): number {
    return this.sum((band) => band.depth);
  }

  get readyBytes(): number {
    return this.sum((band) => band.readyBytes);
  }

  get mayExpire(): boolean {
    return this.bands.some((band) => band.mayExpire);
  }

  get headExpiresAtUs(): number {
    return this.bands.find((band) => band.length > 0)?.headExpiresAtUs ?? 0;
  }

  /**
   * Index of the message's band. A message without a priority goes to the lowest band. A priority above the maximum
   * counts as the maximum.
   */
  private place({ properties }: BasicMessage): number {
    const highest = this.bands.length - 1;
    this.vm.markRule(BRK_51);
    return highest - Math.min(properties.priority ?? 0, highest);
  }

  publish(
    message: BasicMessage,
    properties: MessageProperties,
    delivered: boolean,
    channel: ChannelPid,
  ): void {
    this.bands[this.place(message)]!.publish(message, properties, delivered, channel);
  }

  publishDelivered(message: BasicMessage, properties: MessageProperties, channel: ChannelPid): number {
    const place = this.place(message);
    return encodeTag(place, this.bands[place]!.publishDelivered(message, properties, channel));
  }

  fetch(ackRequired: boolean): Fetched | undefined {
    const place = this.bands.findIndex((band) => band.length > 0);
    return place < 0 ? undefined : tagWithBand(place, this.bands[place]!.fetch(ackRequired)!);
  }

  /** Takes expired messages. A lower band is only looked at when all higher bands are empty. */
  takeExpired(nowUs: number, ackRequired: boolean): readonly Fetched[] {
    const taken: Fetched[] = [];
    for (const [place, band] of this.bands.entries()) {
      for (const fetched of band.takeExpired(nowUs, ackRequired)) taken.push(tagWithBand(place, fetched));
      if (band.length > 0) break;
    }
    return taken;
  }

  ack(ackTags: readonly number[]): readonly number[] {
    return this.byBand(ackTags, (band, tags) => band.ack(tags));
  }

  requeue(ackTags: readonly number[]): readonly number[] {
    return this.byBand(ackTags, (band, tags) => band.requeue(tags));
  }

  /** The highest priority goes first (BRK-72). */
  orderRejected(ackTags: readonly number[]): readonly number[] {
    if (ackTags.length > 1) this.vm.markRule(BRK_72);
    return ackTags.toSorted((a, b) => (a % BANDS_MAX) - (b % BANDS_MAX));
  }

  countFailure(ackTag: number): void {
    this.bands[ackTag % BANDS_MAX]?.countFailure(decodeSequence(ackTag));
  }

  private byBand(
    ackTags: readonly number[],
    act: (band: VariableQueue, ackTags: readonly number[]) => readonly number[],
  ): readonly number[] {
    return this.bands.flatMap((band, place) => {
      const own = ackTags.filter((ackTag) => ackTag % BANDS_MAX === place);
      return own.length === 0 ? [] : act(band, own.map(decodeSequence));
    });
  }

  purge(): number {
    return this.sum((band) => band.purge());
  }

  drainConfirmed(): readonly number[] {
    return this.bands.flatMap((band) => band.drainConfirmed());
  }

  get syncNeed(): SyncNeed {
    const needs = this.bands.map((band) => NEEDS.indexOf(band.syncNeed));
    return NEEDS[Math.max(...needs)]!;
  }

  sync(done: () => void): void {
    const needy = this.bands.filter((band) => band.syncNeed !== 'none');
    allAtOnce(needy, (band, over) => band.sync(over), done);
  }

  *all(): IterableIterator<HeldMessage> {
    for (const [place, band] of this.bands.entries()) {
      const priority = this.bands.length - 1 - place;
      for (const held of band.all()) yield { ...held, priority, ackTag: encodeTag(place, held.ackTag) };
    }
  }

  outstanding(ackTag: number): BasicMessage | undefined {
    return this.bands[ackTag % BANDS_MAX]?.outstanding(decodeSequence(ackTag));
  }

  *unsaved(): IterableIterator<BasicMessage> {
    for (const band of this.bands) yield* band.unsaved();
  }

  losePower(): boolean {
    return this.bands.map((band) => band.losePower()).includes(true);
  }

  get storage(): StorageTraits {
    return this.bands[0]!.storage;
  }

  convert(storage: StorageTraits): void {
    for (const band of this.bands) band.convert(storage);
  }

  terminate(reason: TerminateReason): void {
    for (const band of this.bands) band.terminate(reason);
  }
}

function encodeTag(place: number, sequence: number): number {
  return sequence * BANDS_MAX + place;
}

function decodeSequence(ackTag: number): number {
  return Math.floor(ackTag / BANDS_MAX);
}

function tagWithBand(place: number, fetched: Fetched): Fetched {
  return fetched.ackTag < 0 ? fetched : { ...fetched, ackTag: encodeTag(place, fetched.ackTag) };
}
