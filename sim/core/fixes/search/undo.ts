/** Turns the settings that have changed since a baseline into candidates. */
import type { Scenario } from '../../scenario/model.ts';
import type { Plan } from '../candidates/complete.ts';
import { createSettingEdit } from '../candidates/setting-edits.ts';
import type { Change } from '../edits/change.ts';
import { listSites } from '../edits/sites.ts';

/** `undo` has their earlier values. Each is tried alone, and then all together. Traffic and faults are no settings. */
export function listUndoPlans(scenario: Scenario, undo: readonly Change[]): readonly Plan[] {
  const moves = (undo.length === 0 ? [] : listSites(scenario, [])).flatMap((site) =>
    undo
      .filter(({ path }) => path === site.path)
      // The user has chosen the earlier value too.
      .map(({ value }) => [{ ...createSettingEdit(site, value), purpose: undefined }]),
  );
  return [...moves.map((move) => [move]), ...(moves.length > 1 ? [moves] : [])];
}
