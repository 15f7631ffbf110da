/** The bar at the top of a report, with its tabs. */
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';
import { DEFAULT_VERSION } from '../../sim/catalog/versions/versions.ts';
import { formatVersions } from '../data/versions.ts';
import type { PageLinks } from '../page/links.ts';
import { type Html, html } from '../page/markup.ts';
import { renderPageBar } from '../page/page.ts';
import type { Tab } from '../page/tab-names.ts';
import { formatCounted } from '../../sim/text/phrases.ts';

const TABS: readonly (readonly [fragment: Tab, title: string, needsScript?: true])[] = [
  ['overview', 'Overview'],
  ['charts', 'Timeline'],
  ['life', 'Messages'],
  ['explorer', 'Events', true],
  ['scenario', 'Scenario'],
];

/** `3 nodes, RabbitMQ 3.13, seed 1`. `domain` is the part that was removed from the names of nodes. */
export function describeSetup(report: RunReport, domain: string): string {
  const { seed, matrix, rabbitmq = DEFAULT_VERSION } = report.result;
  return [
    `${formatCounted(report.nodes.length, 'node')}${domain === '' ? '' : ` of ${domain}`}`,
    `RabbitMQ ${formatVersions(report) ?? report.result.release ?? rabbitmq}`,
    ...Object.entries(matrix).map(([key, value]) => `${key} = ${String(value)}`),
    `seed ${seed}`,
  ].join(', ');
}

export function renderReportBar(report: RunReport, links: PageLinks, domain: string): Html {
  const { result, source } = report;
  return renderPageBar(
    result.scenario,
    `Simulated: ${describeSetup(report, domain)}`,
    html`${TABS.filter(([, , needsScript]) => links.scripted || !needsScript).map(
      ([fragment, title]) =>
        html`<a href="#${fragment === 'life' && !links.scripted ? 'messages' : fragment}">${title}</a>`,
    )}`,
    links.scripted && source !== undefined && html`<button type="button" id="change-it">Change it</button>`,
  );
}
