/** Shows the trace of a message together with those of its retries and of the outputs of services. */
import { formatCounted, quoteFew } from '../../sim/text/phrases.ts';
import type { DecodedFlow } from '../data/flow.ts';
import { formatTime } from '../page/format.ts';
import { markUpNames } from '../page/mark-up-names.ts';
import { type Html, html } from '../page/markup.ts';
import { chooseTextColour } from '../page/palette.ts';
import { isRepublishedCopy, listLegs } from '../trace/legs.ts';
import type { TraceSetting } from '../trace/steps.ts';
import { buildTrace, type MessageTrace } from '../trace/trace.ts';
import { element, fill } from './dom.ts';
import { TraceView } from './trace-view.ts';

export function renderLegs(
  flow: DecodedFlow,
  message: number,
  setting: TraceSetting,
): readonly (Node | Html)[] {
  const { legs, omitted } = listLegs(flow, message);
  const isPartial = flow.others.size > 0 && (flow.oneOf > 1 || flow.hasBulk === true);
  const caveat = isPartial
    ? [
        html`<p class="cut">
          The report does not trace every message, so later retries or outputs may be missing.
        </p>`,
      ]
    : [];
  if (legs.length === 1)
    return [new TraceView(buildTrace(flow, message, setting), setting).element, ...caveat];
  const traces = legs.map((leg) => buildTrace(flow, leg, setting));
  const lost = traces.find(({ decisions }) => decisions.some(({ tone }) => tone === 'lost'));
  const folds = legs.map((leg, nth) => {
    const trace = traces[nth]!;
    const fold = element('details', { class: 'leg', open: lost ? trace === lost : leg === message });
    fill(fold, renderSummary(trace, isRepublishedCopy(flow, leg)), new TraceView(trace, setting).element);
    return fold;
  });
  return [
    html`<p class="lead">
      From end to end, it was published as ${formatCounted(legs.length + omitted, 'message')}.
      ${omitted > 0 && `The list omits ${formatCounted(omitted, 'message')} in the middle.`}
    </p>`,
    ...folds,
    ...caveat,
  ];
}

function renderSummary({ id, steps, queues, decisions }: MessageTrace, isCopy: boolean): Html {
  const passed = [...new Set(steps.map(({ queue }) => queue))].filter((queue) => queues.includes(queue));
  const place = passed.length === 0 ? 'no queue' : quoteFew(passed, 'queues');
  const tones = new Map(decisions.map(({ name, tone }) => [name, tone]));
  return html`<summary>
    ${formatTime(Math.max(0, steps[0]!.timeUs))} <code>${id}</code>${isCopy && ', a copy,'} to
    ${markUpNames(place)}
    ${steps.some(({ record }) => record === 'handler_failed') && html`<b>handler failed</b>`}
    ${[...tones].map(([name, tone]) => html`<b style="color:var(--${chooseTextColour(tone)})">${name}</b> `)}
  </summary>`;
}
