/**
 * Decides where the policy keys that queues need are written, which depends on the whole fix. A policy changes only if
 * all of its queues need the same. Otherwise each queue that needs other keys gets a copy that outranks it.
 */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { UNSET } from '../../scenario/settings/setting.ts';
import type { DataMap } from '../../scenario/text/document.ts';
import { type Change, formatChange } from './change.ts';
import { type EditChange, isMirroringKey, type PolicyUse } from './policies.ts';
import { type LineSource, makeLineSource } from './edit-kinds.ts';

interface PolicyEffect {
  readonly changes: readonly Change[];
  readonly lines: readonly LineSource[];
}

interface PolicyPlan {
  /** What each change with a `use` turns into. */
  readonly effects: ReadonlyMap<Change, PolicyEffect>;
  /** The last policy first, because a removal changes the numbers of the later ones. */
  readonly removals: readonly PolicyEffect[];
}

const NO_EFFECT: PolicyEffect = { changes: [], lines: [] };

export function planPolicies(changes: readonly EditChange[]): PolicyPlan {
  const effects = new Map<Change, PolicyEffect>();
  const unused: PolicyUse[] = [];
  const byPolicy = groupBy(changes, ({ use }) => use?.path);
  for (const [path, ofPolicy] of byPolicy) {
    if (path === undefined) continue;
    const use = ofPolicy[0]!.use!;
    const prefix = `${path}.definition.`;
    const forAll = (byPolicy.get(undefined) ?? []).filter((each) => each.path.startsWith(prefix));
    const needs = [...groupBy(ofPolicy, (each) => each.use!.queueId).values()];
    const isForAll = needs.length === use.userCount;
    const areAllConverted = isForAll && needs.every((own) => own.some(isRemoval));
    const isInPlace =
      isForAll &&
      new Set(needs.map((own) => [...new Set(own.map(formatChange))].toSorted().join())).size === 1 &&
      !(areAllConverted && use.policy.applyTo === 'classic_queues');
    let isKept = !areAllConverted || !use.isRemovable;
    for (const own of needs) {
      const keys = new Map(Object.entries(use.policy.definition));
      for (const each of [...forAll, ...own]) keys.set(each.path.slice(prefix.length), each.value);
      const isConverted = own.some(isRemoval);
      const kept = [...keys].filter(
        ([key, value]) => value !== UNSET && !(isConverted && isMirroringKey(key)),
      );
      for (const each of own) effects.set(each, NO_EFFECT);
      // A converted queue gets no policy if its old one had only mirroring keys.
      if (kept.length === 0) continue;
      if (isInPlace) for (const each of own) effects.set(each, changeInPlace(each));
      else effects.set(own.at(-1)!, addCopy(own, Object.fromEntries(kept)));
      isKept ||= isInPlace;
    }
    if (!isKept) unused.push(use);
  }
  return { effects, removals: unused.toSorted((a, b) => b.index - a.index).map(removePolicy) };
}

function isRemoval({ value }: Change): boolean {
  return value === UNSET;
}

function createEffect(change: Change, awaitsConversion: boolean): PolicyEffect {
  return { changes: [change], lines: [makeLineSource('policy', change, awaitsConversion)] };
}

function changeInPlace({ path, value }: Change): PolicyEffect {
  return createEffect({ path, value }, value === UNSET);
}

function addCopy(own: readonly EditChange[], definition: DataMap): PolicyEffect {
  const change = { path: 'policies.+', value: { ...own[0]!.use!.copy, definition } };
  return createEffect(change, own.some(isRemoval));
}

function removePolicy({ path, policy: { vhost, name } }: PolicyUse): PolicyEffect {
  return { changes: [{ path, value: UNSET }], lines: [makeLineSource('clearPolicy', vhost, name)] };
}
