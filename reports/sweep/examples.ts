/** Chooses the runs that the picture of a sweep draws. */
import type { SweepReport } from '../../sim/analysis/sweep/sweep.ts';
import type { RunSketch } from '../sketch/sketch.ts';
import { selectCompared, selectDrawn } from './answer.ts';

export interface SweepExample {
  /** An index into the report's cells. */
  readonly cell: number;
  readonly seed: number;
}

interface DrawnExample extends SweepExample {
  readonly sketch: RunSketch;
}

export type DrawnExamples = readonly DrawnExample[];

/** More rows would make the type too small to read. */
const EXAMPLES_MAX = 4;

/**
 * Picks the runs of a matrix's timelines. Without timelines, it picks the worst run of each set of seeds. If there are
 * too many, it keeps the worst set and the best ones.
 */
export function pickExamples(report: SweepReport): readonly SweepExample[] {
  const { cells, worst } = report;
  const drawn = cells.length > 1 ? selectDrawn(report) : [];
  if (drawn.length > 0) return drawn.map(({ cell, drawn: { seed } }) => ({ cell, seed }));
  const wanted = new Set([...worst.slice(0, 1).map(({ cell }) => cell), ...selectCompared(report).order]);
  return [...wanted]
    .flatMap((cell) => {
      const { worstRun } = cells[cell]!;
      return worstRun === null ? [] : [{ cell, seed: worstRun.seed }];
    })
    .slice(0, EXAMPLES_MAX);
}
