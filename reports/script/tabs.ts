/** Selects the visible tab. In print, and without the script, all tabs are visible. */
import type { TimeRange } from '../outcomes/time-range.ts';
import { type PageLocation, type PageView, parseView, listSelectionParts } from '../trace/place.ts';
import { type Tab, TABS } from '../page/tab-names.ts';
import type { ChartFilter } from '../outcomes/select.ts';

/** The links of the bar, each with the tab that the program wrote into it. */
function listLinks(): readonly (readonly [tab: string, link: HTMLElement])[] {
  return [...document.querySelectorAll<HTMLElement>('nav a')].map((link) => [
    (link.dataset['tab'] ??= link.getAttribute('href')!.slice(1)),
    link,
  ]);
}

/** The links to the other tabs carry the filter and the selected range along. Null stands for the whole run. */
export function linkSelection(zoom: TimeRange | null, filter: ChartFilter): void {
  for (const [tab, link] of listLinks()) {
    const parts = listSelectionParts({ zoom, filter }, parseView(tab));
    link.setAttribute('href', parts.length === 0 ? `#${tab}` : `#view=${tab}&${parts.join('&')}`);
  }
}

export function showTab(tab: Tab): void {
  document.documentElement.dataset['view'] = tab;
  for (const [name, link] of listLinks()) {
    if (name === tab) link.setAttribute('aria-current', 'page');
    else link.removeAttribute('aria-current');
  }
}

/** The view that an address names; null if it names only an element, a range or nothing. */
export function findView({ view, message, anchor, timeUs, line }: PageLocation): PageView | null {
  if (view !== null) return view;
  if (message !== null) return 'life';
  if (timeUs !== null && line === null) return 'charts';
  return parseView(anchor);
}

/** The tab that contains an element, preferably the present one. Null if the page has no such element. */
export function findAnchorTab(anchor: string, present: Tab): Tab | null {
  const element = document.getElementById(anchor);
  if (element === null) return null;
  const tabs = element.closest<HTMLElement>('[data-views]')?.dataset['views']?.split(' ') ?? [present];
  return tabs.includes(present) ? present : (TABS.find((tab) => tabs.includes(tab)) ?? null);
}

/** Scrolls to an element, opens the folded parts around it, and marks it. */
export function reveal(anchor: string): void {
  for (const old of document.querySelectorAll('.meant')) old.classList.remove('meant');
  const target = document.getElementById(anchor);
  if (target === null) return;
  for (let folded = target.closest('details'); folded !== null;) {
    folded.open = true;
    folded = folded.parentElement?.closest('details') ?? null;
  }
  target.classList.add('meant');
  target.scrollIntoView({ block: anchor.length > 0 && target.matches('section') ? 'start' : 'center' });
}
