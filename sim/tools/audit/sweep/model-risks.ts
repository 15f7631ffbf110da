/**
 * The scenario of `init` has a value wherever files are silent, so `test` may know risks that the files do not show.
 */
import { applyRules, describeScenario, findRule, type Risk } from '../../rules/index.ts';
import type { Allowance } from '../allowance.ts';
import type { ClusterAudit } from '../cluster-audit.ts';

/** Lists those that the audit has not named yet as not checked, and returns them. */
export function noteModelRisks(audit: ClusterAudit, allowance: Allowance): readonly Risk[] {
  const { name, source, model } = audit.cluster;
  if (source !== 'files' || model === null || allowance.isSpent()) return [];
  const named = new Set([...audit.findings, ...audit.skipped].map(({ kind }) => kind));
  // The files say more about the deployment than their scenario does.
  const further = applyRules(describeScenario(name, model.load())).risks.filter(
    (risk) => mayFailTest(risk) && !named.has(risk.kind),
  );
  for (const { kind, title } of further)
    audit.skip(
      kind,
      `The files leave ${kind} open. With the defaults and guesses of "watership init", it applies: ${title}.`,
    );
  return further;
}

/** A setting without effect is only a note, but it fails `survives`. */
function mayFailTest({ kind, severity, feature }: Risk): boolean {
  return feature !== 'check' && (severity !== 'info' || findRule(kind)?.isIneffective === true);
}
