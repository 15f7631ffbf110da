/** The data with which the page of a suite opens the cells of one grid. Types only. */
import type { SelectableRun } from '../page/experiment.ts';

export interface OpenableGrid {
  readonly cells: readonly OpenableCell[];
  /** The fault of the cell that the page opens with. */
  readonly worst: string;
  /** The imported files, which all cells share. */
  readonly files: Readonly<Record<string, string>> | undefined;
}

interface OpenableCell extends SelectableRun {
  /** As for `--fault`. Empty for the scenario as it is written. */
  readonly fault: string;
}
