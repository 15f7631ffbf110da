/** Opens the playground with the state in its address, or else with the experiment that the page carries. */
import { button, element } from '../../../../reports/script/dom.ts';
import { decodeLink, isPlayLink } from '../state/link.ts';
import { openExperiment, type PlayState } from '../state/state.ts';
import { type PageContent, readPageContent } from './page-content.ts';
import { PlayPage } from './play-page.ts';

/** `script` is the text of this program, from which the workers are made. */
export async function openPlayPage(script: string): Promise<void> {
  const content = await readPageContent();
  const { ran, details, scenarios } = content;
  const isLinked = isPlayLink(location.hash.slice(1));
  const state = await readAddress(content);
  if (state === null) return showBrokenLink();
  const page = new PlayPage(script, state, scenarios);
  replaceContent(page.root);
  page.begin(!isLinked && ran && details ? { ran, details } : null);
  // A report becomes the playground, and Back leads to the report again.
  if (!isLinked && !ran) page.addHistoryEntry();
  addEventListener('popstate', () => void followAddress(page, content));
}

/** Null if the address has a broken link. */
async function readAddress({ experiment, overrides }: PageContent): Promise<PlayState | null> {
  const fragment = location.hash.slice(1);
  return isPlayLink(fragment) ? decodeLink(fragment) : openExperiment(experiment, overrides);
}

async function followAddress(page: PlayPage, content: PageContent): Promise<void> {
  const { hash } = location;
  const isReport = !content.ran && !isPlayLink(hash.slice(1));
  const state = isReport ? null : await readAddress(content);
  if (location.hash !== hash) return;
  // The browser opens the page again, to show the report that was removed from it or the error of the link.
  if (state === null) location.reload();
  else page.restore(state);
}

function showBrokenLink(): void {
  const words =
    'This link is incomplete or damaged, so its scenario cannot be opened. Ask for the whole link.';
  replaceContent(
    element(
      'main',
      {},
      element('h1', {}, 'Broken link'),
      element('p', { role: 'alert' }, words),
      button(() => (location.hash = ''), {}, 'Open the page without it'),
    ),
  );
  addEventListener('popstate', () => location.reload());
}

/** Replaces the report or the first outcome. */
function replaceContent(main: HTMLElement): void {
  for (const old of document.querySelectorAll('body > header, body > main, body > footer')) old.remove();
  delete document.documentElement.dataset['view'];
  document.body.prepend(main);
}
