/** Why jobs found no route to their queue, and were dropped or returned. */
import { SECOND_US } from '../../../../model/time.ts';
import { unroutable } from '../../../../model/world/records/messages.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { JobGroup } from '../../result/work.ts';
import { formatNounWithNames } from '../../../output/words/phrases.ts';
import { describeMissingRoute, missingRouteTexts } from '../../../output/clauses/missing-route.ts';
import { findRecords } from '../evidence/trace.ts';
import { createOrigin, listKeys } from './conclusions.ts';
import type { Explanation } from '../evidence/explanation.ts';

export function explainMissingRoute(history: History, group: JobGroup): Explanation {
  const isOfSubscriber = group.reason === 'unroutable' && group.queue !== '';
  return isOfSubscriber ? explainMissedSubscriber(history, group) : explainUnroutable(history, group);
}

/** For messages that reached no queue at all. Their records name the queue that they used to reach. */
function explainUnroutable(history: History, group: JobGroup): Explanation {
  const { publishers, queue: own } = group;
  const outcome = `found no queue for messages of ${formatNounWithNames('publisher', publishers)}`;
  const [record] = history.records
    .listSeries(unroutable)
    .filter((each) => own === '' || [own, ''].includes(history.records.read(each, unroutable).queue))
    .toSorted((a, b) => b.count - a.count);
  const loss = record?.causes[0];
  if (record === undefined || loss === undefined)
    return createOrigin(group, `The broker ${outcome}`, {
      written: listKeys(publishers, ['routing_key', 'exchange']),
    });
  const { exchange, queue } = history.records.read(record, unroutable);
  const timeUs = Math.max(record.timeUs, loss.timeUs);
  const lack = describeMissingRoute(history, { exchange, queue, keys: [], loss, timeUs });
  return createOrigin(group, `${lack}, so the broker ${outcome}`, { causes: [loss] });
}

/** Other subscribers may have got these messages, and then no record says that this queue did not. */
function explainMissedSubscriber(history: History, group: JobGroup): Explanation {
  const { queue, consumers, from } = group;
  const untilUs = (from + 1) * SECOND_US;
  const deletion = history.queue(queue).findDeletion(untilUs);
  const deletedUs = deletion?.timeUs ?? -1;
  const ofConsumers = formatNounWithNames('consumer', consumers);
  const unbinding = history.removals.unbindings.findLast(
    (each) => each.queue === queue && each.record.timeUs <= untilUs && each.record.timeUs > deletedUs,
  );
  const outage = history.queue(queue).findAbsence(from * SECOND_US, SECOND_US);
  const outcome = 'so the broker routed new messages without it';
  if (outage !== undefined && outage.fromUs > Math.max(deletedUs, unbinding?.record.timeUs ?? -1)) {
    const text = `${missingRouteTexts.unavailable(`queue "${queue}"`)}, ${outcome}`;
    return createOrigin(group, text, { causes: findRecords(history, outage.gone.number) });
  }
  if (unbinding !== undefined) {
    const text = `${missingRouteTexts.unbound(`queue "${queue}"`, unbinding.exchange)}, ${outcome}`;
    return createOrigin(group, text, { causes: [unbinding.record] });
  }
  const earlier = history.queue(queue).outages.findLast(({ fromUs }) => fromUs <= untilUs);
  if (deletion === undefined && earlier !== undefined) {
    const text = `Queue "${queue}" had no binding after it had been down, ${outcome}`;
    return createOrigin(group, text, { causes: findRecords(history, earlier.gone.number) });
  }
  if (deletion === undefined) {
    const text = `Messages for ${ofConsumers} found no route to queue "${queue}"`;
    return createOrigin(group, text, { written: listKeys(consumers, ['start']) });
  }
  const subject = consumers.length === 0 ? 'Messages' : `Messages for ${ofConsumers}`;
  return createOrigin(group, `${subject} missed queue "${queue}" while it did not exist`, {
    causes: findRecords(history, deletion.number),
    written: listKeys(consumers, ['declare.exclusive', 'declare.auto_delete', 'clean_session']),
  });
}
