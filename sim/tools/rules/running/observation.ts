/** The common form of findings that a snapshot shows without a simulation. */
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { sortDistinct } from '../../readers/management/snapshot.ts';
import type { ClusterFacts } from '../../readers/management/facts.ts';
import { createRisk, type RuleCheck } from '../rule.ts';

export type ObservedRisk = Omit<Parameters<typeof createRisk>[0], 'location'>;

const EVIDENCE_MAX = 10;

export function observeRuntime(
  ...observers: ((facts: ClusterFacts) => readonly ObservedRisk[])[]
): RuleCheck {
  return ({ runtime }) =>
    (runtime === null ? [] : observers.flatMap((observer) => observer(runtime))).map(
      ({ evidence = [], ...risk }) =>
        createRisk({ ...risk, isHappening: true, location: null, evidence: evidence.slice(0, EVIDENCE_MAX) }),
    );
}

/** One observation about all items, or none if there are no items. */
export function observeAll<Item extends { readonly name: string }>(
  items: readonly Item[],
  observe: (names: readonly string[], items: readonly Item[]) => ObservedRisk,
): readonly ObservedRisk[] {
  return items.length === 0 ? [] : [observe(sortDistinct(items.map(({ name }) => name)), items)];
}

/** One observation for each virtual host that has items. */
export function observePerVhost<Item extends { readonly name: string; readonly vhost: string }>(
  items: readonly Item[],
  observe: (names: readonly string[], items: readonly Item[]) => ObservedRisk,
): readonly ObservedRisk[] {
  return [...groupBy(items, ({ vhost }) => vhost)].flatMap(([vhost, own]) =>
    observeAll(own, (names) => ({ ...observe(names, own), vhost })),
  );
}

export function formatWholePercent(share: number): string {
  return `${Math.round(100 * share)}%`;
}
