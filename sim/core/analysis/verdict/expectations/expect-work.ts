/** Checks `expect.work` and `expect.guarantee` against the jobs of a run. */
import type { ExpectBlock } from '../../../scenario/model.ts';
import { guarantees } from '../../../scenario/results.ts';
import type { Work } from '../../result/work.ts';
import type { CountColumn, Scorecard } from '../scorecard/scorecard.ts';
import { checkMetrics } from './expect-metrics.ts';
import { type JudgedCheck, prefixPaths, stateDemand, stateSighting } from './judged-check.ts';

/** A broken guarantee is reported in the words of the scorecard. */
const COLUMNS: Readonly<Record<string, readonly CountColumn[]>> = {
  gone: ['lost', 'dropped'],
  unfinished: ['stuck'],
  processed_repeatedly: ['duplicates'],
};

export function checkWork(
  { work: expected = [], guarantee }: ExpectBlock,
  work: Work,
  scorecard: Scorecard,
): JudgedCheck[] {
  const { by_consumer: byConsumer, groups: _groups, series: _series, end_to_end: _stages, ...overall } = work;
  const checked = expected.flatMap(({ consumer, figures: expectations }) =>
    consumer === null
      ? prefixPaths(['work'], checkMetrics(expectations, overall, { of: 'work', name: 'work' }))
      : // A workload without jobs has no metrics, so that a bound on the wrong one fails instead of passing unseen.
        prefixPaths(
          ['work', 'by_consumer', consumer],
          checkMetrics(expectations, byConsumer[consumer] ?? {}, { of: 'work', name: consumer }),
        ),
  );
  if (guarantee === undefined) return checked;
  // An alarm holds messages without refusing them, so their publisher may take them for sent.
  const blocked = work.groups.reduce((sum, { reason, jobs }) => sum + (reason === 'blocked' ? jobs : 0), 0);
  const broken = [
    ...guarantees[guarantee.name].map((metric) => [metric, work[metric]] as const),
    ['blocked', blocked] as const,
  ].filter(([, jobs]) => jobs > 0);
  const figures = broken.flatMap(([metric, jobs]): readonly (readonly [string, number])[] => {
    const columns = (COLUMNS[metric] ?? []).filter((column) => scorecard[column] > 0);
    return columns.length === 0 ? [[metric, jobs]] : columns.map((each) => [each, scorecard[each]]);
  });
  return [
    ...checked,
    {
      line: guarantee.line,
      path: ['guarantee'],
      expected: stateDemand('guarantee', guarantee.name),
      observed: broken.length === 0 ? guarantee.name : stateSighting('broken', figures),
      held: broken.length === 0,
      ...(broken.length > 0 && { brokenMetrics: broken.map(([metric]) => metric) }),
      harm: [
        { outcomes: ['lost', 'stuck', 'dropped'], confirmed: null, hazard: null, queue: null, wanted: false },
      ],
    },
  ];
}
