/** Adds prefetch limits to a fix. Without one, a consumer holds its whole queue, and a failure redelivers it all. */
import type { AnalysedResult } from '../../analysis/result/result.ts';
import type { Scenario } from '../../scenario/model.ts';
import { type Edits, listChanges, sets } from '../edits/edit.ts';
import { listSites } from '../edits/sites.ts';
import type { Trials } from '../trials/trials.ts';
import { createSettingEdit } from './setting-edits.ts';

const PREFETCH_MIN = 10;
/** Far more than a failure redelivers with such a limit. */
export const MANY_REDELIVERIES = 10 * PREFETCH_MIN;

/** Limits the consumers that begin to acknowledge, and those whose deduplication would hide many redeliveries. */
export function listPrefetchLimits(trials: Trials, edits: Edits): Edits {
  const hasMany = trials.baseline.run.result.messages.redelivered >= MANY_REDELIVERIES;
  const names = edits
    .filter((edit) => sets(edit, 'ack') || (edit.key === 'dedupe' && hasMany))
    .map(({ entryName }) => entryName);
  const fixed = names.length === 0 ? null : trials.apply(listChanges(edits));
  return fixed === null ? [] : limitPrefetch(fixed, names);
}

/** Lists the consumers without a prefetch limit that got many redeliveries. */
export function listGreedyConsumers({ workloads }: Scenario, result: AnalysedResult): readonly string[] {
  return workloads
    .filter((each) => 'prefetch' in each && each.prefetch === 0)
    .map(({ name }) => name)
    .filter((name) => (result.by_workload[name]?.['redelivered'] ?? 0) >= MANY_REDELIVERIES);
}

/** Gives a limit to each of these consumers that has none. */
export function limitPrefetch(fixed: Scenario, names: readonly string[]): Edits {
  const unlimited = fixed.workloads.filter(
    (each) => names.includes(each.name) && 'prefetch' in each && each.prefetch === 0,
  );
  return listSites(fixed, [])
    .filter(
      ({ context, setting: { standsFor = [context.key] }, entryName, defaultValue }) =>
        standsFor.includes('prefetch') &&
        (context.value ?? defaultValue) === 0 &&
        unlimited.some(({ name }) => name === entryName),
    )
    .flatMap((site) => {
      const { concurrency = 1, batch, global_prefetch: shared } = site.context.siblings;
      // The limit is at least two messages for each handler: one to work on, and one that waits.
      return typeof concurrency === 'number' && batch === undefined && shared === undefined
        ? createSettingEdit(site, Math.max(PREFETCH_MIN, 2 * concurrency))
        : [];
    });
}
