/** A problem that was recognized in the logs, and its form in `--json`. */
import type { Severity } from '../../../analysis/result/finding.ts';
import { formatIsoTime } from '../logs/calendar.ts';
import type { Signature, LogSubjectKind } from './signature.ts';

export interface LogEvidence {
  readonly file: string;
  /** The first matching line. */
  readonly line: number;
  /** The short name of the affected node, if it is known. */
  readonly node: string | null;
  readonly count: number;
  readonly firstMs: number | null;
  readonly lastMs: number | null;
}

/** `unknown`: RabbitMQ logs nothing when this kind of problem ends. */
export type DiagnosisStatus = 'resolved' | 'unresolved' | 'unknown';

export interface Diagnosis {
  readonly signature: Signature;
  readonly label: string;
  readonly severity: Severity;
  readonly isBootFailure: boolean;
  /** It makes up much of the log, as if someone had cut the log down to it. */
  readonly isProminent: boolean;
  readonly summary: string;
  /** What the messages and their arguments mean; empty if the summary says it all. */
  readonly meaning: string;
  /** A hypothesis, which the log does not show; empty if there is none. */
  readonly possibleCause: string;
  readonly fix: string;
  readonly prevention: string;
  readonly status: DiagnosisStatus;
  readonly resolvedMs: number | null;
  /** Full names. */
  readonly nodes: readonly string[];
  readonly subjects: ReadonlyMap<LogSubjectKind, readonly string[]>;
  readonly evidence: readonly LogEvidence[];
  readonly count: number;
  readonly firstMs: number | null;
  readonly lastMs: number | null;
  /** The periods in which it was logged, for the time axis. */
  readonly periods: readonly (readonly [fromMs: number, toMs: number])[];
}

export interface RankedDiagnosis extends Diagnosis {
  /** The diagnosis that explains this one. It comes earlier in the ranking. */
  readonly causedBy: Diagnosis | null;
  /**
   * `restates`: the timeline has the same event. `follows`: it began during a reconstructed fault, which can explain
   * it.
   */
  readonly toFault: 'restates' | 'follows' | null;
}

/** Errors or warnings of one shape that match no signature. */
export interface Unrecognized extends LogEvidence {
  readonly level: 'error' | 'warning';
  readonly shape: string;
}

/** The only way in which a possible cause reaches the reader: marked as such. */
export function formatCause({ meaning, possibleCause }: Diagnosis): string {
  const clause = possibleCause.replace(
    /^(?!RabbitMQ|Mnesia|Khepri|Erlang|Docker|Windows)[A-Z](?![A-Z])/,
    (letter) => letter.toLowerCase(),
  );
  return `${meaning} ${clause && `Possible cause: ${clause}`}`.trim();
}

const toTimeJson = (ms: number | null): string | null => (ms === null ? null : formatIsoTime(ms));

function toEvidenceJson({ file, line, node, count, firstMs, lastMs }: LogEvidence) {
  return { file, line, node, count, first: toTimeJson(firstMs), last: toTimeJson(lastMs) };
}

export function toDiagnosisJson(diagnosis: RankedDiagnosis) {
  const { signature, severity, summary, fix, prevention, status, causedBy, subjects, nodes } = diagnosis;
  return {
    kind: signature.kind,
    severity,
    summary,
    cause: formatCause(diagnosis),
    possible_cause: diagnosis.possibleCause || null,
    fix,
    prevention,
    boot_failure: diagnosis.isBootFailure,
    status,
    resolved_at: toTimeJson(diagnosis.resolvedMs),
    caused_by: causedBy?.signature.kind ?? null,
    subjects: { node: nodes, ...Object.fromEntries(subjects) },
    evidence: diagnosis.evidence.map(toEvidenceJson),
  };
}

export function toUnrecognizedJson(group: Unrecognized) {
  return { level: group.level, shape: group.shape, ...toEvidenceJson(group) };
}
