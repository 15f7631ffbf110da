/** Finds the safeguards that a setup has lost since its baseline. No run has to show what that costs. */
import { quote } from '../../text/phrases.ts';
import { type Safeguard, safeguardEffects } from '../survival/index.ts';
import type { RenameTest } from './renamed-owners.ts';
import type { BaselineShortfall, StoredSafeguards } from './report.ts';

const NOUNS = { queues: 'Queue', publishers: 'Publisher', consumers: 'Consumer' } as const;

type SafeguardsByName = StoredSafeguards['queues'];

export function listLostSafeguards(
  before: StoredSafeguards,
  after: StoredSafeguards,
  canBeRenamed: RenameTest,
): readonly BaselineShortfall[] {
  return (['queues', 'publishers', 'consumers'] as const).flatMap((owners) =>
    listLosses(before[owners] ?? {}, after[owners] ?? {}, (old, added) =>
      canBeRenamed(owners, old, added),
    ).map(([name, safeguard]): BaselineShortfall => ({
      kind: 'resilience',
      was: 1,
      is: 0,
      text: `${NOUNS[owners]} ${quote(name)} no longer ${safeguardEffects[safeguard]}`,
    })),
  );
}

/**
 * An owner whose name is gone is compared with a new one in its place. If there are several, that is the one that has
 * kept most of its safeguards. Each new one counts once.
 */
function listLosses(
  before: SafeguardsByName,
  after: SafeguardsByName,
  canBeRenamed: (old: string, added: string) => boolean,
): readonly (readonly [name: string, safeguard: Safeguard])[] {
  const added = new Set(Object.keys(after).filter((name) => !Object.hasOwn(before, name)));
  const known = Object.keys(safeguardEffects) as Safeguard[];
  // The best protected choose first, and take no more than they need, so that a mere renaming loses nothing.
  const owners = Object.entries(before).toSorted(([, a], [, b]) => b.length - a.length);
  return owners.flatMap(([old, had]) => {
    const listLost = (name: string) =>
      known
        .filter((each) => had.includes(each) && !after[name]!.includes(each))
        .map((each) => [name, each] as const);
    const [successor] = (
      Object.hasOwn(after, old) ? [old] : [...added].filter((name) => canBeRenamed(old, name))
    )
      .map((name) => ({ name, lost: listLost(name) }))
      .toSorted((a, b) => a.lost.length - b.lost.length || after[a.name]!.length - after[b.name]!.length);
    if (successor === undefined) return [];
    added.delete(successor.name);
    return successor.lost;
  });
}
