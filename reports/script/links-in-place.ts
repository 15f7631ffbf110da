/** The links in the parts of a report, on a page whose address must not change. */
import { openRuleCards } from './rule-card.ts';
import { reveal } from './tabs.ts';

/**
 * Handles clicks on links in `root` without changing the address: a rule opens as a card, a line of the scenario is
 * passed to `showLine`, and any other part of the page is scrolled into view.
 */
export function followLinksInPlace(root: HTMLElement, showLine: (line: number) => void): void {
  openRuleCards();
  root.addEventListener('click', (event) => {
    const link = event.target instanceof Element ? event.target.closest('a[href^="#"]') : null;
    if (link === null) return;
    event.preventDefault();
    const id = decodeURIComponent(link.getAttribute('href')!.slice(1));
    const [, line] = /^L(\d+)$/.exec(id) ?? [];
    if (line === undefined) reveal(id);
    else showLine(Number(line));
  });
}
