/** The figures of the gallery: an example, and the list that its script filters and in which it draws each hazard. */
import { GlossaryExplainer, renderGlossary } from '../../../reports/page/glossary.ts';
import { type Html, html } from '../../../reports/page/markup.ts';
import { chooseTextColour } from '../../../reports/page/palette.ts';
import { renderProse } from '../../../reports/page/prose.ts';
import type { Drawings } from '../../../reports/page/render-page.ts';
import { renderJsonBlock, loadPageScript } from '../../../reports/page/script.ts';
import { renderTableHead } from '../../../reports/page/table.ts';
import { renderSketchPicture } from '../../../reports/sketch/draw-sketch.ts';
import type { RunSketch } from '../../../reports/sketch/sketch.ts';
import type { ExhibitCell, GalleryReport, HazardDemo } from '../../output/report-data/gallery.ts';
import { formatMessageRange, PROBLEMS } from './document.ts';
import { formatCounted } from '../../text/phrases.ts';
import { renderRunCard, RUN_CARD_STYLE } from '../../../reports/sections/run-card.ts';
import { packRows } from '../../../reports/data/rows.ts';
import { renderSummaryLegend } from '../../../reports/sections/timelines.ts';

/** The style sheet of the gallery, beside the common one. */
const GALLERY_STYLE = `${RUN_CARD_STYLE}
.demo .drawing{margin:0 0 .8rem}.demo .drawing .replay{max-width:600px}
.runs,.demo .id{white-space:nowrap}
.controls{position:sticky;top:0;z-index:2;background:var(--page);padding:.6rem 0}.controls input{flex:1 1 14rem;padding:.4rem .7rem}.controls select{max-width:18rem;padding:.4rem}.controls[hidden]{display:none}
.mark{font-weight:700}
.missed .mark{color:var(--unsure)}.held .mark::before{content:"+";color:var(--muted)}.held[open] .mark::before{content:"–"}
.demo{background:var(--surface);border:1px solid var(--hairline);border-left:4px solid var(--hairline);border-radius:4px;padding:0 1rem;margin:0 0 .45rem}.demo[hidden]{display:none}
p.demo{padding:.5rem 1rem}.demo[open]{padding-bottom:.7rem}
.demo summary{display:grid;grid-template-columns:1rem 5.4rem minmax(0,1fr) auto;gap:0 .7rem;align-items:baseline;padding:.5rem 0;list-style:none}.demo summary::-webkit-details-marker{display:none}
.demo h3{font-size:1rem;margin:0}.demo summary b{font-size:.86rem;font-weight:600}.prevented{grid-column:3/-1;font-size:.86rem;color:var(--muted)}
.demo.missed{border-left-color:var(--unsure)}
.demo:target{outline:2px solid var(--accent)}
.demo>p{max-width:112ch;margin:0 0 .5rem}
.terms{display:grid;grid-template-columns:6.5rem minmax(0,1fr);gap:.1rem .8rem;margin:0 0 .7rem;font-size:.86rem;max-width:112ch}
.terms dt{color:var(--muted)}
.terms dd{margin:0}
.cells{width:100%;min-width:44rem}
.cells td:first-child{width:36%}
.cells code{white-space:normal}
.cells .wanted{white-space:nowrap;font-weight:650}
.cells .shows .wanted{color:var(--unsure)}
.cells tr.missed td{background:var(--unsureGround)}
.values{list-style:none;margin:0;padding:0}
.source-of{font-size:.8rem;color:var(--muted);margin:.5rem 0 0!important;overflow-wrap:anywhere}
@media(max-width:640px){.demo summary{grid-template-columns:1rem minmax(0,1fr)}.demo h3,.demo summary b,.prevented{grid-column:2}.terms{grid-template-columns:minmax(0,1fr)}}
`.replaceAll('\n', '');

/** A run in which the hazard occurs, by the hazard's id. */
export type HazardSketches = Readonly<Record<string, RunSketch>>;

export function drawGallery(report: GalleryReport, sketches: HazardSketches = {}): Drawings {
  const demos = sortWorstFirst(report.demos);
  const example = demos.find(({ hazard }) => hazard.id in sketches)?.hazard;
  const sketch = example && sketches[example.id]!;
  const hazards = html`<section id="demos">
      <h2 class="unseen">Hazards</h2>
      ${renderFilters(report)} ${demos.map(renderDemoCard)}
      ${report.missing.map(
        ({ id, title }) =>
          html`<p class="demo missed" id="${id}">
            <span class="mark">✗</span> <span class="id">${id}</span> ${renderProse(title)}: no scenario
            demonstrates it, and no reason is given.
          </p>`,
      )}
    </section>
    ${renderGlossary()} ${renderJsonBlock('sketches', packRows(sketches))}`;
  const figures = {
    example: sketch && renderSketchPicture(sketch, example.id),
    'example over time': sketch && [
      renderRunCard({
        title: `Example: ${example.id}`,
        note: example.title,
        data: sketch.timeline,
        figures: sketch.figures,
      }),
      renderSummaryLegend([sketch.timeline]),
    ],
    hazards,
  };
  return { figures, style: GALLERY_STYLE, scripts: { script: loadPageScript('gallery') } };
}

/** The controls that filter the list. The controls are only visible if the script runs. */
function renderFilters({ demos }: GalleryReport): Html {
  const kinds = Object.entries(PROBLEMS).filter(([kind]) => demos.some(({ hazard }) => hazard.kind === kind));
  const families = Object.entries(FAMILIES).filter(([family]) =>
    demos.some(({ hazard }) => findFamily(hazard.id) === family),
  );
  return html`<form class="controls" hidden>
    <input
      type="search"
      name="words"
      placeholder="Search: partition, confirms …"
      aria-label="Search hazards"
    />
    <select name="kind" aria-label="Impact">
      <option value="">any impact</option>
      ${kinds.map(([kind, { words }]) => html`<option value="${kind}">${words}</option>`)}
    </select>
    <select name="family" aria-label="Version">
      <option value="">any version</option>
      ${families.map(([family, words]) => html`<option value="${family}">${family}: ${words}</option>`)}
    </select>
    <output></output>
  </form>`;
}

/** Most severe first. */
function sortWorstFirst(demos: readonly HazardDemo[]): readonly HazardDemo[] {
  const kinds = Object.keys(PROBLEMS);
  return demos.toSorted((a, b) => kinds.indexOf(a.hazard.kind) - kinds.indexOf(b.hazard.kind));
}

/** The first part of a hazard's name, and the brokers that it belongs to. */
const FAMILIES = {
  HAZ: 'RabbitMQ 3, and later versions where unchanged',
  HAZ4: 'RabbitMQ 4',
  'HAZ4-Q': 'quorum queues and streams in RabbitMQ 4',
} as const;

function findFamily(id: string): keyof typeof FAMILIES {
  if (id.startsWith('HAZ4-Q')) return 'HAZ4-Q';
  return id.startsWith('HAZ4') ? 'HAZ4' : 'HAZ';
}

function renderDemoCard({ hazard, description, cells, held, prevented, file }: HazardDemo): Html {
  const words = new GlossaryExplainer();
  const { id, kind, title, conditions, outcome, preventedBy } = hazard;
  return html`<details
    class="demo ${held ? 'held' : 'missed'}"
    id="${id}"
    data-kind="${kind}"
    data-family="${findFamily(id)}"
  >
    <summary>
      <span class="mark">${held ? '' : '✗'}</span> <span class="id">${id}</span>
      <h3>${renderProse(title)}</h3>
      <b style="color:var(--${chooseTextColour(PROBLEMS[kind].tone)})">${PROBLEMS[kind].words}</b>
      <span class="prevented"
        >${prevented === null ? 'No setting prevents it. Mitigation: ' : 'Prevented by '}${renderProse(preventedBy)}</span
      >
    </summary>
    <dl class="terms">
      <dt>When</dt>
      <dd>${renderProse(conditions, words)}</dd>
      <dt>Then</dt>
      <dd>${renderProse(outcome, words)}</dd>
    </dl>
    <p>${renderProse(stripHazardName(description, id))}</p>
    <div class="drawing"></div>
    <div class="scroll">
      <table class="cells stacks">
        ${renderTableHead('configuration', 'expected', 'observed', { numbers: 'messages' }, 'cause')}
        <tbody>
          ${cells.map(renderCellRow)}
        </tbody>
      </table>
    </div>
    <p class="source-of"><code>npx watership run ${file}</code></p>
  </details>`;
}

function renderCellRow(cell: ExhibitCell): Html {
  const { values, wanted, byChance, seeds, shown, rules, sentence, held, failures } = cell;
  const entries = Object.entries(values);
  const shows = byChance ? 'occurs with some seeds' : 'occurs';
  const classes = `${wanted ? 'shows' : 'clear'}${held ? '' : ' missed'}`;
  return html`<tr class="${classes}">
    <td>
      ${
        entries.length === 0
          ? 'unchanged'
          : html`<ul class="values">
              ${entries.map(([path, value]) => html`<li><code>${path}: ${String(value)}</code></li>`)}
            </ul>`
      }
    </td>
    <td class="wanted">${wanted ? shows : 'prevented'}</td>
    <td class="runs">in ${shown} of ${formatCounted(seeds, 'run')}</td>
    <td class="n" data-head="messages">${formatMessageRange([cell]) ?? '–'}</td>
    <td>
      ${sentence !== '' ? renderProse(sentence) : rules.length > 0 && renderProse(`observed in the run's events (${rules.join(', ')})`)}
      ${failures.map(
        ({ line, expected, observed }) =>
          html`<div class="bad">line ${line}: ${expected}, observed ${String(observed)}</div>`,
      )}
      ${!held && html`<div><code>${cell.replayCommand}</code></div>`}
    </td>
  </tr>`;
}

/** The description without the hazard's name at its beginning, because the name is shown above it. */
function stripHazardName(description: string, id: string): string {
  return description.startsWith(`${id}. `) ? description.slice(id.length + 2) : description;
}
