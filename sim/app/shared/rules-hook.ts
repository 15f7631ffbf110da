/** Gives the core the rules for static risks. */
import type { FeatureOptions } from '../../runner/runner.ts';

export const rulesHook: FeatureOptions = {
  loadRules: async () => (await import('../../tools/rules/setup-risks.ts')).findSetupRisks,
};

export async function loadRiskExplainer() {
  return (await import('../../tools/rules/explain-risk.ts')).explainRisk;
}
