/** The order of findings in every output of `audit` and `check`. */
import { type Finding, SEVERITY_RANK } from '../../analysis/result/finding.ts';
import { RISK_IMPACTS, type RiskImpact } from './catalog/define.ts';
import { findRule } from './catalog/index.ts';
import type { Cost } from './trials/measures.ts';
import { losesMessages, type ProblemTraits } from '../../analysis/problems/problem-traits.ts';

/** What the order reads of a finding or a risk. */
interface RankedRisk extends Pick<Finding, 'kind' | 'severity'> {
  readonly status?: Finding['status'];
  readonly feature?: Finding['feature'] | undefined;
  readonly depends_on?: readonly string[] | undefined;
  readonly traits?: ProblemTraits;
  readonly proof?: { readonly cost: Cost } | null;
}

/** The findings that no rule of the catalog reports. */
const OTHER_IMPACTS: Readonly<Record<string, RiskImpact>> = {
  invalid_file: 'malfunction',
  outage_drops: 'discard',
};

const COST_ORDER: readonly Cost['unit'][] = [
  'confirmed_messages',
  'messages',
  'seconds',
  'calls',
  'deliveries',
];

/**
 * Negative if `a` comes first. Notes come last, after the risks that rest on a guess. The others are ranked by
 * severity, then by the kind of damage, and then by the evidence: a proof and its cost, and the number of simulated
 * failures that did damage and cite the finding.
 */
export function compareByDamage<Ranked extends RankedRisk>(
  a: Ranked,
  b: Ranked,
  countFailures: (finding: Ranked) => number = () => 0,
): number {
  return (
    Number(a.status === 'skipped') - Number(b.status === 'skipped') ||
    Number(a.severity === 'info') - Number(b.severity === 'info') ||
    Number(a.depends_on !== undefined) - Number(b.depends_on !== undefined) ||
    SEVERITY_RANK[a.severity] - SEVERITY_RANK[b.severity] ||
    rankImpact(a) - rankImpact(b) ||
    rankCost(a) - rankCost(b) ||
    (b.proof?.cost.amount ?? 0) - (a.proof?.cost.amount ?? 0) ||
    countFailures(b) - countFailures(a)
  );
}

/** Ties keep their order. */
export function rankByDamage<Ranked extends RankedRisk>(findings: readonly Ranked[]): readonly Ranked[] {
  return findings.toSorted((a, b) => compareByDamage(a, b));
}

/** A proof that lost confirmed messages counts as a loss, whatever its rule expects. */
function rankImpact(finding: RankedRisk): number {
  if (finding.status === 'skipped') return 0;
  const stated = RISK_IMPACTS.indexOf(findImpact(finding));
  const isLost = finding.proof?.cost.unit === 'confirmed_messages';
  return isLost ? Math.min(stated, RISK_IMPACTS.indexOf('message_loss')) : stated;
}

function findImpact({ kind, feature, traits }: RankedRisk): RiskImpact {
  // The general failure tests only report losses, and clients or clusters that stop working.
  if (traits !== undefined) return losesMessages(traits) ? 'message_loss' : 'outage';
  return findRule(kind)?.impact ?? OTHER_IMPACTS[kind] ?? (feature === 'capacity' ? 'disruption' : 'upkeep');
}

function rankCost({ proof }: RankedRisk): number {
  return proof ? COST_ORDER.indexOf(proof.cost.unit) : COST_ORDER.length;
}
