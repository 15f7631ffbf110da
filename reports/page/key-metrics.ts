/** The large numbers that answer "how bad was it?" at a glance. */
import { isNoticeable } from '../../sim/analysis/result/key-metrics.ts';
import type { TextTone } from '../../sim/output/document/document.ts';
import { type Html, html, type HtmlContent } from './markup.ts';
import { chooseTextColour } from './palette.ts';
import { formatNumber } from '../../sim/text/phrases.ts';
import type { TimelineKind } from '../../sim/output/report-data/format/run-report.ts';
import { formatOutage } from '../../sim/output/words/outages.ts';
import type { LongestOutage } from '../../sim/analysis/result/measured-run.ts';

type KeyMetricName = 'lost' | 'duplicated' | 'redelivered' | 'outage';

export interface KeyMetricValues {
  readonly lost: number;
  readonly duplicated: number;
  readonly redelivered: number;
  readonly outage: LongestOutage;
}

export const KEY_METRICS_STYLE = `
.key-figures{display:grid;grid-auto-flow:column;grid-auto-columns:1fr;gap:12px;margin:0 0 18px}
.key-figures>div{border:1px solid var(--hairline);border-radius:8px;padding:9px 16px 10px;background:var(--surface)}
.key-figures dt{font-size:14px;color:var(--muted)}.key-figures dd{margin:0;font-size:13px;line-height:1.35;color:var(--muted)}
.key-figures .value{font-size:36px;line-height:1.15;font-weight:700;letter-spacing:-.02em;font-variant-numeric:tabular-nums;white-space:nowrap;color:var(--tone)}
.key-figures .is-zero .value{font-weight:400;color:var(--muted)}
.key-figures>:is(.figure-lost,.figure-dropped):not(.is-zero){background:var(--lost);border-color:var(--lost);print-color-adjust:exact}.key-figures>:is(.figure-lost,.figure-dropped):not(.is-zero)>*{color:var(--page)}
@media (max-width:729px){.key-figures>:first-child:nth-last-child(odd){grid-column:1/-1}.key-figures{grid-auto-flow:row;grid-template-columns:repeat(2,minmax(0,1fr));gap:8px;margin-bottom:14px}.key-figures>div{padding:6px 12px 8px}.key-figures .value{font-size:26px}}
`.replaceAll('\n', '');

export interface KeyFigure {
  readonly name: string;
  /** Present if it counts rows of the table of outcomes. */
  readonly kind?: TimelineKind | 'unroutable';
  /** Present if it counts damage of the service graph: its indexes into `listGraphDamage`. */
  readonly entries?: readonly number[];
  readonly label: string;
  readonly tone: TextTone;
  readonly value: string;
  readonly isZero: boolean;
  readonly note: string;
}

/** `notes` say what a metric alone would hide. */
export function listKeyFigures(
  { lost, duplicated, redelivered, outage }: KeyMetricValues,
  notes: Partial<Record<KeyMetricName, string>> = {},
): readonly KeyFigure[] {
  const describe = (
    name: KeyMetricName,
    label: string,
    tone: TextTone,
    value: string,
    isZero: boolean,
  ): KeyFigure => ({ name, label, tone, value, isZero, note: notes[name] ?? '' });
  return [
    describe('lost', 'Lost', 'lost', formatNumber(lost), lost === 0),
    describe('duplicated', 'Duplicates', 'duplicated', formatNumber(duplicated), duplicated === 0),
    describe('redelivered', 'Redelivered', 'redelivered', formatNumber(redelivered), redelivered === 0),
    describe('outage', 'Outage', 'stalled', formatOutage(outage), !isNoticeable(outage)),
  ];
}

export function renderKeyFigures(
  figures: readonly KeyFigure[],
  renderValue = (figure: KeyFigure): HtmlContent => figure.value,
): Html {
  return html`<dl class="key-figures">
    ${figures.map(
      ({ name, label, tone, isZero, note }, nth) =>
        html`<div
          class="figure-${name}${isZero && ' is-zero'}"
          style="--tone:var(--${chooseTextColour(tone)})"
        >
          <dt>${label}</dt>
          <dd class="value">${renderValue(figures[nth]!)}</dd>
          ${note !== '' && html`<dd>${note}</dd>`}
        </div>`,
    )}
  </dl>`;
}
