/** The affected messages by outcome and cause, and written examples of their paths. Limits keep the page small. */
import {
  LIFE_STEPS_MAX,
  MESSAGE_LIVES_MAX,
  type MessageLife,
  type RunReport,
} from '../../sim/output/report-data/format/run-report.ts';
import { type Course, type FateGroup, rankCourses, groupFates } from '../fates/groups.ts';
import { nameCountedFate } from '../fates/names.ts';
import { formatDuration, formatTime } from '../page/format.ts';
import { type PageLinks, renderMessageLink, renderRuleLink } from '../page/links.ts';
import { type Html, html } from '../page/markup.ts';
import { markUpNames } from '../page/mark-up-names.ts';
import { formatCounted, formatNumber } from '../../sim/text/phrases.ts';
import { findPublisherWords, type Vocabulary } from '../../sim/output/words/vocabulary.ts';
import type { ChartData } from '../views/chart-data.ts';
import { NO_FILTER } from '../outcomes/select.ts';
import { renderAffected } from './message-causes.ts';

const GROUPS_MAX = 40;
/** The largest numbers of life lines: on the whole page, and in one group. */
const LIFE_LINES_MAX = 120;
const LIFE_LINES_IN_GROUP_MAX = 20;
/** The most faults that are listed between two steps of a message. */
const FAULTS_BETWEEN_MAX = 3;
const SIBLINGS_MAX = 300;
const SIBLING_LINKS_MAX = 24;

const OUTCOME_COLOURS = {
  lost: 'lost',
  stuck: 'stalled',
  missed: 'unsure',
  duplicated: 'duplicatedText',
  reordered: 'unsure',
} as const;
const MARKS = { lost: '✗', stuck: '■', missed: '↷', duplicated: '⇉', reordered: '⇄' } as const;

export function renderMessagesSection(report: RunReport, data: ChartData, links: PageLinks): Html {
  return html`<section id="messages" data-views="life">
    <div class="below-stack"><h2>Affected messages</h2></div>
    <div id="affected">${renderAffected(data, NO_FILTER, renderRuleLink, false)}</div>
    ${renderExamples(report, links)}
  </section>`;
}

/** With a script, each count leads to traces. That leaves the order of messages, which the table does not have. */
function renderExamples(report: RunReport, links: PageLinks): Html | false {
  const groups = groupFates(report).filter(({ outcome }) => !links.scripted || outcome === 'reordered');
  if (groups.length === 0) return false;
  const setting = { links, faults: report.faults, words: findPublisherWords(report.result) };
  let left = LIFE_LINES_MAX;
  const shown = groups.slice(0, GROUPS_MAX).map((group, index) => {
    const courses = rankCourses(group.lives);
    const drawn = courses.slice(0, Math.min(left, LIFE_LINES_IN_GROUP_MAX));
    left -= drawn.length;
    return groupDetails(group, drawn, courses.length, index === 0 && !links.scripted, setting);
  });
  return html`<p class="lead">
      Examples from the whole run${links.scripted && ' of messages that arrived out of order'}.
      ${groups.length > GROUPS_MAX && `The first ${GROUPS_MAX} of ${groups.length} are shown.`}
      ${report.messageLives.length >= MESSAGE_LIVES_MAX && `They were found among ${formatNumber(report.messageLives.length)} of the ${formatNumber(report.messageLivesTotal)} affected messages, so a rare cause may be missing.`}
    </p>
    ${shown}`;
}

interface GroupSetting extends Pick<RunReport, 'faults'> {
  readonly links: PageLinks;
  readonly words: Vocabulary;
}

function groupDetails(
  group: FateGroup,
  drawn: readonly Course[],
  courses: number,
  open: boolean,
  setting: GroupSetting,
): Html {
  const count = group.lives.length;
  const { isLost } = group;
  const name = nameCountedFate(
    {
      outcome: group.outcome,
      messages: count,
      confirmed: group.confirmed ? count : 0,
      nacked: group.isNacked ? count : 0,
    },
    isLost,
    setting.words,
  );
  return html`<details
    class="fate"
    style="--fate:var(--${group.outcome === 'lost' && !group.confirmed && !isLost ? 'unconfirmed' : OUTCOME_COLOURS[group.outcome]})"
    ${open && html` open`}
  >
    <summary>
      <span class="what"
        ><b><span aria-hidden="true">${MARKS[group.outcome]}</span> ${name}</b
        ><small>${describeConfirms(group)}</small></span
      >
      <span class="why">${markUpNames(group.cause.sentence)} <small>${renderQueue(group)}</small></span>
      <span class="rules"><code>${group.cause.hazard}</code> <code>${group.cause.rule}</code></span>
    </summary>
    ${drawn.map((course) => renderCourse(course, setting))}${
      courses > drawn.length &&
      html`<p class="cut">
        ${formatCounted(courses - drawn.length, 'more path')} in this group
        ${courses - drawn.length === 1 ? 'is' : 'are'} not shown.
      </p>`
    }
  </details>`;
}

/** The headline goes by the confirm of the original message, and not by that of a copy for a retry. */
function describeConfirms({ confirmed, lives }: FateGroup): string {
  const copies = lives.filter(({ isCopy }) => isCopy).length;
  if (copies === lives.length) return 'republished by a consumer';
  return `${confirmed ? 'confirmed' : 'no confirm'}${copies > 0 ? ', some republished by a consumer' : ''}`;
}

/** The queue of a group, or the first of many queues. Nothing for messages that reached no queue. */
function renderQueue({ queue, isOfMany }: FateGroup): Html | false {
  if (queue === '') return false;
  return html`in <code>${queue}</code>${isOfMany && html` and other queues`}`;
}

function renderCourse(course: Course, { links, faults }: GroupSetting): Html {
  const first = course.lives[0];
  if (first === undefined) return html``;
  const siblings = course.lives.slice(1);
  return html`<div class="course">
    <div>
      <h3>Trace of ${renderMessageLink(links, first.id)}</h3>
      ${renderLifeLine(first, faults)}
    </div>
    ${siblings.length > 0 && (links.scripted ? renderSiblingLinks(siblings, links) : renderSiblingsTable(course, siblings))}
  </div>`;
}

function renderLifeLine(life: MessageLife, faults: RunReport['faults']): Html {
  const listFaults = (afterUs: number, untilUs: number): readonly Html[] =>
    faults
      .filter(({ fromUs }) => afterUs < fromUs && fromUs <= untilUs)
      .slice(0, FAULTS_BETWEEN_MAX)
      .map(
        ({ fromUs, past }) =>
          html`<li>
            <time>${formatTime(fromUs)}</time><span class="place"><i>meanwhile</i></span
            ><span class="step">${markUpNames(past)}</span>
          </li>`,
      );
  const { stepsLeftOut = 0 } = life;
  const gap =
    stepsLeftOut > 0 &&
    html`<li class="cut"><time></time><span>${formatCounted(stepsLeftOut, 'step')} omitted</span></li>`;
  return html`<ol class="life">
    ${life.steps.map((step, index) => {
      const before = life.steps[index - 1];
      const wait = before === undefined ? 0 : step.timeUs - Math.max(0, before.timeUs);
      return html`${index === LIFE_STEPS_MAX / 2 && gap}
        ${before !== undefined && listFaults(before.timeUs, step.timeUs)}
        <li>
          <time
            >${formatTime(Math.max(0, step.timeUs))}${wait > 0 && html`<small>+${formatDuration(wait)}</small>`}</time
          ><span class="place"><b>${step.node}</b>${step.process !== step.node && ` ${step.process}`}</span
          ><span class="step"
            >${markUpNames(step.what)}${step.rule !== undefined && html` <code>${step.rule}</code>`}</span
          >
        </li>`;
    })}
  </ol>`;
}

/** With a script, each message has its own trace, so links replace the table of times. */
function renderSiblingLinks(siblings: readonly MessageLife[], links: PageLinks): Html {
  return html`<div class="siblings">
    <h3>${formatCounted(siblings.length, 'other example')} took the same path</h3>
    <p class="ids">
      ${siblings.slice(0, SIBLING_LINKS_MAX).map(({ id }) => html`${renderMessageLink(links, id)} `)}${siblings.length > SIBLING_LINKS_MAX && '…'}
    </p>
  </div>`;
}

function renderSiblingsTable(course: Course, siblings: readonly MessageLife[]): Html {
  const shown = siblings.slice(0, SIBLINGS_MAX);
  return html`<div class="siblings">
    <h3>${formatCounted(siblings.length, 'other example')} took the same path, at these times</h3>
    ${
      shown.length < siblings.length &&
      html`<p class="cut">Showing the first ${shown.length} of ${formatNumber(siblings.length)}.</p>`
    }
    <div class="scroll tall" tabindex="0">
      <table>
        <thead class="unseen">
          <tr>
            <th scope="col">message</th>
            ${course.steps.map(
              (step, index) =>
                html`<th scope="col" title="${step.node} ${step.process}: ${step.what}">
                  step ${index + 1}
                </th>`,
            )}
          </tr>
        </thead>
        <tbody>
          ${shown.map(
            (life) =>
              html`<tr>
                <td><code>${life.id}</code></td>
                ${life.steps.map((step) => html`<td>${formatTime(Math.max(0, step.timeUs))}</td>`)}
              </tr>`,
          )}
        </tbody>
      </table>
    </div>
  </div>`;
}
