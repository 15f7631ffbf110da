/**
 * Translates between the address after `#` and the reader's place in the report. `#t=55.048` is a moment,
 * `#msg=shop-17` a message, `#line=23` a line of the scenario, and `#view=explorer&t=55.048` a view at a moment. Any
 * other text is the id of an element. The module does not use the page, so it can be tested without one.
 */
import type { TimeRange } from '../outcomes/time-range.ts';
import type { Tab } from '../page/tab-names.ts';
import type { ChartFilter } from '../outcomes/select.ts';

/** The tab of each view that an address can name. `story`, `cluster` and `rules` are sections of a tab. */
export const TAB_OF_VIEW = {
  overview: 'overview',
  charts: 'charts',
  story: 'charts',
  cluster: 'charts',
  life: 'life',
  explorer: 'explorer',
  scenario: 'scenario',
  rules: 'scenario',
} as const satisfies Readonly<Record<string, Tab>>;

export type PageView = keyof typeof TAB_OF_VIEW;

export function parseView(name: string | null): PageView | null {
  return name !== null && Object.hasOwn(TAB_OF_VIEW, name) ? (name as PageView) : null;
}

export interface PageLocation {
  /** The view. If null, the view with the element or the moment is chosen. */
  readonly view: PageView | null;
  readonly timeUs: number | null;
  readonly message: string | null;
  /** The line of the scenario, counted from 1. */
  readonly line: number | null;
  readonly anchor: string | null;
  /** All other keys, such as the explorer's filters. */
  readonly more: ReadonlyMap<string, string>;
}

const KEYED = /^[a-z_]+=/;

/** Reads a fragment without its `#`. An invalid fragment gives a place without any values. */
export function parsePlace(fragment: string): PageLocation {
  const more = new Map<string, string>();
  if (KEYED.test(fragment)) {
    for (const part of fragment.split('&')) {
      const at = part.indexOf('=');
      if (at > 0) more.set(part.slice(0, at), tryDecode(part.slice(at + 1)));
    }
  }
  const take = (key: string): string | null => {
    const value = more.get(key) ?? null;
    more.delete(key);
    return value;
  };
  const seconds = parseNumber(take('t'));
  const view = take('view');
  return {
    view: parseView(view),
    timeUs: seconds === null || seconds < 0 ? null : Math.round(seconds * 1_000_000),
    message: take('msg'),
    line: parseNumber(take('line')),
    anchor: KEYED.test(fragment) || fragment === '' ? null : tryDecode(fragment),
    more,
  };
}

export function formatMomentFragment(us: number, view: PageView | null = null): string {
  const seconds = String(us / 1_000_000);
  return view === null ? `#t=${seconds}` : `#view=${view}&t=${seconds}`;
}

/** A range of time in an address, such as `from=12.5&to=17.5`; null if the address has none. */
function readTimeRange({ more }: PageLocation): TimeRange | null {
  const from = parseNumber(more.get('from') ?? null);
  const to = parseNumber(more.get('to') ?? null);
  if (from === null || to === null || from >= to) return null;
  return { fromUs: Math.round(from * 1_000_000), toUs: Math.round(to * 1_000_000) };
}

/** A range of time as a part of an address. */
export function formatZoom({ fromUs, toUs }: TimeRange): string {
  return `from=${fromUs / 1_000_000}&to=${toUs / 1_000_000}`;
}

export interface ChartsPlace {
  /** The pinned moment; null if there is none. */
  readonly pinnedUs: number | null;
  readonly zoom: TimeRange | null;
  readonly filter: ChartFilter;
  /** The key of the problem that is selected on the Overview; empty or absent if none is. */
  readonly problem?: string;
}

/** The Events tab has a `queue` filter of its own, so its address holds that of the other tabs under other keys. */
function nameFilterKey(facet: keyof ChartFilter, view: PageView | null): string {
  return view === 'explorer' ? `page_${facet}` : facet;
}

export function listSelectionParts(
  { zoom, filter }: Omit<ChartsPlace, 'pinnedUs'>,
  view: PageView | null = null,
): readonly string[] {
  return [
    ...(zoom === null ? [] : [formatZoom(zoom)]),
    ...(['queue', 'client'] as const).flatMap((facet) =>
      filter[facet] === '' ? [] : `${nameFilterKey(facet, view)}=${encodeURIComponent(filter[facet])}`,
    ),
  ];
}

/** The address of a tab that can be filtered. */
export function formatChartsFragment(
  { pinnedUs, problem = '', ...selection }: ChartsPlace,
  tab: Tab,
): string {
  const parts = [
    ...(pinnedUs === null ? [] : [`t=${pinnedUs / 1_000_000}`]),
    ...listSelectionParts(selection),
    ...(problem === '' || tab !== 'overview'
      ? []
      : [`problem=${encodeURIComponent(problem).replaceAll('%3A', ':')}`]),
  ];
  if (parts.length === 0) return `#${tab}`;
  return `#${tab === 'overview' ? '' : `view=${tab}&`}${parts.join('&')}`;
}

export function readChartsPlace(place: PageLocation): ChartsPlace {
  const read = (facet: keyof ChartFilter): string => place.more.get(nameFilterKey(facet, place.view)) ?? '';
  const filter = { queue: read('queue'), client: read('client') };
  const problem = place.more.get('problem');
  return { pinnedUs: place.timeUs, zoom: readTimeRange(place), filter, ...(problem && { problem }) };
}

/** What the Messages tab shows within the selected range and filter. An empty text stands for none. */
export interface MessageSearch {
  /** The message whose trace is shown. */
  readonly message: string | null;
  readonly typed: string;
  readonly outcome: string;
}

export function readMessageSearch({ message, more }: PageLocation): MessageSearch {
  return { message, typed: more.get('find') ?? '', outcome: more.get('outcome') ?? '' };
}

/** The address of the Messages tab. */
export function formatSearchFragment(
  { message, typed, outcome }: MessageSearch,
  selection: Omit<ChartsPlace, 'pinnedUs'>,
): string {
  const search = Object.entries({ find: typed, outcome }).flatMap(([key, value]) =>
    value === '' ? [] : `${key}=${encodeURIComponent(value)}`,
  );
  const parts = [...listSelectionParts(selection), ...search];
  if (message !== null) return [formatMessageFragment(message), ...parts].join('&');
  return parts.length === 0 ? '#life' : `#view=life&${parts.join('&')}`;
}

export function formatMessageFragment(id: string): string {
  return `#msg=${encodeURIComponent(id)}`;
}

function parseNumber(text: string | null): number | null {
  return text !== null && /^\d{1,12}(\.\d{1,9})?$/.test(text) ? Number(text) : null;
}

function tryDecode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
