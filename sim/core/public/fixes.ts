/**
 * Changes a scenario, tests a change or searches for one, and shows it as a diff. It hides the candidates and the
 * trials. Only the search applies the safety checks of `run`: `testGivenFix` reruns just the given scenario. Pages
 * cannot import this module.
 */

// Changes to a loaded scenario
export { type Change, tryIfValid } from '../fixes/edits/change.ts';
export { reread } from '../fixes/edits/reread.ts';
export { listSettingChanges } from '../fixes/candidates/setting-edits.ts';
export { planDelayQueues } from '../fixes/candidates/delay-queues.ts';
export { listClassicKeys } from '../fixes/edits/policies.ts';
export { findPolicy } from '../scenario/queries/queue-policy.ts';
export { UNSET } from '../scenario/settings/setting.ts';

// A new scenario from the data of another
export { formatDraft, setKeys } from '../fixes/edits/draft.ts';
export { toScenarioData } from '../fixes/edits/reread.ts';

// Advice, and tests of a change
export { findServedAdvice } from '../adapters/broker/served-advice.ts';
export { testGivenFix } from '../fixes/given-fix.ts';
export type { RecoveryPlan } from '../analysis/result/recovery.ts';
export { planAssumedRecovery } from '../fixes/recovery/assumed-recovery.ts';
export { answerWithRemedies } from '../fixes/remedy-probe.ts';

// Edits of a user's file that keep its layout, and their diffs. `YamlWriter` takes nodes of the `yaml` package
export { type DiffLine, diffLines, formatUnifiedDiff } from '../fixes/patch-file/diff.ts';
export type { Patch } from '../fixes/patch-file/patch.ts';
export { isJson, rewriteYaml } from '../fixes/patch-file/rewrite-yaml.ts';
export { applySplices, type TextSplice, YamlWriter } from '../fixes/patch-file/yaml-writer.ts';
