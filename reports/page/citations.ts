/** Marks the names of rules and hazards in sentences. The names are never broken at the end of a line. */
import { idPattern } from '../../sim/catalog/rules/registry.ts';
import { type Html, html } from './markup.ts';

const CITATION = new RegExp(`(${idPattern})`);

export function linkCitations(sentence: string): Html {
  return html`${sentence.split(CITATION).map((part, index) => (index % 2 === 1 ? html`<span class="cite">${part}</span>` : part))}`;
}
