/** Changes to a scenario: how to write them down, and the search for those that remove the damage of a run. */

// Changes
export { type Change, tryIfValid } from '../fixes/change.ts';
export { listSettingChanges } from '../fixes/setting-edits.ts';
export { UNSET } from '../scenario/settings/setting.ts';

// Diffs and patches
export { type DiffLine, diffLines, formatUnifiedDiff } from '../fixes/diff.ts';
export type { Patch } from '../fixes/patch.ts';
