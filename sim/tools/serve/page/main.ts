/** The script of a live cluster's page. It polls the server for the state, draws it, and sends the reader's faults. */
import { fill, getById, whenClicked } from '../../../../reports/script/dom.ts';
import { NodeButtons } from '../../../../reports/script/node-buttons.ts';
import { chooseTextColour } from '../../../../reports/page/palette.ts';
import { type Html, html } from '../../../../reports/page/markup.ts';
import { markUpNames } from '../../../../reports/page/mark-up-names.ts';
import { renderSketchTimelines } from '../../../../reports/sketch/counted-timeline.ts';
import { renderTableHead } from '../../../../reports/page/table.ts';
import { formatMoment, formatNumber } from '../../../text/phrases.ts';
import type { LiveState } from '../live/live-state.ts';
import { renderFaultMenu } from './fault-menu.ts';
import { buildLiveAnswer } from './live-answer.ts';
import { buildLivePicture } from './live-picture.ts';

const PERIOD_MS = 500;
/** The axis grows in steps of this length, so that the timelines do not creep. */
const AXIS_STEP_US = 30_000_000;

let latest: LiveState | null = null;
let selected: string | null = null;
const drawn = new Map<string, string>();

const picture = new NodeButtons(getById('map'), (node) => {
  selected = node;
  if (latest !== null) put('menu', renderFaultMenu(latest, selected));
});
whenClicked(getById('menu'), 'step', (step) => void send(step));
void refresh();

async function refresh(): Promise<void> {
  try {
    latest = (await (await fetch('state')).json()) as LiveState;
  } catch {
    document.body.classList.add('ended');
    return fill(getById('ended'), 'The cluster is no longer running. This is its last known state.');
  }
  draw(latest);
  setTimeout(() => void refresh(), PERIOD_MS);
}

async function send(step: string): Promise<void> {
  const response = await fetch('step', { method: 'POST', body: step });
  const { error = '' } = (await response.json()) as { readonly error?: string };
  fill(getById('refusal'), error);
}

/** Redraws a part only if it has changed, and keeps the keyboard focus within it. */
function put(id: string, content: Html): void {
  if (drawn.get(id) === content.text) return;
  drawn.set(id, content.text);
  const place = getById(id);
  const stops = (): readonly HTMLElement[] => [...place.querySelectorAll<HTMLElement>('button, [tabindex]')];
  const focused = stops().findIndex((stop) => stop === document.activeElement);
  fill(place, content);
  if (focused >= 0) (stops()[focused] ?? stops()[0])?.focus({ preventScroll: true });
}

function draw(state: LiveState): void {
  const { label, tone, headline, detail } = buildLiveAnswer(state);
  const { timeline, messages, story: keyEvents, clients } = state;
  fill(getById('clock'), `RabbitMQ ${state.version} · ${formatMoment(Math.floor(state.time_s))}`);
  put(
    'verdict',
    html`<p class="severity" style="background:var(--${chooseTextColour(tone)})">${label}</p>
      <h1>${markUpNames(headline)}</h1>
      <p class="further">${markUpNames(detail)}</p>`,
  );
  picture.show(buildLivePicture(state));
  put('menu', renderFaultMenu(state, selected));
  put(
    'timelines',
    renderSketchTimelines({
      ...timeline,
      endUs: (Math.floor(timeline.endUs / AXIS_STEP_US) + 1) * AXIS_STEP_US,
    }),
  );
  put(
    'counts',
    html`${Object.entries(messages).map(
      ([name, count]) =>
        html`<div class="tile ${name === 'lost' && count > 0 && 'has-loss'}">
          <dt>${name === 'lost' ? 'confirmed, lost' : name}</dt>
          <dd>${formatNumber(count)}</dd>
        </div>`,
    )}`,
  );
  put(
    'story',
    html`${keyEvents.map(
      ({ time_s: seconds, text, isLoss }) =>
        html`<li class="${isLoss && 'lost'}">
          <time>${formatMoment(seconds)}</time><span>${markUpNames(text)}</span>
        </li>`,
    )}`,
  );
  put('queues', renderQueueTable(state));
  put(
    'clients',
    renderTable(
      ['Client', 'Node', 'User', 'State'],
      clients.map((client) => [
        client.name,
        client.connected_to.join(' ') || '–',
        client.node === 'simulated' ? '(simulated)' : client.user,
        client.state,
      ]),
    ),
  );
}

function renderQueueTable({ queues, queues_in_all: total }: LiveState): Html {
  const rows = queues.flatMap(({ name, type, sides, ...whole }) =>
    (sides ?? [whole]).map(({ state, leader, copies, ready, unacknowledged }) => [
      name,
      [type, ...(sides === undefined ? [] : ['split-brain']), ...(state === 'running' ? [] : [state])].join(
        ', ',
      ),
      leader ?? 'none',
      copies.filter((node) => node !== leader).join(' '),
      ready,
      unacknowledged,
    ]),
  );
  const more = total > queues.length ? [[`${formatNumber(total - queues.length)} more`]] : [];
  return renderTable(
    ['Queue', 'Type', 'Leader', 'Other replicas', { numbers: 'Ready' }, { numbers: 'Unacked' }],
    [...rows, ...more],
  );
}

function renderTable(
  heads: readonly (string | { readonly numbers: string })[],
  rows: readonly (readonly (string | number)[])[],
): Html {
  const cell = (value: string | number): Html =>
    typeof value === 'number' ? html`<td class="n">${formatNumber(value)}</td>` : html`<td>${value}</td>`;
  return html`${renderTableHead(...heads)}
    <tbody>
      ${(rows.length === 0 ? [['none']] : rows).map(
        (row) =>
          html`<tr>
            ${row.map(cell)}
          </tr>`,
      )}
    </tbody>`;
}
