/** The data with which a page opens a run in the playground. */
import type { CellSource } from '../../sim/scenario/model.ts';
import { type Html, html } from './markup.ts';

export interface PageExperiment {
  readonly experiment: object;
  readonly overrides: readonly (readonly string[])[];
  readonly [more: string]: unknown;
}

/** The run behind a cell that a reader can select. */
export interface SelectableRun {
  readonly title: string;
  /** What is known without simulating it. */
  readonly verdict: string;
  /** What the run itself will not show, such as the figures of other seeds. It stays beside the run. */
  readonly note: string;
  readonly rerun: string;
  /** Without what all cells share. Null if a page cannot simulate it. */
  readonly opened: PageExperiment | null;
}

export function renderRunNote({ note }: SelectableRun): Html | false {
  return note !== '' && html`<p class="run-note">${note}</p>`;
}

export function renderReportCommand({ rerun }: SelectableRun): Html {
  return html`<p>
    <small>For the full report of this run, add <code>--report FILE</code> to:</small><br /><code
      class="command"
      >${rerun}</code
    >
  </p>`;
}

export function toExperiment(file: string, source: CellSource, seed: number): PageExperiment {
  const { text, matrix, overrides = [], files, allowUnmodelled } = source;
  return {
    experiment: { file, text, seed, matrix, files, allowUnmodelled },
    // The playground selects its cell from the text, which must have that value on the axis.
    overrides: overrides.map(([path, value]) =>
      Object.hasOwn(matrix, path) ? [`matrix.${path}`, JSON.stringify([matrix[path]])] : [path, value],
    ),
    ran: null,
    details: null,
  };
}
