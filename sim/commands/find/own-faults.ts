/**
 * A file is often an experiment already, with a fault and expectations for that fault. The search separates the cluster
 * and its load from these faults, and tries them as its first experiment. Of `chaos`, the cluster keeps the rows that
 * are certain to happen: planned work of an operator, and slow links or disks.
 */
import { findMissingPrerequisites, computePlannedDuration } from '../../scenario/build/order.ts';
import { findEndings } from '../../scenario/chaos/endings.ts';
import { listWrittenRows } from '../../scenario/chaos/repeats.ts';
import { getVerb } from '../../scenario/chaos/verbs.ts';
import { type DataMap, toMap } from '../../scenario/text/document.ts';
import type { ChaosRow, Scenario } from '../../scenario/model.ts';
import { tryIfValid } from '../../fixes/edits/change.ts';
import { readRows } from '../../fixes/edits/draft.ts';
import { replaceSteps, reread, toScenarioData } from '../../fixes/edits/reread.ts';
import { type Fault, sudden } from '../../faults/fault.ts';
import type { TimedFault } from './stage.ts';
import { maskPasswords } from '../../scenario/redaction/passwords.ts';

/** The name of this experiment in `covered`. */
export const OWN_FAULTS = "the scenario's own faults";

/** Above that of every generated fault, because these are the faults that the user asked about. */
const OWN_LIKELIHOOD = 100;
const FAULTS_NAMED_MAX = 3;

export interface WithoutOwnFaults {
  /** The scenario without its faults and expectations. The scenario itself if it has no such faults. */
  readonly scenario: Scenario;
  readonly leftOut: readonly ChaosRow[];
  /** The same rows as the file has them. */
  readonly written: readonly DataMap[];
}

export function separateOwnFaults(scenario: Scenario): WithoutOwnFaults {
  const { chaos, nodes } = scenario;
  const planned = chaos.filter(({ action }) => getVerb(action).kind !== 'fault');
  if (planned.length === chaos.length) return { scenario, leftOut: [], written: [] };
  // A row that starts a killed node or heals a cut link has no effect without the fault, and is removed too.
  const missing = findMissingPrerequisites(planned, nodes);
  const kept = planned.filter((row) => missing.get(row)!.length === 0);
  const rows = readRows(toScenarioData(scenario), 'chaos');
  const cluster = replaceSteps(
    scenario,
    listWrittenRows(kept).map(({ index }) => rows[index]!),
  );
  const leftOut = chaos.filter((row) => missing.get(row)?.length !== 0);
  return {
    scenario: cluster,
    leftOut,
    written: listWrittenRows(leftOut).map(({ index }) => toMap(rows[index])),
  };
}

/** The faults that a scenario names, as one experiment at their own times. Null if the cluster cannot have them. */
export function placeOwnFaults(cluster: Scenario, written: readonly DataMap[]): TimedFault | null {
  if (written.length === 0) return null;
  const additions = written.map((value) => ({ path: 'chaos.+', value }));
  const chaos = tryIfValid(() => reread(cluster, additions))?.chaos;
  if (chaos === undefined) return null;
  const firstRows = listWrittenRows(chaos).slice(-written.length);
  const rows = chaos.slice(chaos.indexOf(firstRows[0]!));
  const startsUs = rows.flatMap(({ when }) => (when.kind === 'at' ? [when.atUs] : []));
  const atUs = startsUs.length === 0 ? 0 : Math.min(...startsUs);
  const latestUs = Math.max(0, ...startsUs);
  const findStartUs = ({ when }: ChaosRow): number =>
    when.kind === 'at' ? when.atUs : latestUs + when.plusUs;
  const findEndUs = (row: ChaosRow): number =>
    computePlannedDuration([], [row], 0) ??
    findStartUs(row) + (row.forUs ?? getVerb(row.action).durationUs?.(row.action) ?? 0);
  const faults = firstRows.filter(({ action }) => getVerb(action).kind === 'fault');
  const named = faults
    .slice(0, FAULTS_NAMED_MAX)
    .map(({ action }) => maskPasswords(getVerb(action).describe(action).began));
  const words = `the scenario's own faults occur (${named.join('; ')}${faults.length > named.length ? '; ...' : ''})`;
  const steps = written.map(({ at: _at, ...row }, nth) => ({
    afterUs: findStartUs(firstRows[nth]!) - atUs,
    row,
  }));
  const fault: Fault = {
    ...sudden('other', [OWN_FAULTS, words], OWN_LIKELIHOOD, Math.max(...rows.map(findEndUs)) - atUs, steps),
    loaded: { rows, atUs },
    isPermanent: faults.some(
      (row) =>
        getVerb(row.action).breaks(row.action).length > 0 && row.forUs === null && !isEnded(row, chaos),
    ),
  };
  return { fault, atUs };
}

/** A step that waits for an event has no place in the order of time, so it may end any fault. */
function isEnded(row: ChaosRow, chaos: readonly ChaosRow[]): boolean {
  return (
    findEndings(row, chaos).length > 0 ||
    chaos.some(({ when, action }) => when.kind === 'after' && getVerb(action).repairs !== undefined)
  );
}
