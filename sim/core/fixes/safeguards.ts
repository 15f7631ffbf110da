/**
 * Completes a fix with what it relies on. Shrinking drops these edits, because the fixed run never needs them; but
 * without them, a little more load or other timing brings the crash or a silent loss back.
 */
import type { RunResult } from '../analysis/result/result.ts';
import { assessMemoryLimit } from '../scenario/predictions/container-limit.ts';
import { isPublisher } from '../scenario/workload-roles.ts';
import { listShortages } from './affected.ts';
import { type Edit, type Edits, mergeEdits } from './edit.ts';
import { isNearlyEqual } from './progress.ts';
import { listUpgrades } from './upgrade-edits.ts';
import { createSettingEdit, listEdits } from './setting-edits.ts';
import { listSites } from './sites.ts';
import type { Steps, Trial, Trials } from './trials.ts';

/** Returns the fix itself if it needs no safeguard, or if they would undo its gain. */
export function* addSafeguards(trials: Trials, fix: Trial): Steps<Trial> {
  const { baseline } = trials;
  const ofCrash = hasCrashed(baseline.run.result) ? yield* restoreAlarm(trials, fix) : [];
  const edits = mergeEdits(fix.edits, ofCrash, confirmFailover(baseline, fix));
  if (edits.length === fix.edits.length) return fix;
  const guarded = yield* trials.test(edits, 'shrink');
  return guarded !== null && isNearlyEqual(baseline, guarded, fix) ? guarded : fix;
}

function hasCrashed({ resources = {} }: RunResult): boolean {
  return Object.values(resources).some(
    ({ oom_kills: kills, disk_full: full }) => kills > 0 || full === 'reached',
  );
}

/** A node that the workload crashed was not protected by its alarm: it came too late, or did not stop the inflow. */
function* restoreAlarm(trials: Trials, fix: Trial): Steps<Edits> {
  const { result } = trials.baseline.run;
  const wasRaised = Object.values(result.resources ?? {}).some(({ alarm_count: count }) => count > 0);
  if (wasRaised) return yield* findUpgrade(trials);
  const [safeguard] = fix.fixed.nodes
    .flatMap((node) => assessMemoryLimit(fix.fixed, node).safeguard ?? [])
    .toSorted((a, b) => a.bytes - b.bytes);
  if (safeguard === undefined || !listShortages(result).includes('memory')) return [];
  return listSites(fix.fixed, ['memory'])
    .filter(({ path }) => path === `config.${safeguard.key}`)
    .map((site) => createSettingEdit(site, `${Math.floor(safeguard.bytes / 1_000_000)}MB`))
    .map((edit) => givePurpose(edit, 'an alarm precedes an OOM kill'));
}

/** The first series in which the same alarm prevents the crash. */
function* findUpgrade(trials: Trials): Steps<Edits> {
  function* protects(edit: Edit | undefined): Steps<boolean> {
    const result = edit && (yield* trials.test([edit], 'shrink'))?.run.result;
    return result !== undefined && !hasCrashed(result) && listShortages(result).length > 0;
  }
  const upgrades = listUpgrades(trials.scenario);
  if (!(yield* protects(upgrades.at(-1)))) return [];
  for (const edit of upgrades)
    if (yield* protects(edit)) return [givePurpose(edit, 'the alarm prevents the crash')];
  return [];
}

function givePurpose(edit: Edit, purpose: string): Edit {
  return { ...edit, instruction: `${edit.instruction} so that ${purpose}` };
}

/** Without confirms, a publisher that is made to fail over cannot know what its old connection has lost. */
function confirmFailover({ fixed: original }: Trial, { fixed }: Trial): Edits {
  const countAddresses = (name: string): number =>
    original.workloads.find((workload) => workload.name === name)?.via.length ?? Infinity;
  const exposed = fixed.workloads
    .filter(isPublisher)
    .filter(({ confirms, transaction }) => !confirms && transaction === undefined)
    .filter(({ name, via }) => via.length > countAddresses(name))
    .map(({ name }) => name);
  return (exposed.length === 0 ? [] : listSites(fixed, []))
    .filter(
      ({ context, entryName }) => context.key === 'republish_unconfirmed' && exposed.includes(entryName),
    )
    .flatMap((site) => listEdits(site).edits.slice(0, 1));
}
