/** Explains jobs whose fate shows in no single record, but only in how their copies follow each other. */
import { SECOND_US } from '../../../../model/time.ts';
import { type Explanation, listEntryRecords } from '../evidence/explanation.ts';
import type { JobGroup } from '../../result/work.ts';
import { formatNounWithNames, formatSubject } from '../../../output/words/phrases.ts';
import type { LineageBreak } from '../../facts/jobs/lineage.ts';
import { type Conclusion, createConclusion, listKeys } from './conclusions.ts';

/** `before` explains the last thing that a record shows of the jobs. */
export function explainLineageBreak(
  group: JobGroup,
  found: LineageBreak,
  before: Explanation | null | undefined,
): Explanation {
  return createConclusion({
    kind: found.kind,
    timeUs: Math.max(Math.round(group.from * SECOND_US), before?.timeUs ?? 0),
    actor: group.queue,
    causes: listEntryRecords(before),
    ...describeBreak(group, found),
  });
}

function describeBreak(
  { queue, consumers }: JobGroup,
  found: LineageBreak,
): Pick<Conclusion, 'sentence' | 'written'> {
  const ofConsumers = formatNounWithNames('consumer', consumers);
  switch (found.kind) {
    case 'misrouted':
      return found.isDeadLetter
        ? {
            sentence: `Queue "${queue}" dead-lettered messages for ${ofConsumers} to queue "${found.target}", which serves other consumers`,
            written: listKeys([queue], ['x-dead-letter-routing-key', 'x-dead-letter-exchange'], 'queue'),
          }
        : {
            sentence: `${formatSubject('consumer', consumers)} republished failed messages to queue "${found.target}", which serves other consumers`,
            written: listKeys(consumers, ['retry.queue', 'error_queue']),
          };
    case 'retry_never_returns':
      return {
        sentence: `Retry queue "${queue}" has no ${found.lacks}, so its messages never return to ${ofConsumers}`,
        written: listKeys(consumers, ['retry.queue']),
      };
    case 'deduplicated_without_output':
      return {
        sentence: `Service "${found.service}" discarded the redelivered input as a duplicate, although its output had never been confirmed`,
        written: listKeys([found.service], ['dedupe']),
      };
  }
}
