/** Explains why messages found no route to their queue, and were dropped or returned. */
import { SECOND_US } from '../../../time.ts';
import { unroutable } from '../../../world/records/messages.ts';
import type { History } from '../../facts/cluster/history.ts';
import { SHORT_WAIT_US } from '../../facts/messages/accounts.ts';
import type { JobGroup } from '../../result/work.ts';
import { findRecords } from '../evidence/trace.ts';
import { createOrigin, listKeys } from './conclusions.ts';
import type { Explanation } from '../evidence/explanation.ts';
import { conclude } from '../evidence/chain-finding.ts';
import { findMissingRoute } from '../evidence/missing-route.ts';

export function explainMissingRoute(history: History, group: JobGroup, lastSentUs = -1): Explanation {
  const isOfSubscriber = group.reason === 'unroutable' && group.queue !== '';
  return isOfSubscriber
    ? explainMissedSubscriber(history, group, lastSentUs)
    : explainUnroutable(history, group);
}

/** Explains messages that reached no queue at all. Their records name the queue that they used to reach. */
function explainUnroutable(history: History, group: JobGroup): Explanation {
  const { publishers, queue: own } = group;

  const [record] = history.records
    .listSeries(unroutable)
    .filter((each) => own === '' || [own, ''].includes(history.records.read(each, unroutable).queue))
    .toSorted((a, b) => b.count - a.count);
  const loss = record?.causes[0];
  if (record === undefined || loss === undefined)
    return createOrigin(group, conclude('unroutable', publishers, null), {
      written: listKeys(publishers, ['routing_key', 'exchange']),
    });
  const { exchange, queue } = history.records.read(record, unroutable);
  const timeUs = Math.max(record.timeUs, loss.timeUs);
  const route = findMissingRoute(history, { exchange, queue, keys: [], loss, timeUs });
  return createOrigin(group, conclude('unroutable', publishers, route), { causes: [loss] });
}

/** Other subscribers may have got these messages, and then no record says that this queue did not. */
function explainMissedSubscriber(history: History, group: JobGroup, lastSentUs: number): Explanation {
  const { queue, consumers, from } = group;
  const untilUs = (from + 1) * SECOND_US;
  const deletion = history.queue(queue).findDeletion(untilUs);
  const deletedUs = deletion?.timeUs ?? -1;

  const unbinding = history.removals.unbindings.findLast(
    (each) => each.queue === queue && each.record.timeUs <= untilUs && each.record.timeUs > deletedUs,
  );
  const outage = history.queue(queue).findAbsence(from * SECOND_US, SECOND_US);

  if (outage !== undefined && outage.fromUs > Math.max(deletedUs, unbinding?.record.timeUs ?? -1)) {
    const finding = conclude('routedWhileDown', queue);
    return createOrigin(group, finding, { causes: findRecords(history, outage.gone.number) });
  }
  if (unbinding !== undefined) {
    const finding = conclude('routedWhileUnbound', queue, unbinding.exchange);
    return createOrigin(group, finding, { causes: [unbinding.record] });
  }
  const lastOutage = history.queue(queue).outages.findLast(({ fromUs }) => fromUs <= untilUs);
  if (deletion === undefined && lastOutage !== undefined) {
    const finding = conclude('unboundAfterOutage', queue);
    return createOrigin(group, finding, { causes: findRecords(history, lastOutage.gone.number) });
  }
  if (deletion === undefined) {
    const finding = conclude('neverRouted', queue, consumers);
    return createOrigin(group, finding, { written: listKeys(consumers, ['start']) });
  }

  const kind = wasMissedAfterRedeclaration(history, queue, deletedUs, lastSentUs)
    ? 'redeclaredUnbound'
    : 'routedWhileDeleted';
  return createOrigin(group, conclude(kind, queue, consumers), {
    causes: findRecords(history, deletion.number),
    written: listKeys(consumers, ['declare.exclusive', 'declare.auto_delete', 'clean_session']),
  });
}

/**
 * True if messages still missed the queue after it had been declared again, so that only its binding was missing. A
 * client gets a moment to bind the queue that it has declared.
 */
function wasMissedAfterRedeclaration(
  history: History,
  queue: string,
  deletedUs: number,
  lastSentUs: number,
): boolean {
  const wasUnbound = history.removals.unbindings.some(
    (each) => each.queue === queue && each.record.timeUs > deletedUs && each.record.timeUs <= lastSentUs,
  );
  if (wasUnbound) return false;
  const { claimants } = history.queue(queue).replicas;
  return claimants
    .at(lastSentUs)
    .some(({ fromUs }) => fromUs > deletedUs && fromUs + SHORT_WAIT_US < lastSentUs);
}
