/** Finds the steps that end a fault: the `start` after a `kill`, the `heal` after a `cut`. */
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import { shutsDown } from './hit-nodes.ts';
import type { ChaosRow } from './row-model.ts';
import { EVERY_LINK, isLink, toHostKeys } from './verb.ts';
import { getVerb } from './verbs.ts';

/** The rows that end `row`, in the order of time. Empty if the fault ends by itself, or never. */
export function findEndings(row: ChaosRow, chaos: readonly ChaosRow[]): readonly ChaosRow[] {
  return findRepairs(row, getVerb(row.action).breaks(row.action), chaos);
}

/** The same for code that moves steps. It assumes that `rabbitmqctl stop` succeeds, so a `start` ends that too. */
export function findPlannedEndings(row: ChaosRow, chaos: readonly ChaosRow[]): readonly ChaosRow[] {
  const { action } = row;
  return shutsDown(action) ? findRepairs(row, toHostKeys([action.on]), chaos) : findEndings(row, chaos);
}

function findRepairs(
  row: ChaosRow,
  parts: readonly string[],
  chaos: readonly ChaosRow[],
): readonly ChaosRow[] {
  if (row.forUs !== null) return [];
  const left = new Set(parts);
  const endings: ChaosRow[] = [];
  for (const step of left.size === 0 ? [] : listLaterSteps(row, chaos)) {
    const { action } = step;
    const repaired = getVerb(action).repairs?.(action) ?? [];
    const ended =
      repaired === EVERY_LINK ? [...left].filter(isLink) : repaired.filter((what) => left.has(what));
    for (const what of ended) left.delete(what);
    if (ended.length > 0) endings.push(step);
    if (left.size === 0) break;
  }
  return endings;
}

/** The time for which a fault lasts, by its `for` or by the last step that ends it; null if that is not known. */
export function computeDurationUs(row: ChaosRow, chaos: readonly ChaosRow[]): number | null {
  const last = findEndings(row, chaos).at(-1);
  if (last?.when.kind !== 'at' || row.when.kind !== 'at') return row.forUs;
  return last.when.atUs - row.when.atUs;
}

/** The steps after a row, in the order of time. Steps that wait for an event have no known time and are left out. */
function listLaterSteps({ index, when }: ChaosRow, chaos: readonly ChaosRow[]): readonly ChaosRow[] {
  if (when.kind !== 'at') return [];
  const { rows, timesUs } = getOrInsert(timetables, chaos, () => buildTimetable(chaos));
  const first = timesUs.findIndex(
    (atUs, nth) => atUs > when.atUs || (atUs === when.atUs && rows[nth]!.index > index),
  );
  return first === -1 ? [] : rows.slice(first);
}

const timetables = new WeakMap<readonly ChaosRow[], ReturnType<typeof buildTimetable>>();

function buildTimetable(chaos: readonly ChaosRow[]) {
  const timed = chaos
    .flatMap((row) => (row.when.kind === 'at' ? [{ row, atUs: row.when.atUs }] : []))
    .toSorted((a, b) => a.atUs - b.atUs || a.row.index - b.row.index);
  return { rows: timed.map(({ row }) => row), timesUs: timed.map(({ atUs }) => atUs) };
}
