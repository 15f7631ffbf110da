/** A map of a fault's impact by start time and duration. Each cell is one run, and a click moves the fault there. */
import { element, fill, whenClicked } from '../../../../reports/script/dom.ts';
import { type Html, html } from '../../../../reports/page/markup.ts';
import type { RunReply } from '../engine/engine.ts';
import { type PlaySummary, findWorstOutcome } from '../../adapters/playground/summary.ts';
import { capitalise, formatCounted } from '../../../text/phrases.ts';
import { arrowsWithin, refill } from './arrows.ts';
import { chooseGrid, roundToGrid, formatScenarioTime } from '../text/steps.ts';

const COLUMNS = 14;
const ROWS = 8;

const MEASURE = 'Messages lost or dropped (or, if none, the longest wait of a client)';

/** The colours of the cells, as in the verdict, with their meanings. */
const RATINGS = [
  ['bad', 'confirmed messages lost, or a queue or the cluster down'],
  ['unsure', 'other impact'],
  ['good', 'none'],
] as const;

/** A moment and a length of the fault. The length is 0 if the fault has none. */
export interface ImpactCell {
  readonly atUs: number;
  readonly forUs: number;
}

/** Returns the outcome with the fault in this cell. Null if that cannot run, `dropped` if it is not wanted now. */
export type Try = (cell: ImpactCell) => Promise<PlaySummary | null | 'dropped'>;

interface TriedCell extends ImpactCell {
  readonly summary: PlaySummary;
}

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
    const tried = await this.tryCells(this.cells.filter((cell) => cell.atUs === atUs).toReversed(), attempt);
    if (tried === null) return null;
    const first = tried.findIndex(({ summary }) => summary.gone > 0);
    const starting = `Starting at ${formatScenarioTime(atUs)}`;
    if (first === -1 || tried.slice(first).some(({ summary }) => summary.gone === 0)) {
      this.words.textContent = `${starting}, ${countLossy(tried, 'duration')}`;
      return null;
    }
    let harmlessUs = tried[first - 1]?.forUs ?? 0;
    let tooLongUs = tried[first]!.forUs;
    while (tooLongUs - harmlessUs > this.gridUs) {
      const forUs = roundToGrid((harmlessUs + tooLongUs) / 2, this.gridUs);
      const summary = await attempt({ atUs, forUs });
      if (summary === 'dropped') return null;
      if (summary === null) break;
      if (summary.gone > 0) tooLongUs = forUs;
      else harmlessUs = forUs;
    }
    const late = formatScenarioTime(atUs + tooLongUs);
    this.words.textContent =
      harmlessUs === 0
        ? `${starting}, even the shortest tested duration loses or drops messages.`
        : `If the fault ends by ${formatScenarioTime(atUs + harmlessUs)}, no messages are lost or dropped. If it lasts until ${late} or later, some are.${describeOtherDamage(tried)}`;
    return atUs + tooLongUs;
  }

  /** Tries the remaining cells. Every fourth cell comes first, so that the map is readable early. */
  async fillIn(attempt: Try): Promise<void> {
    const isMoment = this.present.forUs === 0;
    const rest = this.cells.filter(({ atUs }) => isMoment || atUs !== this.present.atUs);
    const ordered = [0, 2, 1, 3].flatMap((turn) => rest.filter((_, index) => index % 4 === turn));
    const tried = await this.tryCells(ordered, attempt);
    if (!isMoment || tried === null) return;
    const [most] = tried.toSorted((a, b) => b.summary.gone - a.summary.gone);
    const worst = most?.summary.gone
      ? ` A start at ${formatScenarioTime(most.atUs)} loses or drops the most.`
      : '';
    this.words.textContent = `${capitalise(countLossy(tried, 'start time'))}${worst}`;
  }

  /** Fills these cells in, and returns those that can run. Null if they are no longer wanted. */
  private async tryCells(cells: readonly ImpactCell[], attempt: Try): Promise<readonly TriedCell[] | null> {
    const tried: TriedCell[] = [];
    for (const cell of cells) {
      const summary = await attempt(cell);
      if (summary === 'dropped') return null;
      this.put(cell, summary);
      if (summary !== null) tried.push({ ...cell, summary });
    }
    return tried;
  }

  /** `summary` is null if the fault cannot be there. */
  private put(cell: ImpactCell, summary: PlaySummary | null): void {
    const button = this.place.querySelector<HTMLElement>(`[data-cell="${toCellKey(cell)}"]`);
    if (button === null) return;
    button.className = summary === null ? '' : `is-${summary.gravity}`;
    button.textContent = summary === null ? '–' : formatCell(summary);
    button.title = `at ${formatScenarioTime(cell.atUs)} for ${formatScenarioTime(cell.forUs)}: ${summary?.words ?? 'not applicable'}`;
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

function formatCell({ gone, waitS }: PlaySummary): string {
  if (gone > 0) return String(gone);
  return waitS > 0 ? `${waitS}s` : '';
}

/** `noun` is what differs between the cells. */
function countLossy(tried: readonly TriedCell[], noun: string): string {
  const lossy = tried.filter(({ summary }) => summary.gone > 0).length;
  if (tried.length === 0) return `no ${noun} could be tested.`;
  if (tried.length === 1)
    return `the only tested ${noun} ${lossy === 0 ? 'does not lose or drop' : 'loses or drops'} messages.${describeOtherDamage(tried)}`;
  const count = `${lossy === 0 ? 'none' : lossy} of ${formatCounted(tried.length, `tested ${noun}`)}`;
  return `${count} ${lossy > 1 ? 'lose or drop' : 'loses or drops'} messages.${describeOtherDamage(tried)}`;
}

/** A cell that loses nothing can still be red, so a count of losses alone would be a false all-clear. */
function describeOtherDamage(tried: readonly TriedCell[]): string {
  const damaged = tried
    .map(({ summary }) => summary)
    .filter(({ gone, gravity }) => gone === 0 && gravity !== 'good');
  const worst = findWorstOutcome(damaged);
  return worst === undefined ? '' : ` The worst outcome without a loss: ${worst.words}.`;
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
