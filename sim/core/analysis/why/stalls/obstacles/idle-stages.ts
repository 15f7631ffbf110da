/** The stages of a chain that pass nothing on, although none of their clients has recorded a wait. */
import { handlerFailed } from '../../../../../model/world/records/applications.ts';
import type { Workload } from '../../../../scenario/model.ts';
import type { History } from '../../../facts/cluster/history.ts';
import { listClientNames } from '../../../facts/messages/availability.ts';
import { listHandovers } from '../../../facts/waits/handovers.ts';
import { createReason, explainRecord } from '../../clauses/create-reason.ts';
import { reasonTexts } from '../../clauses/reason-texts.ts';
import { createClientEnding, createEnding } from '../../clauses/wait-endings.ts';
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
      explain: () => explainRecord(history, record),
    }));
}

export function listHandoverGaps(
  history: History,
  queue: string,
  consumers: readonly Workload[],
): readonly WaitObstacle[] {
  return listHandovers(consumers).map((gap) => {
    const before = consumers.find(({ stopUs }) => stopUs === gap.fromUs)!;
    const after = consumers.find(({ startUs }) => startUs === gap.untilUs)!;
    const text = reasonTexts.handoverGap(queue, before.name, after.name);
    return {
      ...during([gap], () => createEnding('successor_started', [after.name])),
      explain: () => createReason(history, text, gap),
    };
  });
}
