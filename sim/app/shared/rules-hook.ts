/** Gives the core the rules for static risks. */
import type { FeatureOptions } from '../../core/experiments/runner.ts';

export const rulesHook: FeatureOptions = {
  loadRules: async () => (await import('../../tools/review/rules/setup-risks.ts')).findSetupRisks,
};

export async function loadRiskExplainer() {
  return (await import('../../tools/review/rules/explain-risk.ts')).explainRisk;
}
