/** The scenario with an advised change. */
import { reread } from '../../fixes/edits/reread.ts';
import type { Scenario } from '../../scenario/model.ts';
import { parseOverride } from '../../scenario/settings/overrides.ts';
import { UNSET } from '../../scenario/settings/setting.ts';
import { toData, readDocument } from '../../scenario/text/document.ts';

/** Unlike overrides, the changes in `set` also reach into the value of a matrix axis. Throws a ScenarioError. */
export function applyAdvice(scenario: Scenario, set: readonly string[]): Scenario {
  const changes = set
    .map(parseOverride)
    .map(([path, text]) => ({ path, value: text === UNSET ? UNSET : toData(readDocument('--set', text)) }));
  return reread(scenario, changes);
}
