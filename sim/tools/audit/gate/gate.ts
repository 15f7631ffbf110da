/** Ranks the findings of an audit, and decides which of them fail it. */
import { SEVERITY_RANK } from '../../../analysis/result/finding.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import type { AuditedCluster, AuditFinding, ExaminedFinding } from '../audit-finding.ts';
import { type AcceptedRisk, isCovered, findConcernedRisks } from './accepted-risks.ts';
import { isKnown, type KnownFinding } from './baseline.ts';
import {
  compareByDamage,
  identifyMistake,
  isPartOfMistake,
  listFixedKeys,
  mergeLocations,
  RULE_SET,
} from '../../rules/index.ts';

export const THRESHOLDS = ['critical', 'warning', 'never'] as const;
export type Threshold = (typeof THRESHOLDS)[number];

export interface Gate {
  /** The lowest severity that fails the audit. */
  readonly failOn: Threshold;
  /** True if the findings are being written to the baseline, so that none of them fails. */
  readonly isUpdate?: boolean | undefined;
  readonly accepted: readonly AcceptedRisk[];
  /** Null without a baseline. */
  readonly baseline: readonly KnownFinding[] | null;
  /** The newest rule set that the baseline could record. */
  readonly ruleSet?: number | undefined;

  /** The clusters whose findings never fail it, because the owner marked others as production. */
  readonly exempt?: ReadonlySet<string>;
  /** The names of the clients in application code. */
  readonly sourceFiles?: ReadonlySet<string>;
}

export interface JudgedFinding extends AuditFinding {
  /** `known`: it is in the baseline. `accepted`: it is in the file of accepted risks. */
  readonly state: 'open' | 'known' | 'accepted';
  /** The reason from that file; null unless the finding is accepted. */
  readonly accepted_because: string | null;
  /** True if this finding fails the audit. */
  readonly fails: boolean;
  /** Present if it fails the audit, and the release that wrote the baseline could not record it. */
  readonly newer_than_baseline?: true;
  /** Every cluster with this mistake, `cluster` first. */
  readonly clusters: readonly string[];
}

/** Reports each mistake once. Open findings come first, and those of production before the others. */
export function judge(
  findings: readonly ExaminedFinding[],
  gate: Gate,
  clusters: readonly AuditedCluster[] = [],
): readonly JudgedFinding[] {
  const all = findings.map((finding) => judgeFinding(finding, gate, findings));
  // Variants of one deployment, such as overlays, share the line at which they go wrong, and so the decision about it.
  const variants = groupBy(all, (each) =>
    each.location === null ? each : JSON.stringify([identifyMistake(each), each.location]),
  );
  const decided = [...variants.values()].flatMap((same) => {
    const settled = same.find(({ state }) => state !== 'open');
    if (settled === undefined) return same;
    return same.map((each) => ({
      ...each,
      state: settled.state,
      accepted_because: settled.accepted_because,
      fails: false,
    }));
  });
  // Notes stay together at the end, because they have a section of their own.
  const rankStanding = ({ severity, cluster }: JudgedFinding): number =>
    severity === 'info' ? 2 : Number(gate.exempt?.has(cluster) === true);
  const ranked = decided.toSorted(
    (a, b) =>
      Number(a.state === 'accepted') - Number(b.state === 'accepted') ||
      Number(a.state === 'known') - Number(b.state === 'known') ||
      rankStanding(a) - rankStanding(b) ||
      compareByDamage(a, b, (finding) => countFailures(finding, clusters)),
  );
  const mistakes = groupBy(ranked, (each) =>
    each.location === null
      ? each
      : JSON.stringify([
          identifyMistake(each),
          each.state,
          each.in_code ?? [each.fails, listFixedKeys(each)],
        ]),
  );
  const merged = [...mistakes.values()].map(merge);
  return merged.filter((each) => !(each.in_code && merged.some((other) => isCoveredBy(each, other))));
}

function isCoveredBy(part: JudgedFinding, whole: JudgedFinding): boolean {
  return whole.state === part.state && (whole.fails || !part.fails) && isPartOfMistake(part, whole);
}

function merge(same: readonly (JudgedFinding & ExaminedFinding)[]): JudgedFinding {
  const { traits: _traits, ...leading } = same.find(({ fails }) => fails) ?? same[0]!;
  return {
    ...leading,
    clusters: [...new Set(same.map(({ cluster }) => cluster))],
    locations: mergeLocations(same),
  };
}

/** The simulated failures that did damage, and whose row cites the finding. */
function countFailures({ cluster, kind }: AuditFinding, clusters: readonly AuditedCluster[]): number {
  const tried = clusters.find(({ name }) => name === cluster)?.tried ?? [];
  return tried.filter(
    ({ harmful, damage = [], risks }) => (harmful || damage.length > 0) && risks?.includes(kind),
  ).length;
}

function judgeFinding(
  finding: ExaminedFinding,
  { failOn, accepted, baseline, ruleSet = RULE_SET, isUpdate = false, exempt, sourceFiles = new Set() }: Gate,
  all: readonly AuditFinding[],
): JudgedFinding & ExaminedFinding {
  const usual = { ...finding, clusters: [finding.cluster], accepted_because: null, fails: false };
  const concerning = findConcernedRisks(finding, accepted);
  if (isCovered(finding, concerning)) {
    const reasons = new Set(concerning.map(({ reason }) => reason));
    return { ...usual, state: 'accepted', accepted_because: [...reasons].join(' ') };
  }
  if (baseline !== null && isKnown(finding, baseline, all, sourceFiles)) return { ...usual, state: 'known' };
  const isSevere = failOn !== 'never' && SEVERITY_RANK[finding.severity] <= SEVERITY_RANK[failOn];
  if (!isSevere || isUpdate || exempt?.has(finding.cluster)) return { ...usual, state: 'open' };
  const isNewer = (finding.since ?? 1) > ruleSet;
  return { ...usual, state: 'open', fails: true, ...(isNewer && { newer_than_baseline: true }) };
}

/** Entries that apply to no finding: the risk is gone, or the entry has a typo. */
export function findUnusedRisks(
  findings: readonly AuditFinding[],
  accepted: readonly AcceptedRisk[],
): readonly AcceptedRisk[] {
  const used = new Set(findings.flatMap((finding) => findConcernedRisks(finding, accepted)));
  return accepted.filter((risk) => !used.has(risk));
}
