/**
 * State that a ring process keeps of each member's publications: the publications that are not acknowledged yet, and
 * the numbers of the last publication and the last acknowledgement seen. A comparison of two neighbours' states shows
 * what one of them has missed (MIR-15, MIR-53). This file only calculates; the ring process sends the messages.
 */
import type { Pid } from '../../../world/erlang/message.ts';
import { RingQueue } from '../../../kernel/ring-queue.ts';
import type { Batch } from './instructions.ts';

/** The part of an activity message that concerns the publications of one member. */
export interface ActivityEntry {
  readonly member: Pid;
  readonly publications: readonly Batch[];
  /** Numbers of publications that all members have received. */
  readonly acks: readonly number[];
}

/** Publications of one member that are not acknowledged yet. */
export class MemberPublications {
  readonly pending = new RingQueue<Batch>();
  lastPublication = -1;
  lastAck = -1;

  get isSettled(): boolean {
    return this.lastPublication === this.lastAck;
  }

  publish(batches: readonly Batch[]): void {
    for (const batch of batches) this.pending.push(batch);
    const last = batches.at(-1);
    if (last !== undefined) this.lastPublication = last.number;
  }

  /** Removes one publication for each acknowledgement. */
  acknowledge(acks: readonly number[]): void {
    this.noteAcks(acks);
    for (let i = 0; i < acks.length; i += 1) this.pending.shift();
  }

  /**
   * False if the entry repeats what this process has seen, or acknowledges more than it holds. That only happens if the
   * ring's members have disagreed about who belongs to it (MIR-54).
   */
  continuesWith({ publications, acks }: ActivityEntry, isAlias: boolean): boolean {
    if (acks.length > 0 && acks[acks.length - 1]! <= this.lastAck) return false;
    if (isAlias) return true;
    const count = publications.length;
    if (count > 0 && publications[count - 1]!.number <= this.lastPublication) return false;
    return acks.length <= this.pending.length + count;
  }

  noteAcks(acks: readonly number[]): void {
    const last = acks.at(-1);
    if (last !== undefined) this.lastAck = last;
  }

  /**
   * Handles publications of this process, or of its aliases, that have passed all members. Removes the publications
   * that were awaited and returns their numbers. All members may now forget them.
   */
  comeRound(publications: readonly Batch[]): readonly number[] {
    if (publications.length === 0) return EMPTY;
    const [first] = publications;
    if (publications.length === 1 && first === this.pending.peek()) {
      this.pending.shift();
      return [first!.number];
    }
    const { common, rest } = findCommonBatches(publications, [...this.pending]);
    this.pending.clear();
    for (const batch of rest) this.pending.push(batch);
    return common.map((batch) => batch.number);
  }

  copy(): MemberPublications {
    const copy = new MemberPublications();
    for (const batch of this.pending) copy.pending.push(batch);
    copy.lastPublication = this.lastPublication;
    copy.lastAck = this.lastAck;
    return copy;
  }
}

interface BatchComparison {
  readonly prefix: readonly Batch[];
  readonly common: readonly Batch[];
  readonly rest: readonly Batch[];
}

/**
 * Compares two lists of publications of one member. `prefix`: the start of `a` that `b` no longer has. `common`:
 * publications in both. `rest`: the rest of `b`, which `a` has not seen. Null if `b` has publications that `a` has
 * already forgotten (MIR-54).
 */
function compare(a: readonly Batch[], b: readonly Batch[]): BatchComparison | null {
  if (b.length === 0) return { prefix: a, common: EMPTY, rest: EMPTY };
  let start = 0;
  while (start < a.length && a[start]!.number < b[0]!.number) start++;
  if (start < a.length && a[start] !== b[0]) return null;
  return { prefix: a.slice(0, start), ...findCommonBatches(a.slice(start), b) };
}

/** `common`: batches in both lists, in order. `rest`: the batches in `b` after the last common one. */
function findCommonBatches(
  a: readonly Batch[],
  b: readonly Batch[],
): { common: Batch[]; rest: readonly Batch[] } {
  const common: Batch[] = [];
  let i = 0;
  let j = 0;
  while (i < a.length && j < b.length) {
    if (a[i] === b[j]) {
      common.push(a[i]!);
      i++;
    }
    j++;
  }
  return { common, rest: b.slice(j) };
}

/** States of all members that a ring process knows. */
export type Members = Map<Pid, MemberPublications>;

/** The states of the known members: erased members are left out, new members get an empty state. */
export function dropErased(members: Members, known: ReadonlySet<Pid>): Members {
  const kept: Members = new Map();
  for (const pid of known) kept.set(pid, members.get(pid) ?? new MemberPublications());
  return kept;
}

/** The state of a member. Creates an empty one for a new member. */
export function getMemberState(members: Members, pid: Pid): MemberPublications {
  let state = members.get(pid);
  if (state === undefined) members.set(pid, (state = new MemberPublications()));
  return state;
}

/** True if no member has publications that are not acknowledged. */
export function areSettled(members: Members): boolean {
  for (const state of members.values()) if (!state.isSettled) return false;
  return true;
}

/** Copies for a catch-up message, which are never changed, or from one. */
export function copyMembers(members: Members): Members {
  return new Map([...members].map(([pid, state]) => [pid, state.copy()]));
}

/**
 * Compares this process's state with the left neighbour's, and returns the missed messages as an activity (MIR-15).
 * - Publications of this process and its aliases: those that the left neighbour still holds have passed all members
 * before this process.
 * - Publications of other members: those that the left neighbour has forgotten are acknowledged, and those that this
 * process never saw are new.
 *
 * Returns null if the two states contradict each other.
 */
export function catchUp(
  members: Members,
  left: Members,
  isAlias: (pid: Pid) => boolean,
): ActivityEntry[] | null {
  const activity: ActivityEntry[] = [];
  const all = new Set([...members.keys(), ...left.keys()]);
  for (const member of all) {
    const state = getMemberState(members, member);
    const theirs = [...(left.get(member)?.pending ?? EMPTY)];
    const ours = [...state.pending];
    let publications: readonly Batch[];
    let acks: readonly number[] = EMPTY;
    const comparison = isAlias(member) ? compare(theirs, ours) : compare(ours, theirs);
    if (comparison === null) return null;
    if (isAlias(member)) {
      publications = comparison.common;
      state.lastAck = left.get(member)?.lastAck ?? -1;
    } else {
      publications = comparison.rest;
      acks = comparison.prefix.map((batch) => batch.number);
    }
    if (publications.length > 0 || acks.length > 0) activity.push({ member, publications, acks });
  }
  return activity;
}

/**
 * Handles an activity and returns the entries to pass on. Entries of other members are passed on unchanged.
 * Publications of this process and its aliases have passed all members, so acknowledgements replace them (MIR-12). If
 * `hold` returns true, these acknowledgements are sent later. Returns null if an entry contradicts this process's
 * state.
 */
export function takeIn(
  members: Members,
  activity: readonly ActivityEntry[],
  isAlias: (pid: Pid) => boolean,
  hold: (member: Pid, acks: readonly number[]) => boolean,
): readonly ActivityEntry[] | null {
  let onward: ActivityEntry[] | undefined;
  for (let i = 0; i < activity.length; i += 1) {
    const entry = activity[i]!;
    const state = getMemberState(members, entry.member);
    const isOwn = isAlias(entry.member);
    if (!state.continuesWith(entry, isOwn)) return null;
    if (isOwn) {
      onward ??= activity.slice(0, i);
      const acks = state.comeRound(entry.publications);
      state.noteAcks(entry.acks);
      if (acks.length > 0 && !hold(entry.member, acks))
        onward.push({ member: entry.member, publications: EMPTY, acks });
    } else {
      state.publish(entry.publications);
      state.acknowledge(entry.acks);
      onward?.push(entry);
    }
  }
  return onward ?? activity;
}

const EMPTY: readonly never[] = [];
