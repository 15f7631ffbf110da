/**
 * Changes a scenario, tests a change or searches for one, and shows it as a diff. It hides the candidates and the
 * trials. Only the search applies the safety checks of `run`: `testGivenFix` reruns just the given scenario. Pages
 * cannot import this module.
 */

// Changes to a loaded scenario
export { type Change, tryIfValid } from '../fixes/change.ts';
export { reread } from '../fixes/reread.ts';
export { listSettingChanges } from '../fixes/setting-edits.ts';
export { UNSET } from '../scenario/settings/setting.ts';

// A new scenario from the data of another
export { formatDraft, setKeys } from '../fixes/draft.ts';
export { toScenarioData } from '../fixes/reread.ts';

// Advice, and tests of a change
export { findServedAdvice } from '../adapters/broker/served-advice.ts';
export { testGivenFix } from '../fixes/given-fix.ts';
export { answerWithRemedies } from '../fixes/remedy-probe.ts';

// Edits of a user's file that keep its layout, and their diffs. `YamlWriter` takes nodes of the `yaml` package
export { type DiffLine, diffLines, formatUnifiedDiff } from '../fixes/diff.ts';
export type { Patch } from '../fixes/patch.ts';
export { isJson, rewriteYaml } from '../fixes/rewrite-yaml.ts';
export { applySplices, type TextSplice, YamlWriter } from '../fixes/yaml-writer.ts';
