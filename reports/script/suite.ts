/**
 * The script of a suite's page. With `?run=N`, the page replaces itself with the report of that run, and with
 * `?scenario=N&fault=F` it shows the run of that cell beside its grid. `?scenario=N` shows the run of a scenario that
 * has no grid. Without a query, the page shows the worst cell.
 */
import type { OpenableGrid } from '../suite/openable-grid.ts';
import { element, getById } from './dom.ts';
import { decompress, startPlay } from './start-play.ts';
import { RunPanel } from './run-panel.ts';

async function openRun(id: string): Promise<void> {
  const [page, script] = await Promise.all([decompress(id).text(), decompress('run-scripts').text()]);
  const scripts = getById('play-page').outerHTML + script;
  // Unlike a frame, a rewritten document keeps its address, so links to a moment and the back button work.
  document.open();
  document.write(page.replace('<run-scripts>', () => scripts));
  document.close();
  document
    .querySelector('.page-bar')!
    .prepend(element('a', { href: '?', style: 'flex:none' }, '← All results'));
}

const panel = new RunPanel(element('div', { class: 'run-panel' }));
const links = [...document.querySelectorAll<HTMLAnchorElement>('a.opens')];
let shownSearch = '';

function readCell(search: string) {
  const query = new URLSearchParams(search);
  return { grid: `grid-${query.get('scenario')}`, fault: query.get('fault') ?? '' };
}

/** Follows the address. */
async function showCell(): Promise<void> {
  shownSearch = location.search;
  const first = shownSearch === '' ? links.find((each) => each.matches('table a:not(details a)')) : undefined;
  const { grid, fault: asked } = readCell(first?.search ?? shownSearch);
  for (const each of links) each.setAttribute('aria-current', 'false');
  if (document.getElementById(grid) === null) return panel.box.remove();
  const { cells, worst, files } = (await decompress(grid).json()) as OpenableGrid;
  const fault = first ? worst : asked;
  const link = links.find(({ search }) => readCell(search).grid === grid && readCell(search).fault === fault);
  for (const each of links) each.setAttribute('aria-current', String(each === link));
  const cell = cells.find((each) => each.fault === fault);
  if (cell === undefined) return;
  // An address with `#play=` holds this run with a reader's changes.
  if (location.hash.startsWith('#play=') && cell.opened !== null) {
    getById('experiment').textContent = JSON.stringify(cell.opened);
    return startPlay();
  }
  link?.closest('details')?.setAttribute('open', '');
  (link?.closest('.group') ?? document.querySelector('main > *')!).after(panel.box);
  panel.show(cell, { files });
  if (first === undefined) panel.box.scrollIntoView({ block: 'nearest' });
}

export function startSuitePage(): void {
  for (const grid of document.querySelectorAll('.group:has(> .scroll .opens)')) {
    const pair = element('div', { class: 'grid-and-run' });
    grid.replaceWith(pair);
    pair.append(grid);
  }
  for (const link of links)
    link.addEventListener('click', (event) => {
      if (event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      history.pushState(null, '', link.search);
      void showCell();
    });
  addEventListener('popstate', () => location.search !== shownSearch && void showCell());
  void showCell();

  const id = `run-${new URLSearchParams(location.search).get('run')}`;
  if (/^run-\d+$/.test(id) && document.getElementById(id) !== null)
    addEventListener('load', () => void openRun(id));
}
