/** A map of a fault's impact by start time and duration. Each cell is one run, and a click moves the fault there. */
import { element, fill, whenClicked } from '../../../../reports/script/dom.ts';
import { type Html, html } from '../../../../reports/page/markup.ts';
import type { RunReply } from '../engine/engine.ts';
import { type PlaySummary, findWorstOutcome } from '../../adapters/playground/summary.ts';
import { arrowsWithin, refill } from './arrows.ts';
import { chooseGrid, roundToGrid, formatScenarioTime } from '../text/steps.ts';

const COLUMNS = 14;
const ROWS = 8;

const MEASURE = 'Messages lost or dropped (or, if none, the longest wait of a client)';

/** The colours of the cells, as in the verdict, with their meanings. */
const RATINGS = [
  ['bad', 'confirmed messages lost, or an outage'],
  ['unsure', 'other impact'],
  ['good', 'none'],
] as const;

/** A moment and a length of the fault. The length is 0 if the fault has none. */
export interface ImpactCell {
  readonly atUs: number;
  readonly forUs: number;
}

/** Returns the outcome with the fault in this cell. Null if the experiment cannot be run, or is no longer wanted. */
export type Try = (cell: ImpactCell) => Promise<PlaySummary | null>;

export class ImpactMap {
  private readonly words = element('p', { class: 'impact-words', role: 'status' });
  private present: ImpactCell = { atUs: 0, forUs: 0 };
  private cells: readonly ImpactCell[] = [];
  private gridUs = 0;
  private columns = 1;

  constructor(
    private readonly place: HTMLElement,
    choose: (cell: ImpactCell) => void,
  ) {
    whenClicked(place, 'cell', (key) => choose(this.cells.find((cell) => toCellKey(cell) === key)!));
    arrowsWithin(place, () => this.columns);
  }

  /** Lays out the cells. One of them is the present fault. */
  show({ endUs }: RunReply, present: ImpactCell): void {
    const gridUs = chooseGrid(endUs);
    const longestUs = Math.max(present.forUs * 1.4, endUs * 0.4);
    const starts = spaceEvenly(COLUMNS, present.atUs, (nth) => (endUs * 0.75 * nth) / (COLUMNS - 1), gridUs);
    const lengths =
      present.forUs === 0
        ? [0]
        : spaceEvenly(ROWS, present.forUs, (nth) => (longestUs * (nth + 1)) / ROWS, gridUs);
    this.present = present;
    this.gridUs = gridUs;
    this.columns = starts.length;
    this.cells = lengths.toReversed().flatMap((forUs) => starts.map((atUs) => ({ atUs, forUs })));
    const rows = lengths.toReversed().map(
      (forUs) =>
        html`<tr>
          ${forUs > 0 ? html`<th scope="row">${formatScenarioTime(forUs)}</th>` : html`<td></td>`}
          ${starts.map((atUs) => this.button({ atUs, forUs }))}
        </tr>`,
    );
    const caption =
      present.forUs === 0
        ? `${MEASURE}, by start time`
        : `${MEASURE}, by duration (rows) and start time (columns)`;
    // Hidden from screen readers, which get a text when the result is known.
    fill(this.words, html`<span aria-hidden="true">…</span>`);
    // The caption stands beside the table, because the table scrolls on a phone.
    refill(
      this.place,
      this.words,
      html`<p class="cut" aria-hidden="true">
          ${caption}${RATINGS.map(
            ([rating, words]) =>
              html`<span class="mark-legend"><b class="is-${rating}">&nbsp;</b> ${words}</span>`,
          )}
        </p>
        <div class="scroll">
          <table class="impact-map" aria-label="${caption}">
            ${rows}
            <tr>
              <td></td>
              ${starts.map((atUs, index) => html`<td>${index % 3 === 0 && formatScenarioTime(atUs)}</td>`)}
            </tr>
          </table>
        </div>`,
    );
  }

  /**
   * Finds the moment from which ending the fault no longer helps. Tries all lengths from the present beginning, then
   * narrows the gap between the longest harmless length and the first harmful one. Null if there is no such moment.
   */
  async findTooLate(attempt: Try): Promise<number | null> {
    const { atUs, forUs: presentUs } = this.present;
    if (presentUs === 0) return null;
    const lengths = this.cells.filter((cell) => cell.atUs === atUs).toReversed();
    const outcomes: PlaySummary[] = [];
    for (const cell of lengths) {
      const summary = await attempt(cell);
      if (summary === null) return null;
      this.put(cell, summary);
      outcomes.push(summary);
    }
    const lossy = outcomes.map(({ gone }) => gone > 0);
    const first = lossy.lastIndexOf(false) + 1;
    const longest = formatScenarioTime(lengths.at(-1)!.forUs);
    if (first === lengths.length) {
      this.words.textContent = lossy.includes(true)
        ? `Starting at ${formatScenarioTime(atUs)}, some durations lose messages, but the longest do not.`
        : `Starting at ${formatScenarioTime(atUs)}, no tested duration up to ${longest} loses or drops messages. Worst outcome: ${findWorstOutcome(outcomes)?.words}.`;
      return null;
    }
    let harmlessUs = lengths[first - 1]?.forUs ?? 0;
    let tooLongUs = lengths[first]!.forUs;
    while (tooLongUs - harmlessUs > this.gridUs) {
      const forUs = roundToGrid((harmlessUs + tooLongUs) / 2, this.gridUs);
      const summary = await attempt({ atUs, forUs });
      if (summary === null) return null;
      if (summary.gone > 0) tooLongUs = forUs;
      else harmlessUs = forUs;
    }
    const late = formatScenarioTime(atUs + tooLongUs);
    this.words.textContent =
      harmlessUs === 0
        ? `Starting at ${formatScenarioTime(atUs)}, even the shortest tested duration loses or drops messages.`
        : `If the fault ends by ${formatScenarioTime(atUs + harmlessUs)}, no messages are lost or dropped. If it lasts until ${late} or later, some are.`;
    return atUs + tooLongUs;
  }

  /** Tries the remaining cells. Every fourth cell comes first, so that the map is readable early. */
  async fillIn(attempt: Try): Promise<void> {
    const isMoment = this.present.forUs === 0;
    const rest = this.cells.filter(({ atUs }) => isMoment || atUs !== this.present.atUs);
    const lossy: (readonly [lost: number, atUs: number])[] = [];
    let tried = 0;
    for (const turn of [0, 2, 1, 3])
      for (const cell of rest.filter((_, index) => index % 4 === turn)) {
        const summary = await attempt(cell);
        if (summary === null) continue;
        tried += 1;
        this.put(cell, summary);
        if (summary.gone > 0) lossy.push([summary.gone, cell.atUs]);
      }
    if (!isMoment || tried === 0) return;
    const [worst] = lossy.toSorted(([a], [b]) => b - a);
    this.words.textContent =
      worst === undefined
        ? `None of ${tried} tested start times loses or drops messages.`
        : `Messages are lost or dropped at ${lossy.length} of ${tried} start times. The worst is ${formatScenarioTime(worst[1])}.`;
  }

  private put(cell: ImpactCell, summary: PlaySummary): void {
    const button = this.place.querySelector<HTMLElement>(`[data-cell="${toCellKey(cell)}"]`);
    if (button === null) return;
    button.className = `is-${summary.gravity}`;
    const waits = summary.waitS > 0 ? `${summary.waitS}s` : '';
    button.textContent = summary.gone > 0 ? String(summary.gone) : waits;
    button.title = `at ${formatScenarioTime(cell.atUs)} for ${formatScenarioTime(cell.forUs)}: ${summary.words}`;
    button.setAttribute('aria-label', button.title);
  }

  private button(cell: ImpactCell): Html {
    const isPresent = cell.atUs === this.present.atUs && cell.forUs === this.present.forUs;
    return html`<td>
      <button
        type="button"
        data-cell="${toCellKey(cell)}"
        aria-label="at ${formatScenarioTime(cell.atUs)} for ${formatScenarioTime(cell.forUs)}"
        aria-pressed="${String(isPresent)}"
      ></button>
    </td>`;
  }
}

function toCellKey({ atUs, forUs }: ImpactCell): string {
  return `${atUs}-${forUs}`;
}

/** Evenly spaced values. The value nearest to `present` is replaced by `present`. */
function spaceEvenly(
  count: number,
  present: number,
  getValue: (nth: number) => number,
  gridUs: number,
): readonly number[] {
  const even = Array.from({ length: count }, (_, nth) => roundToGrid(getValue(nth), gridUs));
  const distance = (us: number): number => Math.abs(us - present);
  const nearest = even.reduce((best, us) => (distance(us) < distance(best) ? us : best));
  return [...new Set(even.map((us) => (us === nearest ? present : us)))];
}
