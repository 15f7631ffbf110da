/** The map of a matrix as a Vega-Lite specification, for its page, its picture and `export`. */
import type { TopLevelSpec } from 'vega-lite';
import type { LengthMap } from '../../sim/analysis/result/length-map.ts';
import { type Room, layOutBands, encodeColumns } from './chart-style.ts';
import { MAP_TONES } from '../../sim/output/document/configurations.ts';
import { colour, chooseTextColour, type ColourName } from '../page/palette.ts';
import { nameFaultKind } from '../../sim/output/words/fault-nouns.ts';
import {
  classifyMapCell,
  listShownOutcomes,
  type MapOutcome,
  type ScoredCell,
  selectShownFigures,
} from '../../sim/analysis/sweep/map-outcomes.ts';
import { formatColumnHeading, formatMapCell, MAP_OUTCOMES } from '../../sim/output/sweep/map-outcomes.ts';
import type { RowMarks } from '../../sim/output/sweep/map-rows.ts';
import { summariseWorst } from '../../sim/output/scorecard/scorecard-words.ts';
import { formatNumber } from '../../sim/text/phrases.ts';

const CHARACTER_EM = 0.62;
const WHOLE_WORD_MAX = 7;
const FONT_PX = 12;
const TIGHT_FONT_PX = 10;

function chooseColours(outcome: MapOutcome): Record<'ground' | 'text', ColourName> {
  if (outcome === 'clean') return { ground: 'running', text: 'ink' };
  if (outcome === 'not_run') return { ground: 'page', text: 'muted' };
  // A publisher knows of these, so they must not look like a loss.
  if (outcome === 'unconfirmed') return { ground: 'unsureGround', text: 'ink' };
  return { ground: chooseTextColour(MAP_TONES[outcome]), text: 'page' };
}

/** As many of the worst figures as fit the width of the cell. */
function summariseCell(cell: ScoredCell, widthPx: number): string {
  const outcome = classifyMapCell(cell);
  const { meaning } = MAP_OUTCOMES[outcome];
  if (!cell) return meaning;
  const [three, two, one] = [3, 2, 1].map((most) => summariseWorst(cell.scorecard, most) || meaning);
  const texts = {
    at_stake: [formatMapCell(cell, 'meaning'), `${formatNumber(cell.scorecard.atStake ?? 0)} at risk`],
    clean: [...(one === meaning ? [] : [`${meaning}, ${one}`]), one!],
    other: [three!, two!, one!],
  }[outcome === 'at_stake' || outcome === 'clean' ? outcome : 'other'];
  return texts.find(({ length }) => length * FONT_PX * CHARACTER_EM <= widthPx) ?? texts.at(-1)!;
}

/** The rectangles of the layer `cells` are in the order of rows, and then of columns. */
export function chartMap({ fault, columns, rows }: LengthMap, marks: RowMarks, room: Room): TopLevelSpec {
  const hasLengths = columns.length > 1;
  const names = rows.map(({ label }, nth) => (marks[nth] ? `${marks[nth]}: ${label}` : label));
  const { frame, y } = layOutBands(names, room, { top: hasLengths ? 42 : 34, right: 4, bottom: 4 });
  const values = rows.flatMap(({ name, cells }, row) =>
    cells.map(selectShownFigures).map((cell, column) => {
      const outcome = classifyMapCell(cell);
      const text = hasLengths ? formatMapCell(cell) : summariseCell(cell, frame.width);
      return { row, column, configuration: name, seconds: columns[column]!.seconds, outcome, text };
    }),
  );
  const domain = [...new Set([...listShownOutcomes(rows), ...values.map(({ outcome }) => outcome)])];
  const paint = (part: 'ground' | 'text') =>
    ({
      field: 'outcome',
      type: 'nominal',
      legend: null,
      scale: { domain, range: domain.map((each) => colour(chooseColours(each)[part])) },
    }) as const;
  const fontSize = room.isNarrow && hasLengths ? TIGHT_FONT_PX : FONT_PX;
  const longest = Math.max(...values.map(({ text }) => text.length));
  const isTight = hasLengths && longest * fontSize * CHARACTER_EM > frame.width / columns.length;
  // A word that is wider than its cell would run into its neighbours.
  const letters = Math.floor(frame.width / columns.length / (TIGHT_FONT_PX * CHARACTER_EM));
  const abbreviate = (word: string): string =>
    isTight && word.length > Math.max(letters, WHOLE_WORD_MAX)
      ? `${word.slice(0, WHOLE_WORD_MAX - 1)}.`
      : word;
  const x = encodeColumns(columns.map(formatColumnHeading), {
    title: hasLengths ? `Length of the ${nameFaultKind(fault)}` : null,
    labelFontSize: fontSize,
  });
  const stressed = JSON.stringify([...rows.keys()].filter((nth) => marks[nth] ?? rows[nth]!.isFix));
  const labelFontWeight = { expr: `indexof(${stressed}, datum.value) < 0 ? 400 : 700` };
  const named = { ...y, axis: { ...y.axis, labelFontWeight } };
  return {
    ...frame,
    data: { values: values.map((each) => ({ ...each, text: each.text.replaceAll(/[a-z]+/g, abbreviate) })) },
    layer: [
      {
        name: 'cells',
        mark: { type: 'rect', cornerRadius: 3 },
        encoding: { x, y: named, color: paint('ground') },
      },
      {
        mark: { type: 'text', fontSize: isTight ? TIGHT_FONT_PX : fontSize },
        encoding: { x, y: named, text: { field: 'text' }, color: paint('text') },
      },
    ],
    resolve: { scale: { color: 'independent' } },
  };
}
