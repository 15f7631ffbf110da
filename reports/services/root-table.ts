/** The table that opens a trace: how often each service processed the message, and where it stopped. */
import { formatNumber } from '../../sim/text/phrases.ts';
import type { ListedTable } from '../outcomes/ranges.ts';
import { renderTraceLink } from '../trace/trace-link.ts';
import { markUpNames } from '../page/mark-up-names.ts';
import { type Html, html } from '../page/markup.ts';
import { renderTableHead } from '../page/table.ts';
import { chooseOutcomeColour, nameServiceOutcome } from './cards.ts';
import { followRoot, type RootVisit } from './follow-root.ts';
import { type ListedDamage, nameOrigin, type ServiceData } from './service-data.ts';

const LINKS_MAX = 6;
const INDENTS_MAX = 8;

const renderLink = (id: string): Html => html`${renderTraceLink(id)} `;

export function renderRootTable(data: ServiceData | null, table: ListedTable, id: string): Html | null {
  const followed = data && followRoot(data, table, id);
  return (
    followed &&
    html`<div class="message-list root-table">
      <table class="stacks">
        <caption>
          ${renderLink(followed.root)} through all services
        </caption>
        ${renderTableHead('service', 'processed', 'what happened', 'messages for it')}
        <tbody>
          ${followed.visits.map(renderVisit)}
        </tbody>
      </table>
    </div>`
  );
}

function formatTimes({ messages, processed, damage }: RootVisit): string {
  if (processed === null) return 'not known';
  // A service with several sources gets a message from each.
  if (
    processed > 1 &&
    processed === messages.length &&
    !damage.some((each) => each.damage.outcome === 'duplicates')
  )
    return `${processed} messages, once each`;
  return ['never', 'once', 'twice'][processed] ?? `${formatNumber(processed)} times`;
}

function renderVisit(visit: RootVisit): Html {
  const { node, branches, messages, damage } = visit;
  const isSubscriber = node.kind === 'subscriber';
  return html`<tr>
    <th scope="row" class="breaks" style="padding-left:${Math.min(INDENTS_MAX, branches.length)}em">
      ${node.name}
    </th>
    ${isSubscriber ? html`<td data-head="processed">${formatTimes(visit)}</td>` : html`<td></td>`}
    <td>${damage.map(renderDamage)}${describeGap(visit)}</td>
    <td>${messages.slice(0, LINKS_MAX).map(renderLink)}${messages.length > LINKS_MAX && '…'}</td>
  </tr>`;
}

/** What the report cannot tell, or else why a subscriber has neither messages nor damage. */
function describeGap({ node, messages, processed, damage, unlisted }: RootVisit): string {
  if (unlisted.length > 0) return '? the report has no room to list all of its affected messages';
  if (node.kind === 'publisher' || processed !== 0 || messages.length + damage.length > 0) return '';
  return node.may_have_missed_more ? '? may have missed it' : 'no message was routed to it';
}

function renderDamage(entry: ListedDamage): Html {
  const { damage } = entry;
  const isRepeat = damage.outcome === 'duplicates';
  const what = isRepeat ? 'repeated' : nameServiceOutcome(damage.outcome);
  const where = markUpNames(`at ${nameOrigin(entry)}`);
  if ('origin' in damage)
    return html`<div>↳ ${isRepeat ? 'arrived again' : 'never arrived'}: ${what} ${where}</div>`;
  return html`<div>
    <b style="color:var(--${chooseOutcomeColour(damage.outcome)})">● ${what}</b>
    ${damage.place === 'publish' ? 'on publishing' : where}
  </div>`;
}
