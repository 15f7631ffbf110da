/** Puts the tree of services on a grid: a chain runs to the right, and each further branch begins a row. */
import { listShortfall } from '../../sim/analysis/result/services.ts';
import { formatCounted } from '../../sim/text/phrases.ts';
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import type { Rectangle } from '../replay/svg.ts';
import type { CardBox, CardLine, ServiceCard } from './cards.ts';
import { type LabelFont, measureText } from './text-width.ts';

export const NAME_FONT: LabelFont = { sizePx: 13, isBold: true };
export const LINE_FONT: LabelFont = { sizePx: 12, isBold: false };
export const PADDING_PX = 9;
export const ROW_GAP_PX = 12;
export const HEAD_PX = 26;
const BAR_PX = 7;
const LINE_PX = { major: 22, detail: 17, minor: 17, plain: 17 };
/** Below the lines that stand on no band. */
const FOOT_PX = 4;
/** Before a queue, and between it and its service. */
export const EDGE_PX = 26;
const ARROW_PX = 14;
const SERVICE_PX = { min: 140, max: 250 };
const INBOX_PX = { min: 70, max: 170 };
/** A drawing may shrink to this scale before its chains wrap. */
const SCALE_MIN = 0.85;

interface CardCell {
  readonly card: ServiceCard;
  readonly row: number;
  readonly column: number;
}

export interface PlacedCard extends CardCell {
  readonly service: Rectangle;
  readonly inbox: Rectangle;
  /** In place of its folded subscribers. */
  readonly stub: (Rectangle & { readonly text: string }) | undefined;
}

export interface GraphLayout {
  readonly cards: readonly PlacedCard[];
  readonly width: number;
  readonly height: number;
}

export function layOutCards(cards: readonly ServiceCard[], roomPx: number): GraphLayout {
  for (let columns = Math.ceil(roomPx / SERVICE_PX.min); ; columns -= 1) {
    const layout = measureGrid(assignCells(cards, columns));
    if (layout.width * SCALE_MIN <= roomPx || columns <= 2) return layout;
  }
}

export function chooseFont({ weight }: CardLine): LabelFont {
  return { ...LINE_FONT, isBold: weight === 'major' || weight === 'minor' };
}

export function isOnBand({ weight }: CardLine): boolean {
  return weight === 'major' || weight === 'detail';
}

/** A full bar would tell nothing. */
export function hasBar({ node }: ServiceCard): boolean {
  return listShortfall(node).length > 0;
}

/** The lines of a box below its head, measured from its top. */
export function stackLines({ lines }: CardBox, isBelowBar: boolean) {
  let bottomPx = HEAD_PX + (isBelowBar ? BAR_PX : 0);
  const places = lines.map((line, nth) => {
    const place = { line, topPx: bottomPx, height: LINE_PX[line.weight] };
    const next = lines[nth + 1];
    bottomPx += place.height + (!isOnBand(line) && (next === undefined || isOnBand(next)) ? FOOT_PX : 0);
    return place;
  });
  return { places, height: bottomPx };
}

/** A chain that reaches the last column continues in the second. The first has no room for queues. */
function assignCells(cards: readonly ServiceCard[], columns: number): readonly CardCell[] {
  const cells = new Map<ServiceCard['parent'], CardCell>();
  let row = -1;
  for (const [nth, card] of cards.entries()) {
    const parent = cells.get(card.parent);
    const next = parent ? parent.column + 1 : Number(card.inbox !== undefined);
    if (parent === undefined || parent.card !== cards[nth - 1] || next === columns) row += 1;
    cells.set(card.node, { card, row, column: next === columns ? 1 : next });
  }
  return alignLeaves([...cells.values()], columns);
}

/** A service that feeds none has the rest of its row, so it can stand to the right of all its sources. */
function alignLeaves(cells: readonly CardCell[], columns: number): readonly CardCell[] {
  const columnsByName = new Map(cells.map(({ card, column }) => [card.node.name, column]));
  const feeders = new Set(
    cells.flatMap(({ card: { node, parent } }) => [parent?.name, ...node.sources.map(({ name }) => name)]),
  );
  return cells.map((cell) => {
    const { name, sources } = cell.card.node;
    const last = Math.max(-1, ...sources.map((source) => columnsByName.get(source.name) ?? -1));
    return feeders.has(name) || last + 1 >= columns
      ? cell
      : { ...cell, column: Math.max(cell.column, last + 1) };
  });
}

function measureGrid(cells: readonly CardCell[]): GraphLayout {
  let x = 1;
  const columns = Array.from({ length: Math.max(0, ...cells.map(({ column }) => column + 1)) }, (_, nth) => {
    const cards = cells.filter(({ column }) => column === nth).map(({ card }) => card);
    const inbox = { x: x + EDGE_PX, width: Math.max(0, ...cards.map(measureInbox)) };
    const service = {
      x: nth === 0 ? x : inbox.x + inbox.width + ARROW_PX,
      width: Math.max(0, ...cards.map(measureService)),
    };
    x = service.x + service.width;
    return { inbox, service };
  });
  let y = ROW_GAP_PX;
  const cards = [...groupBy(cells, ({ row }) => row).values()].flatMap((row) => {
    const placed = row.map((cell) => {
      const { card, column } = cell;
      const { inbox, service } = columns[column]!;
      return {
        ...cell,
        inbox: { ...inbox, y, height: card.inbox ? stackLines(card.inbox, false).height : 0 },
        service: { ...service, y, height: stackLines(card.service, hasBar(card)).height },
        stub: placeStub(card, service.x + service.width + EDGE_PX, y),
      };
    });
    y += Math.max(...placed.flatMap(({ inbox, service }) => [inbox.height, service.height])) + ROW_GAP_PX;
    return placed;
  });
  const right = Math.max(x, ...cards.map(({ stub }) => (stub ? stub.x + stub.width : 0)));
  return { cards, width: right + EDGE_PX / 2, height: y };
}

function placeStub({ foldedSubscribers }: ServiceCard, x: number, y: number): PlacedCard['stub'] {
  if (foldedSubscribers === 0) return undefined;
  const text = formatCounted(foldedSubscribers, 'subscriber');
  return { text, x, y, width: measureText(text, LINE_FONT) + 2 * PADDING_PX, height: HEAD_PX };
}

function measureInbox({ inbox }: ServiceCard): number {
  return inbox ? measureWidth(inbox, measureText(inbox.name, LINE_FONT), INBOX_PX) : 0;
}

function measureService({ service, share, delay }: ServiceCard): number {
  return measureWidth(
    service,
    measureText(service.name, NAME_FONT) + PADDING_PX + measureText(delay?.text ?? share, LINE_FONT),
    SERVICE_PX,
  );
}

/** Names may be shortened, but counts never are. */
function measureWidth({ lines }: CardBox, headPx: number, { min, max }: typeof INBOX_PX): number {
  const widths = lines.map((line) =>
    Math.min(measureText(line.text, chooseFont(line)), line.entries.length > 0 ? Infinity : max),
  );
  return Math.max(min, Math.min(headPx, max), ...widths) + 2 * PADDING_PX;
}
