/**
 * The map of risk: the outcome against the length of the fault, with a strip for each configuration. Only the marks
 * were measured, so a strip is hatched wherever no range of tried lengths covers it.
 */
import {
  compareRunsByImpact,
  describeRange,
  formatColumn,
  formatLength,
  formatLengths,
  hasImpact,
  impactOrder,
  listRiskRanges,
} from '../../sim/core/analysis/verdict/index.ts';
import type { RiskRange, TriedVariation } from '../../sim/core/analysis/result/measured-run.ts';
import { capitalise, formatCounted, list } from '../../sim/core/analysis/words/phrases.ts';
import { groupBy } from '../../sim/model/kernel/get-or-insert.ts';
import { type Html, type HtmlContent, html } from '../page/markup.ts';
import { createLengthAxis, keepApart, type LengthAxis } from './length-axis.ts';
import {
  classifyRun,
  renderRiskLegend,
  renderRunMark,
  RUN_MARKS_STYLE,
  sortWorstFirst,
} from './run-marks.ts';
import { nameFaultKind } from '../../sim/core/analysis/words/fault-nouns.ts';

export const RISK_MAP_STYLE = `${RUN_MARKS_STYLE}
.risk-map{margin:14px 0}.risk-map h2{font-size:15px;margin:0 0 4px}
.risk-strip{display:grid;grid-template-columns:230px minmax(0,1fr);margin-bottom:4px;align-items:center}
.risk-strip>p{margin:0;padding-right:10px;line-height:1.25;overflow-wrap:anywhere}.risk-strip>small{grid-column:-2;margin:2px 0 6px;display:flex;flex-wrap:wrap;gap:0 .8em}
.risk-axis,.risk-track{position:relative}.risk-axis{height:24px}.risk-track{height:56px;border:1px solid var(--hairline);border-radius:4px}
.risk-axis>span,.risk-track>span,.risk-point{position:absolute;left:var(--at);transform:translateX(-50%);white-space:nowrap;font-size:13px}
.risk-axis>span{color:var(--muted)}.risk-axis>span::after{content:"";display:block;width:1px;height:7px;margin:auto;background:currentColor}.risk-axis>.is-written{color:var(--ink);font-weight:700}
.risk-track{background:repeating-linear-gradient(135deg,var(--hairline) 0 1px,transparent 1px 7px) 0 0/100% 36px no-repeat;print-color-adjust:exact}
.risk-band{position:absolute;top:0;height:36px;left:calc(var(--at) - 2px);width:calc(var(--width) + 4px);background:var(--sunken)}.risk-band[data-outcome=safe]{background:var(--running)}
.risk-band[data-outcome=lost]{background:color-mix(in srgb,var(--bad) 35%,var(--page))}.risk-band[data-outcome=at_risk]{background:color-mix(in srgb,var(--stalled) 30%,var(--page))}
.risk-point{top:4px;width:clamp(4px,var(--width) - 1px,26px)}.risk-point>button{display:block;width:100%;min-width:0;height:28px;overflow:hidden;container-type:inline-size;font-weight:650}
.risk-point>button:is(.risk-none,.risk-minor,.risk-endless,.risk-unknown){box-shadow:inset 0 0 0 1px var(--muted)}.risk-point:has(.risk-lost){z-index:1}.risk-point>[popover]{white-space:normal}
@container (max-width:11px){.risk-point i{display:none}}
.risk-track>span{top:35px;transform:translateX(calc(-1*var(--shift)))}
@media (max-width:900px){.risk-strip{grid-template-columns:minmax(0,1fr)}.risk-axis>span,.risk-track>span{font-size:12px}.risk-track>.is-minor{display:none}}
.risk-map .risk-ends{--fill:var(--fault);--on:var(--page)}.at-risk{color:var(--bad);font-weight:650}
`.replaceAll('\n', '');

const LEGEND_NOTE =
  'Hatched lengths were not tried. Runs are aimed at the moments when the cluster reacts, so their shares are not probabilities. Each mark is the worst run of its length, on a logarithmic axis; select it for the command.';

/** The room that a figure needs below its mark, in percent of the strip. */
const FIGURE_PERCENT = { desktop: 24, phone: 70 };

type TimedVariation = TriedVariation & { readonly faultSeconds: number };

/** The runs of one configuration with one length, the worst first. */
interface TriedLength {
  readonly seconds: number;
  readonly percent: number;
  readonly runs: readonly TimedVariation[];
}

/** False unless the fault was tried with several lengths. */
export function renderRiskMap(variations: readonly TriedVariation[] = []): Html | false {
  const tried = variations.filter((each): each is TimedVariation => (each.faultSeconds ?? 0) > 0);
  const lengths = [...new Set(tried.map(({ faultSeconds }) => faultSeconds))].toSorted((a, b) => a - b);
  if (lengths.length < 2) return false;
  const faults = new Set(tried.map(({ fault }) => fault));
  const fault = faults.size === 1 ? tried[0]!.fault : 'fault';
  const written = tried.flatMap(({ isResized, faultSeconds }) => (isResized ? [] : faultSeconds));
  const axis = createLengthAxis(lengths, written);
  const strips = [...groupBy(tried, ({ configuration }) => configuration)].map(([name, own], row) => {
    const points = listTriedLengths(own, axis);
    const ranges = listRiskRanges(own).filter(({ outcome }) => outcome !== 'untried');
    const marks = points.map(({ seconds, percent, runs }, nth) => {
      const noun = nameFaultKind(fault);
      const title = `${name === '' ? capitalise(noun) : `${name}, ${noun}`} of ${formatLength(seconds)}`;
      const gaps = [points[nth - 1], points[nth + 1]].map((next) =>
        Math.abs((next?.percent ?? Infinity) - percent),
      );
      return html`<div
        class="risk-point"
        style="${formatPercents({ at: percent, width: Math.min(...gaps, 100) })}"
      >
        ${renderRunMark(`risk-${row}-${nth}`, title, runs)}
      </div>`;
    });
    return html`<div class="risk-strip">
      <p><b>${name || 'As written'}</b></p>
      <div class="risk-track">
        ${ranges.map((each) => renderBand(each, axis))}${marks}${renderFigures(points)}
      </div>
      <small>${describeRanges(ranges)}</small>
    </div>`;
  });
  const ticks = axis.ticks.map(
    (seconds) =>
      html`<span
        class="${written.includes(seconds) && 'is-written'}"
        style="${formatPercents({ at: axis.place(seconds) })}"
        >${formatLength(seconds)}</span
      >`,
  );
  return html`<div class="risk-map">
    <h2>Outcome by the length of the ${nameFaultKind(fault)}</h2>
    <div class="risk-strip" aria-hidden="true">
      <p></p>
      <div class="risk-axis">${ticks}</div>
    </div>
    ${strips} ${renderRiskLegend(tried, LEGEND_NOTE)}
  </div>`;
}

function formatPercents(variables: Readonly<Record<string, number>>): string {
  return Object.entries(variables)
    .map(([name, percent]) => `--${name}:${percent.toFixed(1)}%`)
    .join(';');
}

function listTriedLengths(runs: readonly TimedVariation[], axis: LengthAxis): readonly TriedLength[] {
  return [...groupBy(runs, ({ faultSeconds }) => faultSeconds)]
    .map(([seconds, own]) => ({ seconds, percent: axis.place(seconds), runs: sortWorstFirst(own) }))
    .toSorted((a, b) => a.seconds - b.seconds);
}

function renderBand({ outcome, fromSeconds, toSeconds }: RiskRange, { place }: LengthAxis): Html {
  const [at, width] = [place(fromSeconds), place(toSeconds) - place(fromSeconds)];
  return html`<div
    class="risk-band"
    data-outcome="${outcome}"
    style="${formatPercents({ at, width })}"
  ></div>`;
}

/** The figures below the marks, as many as fit, the worst first. */
function renderFigures(points: readonly TriedLength[]): readonly Html[] {
  const ranked = points.toSorted((a, b) => compareRunsByImpact(b.runs[0]!.scorecard, a.runs[0]!.scorecard));
  const getPercent = ({ percent }: TriedLength): number => percent;
  const shown = keepApart(ranked, getPercent, FIGURE_PERCENT.desktop);
  const onPhone = keepApart(shown, getPercent, FIGURE_PERCENT.phone);
  return shown.map((point) => {
    const at = point.percent;
    // Near an end of the strip, the text extends inwards.
    const shift = at < 25 || at > 75 ? at : 50;
    return html`<span
      aria-hidden="true"
      class="${!onPhone.includes(point) && 'is-minor'}"
      style="${formatPercents({ at, shift })}"
      >${formatFigure(point)}</span
    >`;
  });
}

/** The figure behind the colour of a mark, and in how many of its runs that impact occurred. */
function formatFigure({ runs }: TriedLength): string {
  const { scorecard } = runs[0]!;
  const risk = classifyRun(scorecard);
  const impacts = impactOrder.filter((each) => hasImpact(scorecard, each));
  const column = risk === 'endless' ? 'outage' : impacts.find((each) => each !== 'outage' || risk === 'none');
  if (column === undefined) return '';
  const alike = runs.filter((run) => classifyRun(run.scorecard) === risk).length;
  return (
    formatColumn([scorecard], column) + (alike < runs.length ? ` in ${alike} of ${runs.length} runs` : '')
  );
}

/** Each bad range, and then the safe ones together. */
function describeRanges(ranges: readonly RiskRange[]): HtmlContent {
  const safe = ranges.filter(({ outcome }) => outcome === 'safe');
  const lengths = safe.map(({ fromSeconds, toSeconds }) => formatLengths([fromSeconds, toSeconds]));
  const runs = safe.reduce((sum, range) => sum + range.runs, 0);
  return [
    ranges
      .filter((range) => !safe.includes(range))
      .map(
        (range) =>
          html`<span class="${range.outcome === 'lost' && 'at-risk'}">${describeRange(range)}. </span>`,
      ),
    safe.length > 0 && `${list(lengths)}: nothing lost or stuck in ${formatCounted(runs, 'run')}.`,
  ];
}
