/** "Who was hit": the service graph with its switches and footnotes. */
import {
  buildServiceTree,
  isAffected,
  isSystem,
  type ServiceTree,
  wasHit,
} from '../../sim/analysis/result/service-tree.ts';
import { isServiceDamage, type ServiceGraph, sumDamage } from '../../sim/analysis/result/services.ts';
import { jobOutcomes } from '../../sim/analysis/result/job-outcomes.ts';
import { toTimelineKind } from '../../sim/output/report-data/format/result-lanes.ts';
import type { RowGroup } from '../../sim/output/report-data/format/run-report.ts';
import { countRows, NO_FILTER } from '../outcomes/select.ts';
import { capitalise, formatCounted, formatNumber, formatShortList } from '../../sim/text/phrases.ts';
import { listTreeFootnotes } from '../../sim/output/words/service-remarks.ts';
import { type Html, html, trusted } from '../page/markup.ts';
import { CardWriter, GRAPH_KEY, nameServiceOutcome } from './cards.ts';
import { drawGraph, type GraphOptions } from './draw-graph.ts';
import { renderCardLine, renderTree } from './tree-list.ts';

/** A larger system is only listed. */
const DRAWN_MAX = 80;
const LISTED_MAX = 500;
/** If nobody was affected, folding leaves nothing to draw, and the cards are small. */
const UNAFFECTED_MAX = 30;
const FOLDED_QUEUES_MAX = 4;
const FOLDED_ORIGINS_MAX = 20;

interface ChangedGraph {
  readonly title: string;
  readonly graph: ServiceGraph;
}

/** False unless the run has several subscribers. `groups` are the rows that the key figures below the graph count. */
export function renderServiceGraph(
  graph: ServiceGraph | undefined,
  options: GraphOptions,
  changed?: ChangedGraph,
  groups?: readonly RowGroup[],
): Html | false {
  if (!isSystem(graph)) return false;
  const includesAll = graph.nodes.length <= UNAFFECTED_MAX && !graph.nodes.some(isAffected);
  const folded = buildServiceTree(graph, { includesAll });
  const whole = buildServiceTree(graph, { includesAll: true });
  const isFolded = folded.rows.length < whole.rows.length || listUnowned(graph).length > FOLDED_QUEUES_MAX;
  const otherTotals = groups && renderOtherTotals(graph, groups);
  const renderRuns = (tree: ServiceTree, queuesMax: number): Html =>
    html`<div class="of-written">${renderView(graph, tree, queuesMax, options)}${otherTotals}</div>
      ${changed && html`<div class="of-fix">${renderView(changed.graph, keepRows(tree, changed.graph), queuesMax, { ...options, isInteractive: false })}</div>`}`;
  const nodes = [...graph.nodes, ...(changed?.graph.nodes ?? [])];
  const has = (kind: 'own' | 'inherited'): boolean => nodes.some((node) => node[kind].some(isServiceDamage));
  return html`<div class="service-graph">
    <div class="graph-head">
      <h2>${graph.nodes.some(wasHit) ? 'Who was hit' : 'Services'}</h2>
      ${changed && html`<label><input type="radio" name="graph-run" checked />As written</label> <label><input type="radio" name="graph-run" class="shows-fix" />${changed.title}</label>`}
      ${isFolded && html`<label><input type="checkbox" class="shows-all" />Show all ${formatCounted(graph.nodes.length, 'service')}</label>`}
      <span class="graph-key">
        ${(['own', 'inherited'] as const).map((kind) => has(kind) && html`<span>${GRAPH_KEY[kind]}</span>`)}
      </span>
    </div>
    <div class="is-folded">${renderRuns(folded, FOLDED_QUEUES_MAX)}</div>
    ${isFolded && html`<div class="is-unfolded">${renderRuns(whole, LISTED_MAX)}</div>`}
  </div>`;
}

/** Names the outcomes whose counts in the graph do not add up to the key figure, and says why. */
function renderOtherTotals(graph: ServiceGraph, groups: readonly RowGroup[]): Html | false {
  const own = [...graph.nodes, ...graph.queues].flatMap((each) => each.own);
  const totals = jobOutcomes.flatMap((outcome) => {
    const inGraph = sumDamage(own.filter((each) => each.outcome === outcome));
    const inFigure = countRows(groups, toTimelineKind(outcome), NO_FILTER);
    if (inGraph === inFigure || inGraph === 0 || inFigure === 0) return [];
    return `${formatNumber(inGraph)} ${nameServiceOutcome(outcome)} here, ${formatNumber(inFigure)} below`;
  });
  return (
    totals.length > 0 &&
    html`<p class="graph-note">
      <b>Totals:</b> ${totals.join('; ')}. The graph counts a message once for each subscriber, and all
      outputs of a service for one input as one. The figures below count each message once.
    </p>`
  );
}

/** The rows of `tree` with the figures of another run, unless that run lacks one of the services. */
function keepRows(tree: ServiceTree, graph: ServiceGraph): ServiceTree {
  const byName = new Map(graph.nodes.map((node) => [node.name, node]));
  if (tree.rows.some(({ node }) => !byName.has(node.name)))
    return buildServiceTree(graph, { includesAll: tree.rows.length >= graph.nodes.length });
  const rows = tree.rows.map(({ node, parent, branches }) => ({
    node: byName.get(node.name)!,
    parent: parent && byName.get(parent.name),
    branches,
  }));
  const drawn = new Set(rows.map(({ node }) => node));
  const others = graph.nodes.filter((node) => !drawn.has(node));
  return {
    rows,
    folded: others.filter(isAffected),
    unaffected: others.filter((node) => !isAffected(node) && node.due > 0),
    idle: others.filter((node) => !isAffected(node) && node.due === 0),
  };
}

function listUnowned({ queues }: ServiceGraph) {
  return queues
    .flatMap(({ name, own }) => own.filter(isServiceDamage).map((damage) => ({ name, damage })))
    .toSorted((a, b) => b.damage.count - a.damage.count);
}

function renderView(graph: ServiceGraph, tree: ServiceTree, queuesMax: number, options: GraphOptions): Html {
  const { isInteractive } = options;
  const writer = new CardWriter(graph);
  const cards = writer.writeCards(tree.rows.slice(0, LISTED_MAX));
  const unowned = listUnowned(graph);
  const ofQueues = unowned
    .slice(0, queuesMax)
    .map(
      ({ name, damage }, nth) =>
        html`${nth > 0 && ', '}${renderCardLine(writer.writeCount([damage]), isInteractive)} in ${name}`,
    );
  const origins = tree.folded.filter(({ own }) => own.some(isServiceDamage));
  const folded = tree.folded.filter((node) => !origins.includes(node));
  // The cards name their further sources themselves.
  const notes = listTreeFootnotes({ ...tree, rows: [], folded }).map(
    ({ label, text }) => html`<b>${capitalise(label)}</b> ${text}`,
  );
  if (origins.length > 0)
    notes.unshift(
      html`<b>● Damage also began at:</b> ${formatShortList(
          origins.map(({ name }) => name),
          FOLDED_ORIGINS_MAX,
        )}`,
    );
  if (unowned.length > 0)
    notes.unshift(
      html`<b>Without a subscriber:</b>
        ${ofQueues}${unowned.length > queuesMax && ` and ${formatNumber(unowned.length - queuesMax)} more`}`,
    );
  if (tree.rows.length > LISTED_MAX)
    notes.push(html`These are the first ${LISTED_MAX} services. <code>--json</code> has all.`);
  return html`${cards.length > 0 && cards.length <= DRAWN_MAX && trusted(drawGraph(cards, options))}
  ${renderTree(cards, isInteractive)}
  ${cards.some(({ delay }) => delay === undefined) && html`<p class="graph-hint">${GRAPH_KEY.share}</p>`}
  ${notes.map((note) => html`<p class="graph-note">${note}</p>`)}`;
}
