/** Counts the occurrences of one thing in one log, in bounded memory. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { detachText, type Subject } from './entry-text.ts';
import type { LogSubjectKind } from './signature.ts';

export interface Position {
  /** Null in a log without dates. */
  readonly atMs: number | null;
  readonly line: number;
  /** The number of the startup attempt. */
  readonly attempt?: number;
}

/** Occurrences that are close together. */
export interface LogBurst {
  first: Position;
  last: Position;
  /** By pattern. RabbitMQ often logs one event in several ways, so the largest count is the number of events. */
  readonly counts: number[];
  /** The startup attempts in which it occurred, without one that an earlier burst has counted. */
  attempts: number;
  readonly subjects: Map<LogSubjectKind, Set<string>>;
}

const burstGapMs = 60_000;
const burstsMax = 200;
export const VALUES_MAX = 20;

export function isBefore(a: Position, b: Position): boolean {
  return a.atMs === null || b.atMs === null || a.atMs === b.atMs ? a.line < b.line : a.atMs < b.atMs;
}

const getTimeMs = ({ atMs }: Position): number => atMs ?? 0;

export class BurstTally {
  /** In the order of time. */
  readonly bursts: LogBurst[] = [];
  private attempt: number | undefined;

  add(position: Position, nth = 0, subjects: readonly Subject[] = [], count = 1): void {
    const burst = this.burstAt(position);
    if (isBefore(position, burst.first)) burst.first = position;
    if (isBefore(burst.last, position)) burst.last = position;
    burst.counts[nth] = (burst.counts[nth] ?? 0) + count;
    if (position.attempt !== this.attempt) burst.attempts += 1;
    this.attempt = position.attempt;
    for (const [kind, value] of subjects) addSubject(burst, kind, value);
    if (this.bursts.length > burstsMax) this.mergeClosest();
  }

  /** Adds what became known later about an occurrence that is counted already. */
  addSubjects(position: Position, subjects: readonly Subject[]): void {
    for (const [kind, value] of subjects) addSubject(this.burstAt(position), kind, value);
  }

  private burstAt(position: Position): LogBurst {
    const ms = getTimeMs(position);
    const index = this.bursts.findLastIndex(({ first }) => getTimeMs(first) - burstGapMs <= ms);
    const near = this.bursts[index];
    if (near !== undefined && ms <= getTimeMs(near.last) + burstGapMs) return near;
    const added: LogBurst = { first: position, last: position, counts: [], attempts: 0, subjects: new Map() };
    this.bursts.splice(index + 1, 0, added);
    return added;
  }

  private mergeClosest(): void {
    const gaps = this.bursts
      .slice(1)
      .map(({ first }, nth) => getTimeMs(first) - getTimeMs(this.bursts[nth]!.last));
    const index = gaps.indexOf(Math.min(...gaps));
    const kept = this.bursts[index]!;
    const { last, counts, attempts, subjects } = this.bursts.splice(index + 1, 1)[0]!;
    kept.last = last;
    kept.attempts += attempts;
    counts.forEach((count, nth) => (kept.counts[nth] = (kept.counts[nth] ?? 0) + count));
    for (const [kind, values] of subjects) for (const value of values) addSubject(kept, kind, value);
  }
}

function addSubject({ subjects }: LogBurst, kind: LogSubjectKind, value: string): void {
  const values = getOrInsert(subjects, kind, () => new Set());
  if (values.size < VALUES_MAX && !values.has(value)) values.add(detachText(value));
}

export const countBurst = ({ counts }: LogBurst): number =>
  counts.reduce((most, count) => Math.max(most, count), 0);
