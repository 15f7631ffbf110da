/** Finds a metric outside the scorecard that a change affects: memory, disk, split-brain, latency or expectations. */
import { compareSizes, getTimingNoise } from '../../analysis/result/compare-sizes.ts';
import { LONG_DELAY_US } from '../../analysis/result/ordering.ts';
import type { AnalysedResult } from '../../analysis/result/result.ts';
import { measureLatency } from '../../analysis/result/work-done.ts';
import { measureScorecard } from '../../analysis/scorecard/scorecard.ts';
import { formatCounted, formatNumber, formatSeconds, list } from '../../text/phrases.ts';
import { SECOND_US } from '../../time.ts';
import type { AnswerRow } from '../../analysis/result/answer.ts';
import { MANY_REDELIVERIES } from '../../fixes/candidates/prefetch-limits.ts';
import { measureConfirmWait } from '../../fixes/measures/run-metrics.ts';

type MetricRemark = Pick<AnswerRow, 'remark' | 'other_metric'>;

export interface OtherMetric {
  /** The metric's remark without and with the change; both are empty if no such metric was found. */
  readonly remarks: readonly [before: MetricRemark, after: MetricRemark];
  /** The same figure of any run; absent if there is none. */
  readonly read?: (run: AnalysedResult) => MetricRemark;
}

const LONG_DELAY_S = LONG_DELAY_US / SECOND_US;
/** Worst first. */
const SHORTAGES = ['OOM kill', 'full disk', 'alarm'];

/** `isTie` is true if no column differs, so that a smaller difference is worth a row too. */
export function findOtherMetric(before: AnalysedResult, after: AnalysedResult, isTie: boolean): OtherMetric {
  const [had, has] = [countShortages(before), countShortages(after)];
  if (has.some((count, nth) => count !== had[nth]))
    return {
      remarks: [remarkOnShortages(had), remarkOnShortages(has)],
      read: (run) => remarkOnShortages(countShortages(run)),
    };
  const state = (name: string, read: (run: AnalysedResult) => number, format: (value: number) => string) => ({
    remarks: [remarkOnMetric(name, read(before), format), remarkOnMetric(name, read(after), format)] as const,
    read: (run: AnalysedResult) => remarkOnMetric(name, read(run), format),
  });
  const breaksTie = (read: (run: AnalysedResult) => number): boolean =>
    isTie && compareSizes([read(before)], [read(after)], getTimingNoise('late')) < 0;
  const { lost, outage } = measureScorecard(before);
  if (before.at_stake !== undefined && lost === 0)
    return state('lost if the other side wins', (run) => measureScorecard(run).atStake ?? 0, formatNumber);
  const isAboutLatency =
    measureLatency(before) > Math.max(1.5 * measureLatency(after), 2 * outage.seconds + LONG_DELAY_S);
  if (
    !isAboutLatency &&
    isTie &&
    countRedeliveries(before) >= Math.max(MANY_REDELIVERIES, 2 * countRedeliveries(after))
  )
    return state('redeliveries', countRedeliveries, formatNumber);
  if (isAboutLatency || breaksTie(measureLatency)) return state('latency', measureLatency, formatSeconds);
  if (breaksTie(measureConfirmWait)) return state('wait for a confirm', measureConfirmWait, formatSeconds);
  if (isTie && after.failures.length < before.failures.length)
    return state('failed expectations', ({ failures }) => failures.length, formatNumber);
  return { remarks: [{ remark: '' }, { remark: '' }] };
}

function countRedeliveries({ messages }: AnalysedResult): number {
  return messages.redelivered;
}

function countShortages({ resources = {} }: AnalysedResult): readonly number[] {
  const nodes = Object.values(resources);
  return [
    nodes.reduce((sum, node) => sum + node.oom_kills, 0),
    nodes.filter((node) => node.disk_full === 'reached').length,
    nodes.reduce((sum, node) => sum + node.alarm_count, 0),
  ];
}

function remarkOnMetric(name: string, value: number, format: (value: number) => string): MetricRemark {
  const text = format(value);
  return { remark: `${name} ${text}`, other_metric: { name, value, text } };
}

function remarkOnShortages(counts: readonly number[]): MetricRemark {
  const parts = counts.map((count, nth) => (count === 0 ? '' : formatCounted(count, SHORTAGES[nth]!)));
  const text = list(parts) || 'no alarm';
  return { remark: text, other_metric: { name: 'other effects', value: null, text } };
}
