/** The service graph of a report's overview, with the table of subscribers folded below it. */
import { type Html, html } from '../page/markup.ts';
import { renderServiceGraph } from '../services/graph-section.ts';
import type { ChartedRun } from './run-timelines.ts';
import { renderSubscribers } from './subscribers.ts';

const GRAPH_WIDTH = 1206;

/** False unless the run has several subscribers. */
export function renderServices(
  { report, data }: ChartedRun,
  changed: Required<ChartedRun> | undefined,
  isScripted: boolean,
): Html | false {
  const { services } = report.result;
  const graph = changed?.report.result.services;
  const drawn = renderServiceGraph(
    services,
    { roomPx: GRAPH_WIDTH, isInteractive: isScripted },
    graph && { title: changed.title, graph },
  );
  if (drawn === false) return false;
  const table = renderSubscribers(data, isScripted, services);
  return html`${drawn}${
    table &&
    html`<details class="inner">
      <summary>Table of subscribers</summary>
      ${table}
    </details>`
  }`;
}
