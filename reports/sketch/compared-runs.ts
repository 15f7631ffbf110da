/** The two runs of a comparison, on one time axis. */
import type { Drawings } from '../page/render-page.ts';
import { RUN_CARD_STYLE, type RunCard, renderRunCard } from '../sections/run-card.ts';
import type { SheetWords } from '../picture/sheet.ts';
import { alignRuns } from '../views/align-runs.ts';
import { loadPageScript, renderJsonBlock } from '../page/script.ts';
import { packRows } from '../data/rows.ts';
import { renderSummaryLegend } from '../sections/timelines.ts';
import type { ComparisonPageData } from './compared-data.ts';

export interface ComparedCard extends RunCard {
  readonly note: string;
}

/** The figure is called `timelines`. */
export function drawComparedRuns(cards: readonly ComparedCard[], words: SheetWords): Drawings {
  const drawn = cards.filter(({ data }) => data !== null);
  const runs = drawn.map(({ data }) => data!);
  const aligned = runs.length === 0 ? [] : alignRuns(runs);
  const timelines = cards.map((card) =>
    renderRunCard({ ...card, data: aligned[drawn.indexOf(card)] ?? null }),
  );
  const [first, second] = drawn.map(({ title, figures, note }) => ({ title, figures, remarks: [note] }));
  if (first === undefined) return { figures: { timelines }, style: RUN_CARD_STYLE };
  const data: ComparisonPageData = { runs, picture: { ...words, ...first, ...(second && { second }) } };
  return {
    figures: { timelines: [timelines, renderSummaryLegend(aligned)] },
    style: `${RUN_CARD_STYLE}#copy-image{float:right}`,
    scripts: { script: loadPageScript('several-runs') },
    data: renderJsonBlock('compared-runs', packRows(data)),
  };
}
