/** The picture of a matrix or of many seeds: a run of each configuration, on one time axis. */
import type { RunSketch } from '../sketch/sketch.ts';
import type { SweepCell, SweepReport } from '../../sim/analysis/sweep/sweep.ts';
import { formatCounted } from '../../sim/text/phrases.ts';
import { describeVerdict } from '../../sim/output/document/answer.ts';
import { wrapLines } from '../page/format.ts';
import { colour } from '../page/palette.ts';
import { drawRect } from '../replay/svg.ts';
import { findOnlyChoice } from './answer.ts';
import type { DrawnExamples } from './examples.ts';
import {
  countCharacters,
  drawLanes,
  drawLines,
  drawSheet,
  measurePlot,
  place,
  type SheetPart,
  stackParts,
} from '../picture/sheet.ts';
import { listAssumedLines } from '../../sim/output/words/assumed.ts';
import { alignRuns } from '../views/align-runs.ts';
import { frameOpening } from '../views/scene.ts';
import { listNodeEntries } from '../sections/legend.ts';
import { listPicturedRows } from '../picture/run-picture.ts';
import { describeOtherSeeds } from '../../sim/output/sweep/other-seeds.ts';
import { formatColumn } from '../../sim/output/scorecard/scorecard-words.ts';
import { listShownColumns } from '../../sim/output/scorecard/scorecard-table.ts';
import type { SetConclusion } from '../../sim/output/comparison/answer-of-sweep.ts';

const GAP_PX = 32;

/** A matrix with several cases has a `conclusion` on all of them. */
export function drawSweepPicture(
  report: SweepReport,
  all: DrawnExamples,
  conclusion: SetConclusion = report.answer,
): string {
  const { cells, answer, names, version } = report;
  const examples = all.toSorted((a, b) => a.cell - b.cell);
  const taken = findOnlyChoice(report);
  const scenes = alignRuns(examples.map(({ sketch }) => sketch.timeline)).map(frameOpening);
  const { label, tone, text, headline = text } = describeVerdict(conclusion);
  const seeds = Math.max(...cells.map(({ runs }) => runs));
  const provenance = [
    `Simulated with Watership ${version}: ${names.join(', ')}`,
    `RabbitMQ ${[...new Set(examples.map(({ sketch }) => sketch.rabbitmq))].join(', ')}`,
    ...(examples.length < cells.length
      ? [`${examples.length} of ${formatCounted(cells.length, 'configuration')}`]
      : []),
    ...(seeds > 1
      ? [
          cells.length > 1
            ? `${formatCounted(seeds, 'seed')} each`
            : `the worst of ${formatCounted(seeds, 'seed')}`,
        ]
      : []),
  ].join(', ');
  return drawSheet({ label, tone, headline, provenance }, listNodeEntries(scenes), (widthPx) => {
    const columns = Math.min(2, examples.length);
    const stepPx = (widthPx + GAP_PX) / columns;
    const cardPx = stepPx - GAP_PX;
    const cards = examples.map(({ cell, sketch }, nth): SheetPart => {
      const scene = { ...scenes[nth]!, plotPx: measurePlot(cardPx), settleFromUs: null, drainFromUs: null };
      const heading = drawHeading(cells[cell]!, sketch, cell === taken, cardPx);
      const { svg, heightPx } = stackParts([heading, drawLanes(listPicturedRows(scene), cardPx)], 2);
      const frame = drawRect(
        { x: -10, y: 0, width: cardPx + 20, height: heightPx + 12 },
        `rx="8" fill="none" stroke="${colour(cell === taken ? 'good' : 'faultLine')}" stroke-width="${cell === taken ? 2 : 1}"`,
      );
      return { svg: place((nth % columns) * stepPx, 0, place(0, 6, svg) + frame), heightPx: heightPx + 12 };
    });
    const rows = [cards.slice(0, columns), cards.slice(columns)].map((row) => ({
      svg: row.map(({ svg }) => svg).join(''),
      heightPx: Math.max(0, ...row.map(({ heightPx }) => heightPx)),
    }));
    const caveats = [...listAssumedLines(answer), ...answer.caveats]
      .slice(0, 2)
      .map((caveat) => drawLines(wrapLines(caveat, countCharacters(widthPx, 14), 2), 14));
    return [stackParts([...rows, ...caveats], 8)];
  });
}

/** The name of a configuration, and the scorecard of its drawn run. */
function drawHeading(
  { name, scorecards }: SweepCell,
  { seed, scorecard }: RunSketch,
  isTaken: boolean,
  widthPx: number,
): SheetPart {
  const runs = scorecard === undefined ? [] : [scorecard];
  const figures = runs.flatMap(() => listShownColumns(runs).map((column) => formatColumn(runs, column)));
  const draw = (text: string, fontPx: number, look: string): SheetPart =>
    drawLines(text === '' ? [] : wrapLines(text, countCharacters(widthPx, fontPx, true), 2), fontPx, look);
  return stackParts(
    [
      draw(name, 18, 'font-weight="700"'),
      draw(
        `${isTaken ? '✓ best choice, ' : ''}seed ${seed}`,
        13,
        `fill="${colour(isTaken ? 'good' : 'muted')}"`,
      ),
      draw(figures.join(', '), 15, 'font-weight="650"'),
      draw(describeOtherSeeds(scorecard, scorecards), 13, `fill="${colour('muted')}"`),
    ],
    1,
  );
}
