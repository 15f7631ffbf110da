/** Explains late messages for which no client recorded a wait, for example by repeated work or uneven load. */
import type { Workload } from '../../../scenario/model.ts';
import { computeLongestWorkUs, isSubscriber } from '../../../scenario/workload-roles.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { Span } from '../../facts/cluster/spans.ts';
import type { BusyPeriods } from '../../facts/waits/busy-periods.ts';
import type { MeasuredSubscriber } from '../../facts/waits/settle-waits.ts';
import type { Explanation } from '../evidence/explanation.ts';
import { measureSpansUs, subtractSpans } from '../waits/obstacles/obstacle.ts';
import { createConclusion, listKeys } from './conclusions.ts';
import { conclude } from '../evidence/chain-finding.ts';

/**
 * Explains lateness by the time spent on `repeats`. Returns null if that work takes these consumers less than half of
 * the period.
 */
export function explainRepeatedWork(
  workloads: readonly Workload[],
  repeats: number,
  { fromUs, untilUs }: Span,
): Explanation | null {
  const consumers = workloads.filter(isSubscriber);
  const perUs = consumers.reduce(
    (sum, each) => sum + (each.count * ((each.concurrency ?? 1) || Infinity)) / computeLongestWorkUs(each),
    0,
  );
  if (consumers.length === 0 || repeats / perUs < (untilUs - fromUs) / 2) return null;
  const names = consumers.map(({ name }) => name);
  return createConclusion({
    kind: 'repeated_work',
    finding: conclude('repeatedWork', names),
    timeUs: fromUs,
    actor: names[0]!,
  });
}

/**
 * Explains lateness by uneven load: some competing consumers were busy for most of the period, while others were
 * connected and idle. Returns null otherwise.
 */
export function explainUnevenLoad(
  { waits }: History,
  { queue, clients, hasSingleActive }: MeasuredSubscriber,
  period: Span,
  busy: Pick<BusyPeriods, 'listIdleParts'>,
): Explanation | null {
  const isMost = (spans: readonly Span[]): boolean => measureSpansUs(spans) > measureSpansUs([period]) / 2;
  const present = clients.filter(({ workload: { startUs, stopUs } }) =>
    isMost([
      { fromUs: Math.max(startUs, period.fromUs), untilUs: Math.min(stopUs ?? Infinity, period.untilUs) },
    ]),
  );
  const working = present.filter((each) => !isMost(busy.listIdleParts([each], period)));
  const idle = present.filter((each) =>
    isMost(subtractSpans(busy.listIdleParts([each], period), waits.list('client', each.client))),
  );
  if (working.length === 0 || idle.length === 0) return null;
  const { workload } = working[0]!;
  const isUnlimited = isSubscriber(workload) && workload.prefetch === 0 && !workload.globalPrefetch;
  const lack = isUnlimited ? 'no_prefetch_limit' : null;
  const counts = { present: present.length, working: working.length, idle: idle.length };
  return createConclusion({
    kind: hasSingleActive ? 'single_active' : 'uneven_load',
    finding: conclude('unevenLoad', queue, counts, hasSingleActive ? 'single_active' : lack),
    timeUs: period.fromUs,
    actor: queue,
    written: hasSingleActive ? [] : listKeys([workload.name], ['prefetch', 'global_prefetch']),
  });
}
