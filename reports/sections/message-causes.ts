/** Lists affected messages by outcome and cause, on the Messages tab and on the card of a count. */
import type { TimelineCell } from '../../sim/output/report-data/format/run-report.ts';
import {
  type CausedCells,
  groupByCause,
  spanCells,
} from '../../sim/output/report-data/format/fate-events.ts';
import type { ChartData, ChartedEvent } from '../views/chart-data.ts';
import { type ChartFilter, countRows, filterTimelines, isFiltering } from '../outcomes/select.ts';
import { type Html, html } from '../page/markup.ts';
import { type MessageSelection, nameFilter, nameKind, renderOpener } from '../outcomes/words.ts';
import { capitalise, formatNounWithNames, formatNumber } from '../../sim/text/phrases.ts';
import { chooseTextColour } from '../page/palette.ts';
import { chooseTimelineTone } from '../../sim/output/document/tone.ts';
import { formatPeriod } from '../views/bursts.ts';
import { markUpNames } from '../page/mark-up-names.ts';
import { selectGroups } from '../outcomes/ranges.ts';
import { groupBy } from '../../sim/kernel/get-or-insert.ts';

const CAUSES_MAX = 40;

interface CauseListSetting extends Pick<ChartData, 'timelines' | 'vocabulary'> {
  /** What the cells were selected by. */
  readonly selection: Omit<MessageSelection, 'kind'>;
  readonly opensMessages: boolean;
  readonly renderRule: (id: string) => Html;
}

export function renderCauses(cells: readonly TimelineCell[], setting: CauseListSetting): Html {
  const all = groupByCause({ cells, causes: setting.timelines.causes });
  const { timelines, selection } = setting;
  const hasOthers = [...groupBy(all, ({ kind }) => kind)].some(([kind, own]) => {
    if (kind === 'redelivered' || selection.fromUs !== undefined) return false;
    const shown = new Set(own.flatMap(({ causes }) => causes));
    return [...selectGroups(timelines, { ...selection, kind })].some(
      (nth) => !shown.has(timelines.groups[nth]!.cause),
    );
  });
  return html`${all.slice(0, CAUSES_MAX).map((each) => renderCause(each, setting))}
  ${hasOthers && html`<p class="cut">Some of these messages also failed other subscribers, for other causes. Filter by a subscriber to see its own.</p>`}
  ${all.length > CAUSES_MAX && html`<p class="cut">The first ${CAUSES_MAX} of ${all.length} causes are shown.</p>`}`;
}

function renderCause({ kind, cause, causes, cells, count }: CausedCells, setting: CauseListSetting): Html {
  const { timelines, opensMessages, renderRule } = setting;
  const selection = { ...setting.selection, kind, causes };
  const { fromUs, toUs } = spanCells(cells);
  // The cells name only the first of the subscribers that share a message.
  const selected = selectGroups(timelines, selection);
  const further = (timelines.further?.cells ?? []).filter(
    ({ group, atUs }) => selected.has(group!) && atUs >= fromUs && atUs <= toUs,
  );
  const groups = [
    ...new Set([...cells, ...further].flatMap(({ group = -1 }) => timelines.groups[group] ?? [])),
  ];
  const name = (noun: string, names: readonly string[]): readonly string[] => {
    const distinct = [...new Set(names)].filter((each) => each !== '');
    return distinct.length === 0 ? [] : [formatNounWithNames(noun, distinct)];
  };
  const where = [
    formatPeriod({ fromUs, toUs }),
    ...name(
      'publisher',
      groups.map(({ publisher }) => publisher),
    ),
    ...name(
      'queue',
      [...cells, ...further].map(({ queue }) => queue),
    ),
    ...name(
      'consumer',
      groups.flatMap(({ consumers }) => consumers),
    ),
  ];
  return html`<div class="cause" style="--fate:var(--${chooseTextColour(chooseTimelineTone(kind))})">
    <b
      >${renderOpener(`${formatNumber(count)} ${kind === 'duplicated' && count === 1 ? 'duplicate' : nameKind(kind, setting)}`, opensMessages && selection)}</b
    >
    <span
      >${markUpNames(`${cause.sentence || 'No record shows the cause'}.`)}
      <small
        >${markUpNames(capitalise(where.join('; ')))}
        ${[cause.hazard, cause.rule].map((id) => id !== '' && html`${renderRule(id)} `)}</small
      ></span
    >
  </div>`;
}

/** The body of "Affected messages". */
export function renderAffected(
  data: ChartData,
  filter: ChartFilter,
  renderRule: (id: string) => Html,
  opensMessages: boolean,
  inherited: readonly Html[] = [],
): Html {
  const { cells, groups } = filterTimelines(data.timelines, filter);
  const unroutable = countRows(groups, 'unroutable', filter);
  if (cells.length + unroutable + inherited.length === 0)
    return html`<p>
      No message ${isFiltering(filter) && markUpNames(`of ${nameFilter(filter)} `)}was lost, dropped, stuck,
      refused, processed twice or redelivered.
    </p>`;
  return html`${inherited}${renderCauses(cells, { ...data, selection: { filter }, opensMessages, renderRule })}
  ${unroutable > 0 && html`<div class="cause" style="--fate:var(--lost)"><b>${renderOpener(`${formatNumber(unroutable)} unroutable`, opensMessages && { kind: 'unroutable' })}</b><span>They matched no binding.</span></div>`}`;
}

/** A key event that counts messages, with their cause. */
export function renderCountingEvent(
  { sentence, because, counts }: ChartedEvent,
  renderRule: (id: string) => Html,
  opensMessages: boolean,
): Html {
  const { sentence: cause, hazard, rule } = because!;
  return html`${renderOpener(markUpNames(sentence), opensMessages && counts)}<small class="because"
      >${markUpNames(cause)}
      <span>${[hazard, rule].map((id) => id !== '' && html`${renderRule(id)} `)}</span></small
    >`;
}
