/**
 * Selects the part of a fix that belongs in its patch. A patch changes the setup and never the check, so that a pass of
 * the patched file means what a failure meant before.
 */
import type { Scenario } from '../../scenario/model.ts';
import { parseOverride } from '../../scenario/settings/overrides.ts';
import { changesCheck } from '../../scenario/settings/check-keys.ts';
import { extendFaultsTo } from '../candidates/extend-faults.ts';
import { formatChange, tryIfValid } from '../edits/change.ts';
import { inspectCopy } from '../edits/sites.ts';

/**
 * Drops the changes of `set` to what an operator does. If the cluster grows, a fault that lists every node gains the
 * new ones. They would otherwise bridge a partition, and the patched file would test a milder fault.
 */
export function selectPatchable(scenario: Scenario, set: readonly string[]): readonly string[] {
  const ofSetup = set.filter((change) => !changesCheck(change));
  if (!ofSetup.some((change) => /^nodes\b/.test(change))) return ofSetup;
  const overrides = ofSetup.map(parseOverride);
  const fixed = tryIfValid(() => inspectCopy(scenario, scenario.source.text, overrides).scenarios[0]);
  return [...ofSetup, ...(fixed ? extendFaultsTo(fixed, scenario) : []).map(formatChange)];
}
