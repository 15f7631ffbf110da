/** The risks that a printed name stands for. */
import { RISK_RULES, type RiskRuleId } from './catalog/index.ts';
import { RISK_SUMMARIES } from './catalog/summaries.ts';
import { OBSTACLE_KINDS } from './upgrade/obstacle.ts';

/** By the id of a rule, its alias or its name in `accept`, or by the kind of an upgrade's obstacle. */
export function explainRisk(name: string) {
  const rules = Object.entries(RISK_RULES).filter(([id, { alias, allowedAs }]) =>
    [id, alias, allowedAs].includes(name),
  );
  if (rules.length > 0)
    return rules.map(([id, { fix }]) => ({
      name: id,
      summary: RISK_SUMMARIES[id as RiskRuleId],
      kind: 'a risk, which a rule finds without a simulation',
      fix: fix ?? 'It depends on your setup. "watership audit --details" prints the lines to change.',
      page: 'reference/audit-checks.md',
    }));
  const kind = name.replace(/^upgrade_/, '');
  if (name !== 'upgrade_mirroring' && !OBSTACLE_KINDS.some((each) => each === kind)) return [];
  return [
    {
      name,
      summary: 'Something in the cluster blocks an upgrade, or behaves differently after it',
      kind: 'an obstacle to an upgrade',
      fix: 'It depends on the versions. "watership upgrade --to VERSION --details" prints the cause and the steps.',
      page: 'guides/plan-an-upgrade.md',
    },
  ];
}
