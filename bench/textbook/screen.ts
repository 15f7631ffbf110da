/** Measures the default answer of a run, as a terminal of 80 columns shows it. */
import { selectBlocks, stripStyles } from '../../sim/output/document/blocks.ts';
import type { Block, TableBlock } from '../../sim/output/document/document.ts';
import { measureText, USUAL_COLUMNS } from '../../sim/output/document/terminal/lines.ts';
import { renderTerminal } from '../../sim/output/document/terminal/render-terminal.ts';
import { buildRunDocument } from '../../sim/commands/run/documents/run.ts';
import type { ScenarioRun } from '../../sim/output/scenario-run.ts';

export interface MeasuredScreen {
  readonly text: string;
  /** A line that overflows counts as often as the terminal breaks it. */
  readonly lines: number;
  /** The figures of some row of a table are not on one line. */
  readonly wraps: boolean;
  readonly overflows: boolean;
}

/** The commands of the run's variations take room too, so they should be real ones. */
export function measureScreen(run: ScenarioRun, file = 'textbook.yaml'): MeasuredScreen {
  const rerun = `npx watership run ${file} --seed ${run.result.seed}`;
  const { blocks } = buildRunDocument(run, {
    file,
    rerun,
    setFailures: [],
    notJudged: [],
    writesFiles: false,
  });
  const text = renderTerminal(blocks, { columns: USUAL_COLUMNS });
  const lines = text.trimEnd().split('\n');
  const heights = lines.map((line) => Math.ceil(measureText(line) / USUAL_COLUMNS) || 1);
  const squeeze = (line: string): string => line.replaceAll(/^>|\s/g, '');
  const intact = lines.filter((_, nth) => heights[nth] === 1).map(squeeze);
  const metrics = listTables(blocks).flatMap(({ columns, rows }) => {
    const first = columns.findIndex(({ holds }) => holds === 'prose') + 1;
    return rows.map(({ cells }) => squeeze(cells.slice(first).map(stripStyles).join('')));
  });
  return {
    text,
    lines: heights.reduce((sum, height) => sum + height, 0),
    wraps: metrics.some((row) => !intact.some((line) => line.endsWith(row))),
    overflows: heights.some((height) => height > 1),
  };
}

function listTables(blocks: readonly Block[]): readonly TableBlock[] {
  return selectBlocks(blocks, 'brief').flatMap((block) => {
    if (block.kind === 'table') return block;
    return 'blocks' in block ? listTables(block.blocks) : [];
  });
}
