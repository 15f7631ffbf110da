/** Places the tallies on the nodes and the clock of the cluster, and decides which startups failed and what is over. */
import type { LogSource } from '../logs/entry.ts';
import type { Logs } from '../logs/log-book.ts';
import { getOrInsert, groupBy } from '../../../kernel/get-or-insert.ts';
import type { Collector } from './collector.ts';
import type { DiagnosisStatus } from './diagnosis.ts';
import type { Recovery, Signature } from './signature.ts';
import { type LogBurst, countBurst, isBefore, type Position, type BurstTally } from './tally.ts';

export interface LogPeriod {
  readonly fromMs: number;
  readonly toMs: number;
}

interface SightingSource {
  readonly source: LogSource;
  readonly node: string | null;
}

export interface PlacedBurst extends SightingSource {
  readonly first: Position;
  readonly last: Position;
  readonly count: number;
  readonly attempts: number;
  readonly subjects: LogBurst['subjects'];
}

export interface SignatureMatch extends PlacedBurst {
  readonly signature: Signature;
  readonly isBootFailure: boolean;
}

interface RecoveryLine extends SightingSource {
  readonly recovery: Recovery;
  readonly subject: string | null;
  readonly at: Position;
}

const shiftPosition = ({ atMs, line }: Position, shiftMs: number): Position => ({
  atMs: atMs === null ? null : atMs + shiftMs,
  line,
});

/** The bursts of a tally that touch the period. Undated ones always do. */
export function selectBursts(
  tally: BurstTally,
  source: LogSource,
  logs: Logs,
  period: LogPeriod,
): readonly PlacedBurst[] {
  const { node, shiftMs } = logs.getOrigin(source);
  return tally.bursts
    .map((burst) => ({
      source,
      node,
      first: shiftPosition(burst.first, shiftMs),
      last: shiftPosition(burst.last, shiftMs),
      count: countBurst(burst),
      attempts: burst.attempts,
      subjects: burst.subjects,
    }))
    .filter(
      ({ first, last }) =>
        (first.atMs ?? -Infinity) <= period.toMs && (last.atMs ?? Infinity) >= period.fromMs,
    );
}

export function collectSightings(
  collector: Collector,
  logs: Logs,
  period: LogPeriod,
): readonly SignatureMatch[] {
  const all = [...collector.sources].flatMap(([source, { signatures }]) => {
    const found = [...signatures.values()].flatMap(({ signature, node, tally }) =>
      selectBursts(tally, source, logs, period).map((burst) => ({
        ...burst,
        node: node ?? burst.node,
        isNamed: node !== null,
        signature,
        isBootFailure: signature.summary === undefined,
      })),
    );
    // An alarm, for one, is logged in two entries, and only one of them names the node.
    const named = found.filter(({ isNamed }) => isNamed);
    const repeats = (each: SignatureMatch, other: SignatureMatch): boolean =>
      other.signature === each.signature && isSameNode(other, each) && overlaps(other, each, 1_000);
    const unnamed = found.filter(({ isNamed }) => !isNamed);
    return found.flatMap((each) => {
      if (!each.isNamed) return named.some((other) => repeats(each, other)) ? [] : [each];
      const details = unnamed
        .filter((other) => repeats(each, other))
        .flatMap(({ subjects }) => [...subjects]);
      return [{ ...each, subjects: new Map([...details, ...each.subjects]) }];
    });
  });

  return mergeBootFailures(
    keepMostSpecific(dropCopies(all, ({ signature }) => `${signature.kind} ${signature.variant}`)),
  );
}

/** A node's entries can be in several files: a copy, or its console output. The fuller record of a burst is kept. */
export function dropCopies<Each extends PlacedBurst>(
  bursts: readonly Each[],
  getKey: (burst: Each) => string,
): readonly Each[] {
  const kept = new Map<string, Each[]>();
  const copies = new Set<Each>();
  for (const burst of bursts.toSorted((a, b) => b.count - a.count)) {
    if (burst.node === null || burst.first.atMs === null) continue;
    const same = getOrInsert(kept, `${burst.node} ${getKey(burst)}`, () => []);
    const isWithin = (other: Each): boolean =>
      other.source.file !== burst.source.file &&
      (other.first.atMs ?? Infinity) <= (burst.first.atMs ?? 0) &&
      (other.last.atMs ?? -Infinity) >= (burst.last.atMs ?? 0);
    if (same.some(isWithin)) copies.add(burst);
    else same.push(burst);
  }
  return bursts.filter((burst) => !copies.has(burst));
}

const sameEventMs = 60_000;

/** Undated bursts overlap with everything. */
function overlaps(a: PlacedBurst, b: PlacedBurst, marginMs: number): boolean {
  const endsBefore = (one: PlacedBurst, other: PlacedBurst): boolean =>
    (one.last.atMs ?? Infinity) + marginMs < (other.first.atMs ?? -Infinity);
  return !endsBefore(a, b) && !endsBefore(b, a);
}

function isMoreSpecific(specific: Signature, general: Signature): boolean {
  if (specific.kind !== general.kind) return specific.refines?.includes(general.kind) === true;
  if (specific === general) return false;
  if (general.isSuspicion === true) return specific.variant === undefined;
  // A link's own message says why it failed, and its crash report only that it did. For a queue, it is the reverse.
  const [crash, message] = general.isCrash === true ? [general, specific] : [specific, general];
  if (crash.isCrash !== true || message.variant !== undefined) return false;
  return general === (crash.component?.talksTo === 'remote' ? crash : message);
}

/** Drops a general sighting beside a specific one, which takes over the subjects that only the general one names. */
function keepMostSpecific(matches: readonly SignatureMatch[]): readonly SignatureMatch[] {
  const bySignature = groupBy(matches, ({ signature }) => signature);
  const selectFor = (
    isWanted: (own: Signature, other: Signature) => boolean,
  ): ReadonlyMap<Signature, readonly SignatureMatch[]> =>
    new Map(
      [...bySignature.keys()].map((own) => [
        own,
        [...bySignature].flatMap(([other, its]) => (isWanted(own, other) ? its : [])),
      ]),
    );
  const specifics = selectFor((own, other) => isMoreSpecific(other, own));
  const generals = selectFor((own, other) => own.refines !== undefined && isMoreSpecific(own, other));
  const findBeside = (each: SignatureMatch, others: typeof specifics): SignatureMatch | undefined =>
    others
      .get(each.signature)!
      .find((other) => isSameNode(each, other) && overlaps(each, other, sameEventMs));
  return matches
    .filter((each) => findBeside(each, specifics) === undefined)
    .map((each) => {
      const general = findBeside(each, generals);
      return general ? { ...each, subjects: new Map([...general.subjects, ...each.subjects]) } : each;
    });
}

/** Lines that name no node are taken to be about the other lines of their file. */
export function isSameNode(a: SightingSource, b: SightingSource): boolean {
  if (a.node !== null && b.node !== null) return a.node === b.node;
  return a.source.file === b.source.file;
}

/** A failed startup logs its cause at most this long before its last line. */
const causeBeforeMs = 15_000;
/** A service manager can take this long to report it. */
const reportAfterMs = 120_000;

/** True if `cause` was logged in the startup attempt that `failure` ends. */
function isSameAttempt(cause: SignatureMatch, failure: SignatureMatch): boolean {
  const endMs = failure.last.atMs;
  if (!isSameNode(cause, failure)) return false;
  if (endMs === null || cause.first.atMs === null || cause.last.atMs === null) return true;
  const beforeMs = failure.signature.isFromHost === true ? reportAfterMs : causeBeforeMs;
  return cause.first.atMs <= endMs + causeBeforeMs && cause.last.atMs >= endMs - beforeMs;
}

/** Lines that only say that a startup failed, the more informative first. */
const bareFailures = ['boot_failed', 'service_failed'];

/** A startup that fails logs one cause in many ways. Only the most specific sighting is kept. */
function mergeBootFailures(matches: readonly SignatureMatch[]): readonly SignatureMatch[] {
  const bareRank = ({ signature }: SignatureMatch): number => bareFailures.indexOf(signature.kind);
  const failures = matches.filter((each) => each.isBootFailure);
  const marked = matches.map((each) =>
    each.signature.bootFailure !== undefined && failures.some((failure) => isSameAttempt(each, failure))
      ? { ...each, isBootFailure: true }
      : each,
  );
  const causes = marked.filter(({ isBootFailure }) => isBootFailure);
  const isBetter = (a: SignatureMatch, b: SignatureMatch): boolean =>
    bareRank(a) < bareRank(b) ||
    (bareRank(a) < 0 && a.signature.isSuspicion !== true && b.signature.isSuspicion === true) ||
    (a.signature.isSuspicion !== true && a.signature.explains?.includes(b.signature.kind) === true) ||
    (bareRank(a) < 0 &&
      a.signature.isSuspicion !== true &&
      a.signature.severity === 'critical' &&
      b.signature.severity !== 'critical');
  return marked.flatMap((each) => {
    // A failed startup takes its processes down with it.
    const isEcho =
      each.signature.isCrash === true &&
      causes.some((cause) => bareRank(cause) < 0 && isSameAttempt(each, cause));
    if (!each.isBootFailure) return isEcho ? [] : [each];
    if (causes.some((other) => isSameAttempt(other, each) && isBetter(other, each))) return [];
    const errors = causes.flatMap((other) =>
      isSameAttempt(each, other) ? [...(other.subjects.get('error') ?? [])] : [],
    );
    const subjects =
      errors.length === 0 ? each.subjects : new Map(each.subjects).set('error', new Set(errors));
    // A service manager reports each attempt once.
    return [{ ...each, subjects, count: each.signature.isFromHost === true ? each.count : each.attempts }];
  });
}

export function collectRecoveryLines(collector: Collector, logs: Logs): readonly RecoveryLine[] {
  return [...collector.sources]
    .flatMap(([source, { recoveries }]) => {
      const origin = logs.getOrigin(source);
      return [...recoveries.values()].flatMap(({ recovery, node, subject, positions }) =>
        positions.map((at) => ({
          source,
          node: node ?? origin.node,
          recovery,
          subject,
          at: shiftPosition(at, origin.shiftMs),
        })),
      );
    })
    .toSorted((a, b) => (a.at.atMs ?? 0) - (b.at.atMs ?? 0) || a.at.line - b.at.line);
}

export interface Resolution {
  readonly status: DiagnosisStatus;
  readonly resolvedMs: number | null;
}

/** Whether the logs show the end of a problem, given its latest sighting on a node. */
export function findEnding(match: SignatureMatch, lines: readonly RecoveryLine[]): Resolution {
  const { signature, isBootFailure, subjects, source, last } = match;
  const endsWith = isBootFailure ? (['startup'] as const) : signature.endsWith;
  if (endsWith === undefined) return { status: 'unknown', resolvedMs: null };
  // Line numbers order entries only within one file.
  const isComparable = (line: RecoveryLine): boolean =>
    line.source.file === source.file || (line.at.atMs !== null && last.atMs !== null);
  const isOnPeer = ({ node }: RecoveryLine): boolean =>
    signature.endsOnPeer === true && node !== null && subjects.get('peer')?.has(node) === true;
  const own = lines.filter((line) => (isSameNode(line, match) || isOnPeer(line)) && isComparable(line));
  const next = (recovery: Recovery, after: Position, subject: string | null = null): Position | undefined =>
    own.find(
      (line) =>
        line.recovery === recovery &&
        isBefore(after, line.at) &&
        (line.subject === null || line.subject === subject),
    )?.at;
  const findEnd = (recovery: Recovery): Position | undefined => {
    if (recovery === 'restart') {
      const began = next(recovery, last);
      return began && next('startup', began);
    }
    const named = [...(subjects.get('queue') ?? subjects.get('link') ?? subjects.get('vhost') ?? [null])];
    const ends = named.map((subject) => next(recovery, last, subject));
    return ends.every((end) => end !== undefined) ? ends.toSorted(compareByTime).at(-1) : undefined;
  };
  const [end] = endsWith.flatMap((recovery) => findEnd(recovery) ?? []).toSorted(compareByTime);
  return end === undefined
    ? { status: 'unresolved', resolvedMs: null }
    : { status: 'resolved', resolvedMs: end.atMs };
}

export const compareByTime = (a: Position, b: Position): number =>
  (a.atMs ?? 0) - (b.atMs ?? 0) || a.line - b.line;
