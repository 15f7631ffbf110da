/** The key figures that count messages. The program draws them for the whole run, and the page under a filter. */
import { COLUMN_TONES, chooseTimelineTone } from '../../sim/output/document/tone.ts';
import type { ChartData } from '../views/chart-data.ts';
import {
  type ChartFilter,
  type CountedKind,
  NO_FILTER,
  countRows,
  isFiltering,
  isOfKind,
  listKinds,
  passesFilter,
} from '../outcomes/select.ts';
import type { KeyFigure } from '../page/key-metrics.ts';
import type { TimelineKind } from '../../sim/output/report-data/format/run-report.ts';
import { capitalise, formatMoment, formatNumber } from '../../sim/text/phrases.ts';
import { findLongestWait, formatLongestWait } from '../views/filter.ts';
import { nameKind } from '../outcomes/words.ts';
import { SHARED_WAIT_LANE } from '../../sim/output/words/lane-names.ts';
import type { ServiceGraph } from '../../sim/analysis/result/services.ts';
import { listServiceFigures, selectServices } from '../services/selected-services.ts';

type CountedRun = Pick<ChartData, 'timelines' | 'vocabulary'>;

export function countFigure(
  run: CountedRun,
  kind: TimelineKind | 'unroutable',
  filter = NO_FILTER,
): KeyFigure {
  const count = countRows(run.timelines.groups, kind, filter);
  const notes: Partial<Record<CountedKind, string>> = {
    duplicated: 'processed twice or more',
    redelivered: count === 1 ? 'flagged delivery' : 'flagged deliveries',
    unroutable: 'reached no queue',
  };
  return {
    name: kind.replaceAll(' ', '-'),
    kind,
    label: capitalise(nameKind(kind, run)),
    tone: kind === 'unroutable' ? COLUMN_TONES.unroutable : chooseTimelineTone(kind),
    value: formatNumber(count),
    isZero: count === 0,
    note:
      kind === 'lost'
        ? describeLoss(run, count, filter)
        : (notes[kind] ?? (count === 1 ? 'message' : 'messages')),
  };
}

/** Whether the lost messages were confirmed. No loss is no all-clear, so it names the other outcomes. */
function describeLoss(run: CountedRun, lost: number, filter: ChartFilter): string {
  const groups = run.timelines.groups.filter((group) => passesFilter(group, filter));
  if (lost === 0) {
    const others = listKinds(groups.filter((group) => isOfKind(group, 'unprocessed')))
      .filter((kind) => kind !== 'redelivered')
      .map((kind) => `${formatNumber(countRows(groups, kind, filter))} ${nameKind(kind, run)}`);
    return others.length > 0 ? `but ${others.join(', ')}` : 'messages';
  }
  const confirmed = countRows(
    groups.filter((group) => group.confirmed),
    'lost',
    filter,
  );
  if (confirmed === lost) return lost === 1 ? 'confirmed message' : 'confirmed messages';
  return confirmed === 0
    ? 'never confirmed'
    : `${formatNumber(confirmed)} confirmed, ${formatNumber(lost - confirmed)} not`;
}

/** Figures of the whole cluster make way for the longest wait of the selected clients. */
export function filterFigures(
  figures: readonly KeyFigure[],
  data: ChartData,
  filter: ChartFilter,
  graph: ServiceGraph | undefined,
): readonly KeyFigure[] {
  if (!isFiltering(filter)) return figures;
  const wait = findLongestWait(data, filter);
  const nodes = selectServices(graph, filter);
  return [
    ...(nodes.length > 0
      ? listServiceFigures(graph!, nodes)
      : figures.flatMap(({ kind }) => (kind ? countFigure(data, kind, filter) : []))),
    {
      name: 'outage',
      label: wait?.queue === undefined ? 'Longest wait' : capitalise(SHARED_WAIT_LANE),
      tone: 'stalled',
      value: formatLongestWait(wait),
      isZero: !wait,
      note: wait
        ? `from ${formatMoment(wait.from)} to ${wait.end === 'never' ? 'the end' : formatMoment(wait.until)}`
        : '',
    },
  ];
}
