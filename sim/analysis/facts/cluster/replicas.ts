/**
 * The leaders and mirrors of one queue over time. After a split, two leaders go on side by side, and each has its own
 * list of mirrors. A node counts as the mirror of the leader that it follows, even if the other leader still counts on
 * it, or has removed it.
 */
import type { RecordNumber } from '../../../kernel/record-values.ts';
import type { ObservedQueueState } from '../../../world/records/observation.ts';
import type { QueueTypeName } from '../../../world/records/queue-types.ts';
import { type Span, Spans, StateSpans } from './spans.ts';

/** A period in which a node led the queue, or believed that it did. */
export interface ClaimantSpan extends Span {
  readonly node: string;
  /** The nodes that considered `node` the leader, `node` itself first. Null unless another node led as well. */
  view: readonly string[] | null;
}

/** A node had a mirror (classic queues) or an online follower (quorum queues and streams). */
export interface MirrorSpan extends Span {
  readonly node: string;
  readonly synchronised: boolean;
  /** The leader that the mirror follows. Empty unless several nodes led. */
  readonly leader: string;
}

export interface QueueStateSpan extends Span {
  readonly state: ObservedQueueState;
}

/** The leader that a mirror follows, and the state of the mirror in that leader's view. */
interface MirrorStatus {
  readonly leader: string;
  readonly synchronised: boolean;
}

interface RunningMirror extends MirrorStatus {
  readonly node: string;
}

export class Replicas {
  type: QueueTypeName = 'classic';
  /** Includes replaced leaders that still run. `states.ts` says who really leads. */
  readonly claimants = new Spans<ClaimantSpan>();
  readonly mirrors = new Spans<MirrorSpan>();
  /** Leaders of a classic queue that ran on although the metadata on their own node named another (CLU-10). */
  readonly forgotten = new Spans<Span & { readonly node: string }>();
  /** Leaders of a classic queue that went on serving their side after the other side had deleted the queue. */
  readonly survivors = new Spans<Span & { readonly node: string }>();
  /** The states of the queue as clients see them. There is none before the declaration and after the deletion. */
  readonly states = new StateSpans<QueueStateSpan>();
  /** The nodes that lead the queue now, in the order in which they began. */
  private led: readonly string[] = [];
  private readonly following = new Map<string, MirrorStatus>();
  /** By the record that added each. The newest mirror on a node stands for it. */
  private readonly running = new Map<RecordNumber, RunningMirror>();
  /** The members of a quorum queue whose nodes are down. */
  private readonly away = new Set<string>();

  /** `onChange` is called when other nodes lead the queue than before, and when the state of the queue changes. */
  constructor(private readonly onChange: (timeUs: number) => void) {}

  /** The nodes that lead the queue now: several after a split. */
  leading(): readonly string[] {
    return this.led;
  }

  /** The members of a quorum queue whose nodes are down now. */
  get membersAway(): readonly string[] {
    return [...this.away];
  }

  /** The mirrors of this leader that are not synchronised now. */
  unsynchronised(leader: string): readonly string[] {
    const mirrors = [...this.following].filter(([, each]) => each.leader === leader && !each.synchronised);
    return mirrors.map(([node]) => node);
  }

  /** The present state of the queue; null if the queue does not exist. */
  get state(): ObservedQueueState | null {
    const { latest } = this.states;
    return latest?.untilUs === Infinity ? latest.state : null;
  }

  enter(timeUs: number, state: ObservedQueueState): void {
    const before = this.state;
    this.states.enter({ state, fromUs: timeUs, untilUs: Infinity });
    if (state !== before) this.onChange(timeUs);
  }

  /** Begins the span of a leader. Mirrors say themselves when they follow it. */
  lead(timeUs: number, node: string): void {
    this.change(timeUs, () => {
      this.end(timeUs, node);
      this.open(timeUs, node);
    });
  }

  /** Begins the span of an elected leader. Followers of leaders that are gone end unless they are among `followers`. */
  elect(timeUs: number, node: string, followers: readonly string[]): void {
    this.change(timeUs, () => {
      this.end(timeUs, node);
      const others = this.leading();
      for (const [mirror, { leader }] of [...this.following]) {
        if (!others.includes(leader)) this.following.delete(mirror);
      }
      for (const mirror of followers) {
        this.following.set(mirror, { leader: node, synchronised: true });
      }
      this.open(timeUs, node);
    });
  }

  mirror(timeUs: number, node: string, leader: string, synchronised: boolean): void {
    this.change(timeUs, () => this.following.set(node, { leader, synchronised }));
  }

  changeMirror(timeUs: number, id: RecordNumber, mirror: RunningMirror): void {
    this.change(timeUs, () => this.running.set(id, mirror));
  }

  endMirror(timeUs: number, id: RecordNumber, node: string): void {
    this.running.delete(id);
    this.change(timeUs, () => this.following.delete(node));
  }

  /** Ends the leader or follower on the node. The mirrors of an ended leader stay. */
  leave(timeUs: number, node: string): void {
    this.endSurvivor(timeUs, node);
    const isMember = this.following.has(node) || this.leading().includes(node);
    if (!isMember) return;
    if (this.type === 'quorum') this.away.add(node);
    this.change(timeUs, () => this.end(timeUs, node));
  }

  /** Restarts the member of a quorum queue on this node. The member follows the present leader without an election. */
  comeBack(timeUs: number, node: string): void {
    if (!this.away.delete(node)) return;
    const leader = this.leading().at(-1);
    if (leader !== undefined && leader !== node) this.mirror(timeUs, node, leader, true);
  }

  /** Forgets a member that was removed and will not come back. */
  forget(node: string): void {
    this.away.delete(node);
  }

  /** Ends the leader on this node, which deletes the queue. The queue is gone if no other node leads it. */
  delete(timeUs: number, node: string): void {
    const isListed = this.forgotten.lasting().every((span) => span.node !== node);
    if (this.type === 'classic' && this.led.includes(node) && isListed)
      this.survivors.begin({ node, fromUs: timeUs, untilUs: Infinity });
    this.change(timeUs, () => {
      this.end(timeUs, node);
      if (this.leading().length > 0) return;
      if (this.type !== 'classic') this.following.clear();
      this.states.leave(timeUs);
    });
    if (this.state === null) this.onChange(timeUs);
  }

  /** The metadata on `node` names this leader from now on. */
  noteListing(timeUs: number, node: string, leader: string): void {
    if (leader !== node) this.endSurvivor(timeUs, node);
    const open = this.forgotten.lasting().find((span) => span.node === node);
    if (open !== undefined && leader === node) open.untilUs = timeUs;
    // The former host of a classic queue also reports on a successor of another type, and finds no classic leader.
    if (this.type === 'classic' && open === undefined && leader !== node && this.led.includes(node))
      this.forgotten.begin({ node, fromUs: timeUs, untilUs: Infinity });
  }

  /** The whole time in which the node of this span led without a break. A new span begins whenever its view changes. */
  findTerm({ node, fromUs, untilUs }: ClaimantSpan): Span {
    const nodeClaims = this.claimants.all.filter((span) => span.node === node);
    return {
      fromUs: nodeClaims.reduceRight(
        (startUs, span) => (span.untilUs === startUs ? span.fromUs : startUs),
        fromUs,
      ),
      untilUs: nodeClaims.reduce((endUs, span) => (span.fromUs === endUs ? span.untilUs : endUs), untilUs),
    };
  }

  private endSurvivor(timeUs: number, node: string): void {
    for (const span of this.survivors.lasting()) if (span.node === node) span.untilUs = timeUs;
  }

  private open(timeUs: number, node: string): void {
    this.endSurvivor(timeUs, node);
    this.claimants.begin({ node, fromUs: timeUs, untilUs: Infinity, view: null });
    this.led = [...this.led, node];
    this.enter(timeUs, 'running');
  }

  private end(timeUs: number, node: string): void {
    this.following.delete(node);
    if (this.led.includes(node)) {
      this.led = this.led.filter((name) => name !== node);
      for (const span of [...this.claimants.lasting(), ...this.forgotten.lasting()])
        if (span.node === node) span.untilUs = timeUs;
    }
    if (this.type === 'classic' || this.led.length === 0) return;
    for (const [mirror, { leader }] of [...this.following]) {
      if (leader === node) this.following.delete(mirror);
    }
  }

  /** Makes a change, and updates the spans that depend on it. */
  private change(timeUs: number, make: () => void): void {
    const before = this.led;
    make();
    // Records name only a node, where a mirror can outlive another replica or the deletion of its queue.
    if (this.type === 'classic')
      for (const mirror of this.running.values()) this.following.set(mirror.node, mirror);
    const leading = this.claimants.lasting();
    const isSplit = leading.length > 1;
    for (const span of leading) this.updateLeader(timeUs, span, isSplit);
    const shown = this.mirrors.lasting().map(({ node }) => node);
    for (const node of new Set([...shown, ...this.following.keys()]))
      this.updateMirror(timeUs, node, isSplit);
    if (this.led !== before) this.onChange(timeUs);
  }

  /** Updates the span of a leader. While several nodes lead, the span lists the followers of the leader. */
  private updateLeader(timeUs: number, span: ClaimantSpan, isSplit: boolean): void {
    const { node } = span;
    if (!isSplit && span.view === null) return;
    const followers = [...this.following].filter(([, { leader }]) => leader === node).map(([name]) => name);
    const view = isSplit ? [node, ...followers] : null;
    if (view !== null && span.view !== null) {
      // New followers are added to the same span. A span for each of them would break the history into pieces.
      span.view = [...new Set([...span.view, ...view])];
    } else if (view !== null && span.fromUs === timeUs) span.view = view;
    else {
      span.untilUs = timeUs;
      this.claimants.begin({ node, fromUs: timeUs, untilUs: Infinity, view });
    }
  }

  private updateMirror(timeUs: number, node: string, isSplit: boolean): void {
    const followed = this.following.get(node);
    const leader = isSplit ? (followed?.leader ?? '') : '';
    const open = this.mirrors.lasting().find((span) => span.node === node);
    if (open !== undefined) {
      if (followed !== undefined && open.synchronised === followed.synchronised && open.leader === leader)
        return;
      if (open.fromUs === timeUs) this.mirrors.remove(open);
      else open.untilUs = timeUs;
    }
    if (followed === undefined) return;
    const { synchronised } = followed;
    this.mirrors.begin({ node, fromUs: timeUs, untilUs: Infinity, synchronised, leader });
  }
}
