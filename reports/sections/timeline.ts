/** A table of all events of the cluster and its clients. */
import { renderTableHead } from '../page/table.ts';
import type { TimelineEvent } from '../../sim/analysis/result/result.ts';
import { type RunReport, TIMELINE_EVENTS_MAX } from '../../sim/output/report-data/format/run-report.ts';
import { type PageLinks, renderMomentLink } from '../page/links.ts';
import { type Html, html } from '../page/markup.ts';
import { formatNumber } from '../../sim/text/phrases.ts';

/** Events of single messages, which have a section of their own. */
const SHOWN_ELSEWHERE: ReadonlySet<string> = new Set(['message_lost', 'message_duplicated']);

export function renderEventsSection(report: RunReport, links: PageLinks): Html {
  const events = report.result.timeline.filter(({ event }) => !SHOWN_ELSEWHERE.has(event));
  const shown = events.slice(0, TIMELINE_EVENTS_MAX);
  const elsewhere = report.result.timeline.length - events.length;
  return html`<section id="events">
    <h2>All events</h2>
    ${shown.length < events.length && html`<p class="cut">Showing the first ${formatNumber(shown.length)} of ${formatNumber(events.length)}.</p>`}${
      elsewhere > 0 &&
      html`<p class="cut">
        ${formatNumber(elsewhere)} more concern individual messages; see
        <a href="#messages">Messages</a>.
      </p>`
    }
    <div class="scroll">
      <table class="events">
        ${renderTableHead({ numbers: 'time' }, 'event', 'where', 'detail')}
        <tbody>
          ${shown.map((event) => renderEventRow(event, links))}
        </tbody>
      </table>
    </div>
  </section>`;
}

function renderEventRow(event: TimelineEvent, links: PageLinks): Html {
  const { node, workload } = event;
  const details = Object.entries(event).filter(
    ([key]) => !['time', 'event', 'node', 'workload'].includes(key),
  );
  return html`<tr>
    <td class="n">${renderMomentLink(links, Math.round(event.time * 1_000_000))}</td>
    <td><code>${event.event}</code></td>
    <td>
      ${[workload, node]
        .filter((place) => place !== undefined && place !== null)
        .map(String)
        .join(' → ')}
    </td>
    <td>
      ${details.map(
        ([key, value]) =>
          html`<span class="pair"
            ><i>${key}</i> ${Array.isArray(value) ? value.join(', ') : String(value)}</span
          > `,
      )}
    </td>
  </tr>`;
}
