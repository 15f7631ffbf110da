/** Proposes undoing what has been changed or removed since a baseline, as candidates for a fix. */
import type { Scenario } from '../../scenario/model.ts';
import type { Plan } from '../candidates/complete.ts';
import { createSettingEdit } from '../candidates/setting-edits.ts';
import type { Change } from '../edits/change.ts';
import { type Edit, createEdit } from '../edits/edit.ts';
import { listSites } from '../edits/sites.ts';
import { makeAction, makeLineSource } from '../edits/edit-kinds.ts';

/** Makes a move for each earlier value in `undo`, and one for all. Traffic and faults are skipped. */
export function listUndoMoves(scenario: Scenario, undo: readonly Change[]): Plan {
  const ofSettings = (undo.length === 0 ? [] : listSites(scenario, [])).flatMap((site) =>
    undo
      .filter(({ path }) => path === site.path)
      // The purpose is cleared so that the value may be advised: the user had chosen it before.
      .map(({ value }) => [{ ...createSettingEdit(site, value), purpose: undefined }]),
  );
  const ofEntries = undo
    .filter(({ path }) => path.endsWith('.+'))
    .map((change) => [restoreEntry(scenario, change)]);
  const moves = [...ofSettings, ...ofEntries];
  return [...moves, ...(moves.length > 1 ? [moves.flat()] : [])];
}

function restoreEntry({ rabbitmq }: Scenario, change: Change): Edit {
  return createEdit({
    action: makeAction('restore', change),
    changes: [change],
    lines: [makeLineSource('changes', [change], rabbitmq)],
  });
}
