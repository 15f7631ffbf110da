/** Variants of a scenario that the checker runs: with fewer steps, with advised settings, with a longer fault. */
import { parse } from 'yaml';
import { toOverrides, toRereadOptions } from '../../sim/fixes/edits/change.ts';
import { fixEnd } from '../../sim/engine/run/schedule.ts';
import { loadText } from '../../sim/scenario/load.ts';
import type { ChaosRow, FieldValue, Scenario } from '../../sim/scenario/model.ts';
import { UNSET } from '../../sim/scenario/settings/setting.ts';

/** The scenario with only these steps. It ends at `endUs`, unless a step that waits for an event moves the end. */
export function replaceSteps(scenario: Scenario, chaos: readonly ChaosRow[], endUs: number): Scenario {
  const changed = { ...scenario, chaos, expect: null };
  return fixEnd(changed, endUs);
}

/** The scenario as `--set` changes it. Throws ScenarioError if the result is invalid. */
export function applySettings(scenario: Scenario, set: readonly string[]): Scenario {
  const changes = set.map((each) => {
    const at = each.indexOf('=');
    const text = each.slice(at + 1);
    return { path: each.slice(0, at), value: text === UNSET ? UNSET : (parse(text) as FieldValue) };
  });
  const { file, text, allowUnmodelled = false } = scenario.source;
  return loadText(file, text, {
    overrides: toOverrides(toRereadOptions(scenario, changes)),
    allowUnmodelled,
  })[0]!;
}
