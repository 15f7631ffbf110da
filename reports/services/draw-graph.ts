/** Draws the service graph as SVG. It needs no style sheet, so that it can be copied as a picture. */
import {
  isServiceDamage,
  listShortfall,
  type ServiceNode,
  sumDamage,
} from '../../sim/core/analysis/result/services.ts';
import { listOtherSources } from '../../sim/core/analysis/words/service-remarks.ts';
import { groupBy } from '../../sim/model/kernel/get-or-insert.ts';
import { drawRect, drawText, escapeText, type Rectangle } from '../replay/svg.ts';
import { type CardBox, type CardLine, chooseOutcomeColour, type ServiceCard } from './cards.ts';
import {
  BAR_PX,
  chooseFont,
  EDGE_PX,
  HEAD_PX,
  layOutCards,
  LINE_FONT,
  measureLine,
  NAME_FONT,
  PADDING_PX,
  type PlacedCard,
  ROW_GAP_PX,
} from './lay-out.ts';
import { fitText, measureText } from './text-width.ts';

/** More would be a tangle. Each card also names its further sources. */
const FURTHER_EDGES_MAX = 8;
const RADIUS_PX = 6;
const BASELINE_PX = 18;
const DASHED = 'stroke-dasharray="3 3"';

export interface GraphOptions {
  readonly roomPx: number;
  /** True if names filter the page, and counts open their messages. */
  readonly isInteractive: boolean;
}

export function drawGraph(cards: readonly ServiceCard[], { roomPx, isInteractive }: GraphOptions): string {
  const { cards: placed, width, height } = layOutCards(cards, roomPx);
  const boxes = placed.map(
    (each) =>
      `<g data-service="${escapeText(each.card.node.name)}">${drawInbox(each, isInteractive)}${drawService(each, isInteractive)}</g>`,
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
    const path = to.column === from.column + 1 ? traceBranch(from, to) : traceDetour(from, to);
    return `${arrow}<path d="${path}" ${isDirect ? '' : DASHED}/>`;
  });
  const further = placed.flatMap((to) =>
    listOtherSources(to.card)
      .flatMap((name) => byName.get(name) ?? [])
      .map((from) => `<path d="${traceDetour(from, to)}" ${DASHED}/>`),
  );
  return [...ofTree, ...(further.length > FURTHER_EDGES_MAX ? [] : further)].join('');
}

function traceBranch({ service: from }: PlacedCard, { inbox: to }: PlacedCard): string {
  const bend = from.y === to.y ? '' : `h${EDGE_PX / 2 - 3}q5 0 5 5V${to.y + HEAD_PX / 2 - 5}q0 5 5 5`;
  return `M${from.x + from.width} ${from.y + HEAD_PX / 2}${bend}H${to.x}`;
}

/** Runs between the columns and above the row of the queue, so that it crosses no box. */
function traceDetour({ service: from }: PlacedCard, { inbox: to }: PlacedCard): string {
  return `M${from.x + from.width} ${from.y + HEAD_PX - RADIUS_PX}h7V${to.y - ROW_GAP_PX / 2}H${to.x + to.width / 2}V${to.y}`;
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
  return wrapHead(head, inbox, isInteractive) + drawLines(inbox, area, HEAD_PX, isInteractive);
}

function drawService({ card, service: area }: PlacedCard, isInteractive: boolean): string {
  const { service, inbox, share, isAffected, node } = card;
  const major = [...(inbox?.lines ?? []), ...service.lines].find(({ weight }) => weight === 'major');
  const [x, y, width] = [area.x + PADDING_PX, area.y + BASELINE_PX, area.width - 2 * PADDING_PX];
  const name = fitText(service.name, NAME_FONT, width - PADDING_PX - measureText(share, LINE_FONT));
  const head =
    drawRect(
      area,
      `rx="${RADIUS_PX}" fill="var(--surface)" stroke="var(--${major?.colour ?? (isAffected ? 'faultLine' : 'hairline')})"`,
    ) +
    drawText(
      x,
      y,
      name,
      `font-size="${NAME_FONT.sizePx}" ${isAffected ? 'font-weight="700" fill="var(--ink)"' : 'fill="var(--muted)"'}`,
    ) +
    drawText(x + width, y, share, 'class="share" text-anchor="end" fill="var(--muted)"') +
    (isAffected ? drawBar(node, { x, y: area.y + HEAD_PX - 2, width, height: 4 }) : '');
  return (
    wrapHead(head, service, isInteractive) +
    drawLines(service, area, HEAD_PX + (isAffected ? BAR_PX : 0), isInteractive)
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

function drawLines({ lines }: CardBox, box: Rectangle, topPx: number, isInteractive: boolean): string {
  let y = box.y + topPx;
  const drawn = lines.map((line, nth) => {
    const area = { ...box, y, height: measureLine(line) };
    y += area.height;
    const shapes = drawLine(line, area, nth === lines.length - 1);
    return isInteractive && line.entries.length > 0
      ? `<g role="button" tabindex="0" aria-haspopup="dialog" data-damage="${line.entries.join()}">${shapes}</g>`
      : shapes;
  });
  return drawn.join('');
}

function drawLine(line: CardLine, area: Rectangle, isLast: boolean): string {
  const { text, colour, weight } = line;
  const fill = `fill="var(--${colour})"`;
  const fitted = fitText(text, chooseFont(line), area.width - 2 * PADDING_PX);
  const write = (look: string): string =>
    drawText(area.x + PADDING_PX, area.y + area.height / 2 + 4, fitted, look);
  if (weight !== 'major') {
    const words = write(weight === 'minor' ? `${fill} font-weight="700"` : fill);
    return fitted === text ? words : `<g><title>${escapeText(text)}</title>${words}</g>`;
  }
  const band =
    drawRect(area, `rx="${RADIUS_PX}" ${fill}`) +
    drawRect({ ...area, height: area.height - (isLast ? RADIUS_PX : 0) }, fill);
  return band + write('fill="var(--page)" font-weight="700"');
}
