/** Draws the states of a node, or the leaders of a queue, and finds room for their names. */
import type { StatePeriod } from '../../../analysis/result/lanes.ts';
import { listStateLabels } from '../../words/lane-names.ts';
import { toPrintable } from '../../../text/printable.ts';
import { tint } from '../blocks.ts';
import type { TextSpan } from '../document.ts';
import type { ColumnScale } from './column-scale.ts';
import { BLANK, DISRUPTED, HEALTHY, writeOver } from './lane-cells.ts';
import { shortenName } from './shorten-name.ts';
import { measureWidth } from './width.ts';

/** The state between these says more about a node. */
const TRANSITIONS: ReadonlySet<string> = new Set(['stopping', 'pausing', 'booting']);
/** Fewer columns leave nothing of a name that a reader would recognise. */
const NAME_COLUMNS_MIN = 6;
/** The name of the last leader may reach beyond the plot, up to this length. */
const LAST_NAME_COLUMNS = 10;
/** A narrower plot gives up no further columns for a legend. */
const LEGEND_PLOT_COLUMNS_MIN = 30;

export function drawStates(periods: readonly StatePeriod[], scale: ColumnScale): readonly TextSpan[] {
  // A disruption stays visible however short it is. Of two in a column, the longer one shows.
  const layered = periods.toSorted(
    (a, b) => Number(b.is_healthy) - Number(a.is_healthy) || a.until - a.from - (b.until - b.from),
  );
  const owners = Array.from<StatePeriod | undefined>({ length: scale.columns });
  for (const period of layered) owners.fill(period, ...scale.cover(period));
  const cells = owners.map((owner) => {
    if (owner === undefined) return BLANK;
    return owner.is_healthy ? HEALTHY : DISRUPTED;
  });
  const leaders = [...new Set(periods.flatMap((each) => (each.is_healthy ? toPrintable(each.state) : [])))];
  const named = new Set<string>();
  for (const period of new Set(owners)) {
    if (period === undefined || period.state === '') continue;
    const from = owners.indexOf(period);
    const own = owners.lastIndexOf(period) + 1 - from;
    const room = period.is_healthy && period === owners.at(-1) ? Math.max(own, LAST_NAME_COLUMNS) : own;
    // Without a mark, a leader whose name has no room would pass for the one before.
    const marks = period.is_healthy && owners[from - 1]?.is_healthy ? ['…'] : [];
    const label = [...listLabels(period, room, leaders), ...marks]
      .map((form) => (from === 0 ? form.trimStart() : form))
      .find((form) => measureWidth(form) <= room);
    if (label === undefined) continue;
    writeOver(cells, from, { text: label, tone: period.is_healthy ? undefined : 'stalled' });
    if (!period.is_healthy) named.add(nameBriefly(period));
  }
  const disruptions = listDisruptions(layered).filter((period, nth) => nth === 0 || owners.includes(period));
  for (const period of disruptions)
    if (!named.has(nameBriefly(period)) && pointAtState(cells, scale.cover(period)[0], period))
      named.add(nameBriefly(period));
  const unnamed = [...new Set(disruptions.map(nameBriefly))].filter((name) => !named.has(name));
  if (unnamed.length === 0 || scale.columns < LEGEND_PLOT_COLUMNS_MIN) return cells;
  return [...cells, tint('stalled', ` (${named.size === 0 ? '░' : 'also'} ${unnamed.join(', ')})`)];
}

/** The longest first. */
function listLabels(period: StatePeriod, room: number, leaders: readonly string[]): readonly string[] {
  if (!period.is_healthy) return listStateLabels(period).flatMap((label) => [`░ ${label} `, label]);
  const name = toPrintable(period.state);
  return [` ${name} `, name, ...(room < NAME_COLUMNS_MIN ? [] : [shortenName(name, room, leaders)])];
}

function nameBriefly(period: StatePeriod): string {
  return listStateLabels(period).at(-1)!;
}

/** Those that deserve a name, the longest first. */
function listDisruptions(layered: readonly StatePeriod[]): readonly StatePeriod[] {
  const all = layered.filter((period) => !period.is_healthy).toReversed();
  const lasting = all.filter(({ state, by }) => by !== undefined || !TRANSITIONS.has(state));
  return lasting.length > 0 ? lasting : all.slice(0, 1);
}

/** Names a state that is too short for its name, beside its mark. False if the line has no room there. */
function pointAtState(cells: TextSpan[], column: number, period: StatePeriod): boolean {
  const after = cells.findIndex((cell, nth) => nth > column && cell !== DISRUPTED);
  const before = cells.findLastIndex((cell, nth) => nth < column && cell !== DISRUPTED);
  for (const label of listStateLabels(period)) {
    const width = label.length + 2;
    const isFree = (from: number): boolean =>
      from >= 0 && cells.slice(from, from + width + 1).filter((cell) => cell === HEALTHY).length > width;
    if (isFree(after)) writeOver(cells, after, tint('stalled', `←${label} `));
    else if (isFree(before - width)) writeOver(cells, before - width + 1, tint('stalled', ` ${label}→`));
    else continue;
    return true;
  }
  return false;
}
