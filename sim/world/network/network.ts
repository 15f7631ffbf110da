/**
 * Hosts and the directed links between them. A link decides how long a packet takes and whether it arrives.
 *
 * Links are directed, because one direction can fail alone (NET-6). Overlapping cuts are counted: a link works again
 * when the last of them has ended. Routers, queues inside the network and packet reordering are left out, because TCP
 * hides them.
 */
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import { invariant } from '../../kernel/invariant.ts';
import type { RandomStream } from '../../kernel/random.ts';
import type { Simulation } from '../../kernel/virtual-clock.ts';
import { NO_RECORD, type RecordNumber } from '../../kernel/record-values.ts';
import type { LinkSaturation } from '../records/link-saturation.ts';
import { Wait } from '../records/reasons.ts';

/** Properties of a link without faults. */
export interface LinkParameters {
  /** Latency in one direction, drawn for each packet: fixed, or lognormal with this median and 99th percentile. */
  readonly latency: { readonly medianUs: number; readonly p99Us: number };
  /** Largest deviation from the latency, up or down. The deviation is uniform. */
  readonly jitterUs: number;
  /** Bits per second; 0 is unlimited. */
  readonly bandwidthBps: number;
  /** Share of packets that do not arrive. */
  readonly loss: number;
  /** Time without a packet after which a device on the link forgets a connection. Absent: never. */
  readonly idleTimeoutUs?: number | undefined;
}

export const PERFECT_LINK: LinkParameters = {
  latency: { medianUs: 100, p99Us: 100 },
  jitterUs: 0,
  bandwidthBps: 0,
  loss: 0,
};

export interface LinkListener {
  linkCut(): void;
  linkHealed?(): void;
  /** The link has more bandwidth. Segments on their way may arrive earlier than planned. */
  linkWidened?(): void;
  linkLossChanged?(): void;
}

/** A link whose packets wait this long for their turn is saturated. */
export const SATURATED_DELAY_US = 1_000_000;
const SATURATIONS_MAX = 1_000;

/** A link, as one connection sees it. */
export type PacketPath = Pick<
  Link,
  | 'isCut'
  | 'isLossy'
  | 'isNarrow'
  | 'latencyUs'
  | 'backlogUs'
  | 'because'
  | 'subscribe'
  | 'unsubscribe'
  | 'serialisationUs'
  | 'giveBack'
  | 'transmitUs'
  | 'noteWait'
  | 'noteCongestion'
  | 'dropsPacket'
>;

export class Link {
  /** In the simulation's time. Only for explanations. */
  readonly saturations: LinkSaturation[] = [];
  private readonly random: RandomStream;
  /** The steps of `chaos` that cut the link now, the earliest first. The link works while there are none. */
  private readonly cutBy: RecordNumber[] = [];
  private worsenedBy = NO_RECORD;
  private slowdown: Wait | undefined;
  private readonly listeners = new Set<LinkListener>();
  private transmitterFreeAtUs = 0;

  constructor(
    private readonly simulation: Simulation,
    readonly from: string,
    readonly to: string,
    private parameters: LinkParameters,
  ) {
    this.random = simulation.random.stream(`link/${from}/${to}`);
  }

  get isCut(): boolean {
    return this.cutBy.length > 0;
  }

  get isLossy(): boolean {
    return this.parameters.loss > 0;
  }

  /** True if the bandwidth is limited. */
  get isNarrow(): boolean {
    return this.parameters.bandwidthBps > 0;
  }

  get idleTimeoutUs(): number {
    return this.parameters.idleTimeoutUs ?? Infinity;
  }

  /** The median latency. */
  get latencyUs(): number {
    return this.parameters.latency.medianUs;
  }

  /** Time that a packet waits for its turn if it leaves now. */
  get backlogUs(): number {
    return Math.max(0, this.transmitterFreeAtUs - this.simulation.nowUs);
  }

  /**
   * The step of `chaos` behind the link's present fault, as numbered in its `fault_began` record: the earliest step
   * that cuts the link, or else the last one that makes it worse. `NO_RECORD` if there is none.
   */
  get because(): RecordNumber {
    return this.cutBy[0] ?? this.worsenedBy;
  }

  /**
   * Sets new parameters. `because` is the step of `chaos` that makes the link worse; `NO_RECORD` if the link has no
   * fault.
   */
  configure(parameters: LinkParameters, because = NO_RECORD): void {
    if (because !== this.worsenedBy) {
      this.slowdown ??= new Wait(this.simulation.journal, 'host', this.from);
      if (because === NO_RECORD) this.slowdown.end();
      else this.slowdown.begin('slow_link', because, this.to);
    }
    this.worsenedBy = because;
    const { bandwidthBps: before, loss } = this.parameters;
    const { nowUs } = this.simulation;
    this.parameters = parameters;
    const isWider = before > 0 && (parameters.bandwidthBps === 0 || parameters.bandwidthBps > before);
    const lessWaits = isWider && this.transmitterFreeAtUs > nowUs;
    if (lessWaits) this.transmitterFreeAtUs = nowUs;
    if (lessWaits) for (const listener of [...this.listeners]) listener.linkWidened?.();
    if (parameters.loss !== loss) for (const listener of [...this.listeners]) listener.linkLossChanged?.();
  }

  /** Cuts the link. `because` is the step of `chaos` that cuts it; `NO_RECORD` if there is none. */
  cut(because = NO_RECORD): void {
    this.cutBy.push(because);
    if (this.cutBy.length === 1) for (const listener of this.listeners) listener.linkCut();
  }

  /** Ends the cut by the step `because`. */
  heal(because = NO_RECORD): void {
    const index = this.cutBy.indexOf(because);
    invariant(index >= 0, `link ${this.from} -> ${this.to} is not cut by step ${because}`);
    this.cutBy.splice(index, 1);
    if (!this.isCut) for (const listener of [...this.listeners]) listener.linkHealed?.();
  }

  subscribe(listener: LinkListener): void {
    this.listeners.add(listener);
  }

  unsubscribe(listener: LinkListener): void {
    this.listeners.delete(listener);
  }

  /** Time that the link needs to send this number of bytes; 0 if its bandwidth is unlimited. */
  serialisationUs(bytes: number): number {
    const { bandwidthBps } = this.parameters;
    return bandwidthBps > 0 ? Math.ceil((bytes * 8_000_000) / bandwidthBps) : 0;
  }

  /** Frees the time reserved for bytes that the sender has given up before they left. */
  giveBack(bytes: number): void {
    const { nowUs } = this.simulation;
    if (this.transmitterFreeAtUs <= nowUs) return;
    this.transmitterFreeAtUs = Math.max(nowUs, this.transmitterFreeAtUs - this.serialisationUs(bytes));
  }

  /** Delay in one direction of a packet that leaves now. Includes the sending time at the link's bandwidth. */
  transmitUs(bytes: number): number {
    const { latency, jitterUs, bandwidthBps } = this.parameters;
    const isSteady = latency.p99Us <= latency.medianUs && jitterUs === 0 && bandwidthBps === 0;
    return isSteady ? latency.medianUs : this.variedDelayUs(bytes);
  }

  /** Separate from `transmitUs`, so that V8 inlines the usual case, which saves 1.5 % of a run. */
  private variedDelayUs(bytes: number): number {
    const { latency, jitterUs } = this.parameters;
    let delayUs =
      latency.p99Us > latency.medianUs
        ? this.random.lognormalUs(latency.medianUs, latency.p99Us)
        : latency.medianUs;
    if (jitterUs > 0) delayUs = Math.max(1, delayUs + this.random.uniformUs(0, 2 * jitterUs) - jitterUs);
    const serialisationUs = this.serialisationUs(bytes);
    if (serialisationUs === 0) return delayUs;
    const { nowUs } = this.simulation;
    this.transmitterFreeAtUs = Math.max(this.transmitterFreeAtUs, nowUs) + serialisationUs;
    this.noteWait(nowUs);
    return delayUs + this.transmitterFreeAtUs - nowUs;
  }

  /** Notes that the bytes which were last transmitted have waited for their turn since `fromUs`. */
  noteWait(fromUs: number): void {
    const untilUs = this.transmitterFreeAtUs;
    if (this.isNarrow && untilUs - fromUs > SATURATED_DELAY_US) this.noteSaturation({ fromUs, untilUs });
  }

  /** Notes that data have waited since `fromUs` for a sender that this link's packet loss has slowed down. */
  noteCongestion(fromUs: number): void {
    if (this.worsenedBy !== NO_RECORD || !this.isLossy) return;
    const limit = this.backlogUs > 0 ? {} : { loss: this.parameters.loss };
    this.noteSaturation({ fromUs, untilUs: this.simulation.nowUs, ...limit });
  }

  private noteSaturation(period: Pick<LinkSaturation, 'fromUs' | 'untilUs' | 'loss'>): void {
    const { from, to, saturations } = this;
    const latest = saturations.at(-1);
    if (latest !== undefined && (latest.untilUs >= period.fromUs || saturations.length >= SATURATIONS_MAX)) {
      latest.untilUs = period.untilUs;
      return;
    }
    const { bandwidthBps } = this.parameters;
    saturations.push({ from, to, bandwidthBps, because: this.worsenedBy, ...period });
  }

  /** Draws whether a packet is lost and must be sent again. */
  dropsPacket(): boolean {
    const { loss } = this.parameters;
    return loss > 0 && this.random.chance(loss);
  }
}

export class Network {
  private readonly links = new Map<string, Map<string, Link>>();

  /** `defaults` returns the parameters of a link when it is first used. */
  constructor(
    readonly simulation: Simulation,
    private defaults: (from: string, to: string) => LinkParameters,
  ) {}

  get hasNarrowOrLossyLink(): boolean {
    return [...this.links.values()].some((row) =>
      [...row.values()].some((link) => link.isNarrow || link.isLossy),
    );
  }

  link(from: string, to: string): Link {
    const row = getOrInsert(this.links, from, () => new Map<string, Link>());
    return getOrInsert(row, to, () => new Link(this.simulation, from, to, this.defaults(from, to)));
  }

  /** Gives every link new parameters, as if it had no fault. */
  setDefaults(defaults: (from: string, to: string) => LinkParameters): void {
    this.defaults = defaults;
    for (const link of this.allLinks()) link.configure(defaults(link.from, link.to));
  }

  /** All links that have been used so far. */
  *allLinks(): IterableIterator<Link> {
    for (const row of this.links.values()) yield* row.values();
  }
}
