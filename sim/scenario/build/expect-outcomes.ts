/** Builds the limits on the outcomes of queues and workloads, and on totals. */
import type { Checker } from '../checks/checker.ts';
import type { OutcomeLimit } from '../expect-model.ts';
import { formerKeys } from '../former-keys.ts';
import { scopedOutcomes, totalLabels, workMetrics } from '../results.ts';
import type { WrittenBlock, WrittenBound } from '../schema/expect.ts';
import type { Workload } from '../workload-model.ts';
import { buildBounds, formatBounds } from './bounds.ts';
import { buildCount } from './expect-columns.ts';
import { checkWholeWorkload } from './expect-services.ts';

const TOTALS = Object.keys(totalLabels);

/** The service graph checks a workload's `duplicates`, because it includes those from upstream. */
const OF_WORKLOADS = [...scopedOutcomes.filter((outcome) => outcome !== 'duplicates'), ...TOTALS];
/** With `any`, nothing is left for the service graph to check, but the damage is still named. */
const OPEN_OF_WORKLOADS = ['duplicates', 'unprocessed'];

type WrittenBounds = Readonly<Record<string, WrittenBound | undefined>>;

/** The caller reports unknown names of queues and workloads. */
export function buildOutcomeLimits(
  block: Checker,
  written: WrittenBlock,
  workloads: readonly Workload[],
): readonly OutcomeLimit[] {
  const build = (
    path: readonly string[],
    subject: OutcomeLimit['subject'],
    given: WrittenBounds,
    keys: readonly string[],
    sums?: OutcomeLimit['sums'],
  ): readonly OutcomeLimit[] =>
    keys.flatMap((figure) => {
      const bound = given[figure];
      if (bound === undefined) return [];
      const at = block.in(...path, figure);
      if (subject?.of === 'workload' && sums === undefined && !OPEN_OF_WORKLOADS.includes(figure))
        checkWholeWorkload(at.key, subject.name, figure, workloads);
      const others = sums ? keys : TOTALS.includes(figure) && TOTALS;
      const bounds = bound === 'any' && !others ? [] : buildLimit(at, bound, others);
      const text = `${figure} ${formatBounds(bounds)}`;
      return { subject, path: [...path, figure], figure, bounds, text, line: at.line, ...(sums && { sums }) };
    });
  const { total, processed, queues, work: { by_consumer: byConsumer = {}, ...work } = {} } = written;
  return [
    ...build([], null, { total, processed }, TOTALS),
    ...Object.entries(queues).flatMap(([name, own]) =>
      build(['queues', name], { of: 'queue', name }, own, scopedOutcomes),
    ),
    ...Object.entries(written.workloads).flatMap(([name, own]: [string, WrittenBounds]) =>
      build(['workloads', name], { of: 'workload', name }, own, [
        ...OF_WORKLOADS,
        ...OPEN_OF_WORKLOADS.filter((key) => own[key] === 'any'),
      ]),
    ),
    ...build(['work'], null, work, workMetrics, formerKeys.work),
    ...Object.entries(byConsumer).flatMap(([name, own]) => {
      const path = ['work', 'by_consumer', name];
      block.in(...path).key.known(name, 'workload');
      return build(path, { of: 'workload', name }, own, workMetrics, formerKeys.work);
    }),
  ];
}

/** `others` are the figures that the bound may name. */
function buildLimit(at: Checker, bound: WrittenBound, others: readonly string[] | false) {
  return others ? buildBounds(at, bound, others) : buildCount(at, bound);
}
