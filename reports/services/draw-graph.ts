/** Draws the service graph as SVG. It needs no style sheet, so that it can be copied as a picture. */
import {
  isServiceDamage,
  listShortfall,
  type ServiceNode,
  sumDamage,
} from '../../sim/analysis/result/services.ts';
import { listOtherSources } from '../../sim/output/words/service-remarks.ts';
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import { drawRect, drawText, escapeText, type Rectangle } from '../replay/svg.ts';
import { type CardBox, type CardLine, chooseOutcomeColour, type ServiceCard } from './cards.ts';
import {
  chooseFont,
  EDGE_PX,
  hasBar,
  HEAD_PX,
  isOnBand,
  layOutCards,
  LINE_FONT,
  NAME_FONT,
  PADDING_PX,
  type PlacedCard,
  ROW_GAP_PX,
  stackLines,
} from './lay-out.ts';
import { fitText, measureText } from './text-width.ts';

/** More would be a tangle. Each card also names its further sources. */
const FURTHER_EDGES_MAX = 8;
const RADIUS_PX = 6;
const BASELINE_PX = 18;
const DASHED = 'stroke-dasharray="3 3"';
const NAME_LOOKS = {
  hit: 'font-weight="700" fill="var(--ink)"',
  slight: 'fill="var(--ink)"',
  none: 'fill="var(--muted)"',
};

export interface GraphOptions {
  readonly roomPx: number;
  /** True if names filter the page, and counts open their messages. */
  readonly isInteractive: boolean;
}

export function drawGraph(cards: readonly ServiceCard[], { roomPx, isInteractive }: GraphOptions): string {
  const { cards: placed, width, height } = layOutCards(cards, roomPx);
  const boxes = placed.map(
    (each) =>
      `<g data-service="${escapeText(each.card.node.name)}">${drawInbox(each, isInteractive)}${drawService(each, isInteractive)}${drawStub(each)}</g>`,
  );
  return (
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" ` +
    `role="group" aria-label="Service graph" font-size="${LINE_FONT.sizePx}" text-rendering="geometricPrecision">` +
    `<g fill="none" stroke="var(--pile)">${drawEdges(placed)}</g>${boxes.join('')}</svg>`
  );
}

function drawEdges(placed: readonly PlacedCard[]): string {
  const byName = new Map<string | undefined, PlacedCard>(placed.map((each) => [each.card.node.name, each]));
  const ofTree = placed.map((to) => {
    const { card, inbox, service } = to;
    if (card.inbox === undefined) return '';
    const arrow = `<path d="M${inbox.x} ${inbox.y + HEAD_PX / 2}H${service.x - 1}m-5 -4l5 4l-5 4"/>`;
    const from = byName.get(card.parent?.name);
    if (from === undefined) return arrow;
    const isDirect = card.node.sources.some(
      (source) => source.name === from.card.node.name && !source.is_diverted,
    );
    const draw = to.column > from.column ? drawBranch : drawDetour;
    return arrow + draw(from, to, isDirect ? '' : DASHED);
  });
  const canJoin = (from: PlacedCard, to: PlacedCard): boolean =>
    from.column === to.column - 1 ||
    (from.column < to.column &&
      !placed.some(({ row, column }) => row === to.row && column >= from.column && column < to.column));
  const further = placed.flatMap((to) =>
    listOtherSources(to.card)
      .flatMap((name) => byName.get(name) ?? [])
      .map((from) => (canJoin(from, to) ? drawJoin(from, to) : drawDetour(from, to, DASHED))),
  );
  return [...ofTree, ...(further.length > FURTHER_EDGES_MAX ? [] : further)].join('');
}

function drawBranch({ service: from }: PlacedCard, { inbox: to }: PlacedCard, look: string): string {
  const bend = from.y === to.y ? '' : `h${EDGE_PX / 2 - 3}q5 0 5 5V${to.y + HEAD_PX / 2 - 5}q0 5 5 5`;
  return `<path d="M${from.x + from.width} ${from.y + HEAD_PX / 2}${bend}H${to.x}" ${look}/>`;
}

/** Joins the edge that leads to the queue. */
function drawJoin({ service: from }: PlacedCard, { inbox: to }: PlacedCard): string {
  return `<path d="M${from.x + from.width} ${from.y + HEAD_PX / 2}h7V${to.y + HEAD_PX / 2}H${to.x}" ${DASHED}/>`;
}

/** Runs between the columns and above the row of the queue, so that it crosses no box. */
function drawDetour({ service: from }: PlacedCard, { inbox: to }: PlacedCard, look: string): string {
  const x = to.x + to.width / 2;
  const path = `M${from.x + from.width} ${from.y + RADIUS_PX}h7V${to.y - ROW_GAP_PX / 2 - 1}H${x}V${to.y}`;
  return `<path d="${path}" ${look}/><path d="M${x - 4} ${to.y - 5}l4 5l4 -5"/>`;
}

/** Without it, a service whose subscribers are folded would seem to feed nobody. */
function drawStub({ stub }: PlacedCard): string {
  if (stub === undefined) return '';
  const look = `fill="none" stroke="var(--pile)" ${DASHED}`;
  return (
    `<path d="M${stub.x} ${stub.y + HEAD_PX / 2}h${-EDGE_PX}" ${look}/>` +
    drawRect(stub, `rx="${RADIUS_PX}" ${look}`) +
    drawText(
      stub.x + stub.width / 2,
      stub.y + BASELINE_PX - 1,
      stub.text,
      'text-anchor="middle" fill="var(--muted)"',
    )
  );
}

function drawInbox({ card: { inbox }, inbox: area }: PlacedCard, isInteractive: boolean): string {
  if (inbox === undefined) return '';
  const major = inbox.lines.find(({ weight }) => weight === 'major');
  const name = fitText(inbox.name, LINE_FONT, area.width - 2 * PADDING_PX);
  const head =
    drawRect(
      area,
      `rx="${inbox.lines.length > 0 ? RADIUS_PX : HEAD_PX / 2}" fill="var(--sunken)" stroke="var(--${major?.colour ?? 'sunken'})"`,
    ) +
    drawText(
      area.x + area.width / 2,
      area.y + BASELINE_PX - 1,
      name,
      `text-anchor="middle" fill="var(--${major ? 'ink' : 'muted'})"`,
    );
  return wrapHead(head, inbox, isInteractive) + drawLines(stackLines(inbox, false), area, isInteractive);
}

function drawService({ card, service: area }: PlacedCard, isInteractive: boolean): string {
  const { service, inbox, share, delay, impact: problem, node } = card;
  const figure = delay?.text ?? share;
  const major = [...(inbox?.lines ?? []), ...service.lines].find(({ weight }) => weight === 'major');
  const [x, y, width] = [area.x + PADDING_PX, area.y + BASELINE_PX, area.width - 2 * PADDING_PX];
  const name = fitText(service.name, NAME_FONT, width - PADDING_PX - measureText(figure, LINE_FONT));
  const head =
    drawRect(
      area,
      `rx="${RADIUS_PX}" fill="var(--surface)" stroke="var(--${major?.colour ?? (problem === 'hit' ? 'pile' : 'hairline')})"`,
    ) +
    drawText(x, y, name, `font-size="${NAME_FONT.sizePx}" ${NAME_LOOKS[problem]}`) +
    drawText(
      x + width,
      y,
      figure,
      `class="${delay ? 'delay' : 'share'}" text-anchor="end" fill="var(--${delay?.colour ?? 'muted'})"`,
    ) +
    (hasBar(card) ? drawBar(node, { x, y: area.y + HEAD_PX - 2, width, height: 4 }) : '');
  return (
    wrapHead(head, service, isInteractive) + drawLines(stackLines(service, hasBar(card)), area, isInteractive)
  );
}

/** What the service missed fills the bar from its end. */
function drawBar(node: ServiceNode, area: Rectangle): string {
  let x = area.x + area.width;
  const parts = [...groupBy(listShortfall(node), ({ outcome }) => outcome)].map(([outcome, damage]) => {
    const width = (area.width * sumDamage(damage)) / node.due;
    x -= width;
    return drawRect(
      { ...area, x, width },
      `fill="var(--${isServiceDamage({ outcome }) ? chooseOutcomeColour(outcome) : 'grid'})"`,
    );
  });
  return drawRect(area, 'fill="var(--mirror)"') + parts.join('');
}

function wrapHead(shapes: string, { name, filter }: CardBox, isInteractive: boolean): string {
  const control = ` role="button" tabindex="0" aria-pressed="false" data-filter="${escapeText(JSON.stringify(filter))}"`;
  return `<g${isInteractive ? control : ''}><title>${escapeText(name)}</title>${shapes}</g>`;
}

function drawLines(
  { places }: ReturnType<typeof stackLines>,
  box: Rectangle,
  isInteractive: boolean,
): string {
  const drawn = places.map(({ line, topPx, height }, nth) => {
    const shapes = drawLine(line, { ...box, y: box.y + topPx, height }, nth === places.length - 1);
    return isInteractive && line.entries.length > 0
      ? `<g role="button" tabindex="0" aria-haspopup="dialog" data-damage="${line.entries.join()}">${shapes}</g>`
      : shapes;
  });
  return drawn.join('');
}

function drawLine(line: CardLine, area: Rectangle, isLast: boolean): string {
  const { text, colour, weight } = line;
  const font = chooseFont(line);
  const fill = `fill="var(--${colour})"`;
  const fitted = fitText(text, font, area.width - 2 * PADDING_PX);
  const words = drawText(
    area.x + PADDING_PX,
    area.y + area.height / 2 + (weight === 'detail' ? 2 : 4),
    fitted,
    `${isOnBand(line) ? 'fill="var(--page)"' : fill}${font.isBold ? ' font-weight="700"' : ''}`,
  );
  // The overlap hides the seam between two bands.
  const band = isOnBand(line)
    ? drawRect(area, `rx="${RADIUS_PX}" ${fill}`) +
      drawRect({ ...area, height: area.height + (isLast ? -RADIUS_PX : 1) }, fill)
    : '';
  return band + (fitted === text ? words : `<g><title>${escapeText(text)}</title>${words}</g>`);
}
