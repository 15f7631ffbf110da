/**
 * The one drawing of a cluster: clients at the top, their connections and proxies, nodes in their zones, and lost
 * messages below. It is SVG text whose colours are the variables of the page.
 */
import { truncateMiddle } from '../page/format.ts';
import { type Html, html, trusted } from '../page/markup.ts';
import { markUpNames } from '../page/mark-up-names.ts';
import { chooseTextColour } from '../page/palette.ts';
import type { Badge, ClusterState, PictureClient, PictureNode, PictureProxy } from './cluster-state.ts';
import { measureHeight, drawLostSquares, drawQueuedSquares, chooseScale } from './message-squares.ts';
import { escapeText, wrapName, drawRect, type Rectangle, roundCoordinate, drawText } from './svg.ts';
import { formatNumber } from '../../sim/text/phrases.ts';

export const PICTURE_WIDTH = 600;
const PHONE_WIDTH = 358;
const CLIENT_HEIGHT = 56;
const CONNECTION_HEIGHT = 42;
const PROXY_HEIGHT = 26;
const PROXY_TOP = CLIENT_HEIGHT + 30;
const BOX_HEIGHT = 104;
const PILE_HEIGHT = 28;
const ZONE_LABEL_HEIGHT = 26;
const ISOLATED_LOOK =
  'fill="var(--faultGround)" stroke="var(--fault)" stroke-width="2" stroke-dasharray="9 5"';
const CODE_FONT = 'font-family="ui-monospace,Menlo,Consolas,Liberation Mono,monospace"';

interface ClusterLayout {
  readonly fontPx: number;
  readonly padding: number;
  readonly gap: number;
  readonly boxes: readonly Rectangle[];
  readonly scale: ReturnType<typeof chooseScale>;
  readonly height: number;
}

function computeLayout(
  { nodes, clients = [], proxies = [], peak }: ClusterState,
  width: number,
): ClusterLayout {
  const isNarrow = width / Math.max(3, nodes.length) < 150;
  const gap = isNarrow ? 16 : 36;
  const padding = isNarrow ? 6 : 10;
  const hasZones = nodes.some(({ zone }) => zone !== undefined);
  const margin = hasZones ? padding : 1;
  const boxWidth = Math.min(200, Math.floor((width - 2 * margin + gap) / nodes.length - gap));
  const left = (width - nodes.length * (boxWidth + gap) + gap) / 2;
  const above = proxies.length > 0 ? PROXY_TOP + PROXY_HEIGHT : CLIENT_HEIGHT;
  const y = clients.length > 0 ? above + CONNECTION_HEIGHT : 8;
  const lost = Math.max(peak?.lost ?? 0, ...nodes.map((node) => node.lost ?? 0));
  const most = Math.max(lost, peak?.messages ?? 0, ...nodes.map((node) => node.messages ?? 0));
  const scale = chooseScale(most, boxWidth - 2 * padding, PILE_HEIGHT);
  const below = (hasZones ? ZONE_LABEL_HEIGHT : 0) + (lost > 0 ? measureHeight(lost, scale) + 42 : 24);
  return {
    fontPx: isNarrow ? 12 : 14,
    padding,
    gap,
    scale,
    boxes: nodes.map((_, nth) => ({
      x: left + nth * (boxWidth + gap),
      y,
      width: boxWidth,
      height: BOX_HEIGHT,
    })),
    height: y + BOX_HEIGHT + below,
  };
}

export function measurePictureHeight(state: ClusterState, width: number): number {
  return computeLayout(state, width).height;
}

/** With `buttons`, each node is a button with its name in `data-node`. */
export function drawClusterPicture(state: ClusterState, width: number, { buttons = false } = {}): string {
  const layout = computeLayout(state, width);
  const nodes = state.nodes.map((node, nth) => {
    const shapes = drawNode(node, layout.boxes[nth]!, layout);
    return buttons
      ? `<g role="button" tabindex="0" data-node="${escapeText(node.name)}">${shapes}</g>`
      : shapes;
  });
  return (
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${layout.height}" width="${width}" height="${layout.height}" ` +
    `role="${buttons ? 'group' : 'img'}" aria-label="${escapeText(state.description)}" font-size="${layout.fontPx}" fill="var(--ink)">` +
    `${drawZones(state, layout)}${drawLinks(state, layout)}${drawClients(state, layout, width)}${nodes.join('')}</svg>`
  );
}

/** The picture for pages without a script. The style sheet shows the drawing that fits the screen. */
export function renderClusterFigure(state: ClusterState, caption = ''): Html {
  return html`<div class="replay">
      <div class="when-wide">${trusted(drawClusterPicture(state, PICTURE_WIDTH))}</div>
      <div class="when-phone">${trusted(drawClusterPicture(state, PHONE_WIDTH))}</div>
    </div>
    ${caption !== '' && html`<p class="caption">${markUpNames(caption)}</p>`}`;
}

function countFittingCharacters(width: number, { fontPx }: ClusterLayout): number {
  return Math.floor(width / (fontPx * 0.61));
}

function drawNode(node: PictureNode, box: Rectangle, layout: ClusterLayout): string {
  const { name, state, role = '', isLeader = false, isUnreachable = false, messages = 0, lost = 0 } = node;
  const { padding, fontPx, scale, height } = layout;
  const runs = state === 'running';
  const leads = runs && isLeader;
  const x = box.x + padding;
  const characters = countFittingCharacters(box.width - 2 * padding, layout);
  const names = wrapName(name, characters);
  const lineHeight = fontPx + 3;
  const badges: readonly Badge[] = [
    ...(runs ? [] : [{ text: state, tone: 'fault' } as const]),
    ...(isUnreachable ? [{ text: 'unreachable', tone: 'fault' } as const] : []),
    ...(runs ? (node.badges ?? []) : []),
  ];
  const roleY = box.y + 20 + names.length * lineHeight;
  const badgesY = roleY + (runs && role !== '' ? 7 : 7 - lineHeight);
  const grid = { ...scale, x, bottom: box.y + box.height - 6 };
  const countY = grid.bottom - measureHeight(messages, scale) - 4;
  const count = `${formatNumber(messages)} queued`;
  const hasRoomForCount = countY - 11 >= badgesY + badges.length * 21;
  const outline = leads ? 'stroke="var(--leader)" stroke-width="2"' : 'stroke="var(--faultLine)"';
  const fill = runs && !isUnreachable ? 'surface' : 'faultGround';
  const landed = lost - (node.falling?.messages ?? 0);
  return [
    drawRect(box, `rx="7" fill="var(--${fill})" ${outline}${runs ? '' : ' stroke-dasharray="5 4"'}`),
    drawQueuedSquares(node, grid),
    ...names.map((line, nth) => drawText(x, box.y + 20 + nth * lineHeight, line, 'font-weight="650"')),
    runs && role !== ''
      ? drawText(
          x,
          roleY,
          fitRole(role, characters),
          leads ? 'fill="var(--leader)" font-weight="600"' : 'fill="var(--muted)"',
        )
      : '',
    ...badges.map((badge, nth) => drawBadge(badge, x, badgesY + nth * 21, box.width - 2 * padding)),
    runs && messages > 0 && hasRoomForCount
      ? drawText(
          x,
          countY,
          count.length * 7 > box.width - padding ? formatNumber(messages) : count,
          'font-size="12" fill="var(--muted)"',
        )
      : '',
    drawLostSquares(node, grid, height - 2),
    landed > 0
      ? drawText(
          x,
          height - 8 - measureHeight(lost, scale),
          `${formatNumber(landed)} lost`,
          `font-weight="700" font-size="${fontPx + 4}" fill="var(--lost)"`,
        )
      : '',
  ].join('');
}

/** A narrow box keeps the last word of a role, unless the first one denies it. */
function fitRole(role: string, characters: number): string {
  return role.length <= characters || role.startsWith('no ') ? role : role.split(' ').at(-1)!;
}

function drawBadge({ text: words, tone }: Badge, x: number, y: number, widthMax: number): string {
  const width = Math.min(widthMax, words.length * 7.2 + 12);
  const squeezed =
    width < words.length * 6.9 + 8 ? ` textLength="${width - 8}" lengthAdjust="spacingAndGlyphs"` : '';
  return (
    drawRect({ x, y, width, height: 18 }, `rx="4" fill="var(--${chooseTextColour(tone)})"`) +
    drawText(
      x + width / 2,
      y + 13,
      words,
      `text-anchor="middle" font-size="12" font-weight="600" fill="var(--page)"${squeezed}`,
    )
  );
}

function drawZones({ nodes }: ClusterState, layout: ClusterLayout): string {
  const { boxes, padding } = layout;
  const shapes = nodes.map(({ zone, zoneName }, first) => {
    if (zone === undefined || nodes[first - 1]?.zone === zone) return '';
    let last = first;
    while (nodes[last + 1]?.zone === zone) last += 1;
    const { x, y, width, height } = boxes[first]!;
    const right = boxes[last]!.x + width;
    const inset = padding - 1;
    const area = {
      x: x - inset,
      y: y - inset,
      width: right - x + 2 * inset,
      height: height + inset + ZONE_LABEL_HEIGHT,
    };
    // Without room for `cluster east`, the name alone says more than its beginning and its end.
    const characters = countFittingCharacters(right - x, layout);
    const label = truncateMiddle(zone.length > characters ? (zoneName ?? zone) : zone, characters);
    return (
      drawRect(area, 'rx="10" fill="var(--sunken)" stroke="var(--hairline)"') +
      drawText(x + 2, y + height + 18, label, 'fill="var(--muted)" font-weight="600"')
    );
  });
  return shapes.join('');
}

/** A partition is a line between its sides. Any other broken link is crossed out. */
function drawLinks({ nodes, cuts }: ClusterState, { boxes, gap }: ClusterLayout): string {
  const isCut = (a: number, b: number): boolean =>
    cuts.some((pair) => pair.includes(nodes[a]!.name) && pair.includes(nodes[b]!.name));
  const places = nodes.map((_, nth) => nth);
  const splitsAfter = (last: number): boolean =>
    places.slice(0, last + 1).every((a) => places.slice(last + 1).every((b) => isCut(a, b)));
  const splits = places.slice(0, -1).filter(splitsAfter);
  const isUp = (nth: number): boolean => ['running', 'paused', 'frozen'].includes(nodes[nth]!.state);
  const shapes = places.flatMap((a) =>
    places.slice(a + 1).map((b) => {
      const { x, y, width, height } = boxes[a]!;
      const middleX = roundCoordinate(x + width + gap / 2);
      const bottom = y + height;
      if (b === a + 1 && splits.includes(a)) {
        const labelY = bottom + (nodes[a]!.zone === undefined ? 19 : ZONE_LABEL_HEIGHT + 17);
        return (
          `<path d="M${middleX} ${y - 14}V${labelY - 13}" stroke="var(--fault)" stroke-width="4" stroke-dasharray="9 5"/>` +
          drawText(middleX, labelY, 'partition', 'text-anchor="middle" font-weight="650" fill="var(--fault)"')
        );
      }
      if (splits.some((last) => a <= last && last < b)) return '';
      if (b > a + 1) {
        const [from, to] = [x + width * 0.75, boxes[b]!.x + width * 0.25].map(roundCoordinate);
        const line = `<path d="M${from} ${bottom}v12H${to}v-12" fill="none" stroke="var(--fault)" stroke-dasharray="3 4"/>`;
        return isCut(a, b) ? line + drawCross((from! + to!) / 2, bottom + 12) : '';
      }
      if (isCut(a, b)) return drawCross(middleX, y + height / 2);
      const isLinked = isUp(a) && isUp(b) && nodes[a]!.zone === nodes[b]!.zone;
      return isLinked
        ? `<path d="M${roundCoordinate(x + width)} ${y + height / 2}h${gap}" stroke="var(--faultLine)" stroke-width="2"/>`
        : '';
    }),
  );
  return shapes.join('');
}

function drawCross(x: number, y: number): string {
  return `<path d="M${roundCoordinate(x - 5)} ${roundCoordinate(y - 5)}l10 10m0 -10l-10 10" stroke="var(--fault)" stroke-width="3"/>`;
}

function drawClients(
  { nodes, clients = [], proxies = [] }: ClusterState,
  layout: ClusterLayout,
  pictureWidth: number,
): string {
  const slot = pictureWidth / Math.max(1, clients.length);
  const width = Math.min(164, slot - 6);
  const proxySlot = pictureWidth / Math.max(1, proxies.length);
  const proxyWidth = Math.min(260, proxySlot - 6);
  const proxyBoxes = proxies.map((_, nth) => ({
    x: nth * proxySlot + (proxySlot - proxyWidth) / 2,
    y: PROXY_TOP,
    width: proxyWidth,
    height: PROXY_HEIGHT,
  }));
  const shapes = clients.map((client, nth) => {
    const findPort = (box: Rectangle): number => box.x + (box.width * (nth + 1)) / (clients.length + 1);
    const area = { x: nth * slot + (slot - width) / 2, y: 1, width, height: CLIENT_HEIGHT };
    const connections = nodes.map((node, place) => {
      if (!client.nodes.includes(node.name)) return '';
      const box = layout.boxes[place]!;
      const from = [area.x + width / 2, CLIENT_HEIGHT + 1] as const;
      const to = [findPort(box), box.y] as const;
      const isBroken = node.state !== 'running' || node.isUnreachable === true;
      const via = client.via?.find((each) => each.node === node.name)?.proxy;
      const proxy = proxyBoxes[proxies.findIndex(({ name }) => name === via)];
      if (proxy === undefined)
        return drawConnection(client, isBroken || client.cutFrom?.includes(node.name) === true, from, to);
      return (
        drawConnection(client, false, from, [findPort(proxy), proxy.y]) +
        drawConnection(client, isBroken, [findPort(proxy), proxy.y + proxy.height], to)
      );
    });
    return connections.join('') + drawClientBox(client, area, layout);
  });
  return [...shapes, ...proxies.map((proxy, nth) => drawProxy(proxy, proxyBoxes[nth]!, layout))].join('');
}

function drawProxy({ name, trouble: problem }: PictureProxy, box: Rectangle, layout: ClusterLayout): string {
  const words = problem === '' ? `proxy ${name}` : `${name}: ${problem}`;
  return (
    drawRect(box, `rx="4" fill="var(--sunken)" stroke="var(--${problem === '' ? 'faultLine' : 'fault'})"`) +
    drawText(
      box.x + box.width / 2,
      box.y + 18,
      truncateMiddle(words, countFittingCharacters(box.width - 4, layout)),
      'text-anchor="middle" font-weight="600"',
    )
  );
}

type PicturePoint = readonly [x: number, y: number];

/** The arrow points the way that messages flow. A connection to a failed node is crossed out. */
function drawConnection(
  { kind, status }: PictureClient,
  isBroken: boolean,
  from: PicturePoint,
  to: PicturePoint,
): string {
  const [x1, y1, x2, y2] = [...from, ...to].map(roundCoordinate) as [number, number, number, number];
  const colour = `var(--${status === undefined ? 'pile' : status.tone})`;
  const middleY = (y1 + y2) / 2;
  const dashes = status !== undefined || isBroken ? ' stroke-dasharray="5 4"' : '';
  const line = `<path d="M${x1} ${y1}v6C${x1} ${middleY + 6} ${x2} ${middleY - 6} ${x2} ${y2 - 6}v6" fill="none" stroke="${colour}" stroke-width="1.8"${dashes}/>`;
  if (isBroken) return line + drawCross((x1 + x2) / 2, middleY);
  if (kind === 'publisher') return `${line}<path d="M${x2} ${y2}l-4.5 -8h9z" fill="${colour}"/>`;
  return kind === 'consumer' ? `${line}<path d="M${x1} ${y1}l-4.5 8h9z" fill="${colour}"/>` : line;
}

function drawClientBox(
  { name, kind, isGroup, isIsolated = false, status, impact: problem }: PictureClient,
  area: Rectangle,
  layout: ClusterLayout,
): string {
  const x = area.x + area.width / 2;
  const characters = countFittingCharacters(area.width - 4, layout);
  const toned = ({ tone }: Badge): string => `fill="var(--${chooseTextColour(tone)})" font-weight="650"`;
  const isolation: Badge = { text: status ? `isolated, ${status.text}` : 'isolated', tone: 'fault' };
  const badges = [isIsolated ? isolation : status, problem].filter((badge) => badge !== undefined);
  const names = badges.length === 2 ? [truncateMiddle(name, characters)] : wrapName(name, characters);
  const nameLook = isGroup === true ? 'font-weight="650"' : `font-weight="700" ${CODE_FONT}`;
  const showsKind = isGroup !== true && names.length + badges.length < 3;
  const lines: readonly (readonly [words: string, look: string])[] = [
    ...names.map((line) => [line, nameLook] as const),
    ...(showsKind ? [[kind, 'font-size="12" fill="var(--muted)"'] as const] : []),
    ...badges.map((badge) => {
      const squeezed = badge.text.length * 7 > area.width - 6;
      const length = squeezed
        ? ` textLength="${roundCoordinate(area.width - 8)}" lengthAdjust="spacingAndGlyphs"`
        : '';
      return [badge.text, `font-size="12" ${toned(badge)}${length}`] as const;
    }),
  ];
  const look =
    status === undefined
      ? 'fill="var(--surface)" stroke="var(--faultLine)"'
      : `fill="var(--${status.tone === 'stalled' ? 'stalledGround' : 'surface'})" stroke="var(--${status.tone})" stroke-width="2"`;
  const top = area.y + area.height / 2 - 8 * lines.length + 12;
  return (
    drawRect(area, `rx="12" ${isIsolated ? ISOLATED_LOOK : look}`) +
    lines
      .map(([words, own], nth) => drawText(x, top + 16 * nth, words, `text-anchor="middle" ${own}`))
      .join('')
  );
}
