/** A short run with little traffic passes with settings that fail in production, so its answer names them. */
import type { ScenarioRun } from '../../runs/engine-types.ts';
import type { Session } from '../../runs/runner.ts';
import type { Scenario } from '../../scenario/model.ts';
import { confSettings } from '../../scenario/settings/conf-keys.ts';
import { replaceResult } from './known-answers.ts';

/** A quick test that spares most runs the loading of the rules. */
function mayLeaveRecommendedRange({ source: { text, overrides = [] } }: Scenario): boolean {
  const written = [text, ...overrides.flat()].join('\n');
  return (
    /\bconfig\b/.test(written) &&
    Object.entries(confSettings).some(([key, setting]) => 'recommended' in setting && written.includes(key))
  );
}

export async function addSettingCaveats(
  run: ScenarioRun,
  scenario: Scenario,
  { loadRules }: Session,
): Promise<ScenarioRun> {
  // Where a run did damage, its own causes say more.
  if (run.result.headline.level !== 'none' || !loadRules || !mayLeaveRecommendedRange(scenario)) return run;
  const findRisks = await loadRules();
  const { answer } = run.result;
  const caveats = findRisks(scenario)
    .risks.filter(({ kind, severity }) => kind === 'unrecommended_setting' && severity !== 'info')
    .map(({ title, message }) => `${title}. ${message}`);
  return replaceResult(run, {
    ...run.result,
    answer: { ...answer, caveats: [...answer.caveats, ...caveats] },
  });
}
