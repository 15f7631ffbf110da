/** Links into the report. A page without a script has plain text for links that need it. */
import { idPattern } from '../../sim/catalog/rules/registry.ts';
import { formatTime } from './format.ts';
import { type Html, html } from './markup.ts';

export interface PageLinks {
  /** True for a page with a script, which can handle links to moments and messages. */
  readonly scripted: boolean;
}

export function renderMomentLink({ scripted }: PageLinks, us: number): Html {
  const time = html`<time>${formatTime(us)}</time>`;
  return scripted ? html`<a class="moment" href="#t=${formatExactSeconds(us)}">${time}</a>` : time;
}

export function renderMessageLink({ scripted }: PageLinks, id: string): Html {
  const name = html`<code>${id}</code>`;
  return scripted ? html`<a href="#msg=${encodeURIComponent(id)}">${name}</a>` : name;
}

const ID = new RegExp(`^${idPattern}$`);

/** Shows a rule or hazard as a link to its explanation, which every page has. */
export function renderRuleLink(id: string): Html {
  return ID.test(id) ? html`<a href="#${id}"><code>${id}</code></a>` : html`<code>${id}</code>`;
}

/** Microseconds as seconds without trailing zeros: `55.048`. */
function formatExactSeconds(us: number): string {
  return String(us / 1_000_000);
}
