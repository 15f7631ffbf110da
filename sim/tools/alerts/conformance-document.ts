/** The same alert rules on a real cluster and on a simulated one, and the metrics that differ. */
import { type Blocks, group, keepFirst, numberTable, paragraph } from '../../output/document/blocks.ts';
import { formatMoment } from '../../text/phrases.ts';
import type { compareAlerts, findDifferingMetrics, Spell } from './same-alerts.ts';

const METRICS_MAX = 20;

type NamedAlert = ReturnType<typeof compareAlerts>[number] & {
  readonly name: string;
  readonly isChecked: boolean;
};

export function describeAlertsOfBoth(
  alerts: readonly NamedAlert[],
  metrics: ReturnType<typeof findDifferingMetrics>,
  caveats: readonly string[],
): Blocks {
  const rows = alerts.map(({ name, isChecked, real, simulated, agrees }) =>
    isChecked
      ? [name, formatSpells(real), formatSpells(simulated), agrees ? 'agrees' : 'DIFFERS']
      : [name, '', '', 'NOT CHECKED'],
  );
  const differences = metrics.map(({ series, atS, real, simulated, scrapes, of }) =>
    paragraph(
      `${series}: ${scrapes} of ${of} scrapes, first at ${formatMoment(atS)}: ${real ?? 'none'}, simulated ${formatRange(simulated)}`,
    ),
  );
  return [
    group(
      caveats.map(paragraph),
      paragraph('Alerts, from first firing to last resolving:'),
      numberTable(['', 'real', 'simulated', 'verdict'], rows),
    ),
    paragraph(
      metrics.length === 0
        ? 'All metrics that these rules use agree.'
        : 'Metrics that these rules use and that differ in more than two scrapes:',
    ),
    keepFirst(differences, METRICS_MAX),
  ];
}

/** The times of one alert in several runs, such as `2:15..2:30 to 4:30 (3 of 5)`. */
function formatSpells(spells: readonly (Spell | null)[]): string {
  const fired = spells.filter((spell) => spell !== null);
  if (fired.length === 0) return 'never';
  const range = (times: readonly number[]): string => {
    const [least, most] = [Math.min(...times), Math.max(...times)].map((time) =>
      time === Infinity ? 'the end' : formatMoment(time),
    );
    return least === most ? least! : `${least}..${most}`;
  };
  const share = fired.length === spells.length ? '' : ` (${fired.length} of ${spells.length})`;
  return `${range(fired.map(({ fromS }) => fromS))} to ${range(fired.map(({ untilS }) => untilS ?? Infinity))}${share}`;
}

function formatRange(values: readonly (number | null)[]): string {
  const known = values.filter((value) => value !== null);
  if (known.length === 0) return 'none';
  const least = Math.min(...known);
  const most = Math.max(...known);
  return `${least === most ? least : `${least}..${most}`}${known.length < values.length ? ' or none' : ''}`;
}
