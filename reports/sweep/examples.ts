/** Chooses the runs that the picture of a sweep draws. */
import type { SweepReport } from '../../sim/core/analysis/verdict/index.ts';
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
 * The runs of a matrix's timelines. Otherwise the worst run of each set, and of too many the best sets and the worst.
 */
export function pickExamples(report: SweepReport): readonly SweepExample[] {
  const { cells, worst } = report;
  const drawn = cells.length > 1 ? selectDrawn(report) : [];
  if (drawn.length > 0) return drawn.map(({ cell, drawn: { seed } }) => ({ cell, seed }));
  const wanted = new Set([...worst.slice(0, 1).map(({ cell }) => cell), ...selectCompared(report).order]);
  return [...wanted]
    .flatMap((cell) => {
      const seed = cells[cell]!.worstSeed;
      return seed === null ? [] : [{ cell, seed }];
    })
    .slice(0, EXAMPLES_MAX);
}
