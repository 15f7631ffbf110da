/** Drops edits that give a client the value that it has by default, so that advice does not name that client. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { Scenario } from '../../scenario/model.ts';
import { type Edit, type Edits, listChanges } from '../edits/edit.ts';
import { fingerprint, type Trials } from '../trials/trials.ts';

export function omitIdleEdits(trials: Trials, edits: Edits): Edits {
  let kept = edits;
  for (const group of groupBy(edits.filter(replacesClientDefault), ({ key }) => key).values()) {
    const fixed = trials.apply(listChanges(kept));
    const without = trials.apply(listChanges(kept.filter((edit) => !group.includes(edit))));
    if (fixed === null || without === null) continue;
    const isIdle = (edit: Edit): boolean => identifyClient(fixed, edit) === identifyClient(without, edit);
    kept = kept.filter((edit) => !group.includes(edit) || !isIdle(edit));
  }
  return kept;
}

function replacesClientDefault({ isWritten, entryName, changes }: Edit): boolean {
  return isWritten === false && changes.every(({ path }) => path.startsWith(`workloads.${entryName}.`));
}

function identifyClient({ workloads }: Scenario, { entryName }: Edit): string {
  return fingerprint(workloads.filter(({ name }) => name === entryName));
}
