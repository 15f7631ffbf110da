/**
 * Finds what kept a queue or a cluster down during a problem. The problem's own records only show how the outage began.
 */
import { faultBegan, outageBegan } from '../../../world/records/cluster.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { ScenarioQueueSettings } from '../../../scenario/queries/queue-settings.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { LoggedRecord } from '../../facts/cluster/record-log.ts';
import { measureOverlapUs, type Span } from '../../facts/cluster/spans.ts';
import { SHORT_WAIT_US } from '../../facts/messages/accounts.ts';
import { type Explanation, listRecords, getCauses } from '../evidence/explanation.ts';
import { findRecords, listAncestors } from '../evidence/trace.ts';
import { listPodDeadlocks } from '../messages/causes-of-pods.ts';
import { createConclusion } from './conclusions.ts';
import { explainRecord } from '../waits/resolve-reason.ts';
import { conclude } from '../evidence/chain-finding.ts';

/** Lists what kept a queue or the cluster down. `ends` explain a problem, and `period` is when it lasted. */
export function listOutageConditions(
  history: History,
  scenario: Scenario,
  ends: readonly Explanation[],
  queue: string,
  period: Span,
): readonly Explanation[] {
  const ancestors = listAncestors(ends.flatMap(listRecords));
  const deadlocks = listPodDeadlocks(history)
    .filter(
      ({ span, cause }) =>
        measureOverlapUs(span, period) >= 0 &&
        !wasLostBefore(ends[0]!, span.fromUs) &&
        ends.every(({ kind }) => kind !== cause.kind),
    )
    .map(({ cause }) => cause);
  return [deadlocks, listRefusedPromotions(history, scenario, queue, ancestors, period)].flatMap(
    (conditions) =>
      conditions
        .filter((condition) => sharesFault(condition, ancestors))
        .slice(0, 1)
        .map((condition) => ({ ...condition, role: 'condition' as const })),
  );
}

/** True for messages that were lost to an outage which began before this time, even if that was only noticed later. */
function wasLostBefore(end: Explanation, timeUs: number): boolean {
  const outages = listAncestors(getCauses(end)).filter(({ type }) => type === outageBegan);
  return (
    'outcome' in end &&
    end.outcome === 'lost' &&
    outages.length > 0 &&
    outages.every((each) => each.timeUs < timeUs)
  );
}

function sharesFault(condition: Explanation, known: readonly LoggedRecord[]): boolean {
  return listAncestors(listRecords(condition)).some(
    (each) => each.type === faultBegan && known.includes(each),
  );
}

/** The outages of a mirrored queue that had mirrors, but no synchronised one (MIR-20, MIR-21). */
function listRefusedPromotions(
  history: History,
  scenario: Scenario,
  queue: string,
  known: readonly LoggedRecord[],
  period: Span,
): readonly Explanation[] {
  const { mirrored, outages, replicas } = history.queue(queue);
  const during = outages.filter((outage) => mirrored && measureOverlapUs(outage, period) >= 0);
  return during.flatMap(({ gone, fromUs, untilUs }): Explanation | [] => {
    const [record] = findRecords(history, gone.number);
    if (record === undefined) return [];
    if (record.settings.some(({ key }) => key === 'ha-promote-on-shutdown'))
      return known.includes(record) ? [] : explainRecord(history, record);
    const mirrors = replicas.mirrors.at(fromUs - 1);
    const key = 'ha-promote-on-failure';
    const isRefused =
      untilUs - fromUs > SHORT_WAIT_US &&
      mirrors.length > 0 &&
      mirrors.every(({ synchronised }) => !synchronised) &&
      new ScenarioQueueSettings(scenario).of(queue, key).some(({ value }) => value === 'when-synced');
    if (!isRefused) return [];
    return createConclusion({
      kind: 'no_promotion',
      finding: conclude('noPromotion', queue),
      timeUs: fromUs,
      actor: queue,
      rule: 'MIR-20',
      causes: record.causes,
      written: [{ scope: 'queue', subject: queue, key, value: '' }],
    });
  });
}
