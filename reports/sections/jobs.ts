/** The table of jobs by state and consumer. */
import type { RunResult } from '../../sim/core/analysis/result/result.ts';
import {
  createJobTable,
  FAN_OUT_REMARK,
  hasFanOut,
  type JobColumn,
} from '../../sim/core/analysis/words/job-table.ts';
import { type Html, html } from '../page/markup.ts';
import { renderTableHead } from '../page/table.ts';
import { formatCounted, formatNumber } from '../../sim/core/analysis/words/phrases.ts';

export function renderJobTable(result: RunResult): Html | false {
  if (result.work.total + result.work.intended === 0) return false;
  const { columns, rows, omittedConsumers } = createJobTable(result);
  return html`<div class="scroll">
      <table class="jobs stacks">
        <caption>
          Messages by consumer
        </caption>
        ${renderTableHead('consumer', ...columns.map(({ name }) => ({ numbers: name })))}
        <tbody>
          ${rows.map(
            ({ consumer, counts }) =>
              html`<tr>
                <th scope="row">${consumer === null ? 'all' : html`<code>${consumer}</code>`}</th>
                ${counts.map((count, nth) => renderCount(columns[nth]!, count))}
              </tr>`,
          )}
        </tbody>
      </table>
    </div>
    <p class="cut">
      ${hasFanOut(result) && FAN_OUT_REMARK} Consumers that compete for a queue each count all of its
      messages.
      ${omittedConsumers > 0 && `The JSON result has ${formatCounted(omittedConsumers, 'more consumer')}.`}
    </p>`;
}

function renderCount({ name, field, outcome }: JobColumn, count: number): Html {
  const text = formatNumber(count);
  const marked = html`<b class="is-${outcome === 'lost' ? 'bad' : 'unsure'}">${text}</b>`;
  return html`<td class="n" data-head="${name}" title="work.${field}">
    ${outcome !== null && count > 0 ? marked : text}
  </td>`;
}
