/** Every static risk is one rule here. docs/reference/audit-checks.md describes them. */
import type { Fix, Severity } from '../../../analysis/result/finding.ts';
import type { DetectedRisk } from '../rule.ts';
import type { RiskRule } from './define.ts';
import { containerRules, podRules, settingRules } from './deployment.ts';
import { messagingRules } from './messaging.ts';
import { routingRules } from './routing.ts';
import { nodeStateRules, trafficRules } from './running.ts';
import { failoverRules } from './failover.ts';
import type { FindingName } from '../../../output/words/finding-kinds.ts';

/** Findings that rank alike are reported in this order. */
const rulesById = {
  ...nodeStateRules,
  ...trafficRules,
  ...containerRules,
  ...podRules,
  ...settingRules,
  ...routingRules,
  ...messagingRules,
  ...failoverRules,
};

export type RiskRuleId = keyof typeof rulesById;

export const RISK_RULES: Readonly<Record<RiskRuleId, RiskRule>> = rulesById;

/** The newest rule set. */
export const RULE_SET = 6;

export interface Risk extends DetectedRisk {
  /** Only `audit` has risks without a rule: what blocks the next upgrade, and what its simulations find. */
  readonly kind: RiskRuleId | `upgrade_${string}` | FindingName;
  readonly severity: Severity;
  readonly fix: Omit<Fix, 'tested'> | null;
}

export function isRiskRuleId(kind: string): kind is RiskRuleId {
  return Object.hasOwn(RISK_RULES, kind);
}

/** By its id or its alias. */
export function findRule(kind: string): RiskRule | undefined {
  return isRiskRuleId(kind)
    ? RISK_RULES[kind]
    : Object.values(RISK_RULES).find(({ alias }) => alias === kind);
}
