/** Scripts use this and not `page/links.ts`, which would add the registry of rules to every page. */
import { type Html, html } from '../page/markup.ts';
import { formatMessageFragment } from './place.ts';

export function renderTraceLink(id: string): Html {
  return html`<a href="${formatMessageFragment(id)}"><code>${id}</code></a>`;
}
