/** The table of all queues: what the run did to each, and its risks. `script/queue-table.ts` sorts and filters it. */
import { classifyGroup, countOutcomesByQueue, jobOutcomes } from '../../sim/analysis/result/job-outcomes.ts';
import type { QueueRisk, QueueSurvey } from '../../sim/analysis/result/queue-risks.ts';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { listWaitCauses } from '../../sim/analysis/result/wait-cause.ts';
import { formatNumber } from '../../sim/text/phrases.ts';
import { type Blocks, details, figure } from '../../sim/output/document/blocks.ts';
import {
  describeExposedQueues,
  describeQueuesAtRisk,
  splitByObstacle,
} from '../../sim/output/document/queue-risks.ts';
import { type Html, html } from '../page/markup.ts';
import { renderTableHead } from '../page/table.ts';
import { findPublisherWords, nameOutcome } from '../../sim/output/words/vocabulary.ts';

const HEADINGS = ['queue', 'type', 'replicas', 'this run', 'risks as written', 'with the advice'];

/** A phone shows each row as a list. Its labels come from the style, so that a thousand rows need not repeat them. */
export function buildQueueTableStyle(): string {
  return `
#queue-table{margin-top:1rem}#queue-table table{width:100%}#queue-table .scroll{max-height:75vh}
#queue-table thead{position:sticky;top:0;background:var(--surface)}
#queue-table td:first-child{width:24%}#queue-table code{white-space:normal;overflow-wrap:anywhere}
#queue-table th button{border:0;padding:.2rem 0;background:none;white-space:nowrap;cursor:pointer}
#queue-table th button::after{content:" ↕";color:var(--muted)}
#queue-table [aria-sort=ascending] button::after{content:" ↑"}#queue-table [aria-sort=descending] button::after{content:" ↓"}
@media print{#queue-table .scroll{max-height:none}}
@media(max-width:640px){
#queue-table :is(table,thead,tbody){display:block}
#queue-table tr:not([hidden]){display:flex;flex-wrap:wrap;gap:0 .8rem;padding:.3rem 0;border-bottom:1px solid var(--hairline)}
#queue-table :is(th,td){border:0;padding:0}#queue-table td:is(:first-child,:nth-child(n+4)){width:100%}
#queue-table td::before{color:var(--muted)}
${HEADINGS.slice(1)
  .map((heading, nth) => `#queue-table td:nth-child(${nth + 2})::before{content:"${heading}: "}`)
  .join('')}
}`;
}

/** Its figure is `queues`. */
export function describeQueueSection(result: RunResult): Blocks {
  if (result.queue_risks === undefined) return null;
  const { as_written: written, with_advice: advised, untested } = result.queue_risks;
  const summary = [
    `${countAtRisk(written)} of ${formatNumber(written.queues.length)} at risk`,
    advised && `${countAtRisk(advised)} with the advice`,
    untested.length > 0 && `${formatNumber(untested.length)} untested`,
  ];
  return details(
    { id: 'all-queues', title: 'All queues', summary: summary.filter(Boolean).join(', ') },
    describeQueuesAtRisk(result),
    describeExposedQueues(result),
    figure('queues'),
  );
}

function countAtRisk({ risks }: QueueSurvey): string {
  return formatNumber(new Set(risks.flatMap(({ queues }) => queues)).size);
}

export function renderQueueTable(result: RunResult): Html | false {
  if (result.queue_risks === undefined) return false;
  const { as_written: written, with_advice: advised } = result.queue_risks;
  const [before, after] = [
    indexSurvey(written),
    advised && indexSurvey({ ...advised, risks: splitByObstacle(advised) }),
  ];
  const untested = new Set(result.queue_risks.untested);
  const outcomes = countOutcomesByQueue(result);
  const stalled = new Set(listWaitCauses(result).flatMap(({ queues }) => queues));
  // Such messages may have been meant for any queue.
  const hasStrayLoss = result.work.groups.some(
    (group) => group.queue === '' && classifyGroup(group, result.messages) === 'lost',
  );
  const noLoss = hasStrayLoss ? 'no loss after routing' : 'no loss';
  const weighRun = (name: string) => [
    ...jobOutcomes.map((outcome) => outcomes.get(name)?.[outcome] ?? 0),
    Number(stalled.has(name)),
    Number(untested.has(name)),
  ];
  const describeRun = (name: string): string =>
    [
      ...jobOutcomes.flatMap((outcome) => {
        const count = outcomes.get(name)?.[outcome];
        if (count === undefined) return [];
        return `${formatNumber(count)} ${outcome === 'duplicates' ? 'duplicated' : nameOutcome(outcome, findPublisherWords(result))}`;
      }),
      ...(stalled.has(name) ? ['stalled'] : []),
      ...(untested.has(name) ? ['untested'] : []),
    ].join(', ') || (result.scorecard.isIncomplete ? 'inconclusive' : noLoss);
  const names = [...new Set([...before.keys(), ...Object.keys(result.queues), ...outcomes.keys()])]
    .map((name) => ({ name, weights: [...weighRun(name), weighRisks(before.get(name)?.risks)] }))
    .toSorted((a, b) => a.weights.reduce((order, weight, nth) => order || b.weights[nth]! - weight, 0))
    .map(({ name }) => name);
  const rows = names.map((name, place) => {
    const [own, changed] = [before.get(name), after?.get(name)];
    const text = describeRun(name);
    return html`<tr>
      <td><code>${name}</code></td>
      <td>${formatChange(own?.type ?? result.queues[name]?.type, changed?.type)}</td>
      <td>${formatChange(own?.replicas, changed?.replicas)}</td>
      <td data-weight="${String(names.length - place)}">
        ${outcomes.get(name)?.lost ? html`<b class="bad">${text}</b>` : text}
      </td>
      ${renderRisks(own?.risks)}${after !== undefined && renderRisks(changed?.risks)}
    </tr>`;
  });
  return html`<div id="queue-table">
    <div class="scroll" tabindex="0" role="region" aria-label="All queues">
      <table>
        ${renderTableHead(...(after ? HEADINGS : HEADINGS.slice(0, -1)))}
        <tbody>
          ${rows}
        </tbody>
      </table>
    </div>
    <p class="cut">
      Risks come from the rules of <code>watership audit</code>, and concern other failures too. Critical ones
      are bold. An untested queue got no messages. Messages that reached no queue are in no
      row.${after !== undefined && ' Arrows show what the advice changes.'}
    </p>
  </div>`;
}

function indexSurvey({ queues, risks }: QueueSurvey) {
  const byName = new Map(queues.map((queue) => [queue.name, { ...queue, risks: [] as QueueRisk[] }]));
  for (const risk of risks) for (const name of risk.queues) byName.get(name)?.risks.push(risk);
  return byName;
}

function formatChange(before: string | number = '', after = before): string {
  return before === after ? String(before) : `${before} → ${after}`;
}

/** One critical risk outweighs all others of a queue. */
function weighRisks(risks: readonly QueueRisk[] = []): number {
  return risks.reduce((sum, { severity }) => sum + (severity === 'critical' ? 100 : 1), 0);
}

function renderRisks(risks: readonly QueueRisk[] | undefined): Html {
  const labels = (risks ?? []).map(
    ({ label, severity }, nth) =>
      html`${nth > 0 && ', '}${severity === 'critical' ? html`<b>${label}</b>` : label}`,
  );
  const none = risks === undefined ? 'not checked' : 'none found';
  return html`<td data-weight="${String(weighRisks(risks))}">${labels.length > 0 ? labels : none}</td>`;
}
