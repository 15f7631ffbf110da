/** Explains the rules that the run exercised, and the hazards that occurred or that the page links to. */
import { listWaitCauses } from '../../sim/analysis/result/wait-cause.ts';
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';
import {
  type Hazard,
  findVersionHazard,
  hazards,
  type Rule,
  rules,
} from '../../sim/catalog/rules/registry.ts';
import { noteLacking } from '../../sim/catalog/versions/old-releases/needs.ts';
import { DEFAULT_VERSION } from '../../sim/catalog/versions/versions.ts';
import { type PageLinks, renderMessageLink, renderRuleLink } from '../page/links.ts';
import { type Html, html } from '../page/markup.ts';
import { renderProse } from '../page/prose.ts';
import { formatCounted, formatNumber } from '../../sim/text/phrases.ts';

const CHAPTERS: Readonly<Record<Rule['chapter'], string>> = {
  OVR: 'Processes',
  NET: 'Connections between nodes',
  CLU: 'The cluster and its metadata',
  PAR: 'Partitions',
  MIR: 'Mirrored queues',
  BRK: 'Channels, exchanges and queues',
  QQ: 'Quorum queues',
  CLI: 'Clients',
  K: 'The cluster and its metadata in 4.3',
  C4: 'Classic queues since 4.0',
  Q4: 'Quorum queues in 4.3',
  S4: 'Streams',
  B4: 'Channels in 4.3',
  V40: 'Queues in 4.0 and 4.1',
  V44: 'Changes in 4.4',
  KB: 'Kubernetes',
  MEM: 'Memory',
  DSK: 'Disk',
  MQ: 'MQTT',
  MJ: 'MQTT.js',
  SP: 'STOMP',
  DM: 'Delayed messages',
  A1: 'AMQP 1.0',
  U: 'Upgrades',
};

const KNOWN: Readonly<Record<Rule['confidence'], string>> = {
  read: "read from RabbitMQ's source code",
  documented: "from RabbitMQ's documentation",
  inferred: 'inferred from other rules',
  observed: 'observed on a real cluster',
};

export function renderRulesSection(report: RunReport, links: PageLinks): Html {
  const exercised = new Set(report.result.rules);
  const decided = new Set(report.result.causes.map(({ rule }) => rule));
  const { answer } = report.result;
  const waitCauses = listWaitCauses(report.result);
  const ofEvents = report.story.flatMap(({ because }) => because ?? []);
  const cited = new Set(
    [answer, ...waitCauses, ...report.timelines.causes, ...ofEvents].flatMap(({ hazard, rule }) => [
      hazard,
      rule,
    ]),
  );
  const shown = rules.filter(({ id }) => exercised.has(id) || decided.has(id) || cited.has(id));
  const unknown = report.result.rules.filter((id) => !shown.some((rule) => rule.id === id));
  const ids = new Set(shown.map(({ id }) => id));
  const showed = new Set(report.result.causes.map(({ hazard }) => hazard));
  const near = hazards
    .filter(({ id }) => showed.has(id) || cited.has(id))
    .filter((hazard) => hazard.toldAs === null)
    .flatMap(({ id }) => findVersionHazard(report.result.rabbitmq ?? DEFAULT_VERSION, id) ?? []);
  const ordered = [...near.filter(({ id }) => showed.has(id)), ...near.filter(({ id }) => !showed.has(id))];
  const chapters = Object.entries(CHAPTERS).map(([chapter, title]) => ({
    title,
    rules: shown.filter((rule) => rule.chapter === chapter),
  }));
  return html`<section id="rules" data-views="scenario">
    <details class="block">
      <summary>
        <h2>Rules</h2>
        <small>${formatCounted(shown.length, 'broker rule')} applied in this run</small>
      </summary>
      <p class="relevant in-print">Only the rules behind this run's impact are printed.</p>
      ${chapters.map(
        ({ title, rules }) =>
          rules.length > 0 &&
          html`<h3 class="${rules.some(({ id }) => decided.has(id)) && 'relevant'}">${title}</h3>
            ${rules.map((rule) => renderRuleItem(rule, decided.has(rule.id), near))}`,
      )}
      ${unknown.length > 0 && html`<p>${unknown.map((id) => html`<code>${id}</code> `)}</p>`}
      ${ordered.length > 0 && html`<h3 class="${showed.size > 0 && 'relevant'}">Hazards</h3>`}
      ${ordered.map((hazard) => renderHazardItem(hazard, report, ids, links))}
    </details>
  </section>`;
}

function renderRuleItem(rule: Rule, decided: boolean, near: readonly Hazard[]): Html {
  const leads = near.filter((hazard) => hazard.rules.includes(rule.id));
  return html`<article class="rule ${decided && 'relevant'}" id="${rule.id}">
    <h4>
      <code>${rule.id}</code>
      ${renderProse(rule.title)}${decided && html` <span class="note failed">caused impact</span>`}
    </h4>
    <p>${renderProse(rule.statement)}</p>
    <p class="source-of">
      <span>Source <code>${rule.source}</code></span>
      <span>${KNOWN[rule.confidence]}${rule.questioned && ', not yet confirmed on a real cluster'}</span>
      ${leads.length > 0 && html`<span>leads to ${leads.map(({ id }) => html`${renderRuleLink(id)} `)}</span>`}
    </p>
  </article>`;
}

function renderHazardItem(
  hazard: Hazard,
  report: RunReport,
  ids: ReadonlySet<string>,
  links: PageLinks,
): Html {
  const causes = report.result.causes.filter((cause) => cause.hazard === hazard.id);
  return html`<article class="rule ${causes.length > 0 && 'relevant'}" id="${hazard.id}">
    <h4>
      <code>${hazard.id}</code>
      ${renderProse(hazard.title)}${causes.length > 0 && html` <span class="note failed">occurred in this run</span>`}
    </h4>
    <p>
      ${renderProse(hazard.conditions)}: ${renderProse(hazard.outcome)}. Prevented by
      ${renderProse(hazard.preventedBy + noteLacking(report.result.release, ...hazard.needs))}.
    </p>
    ${causes.map(
      (row) =>
        html`<p>
          ${formatCounted(row.messages, 'message')} ${row.outcome}, ${formatNumber(row.confirmed)} confirmed,
          starting with ${renderMessageLink(links, row.first)}
        </p>`,
    )}
    <p class="source-of">
      <span
        >follows from
        ${hazard.rules.map((id) => html`${ids.has(id) ? renderRuleLink(id) : html`<code>${id}</code>`} `)}</span
      >
    </p>
  </article>`;
}
