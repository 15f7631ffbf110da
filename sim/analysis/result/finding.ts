/**
 * Declares the finding: a weakness of a cluster that a command reports. One type lets all findings be ranked together.
 */
import type { HazardId } from '../../catalog/rules/hazard-id.ts';
import type { AdviceDiff, AdviceLine } from './answer.ts';

/**
 * `critical`: confirmed messages are lost, the cluster or a queue stays unavailable, or an upgrade is blocked.
 * `warning`: any other problem of messages or clients. `info`: worth knowing, but nothing breaks.
 */
export type Severity = 'critical' | 'warning' | 'info';

/** `failed`: the problem exists. `passed`: it was looked for and is absent. `skipped`: it could not be checked. */
export type FindingStatus = 'failed' | 'skipped' | 'passed';

/** Line and column count from 1. */
export interface FindingLocation {
  readonly file: string;
  readonly line: number;
  readonly column?: number;
}

/** How to resolve a finding. */
export interface Fix {
  /** What to do, as a sentence. */
  readonly summary: string;
  /** Configuration lines or commands to copy. */
  readonly lines: readonly AdviceLine[];
  /** The whole fix as changes of the user's own files. Only an audit has it, and it may be empty. */
  readonly diffs?: readonly AdviceDiff[];
  /** True if a simulation confirmed that the fix works. */
  readonly tested: boolean;
}

/** The outcome of one check on a cluster: a problem, its absence, or the reason why it was not checked. */
export interface Finding {
  readonly feature: 'check' | 'find' | 'upgrade' | 'alerts' | 'incident' | 'capacity' | 'audit';
  /** A stable identifier within the feature, such as `mirroring_policy`. */
  readonly kind: string;
  readonly status: FindingStatus;
  /** For a check that passed or was skipped: the severity of the problem that it looks for. */
  readonly severity: Severity;
  /** The problem, or the reason why the check was skipped, in full sentences. */
  readonly message: string;
  /** The line that causes the problem; null if no single line does. */
  readonly location: FindingLocation | null;
  /** The hazard that `watership explain` describes; null if the catalog has none. */
  readonly hazard: HazardId | null;
  /** The observations that support the finding, one sentence each. */
  readonly evidence: readonly string[];
  readonly fix: Fix | null;
}

const STATUS_ORDER: readonly FindingStatus[] = ['failed', 'skipped', 'passed'];
export const SEVERITY_RANK: Readonly<Record<Severity, number>> = { critical: 0, warning: 1, info: 2 };

/** Failed checks first, then skipped and passed ones, each by severity. Ties keep their order. */
export function rankFindings<Ranked extends Finding>(findings: readonly Ranked[]): readonly Ranked[] {
  return findings.toSorted(
    (a, b) =>
      STATUS_ORDER.indexOf(a.status) - STATUS_ORDER.indexOf(b.status) ||
      SEVERITY_RANK[a.severity] - SEVERITY_RANK[b.severity],
  );
}

/** Something that a feature could not check. It must never be mistaken for a check that passed. */
export function createSkippedFinding(
  feature: Finding['feature'],
  kind: string,
  message: string,
  location: FindingLocation | null = null,
): Finding {
  return {
    feature,
    kind,
    status: 'skipped',
    severity: 'warning',
    message,
    location,
    hazard: null,
    evidence: [],
    fix: null,
  };
}
