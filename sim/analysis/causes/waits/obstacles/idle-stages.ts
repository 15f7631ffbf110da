/**
 * Finds the services that pass no messages on although they recorded no wait, because a fault makes their handlers
 * fail.
 */
import { handlerFailed } from '../../../../world/records/applications.ts';
import type { Workload } from '../../../../scenario/model.ts';
import { isSubscriber } from '../../../../scenario/workload-roles.ts';
import type { Span } from '../../../facts/cluster/spans.ts';
import type { History } from '../../../facts/cluster/history.ts';
import { listClientNames } from '../../../facts/messages/availability.ts';
import { listHandovers } from '../../../facts/waits/handovers.ts';
import { createClientEnding, createEnding } from '../../evidence/wait-ending.ts';
import type { FailingHandlers } from '../../evidence/explanation-source.ts';
import { citeRecord, createReason } from '../../evidence/wait-reason.ts';
import { state } from '../../evidence/reasons/reason-table.ts';
import { during, type WaitObstacle } from './obstacle.ts';

/** The periods in which a fault made the handlers of these services fail. */
export function listFailingServices(
  history: History,
  services: readonly Workload[],
): readonly WaitObstacle[] {
  const { records } = history;
  const failures = records.listSeries(handlerFailed).filter(({ causes }) => causes.length > 0);
  if (failures.length === 0) return [];
  const clients = new Set(services.flatMap((each) => [each.name, ...listClientNames(each)]));
  return failures
    .filter((record) => clients.has(records.read(record, handlerFailed).workload))
    .map((record) => ({
      ...during([{ fromUs: record.timeUs, untilUs: record.untilUs }], () =>
        createClientEnding('dependency_back', records.read(record, handlerFailed).workload),
      ),
      explain: () => citeRecord(history, record),
    }));
}

/** Like `listFailingServices`, but as the reason of the service whose own wait is being explained. */
export function listOwnFailures(history: History, workload: Workload): readonly WaitObstacle[] {
  return listFailingServices(history, [workload]).map((obstacle) => ({
    ...obstacle,
    explain: (period) => {
      const failure = obstacle.explain!(period);
      const first = findFailingHandlers(history, [workload], period);
      if (first === null) return failure;
      const { timeUs, causes } = first.record;
      const source = { type: 'failing_handlers', first, obstacle: failure.record! } as const;
      return { source, kind: 'failing_handlers', timeUs, record: null, causes };
    },
  }));
}

/**
 * Finds a fault that made the handlers of one of these workloads fail during the period, for `leastUs` or longer. Null
 * if there is none.
 */
export function findFailingHandlers(
  { records }: History,
  workloads: readonly Workload[],
  { fromUs, untilUs }: Span,
  leastUs = 0,
): FailingHandlers | null {
  for (const record of records.listSeries(handlerFailed)) {
    if (record.causes.length === 0 || record.timeUs > untilUs || record.untilUs < fromUs) continue;
    if (record.untilUs - record.timeUs < leastUs) continue;
    const client = records.read(record, handlerFailed).workload;
    const workload = workloads
      .filter(isSubscriber)
      .find((each) => [each.name, ...listClientNames(each)].includes(client));
    if (workload !== undefined) return { workload: workload.name, retries: Boolean(workload.retry), record };
  }
  return null;
}

export function listHandoverGaps(
  history: History,
  queue: string,
  consumers: readonly Workload[],
): readonly WaitObstacle[] {
  return listHandovers(consumers).map((gap) => {
    const before = consumers.find(({ stopUs }) => stopUs === gap.fromUs)!;
    const after = consumers.find(({ startUs }) => startUs === gap.untilUs)!;
    const statement = state('handoverGap', { queue, stopped: before.name, started: after.name });
    return {
      ...during([gap], () => createEnding('successor_started', [after.name])),
      explain: () => createReason(history, statement, gap),
    };
  });
}
