/** Links each line of a timeline to the line that caused it, by following the links between their records. */
import type { History } from '../../../facts/cluster/history.ts';
import type { LoggedRecord } from '../../../facts/cluster/record-log.ts';
import { findRecords, listAncestors } from '../../../why/clauses/trace.ts';
import type { TimelineLine, TimelineStep } from '../format/run-report.ts';

/** A line of the timeline, with all that is needed to link it to an earlier line. */
export interface KeyedLine extends TimelineLine {
  /** The numbers of the records that the line stands for. */
  readonly records: readonly number[];
  /** The records behind a line that has none of its own. */
  readonly findCauses?: (() => readonly LoggedRecord[]) | undefined;
  readonly because?: TimelineStep['because'];
}

/** A wait begins with the last confirm or delivery, which may come this long before the cause of the wait. */
export const JUST_BEFORE_US = 500_000;

/** The lines as steps of the timeline. A line follows from the nearest one on the chain of its causes, or from none. */
export function toTimelineSteps(lines: readonly KeyedLine[], history: History): TimelineStep[] {
  const owners = new Map(lines.flatMap((line) => line.records.map((record) => [record, line] as const)));
  const causes = new Map(
    lines.map((line) => {
      const records = line.findCauses?.() ?? findRecords(history, ...line.records);
      // What was inferred for a series of records need not hold once it has paused.
      const ancestors = listAncestors(
        records.flatMap((record) =>
          record.pauses.some(({ fromUs }) => fromUs < line.timeUs) ? record.recordedCauses : record,
        ),
      );
      return [line, ancestors.flatMap(({ number }) => owners.get(number) ?? [])];
    }),
  );
  const ordered = moveBehindCauses(lines, causes);
  let timeUs = -Infinity;
  return ordered.map((line, index) => {
    const { sentence, because } = line;
    timeUs = Math.max(timeUs, line.timeUs);
    const follows =
      causes
        .get(line)!
        .map((cause) => ordered.indexOf(cause))
        .find((at) => at < index) ?? null;
    return { timeUs, sentence, follows, ...(because && { because }) };
  });
}

/** A cause that comes much later has only prolonged or repeated what the line describes. */
function moveBehindCauses(
  lines: readonly KeyedLine[],
  causes: ReadonlyMap<KeyedLine, readonly KeyedLine[]>,
): readonly KeyedLine[] {
  const ordered: KeyedLine[] = [];
  for (const line of lines.toReversed()) {
    const lastCause = ordered.findLastIndex(
      (later) =>
        later.timeUs - line.timeUs <= JUST_BEFORE_US &&
        causes.get(line)!.includes(later) &&
        !causes.get(later)!.includes(line),
    );
    ordered.splice(lastCause + 1, 0, line);
  }
  return ordered;
}
