/** Sets the quoted names of queues, clients and policies in code type. */
import { splitAtNames } from '../../sim/output/words/prose.ts';
import { type HtmlContent, type Html, html } from './markup.ts';

/** `markUp` handles the text between the names. */
export function markUpNames(sentence: string, markUp: (text: string) => HtmlContent = (text) => text): Html {
  const parts = splitAtNames(sentence);
  const isDelimited = (nth: number): boolean =>
    /(?:^|[\s(])$/.test(parts[nth - 1]?.text ?? '') && /^(?:$|[\s.,;:!?)])/.test(parts[nth + 1]?.text ?? '');
  // A name that contains a quote would be split in the wrong place, and lose that quote.
  if (parts.some(({ isName }, nth) => isName && !isDelimited(nth))) return html`${markUp(sentence)}`;
  return html`${parts.map(({ text, isName }) => (isName ? html`<code>${text}</code>` : markUp(text)))}`;
}
