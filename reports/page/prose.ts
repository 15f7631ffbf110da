/** Marks up sentences of scenarios and of the registry: names of rules and hazards, and code between backticks. */
import { bindUnits } from './format.ts';
import { linkCitations } from './citations.ts';
import type { GlossaryExplainer } from './glossary.ts';
import { type Html, html } from './markup.ts';

/** Marks up `text`. If `words` is given, technical words are explained. */
export function renderProse(text: string, words?: GlossaryExplainer): Html {
  const parts = text.split(/`([^`]+)`/);
  return html`${parts.map((part, index) => (index % 2 === 1 ? html`<code>${words?.in(part) ?? part}</code>` : (words?.in(bindUnits(part)) ?? linkCitations(bindUnits(part)))))}`;
}
