/** The key events of a run. Their numbers match the pins on the time axis. */
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';
import { GlossaryExplainer } from '../page/glossary.ts';
import { type PageLinks, renderMomentLink, renderRuleLink } from '../page/links.ts';
import { type Html, html } from '../page/markup.ts';
import { markUpNames } from '../page/mark-up-names.ts';
import { formatMermaidTimeline } from './mermaid-timeline.ts';
import { formatNumber } from '../../sim/text/phrases.ts';
import type { ChartedEvent } from '../views/chart-data.ts';
import { renderCountingEvent } from './message-causes.ts';

/** The smallest number of lines. A shorter timeline also gets lines about the beginning and the end of the run. */
const STEPS_MIN = 5;

export function renderKeyEvents(
  report: RunReport,
  links: PageLinks,
  events: readonly ChartedEvent[] = report.story,
): Html {
  const words = new GlossaryExplainer();
  const frame = frameTimeline(report);
  const before = frame.filter(({ timeUs }) => timeUs === 0);
  const after = frame.filter(({ timeUs }) => timeUs > 0);
  return html`<section id="story" data-views="charts">
    <h2>Key events</h2>
    <ol class="story">
      ${before.map((line) => renderFrameLine(line, links))}
      ${events.map((event, index) => renderKeyEvent(event, index, links, words))}
      ${after.map((line) => renderFrameLine(line, links))}
    </ol>
    ${
      report.story.length > 0 &&
      html`<details class="block mermaid">
        <summary>Key events as a Mermaid flowchart</summary>
        <pre tabindex="0" id="story-mermaid">${formatMermaidTimeline(report.story)}</pre>
      </details>`
    }
  </section>`;
}

function renderKeyEvent(
  event: ChartedEvent,
  index: number,
  links: PageLinks,
  words: GlossaryExplainer,
): Html {
  const { timeUs, sentence, because } = event;
  return html`<li id="step-${index + 1}" ${because && html`class="counts"`}>
    <span class="pin" aria-hidden="true">${index + 1}</span>${renderMomentLink(links, timeUs)}
    <span>${because ? renderCountingEvent(event, renderRuleLink, false) : words.in(sentence)}</span>
  </li>`;
}

interface FrameLine {
  readonly timeUs: number;
  readonly sentence: string;
}

function renderFrameLine({ timeUs, sentence }: FrameLine, links: PageLinks): Html {
  return html`<li class="frame">
    <span class="pin" aria-hidden="true">·</span>${renderMomentLink(links, timeUs)}<span
      >${markUpNames(sentence)}</span
    >
  </li>`;
}

/** The beginning and the end of the run, for a timeline that would be shorter than five lines without them. */
function frameTimeline(report: RunReport): FrameLine[] {
  const missing = STEPS_MIN - report.story.length;
  if (missing <= 0) return [];
  const began = report.queueLanes.slice(0, 3).map(({ queue, leaders }) => {
    const [first] = leaders;
    return first === undefined ? '' : `; ${first.node} is the leader of "${queue}"`;
  });
  const { published, confirmed } = report.result.messages;
  const { settleFromUs, drainFromUs, endUs } = report;
  const lines = [
    { timeUs: 0, sentence: `The run starts with ${report.nodes.join(', ')}${began.join('')}` },
    { timeUs: endUs, sentence: report.verdictSentence },
    ...(settleFromUs === null
      ? []
      : [
          {
            timeUs: settleFromUs,
            sentence: `The scenario has no more steps; ${formatNumber(published)} messages are published in total, and ${formatNumber(confirmed)} confirmed`,
          },
        ]),
    ...(drainFromUs === null
      ? []
      : [
          {
            timeUs: drainFromUs,
            sentence: 'The clients have stopped, and Watership drains the queues',
          },
        ]),
    ...(report.faults.length === 0 ? [{ timeUs: 0, sentence: 'The scenario injects no faults' }] : []),
  ];
  return lines.slice(0, Math.max(missing, 2)).toSorted((a, b) => a.timeUs - b.timeUs);
}
