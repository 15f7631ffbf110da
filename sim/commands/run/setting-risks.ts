/** A short run with little traffic passes with settings that fail in production, so its answer names them. */
import type { Session } from '../../runner/runner.ts';
import type { Scenario } from '../../scenario/model.ts';
import { confSettings } from '../../scenario/settings/conf-keys.ts';
import type { AnalysedRun } from '../../engine/scenario-run.ts';
import type { FurtherFindings } from '../../output/describe-run.ts';

/** A quick test that spares most runs the loading of the rules. */
function mayLeaveRecommendedRange({ source: { text, overrides = [] } }: Scenario): boolean {
  const written = [text, ...overrides.flat()].join('\n');
  return (
    /\bconfig\b/.test(written) &&
    Object.entries(confSettings).some(([key, setting]) => 'recommended' in setting && written.includes(key))
  );
}

export async function listSettingRisks(
  { result }: AnalysedRun,
  scenario: Scenario,
  { loadRules }: Session,
): Promise<NonNullable<FurtherFindings['settingRisks']>> {
  // Where a run did damage, its own causes say more.
  if (result.headline.problem.kind !== 'none' || !loadRules || !mayLeaveRecommendedRange(scenario)) return [];
  const findRisks = await loadRules();
  return findRisks(scenario)
    .risks.filter(({ kind, severity }) => kind === 'unrecommended_setting' && severity !== 'info')
    .map(({ title, message }) => ({ title, message }));
}
