/** Matches log entries against the catalog as they stream by. Its memory does not grow with the size of the logs. */
import type { CrashReport } from '../logs/crash-reports.ts';
import type { BrokerLogEntry, LogSource } from '../logs/entry.ts';
import { unwrapErrors } from '../logs/wrapped-errors.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { BootAttempts } from './boot-attempts.ts';
import { BootErrorReader } from './boot-error.ts';
import { BootMeter } from './boot-meter.ts';
import { ChurnMeter } from './churn.ts';
import { signatures } from './catalog/catalog.ts';
import { connectionChurn } from './catalog/connections.ts';
import { identifyCrash, isUnknownCrash } from './catalog/crashes.ts';
import { type CountedReasons, CrashMerger, type MergedCrash } from './crash-merger.ts';
import { detachText, splitLines } from './entry-text.ts';
import { FRAGMENT_SHAPE, isFragment } from './fragments.ts';
import { type EntryReading, Identifier } from './identify.ts';
import { RoutineMeter } from './routine.ts';
import { toShape } from './shape.ts';
import type { Recovery, Signature } from './signature.ts';
import { type Position, BurstTally } from './tally.ts';

export interface SignatureTally {
  readonly signature: Signature;
  /** The affected node, if the entry names it. */
  readonly node: string | null;
  readonly tally: BurstTally;
}

export interface RecoveryTally {
  readonly recovery: Recovery;
  readonly node: string | null;
  /** The queue, vhost or link that recovered; null if the recovery concerns the whole node. */
  readonly subject: string | null;
  readonly positions: Position[];
}

export interface ShapeTally {
  readonly shape: string;
  readonly level: 'error' | 'warning';
  readonly tally: BurstTally;
}

/** What was found in one source. */
export class SourceTallies {
  readonly signatures = new Map<string, SignatureTally>();
  readonly recoveries = new Map<string, RecoveryTally>();
  readonly shapes = new Map<string, ShapeTally>();
  readonly churn = new ChurnMeter(() => this.getTally(connectionChurn, null));
  readonly boot = new BootMeter((kind) =>
    this.getTally(
      signatures.find((each) => each.kind === kind)!,
      null,
    ),
  );
  readonly attempts = new BootAttempts();
  readonly bootError = new BootErrorReader();
  readonly routine = new RoutineMeter();
  entries = 0;
  /** The latest diagnosed failure or crash. */
  failure: Position | null = null;

  constructor(readonly crashes: CrashMerger) {}

  addCrash({ position, signature, subjects, isExplained }: MergedCrash): void {
    if (!isUnknownCrash(signature) || !isExplained) this.getTally(signature, null).add(position, 0, subjects);
  }

  getTally(signature: Signature, named: string | null): BurstTally {
    const node = this.signatures.size < keysMax ? named : null;
    return getOrInsert(this.signatures, `${signature.kind} ${signature.variant} ${node}`, () => ({
      signature,
      node: node === null ? null : detachText(node),
      tally: new BurstTally(),
    })).tally;
  }
}

const stackFrame = /^\w+:\S+\/\d+,? line \d+/;
/** Three words, of which the second can be a quoted name. */
const sentenceStart = /^\w+:? (?:\w+|'[^']*'):? \w/;
const keysMax = 2_000;
const shapesMax = 300;
const recoveriesMax = 100;
/** Fragments this soon after a diagnosed failure are the rest of its message. */
const aftermathMs = 2_000;
const aftermathLines = 200;

const connectionLine =
  /^(?:([Aa]ccepting|[Aa]ccepted|[Cc]losing) [\w -]{3,14} connection|[Cc]onnection [<\d[])/;
/** In lines without a parsed level, only the wording shows an error. */
const errorWording =
  /^[\W\d]{0,30}(?:error|fatal|failed|exception|crash|panic|cannot|could not|unable to)\b/i;
const warningWording = /^[\W\d]{0,30}warn(?:ing)?\b/i;
/** A file is not taken for a RabbitMQ log because of an errno or a phrase that any program can write. */
const erlangOrRabbit = /rabbit|mnesia|erlang|beam\.smp|in vhost|<0\.\d+\.\d+>|\{\w+, ?[\w{<"[]/i;

export class Collector {
  readonly sources = new Map<LogSource, SourceTallies>();
  /** By origin, since the reports of one crash are often pasted out of order. */
  private readonly mergers = new Map<string, CrashMerger>();
  private shapes = 0;
  private endMs: number | null = null;
  private readonly identifier = new Identifier();

  /** Returns true if the entry is about RabbitMQ. */
  add(entry: BrokerLogEntry): boolean {
    const { source, line, atMs, level, text: written, isForeign } = entry;
    if (level === 'debug' || written === '') return false;
    const tallies = getOrInsert(
      this.sources,
      source,
      () => new SourceTallies(getOrInsert(this.mergers, source.origin, () => new CrashMerger())),
    );
    if (!isForeign) {
      tallies.entries += 1;
      if (atMs !== null) this.endMs = Math.max(this.endMs ?? atMs, atMs);
      const connection = connectionLine.exec(written);
      if (connection?.[1]?.endsWith('losing') === true) tallies.churn.noteClosed();
      else if (connection?.[1] !== undefined) tallies.churn.noteOpened({ atMs, line }, written);
      // Most of a large log consists of these lines.
      if (connection !== null && level === 'info') {
        tallies.routine.noteClient();
        return true;
      }
    }
    const lines = splitLines(unwrapErrors(written));
    const text = lines.join(' ');
    if (!isForeign) tallies.attempts.noteEntry(text, atMs);
    const position = { atMs, line, attempt: tallies.attempts.current };
    if (!isForeign && tallies.boot.note(position, text)) {
      tallies.routine.noteKnown(false);
      return true;
    }
    const reading = this.identifier.read(entry, lines, text);
    const { identified, crash, recoveries } = reading;
    record(tallies, reading, position);
    const failure = identified.find(({ signature }) => signature.kind === 'boot_failed');
    if (!isForeign)
      tallies.bootError.note(
        position,
        text,
        failure ? tallies.getTally(failure.signature, failure.node) : null,
      );
    if (identified.length > 0 || crash !== null || recoveries.length > 0) {
      tallies.routine.noteKnown(recoveries.some(({ owner }) => owner === 'startup'));
      const isDistinctive = identified.some(
        ({ signature }) =>
          signature.isLimitOfHost !== true &&
          signature.component === undefined &&
          signature.onlyIf === undefined &&
          signature.unless === undefined,
      );
      return crash !== null || recoveries.length > 0 || isDistinctive || erlangOrRabbit.test(text);
    }
    const severity = isForeign ? null : classifySeverity(level, text);
    if (severity === null && !isForeign) tallies.routine.noteOther(position, text, entry.events);
    if (severity === null) return false;
    if (!isAftermath(tallies.failure, position, text)) this.addShape(tallies, severity, position, text);
    return text.includes(' in vhost ');
  }

  /** Call after the last entry. */
  end(): void {
    for (const { churn, boot, bootError, crashes } of this.sources.values()) {
      crashes.flush();
      bootError.flush();
      churn.flush();
      boot.flush(this.endMs);
    }
  }

  private addShape({ shapes }: SourceTallies, level: ShapeTally['level'], at: Position, text: string): void {
    if (!/[a-z]{2}/i.test(text) || stackFrame.test(text)) return;
    const own = isFragment(text) ? FRAGMENT_SHAPE : toShape(text);
    const shape = this.shapes < shapesMax || shapes.has(`${level} ${own}`) ? own : 'Other messages';
    getOrInsert(shapes, `${level} ${shape}`, () => {
      this.shapes += 1;
      return {
        shape: detachText(shape),
        level,
        tally: new BurstTally(),
      };
    }).tally.add(at);
  }
}

function record(
  tallies: SourceTallies,
  { identified, crash, recoveries }: EntryReading,
  position: Position,
): void {
  for (const { owner, groups } of recoveries)
    recordRecovery(
      tallies,
      owner,
      groups['node'] ?? null,
      groups['queue'] ?? groups['vhost'] ?? groups['link'] ?? null,
      position,
    );
  const counted = crash === null ? null : recordCrash(tallies, crash, position, identified.length > 0);
  for (const { signature, node, nth, subjects } of identified) {
    // Each report of a crash repeats its reason.
    const key = `${signature.kind} ${signature.variant}`;
    const earlier = signature.summary === undefined ? undefined : counted?.get(key);
    if (earlier === undefined) {
      const tally = tallies.getTally(signature, node);
      tally.add(position, nth, subjects);
      counted?.set(key, { tally, position });
    } else earlier.tally.add(earlier.position, nth, subjects, 0);
    if (signature.summary === undefined) tallies.attempts.noteFailure(position.atMs);
    if (signature.severity === 'critical') tallies.failure = position;
  }
}

function recordCrash(
  tallies: SourceTallies,
  crash: CrashReport,
  position: Position,
  isExplained: boolean,
): CountedReasons {
  const isStopping = (position.atMs ?? 0) >= tallies.attempts.stopMs;
  const report = isStopping && crash.phase === 'running' ? { ...crash, phase: 'stopping' as const } : crash;
  tallies.failure = position;
  return tallies.crashes.add(report, { position, signature: identifyCrash(report), isExplained }, (merged) =>
    tallies.addCrash(merged),
  );
}

function recordRecovery(
  { recoveries: known }: SourceTallies,
  recovery: Recovery,
  node: string | null,
  subject: string | null,
  position: Position,
): void {
  const key = `${recovery} ${node} ${subject}`;
  if (subject !== null && known.size >= keysMax && !known.has(key)) return;
  const { positions } = getOrInsert(known, key, () => ({
    recovery,
    node: node === null ? null : detachText(node),
    subject: subject === null ? null : detachText(subject),
    positions: [],
  }));
  if (positions.push(position) > recoveriesMax) positions.shift();
}

function classifySeverity(level: BrokerLogEntry['level'], text: string): ShapeTally['level'] | null {
  if (level === 'error' || level === 'critical') return 'error';
  if (level !== null) return level === 'warning' ? level : null;
  if (errorWording.test(text)) return 'error';
  return warningWording.test(text) ? 'warning' : null;
}

/** The rest of a term, a stack trace or a list of suggestions is not a sentence of its own. */
function isAftermath(failure: Position | null, { atMs, line }: Position, text: string): boolean {
  if (failure === null) return false;
  const isSoon =
    atMs === null || failure.atMs === null
      ? line - failure.line < aftermathLines
      : Math.abs(atMs - failure.atMs) < aftermathMs;
  return isSoon && (isFragment(text) || !sentenceStart.test(text) || text.startsWith('Did you mean'));
}
