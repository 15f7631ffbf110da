/**
 * Explains jobs whose outcome shows in no single record, but only in the lineage of the message: its path from queue to
 * queue through dead-lettering, shovels and retries.
 */
import { SECOND_US } from '../../../time.ts';
import { type Explanation, listEntryRecords } from '../evidence/explanation.ts';
import type { JobGroup } from '../../result/work.ts';
import type { LineageBreak } from '../../facts/jobs/lineage.ts';
import { createConclusion, listKeys } from './conclusions.ts';
import { conclude } from '../evidence/chain-finding.ts';
import type { SettingCitation } from '../../facts/cluster/logged-record.ts';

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
    finding: conclude('lineageBreak', group.queue, group.consumers, found),
    written: listBreakKeys(group, found),
  });
}

function listBreakKeys({ queue, consumers }: JobGroup, found: LineageBreak): readonly SettingCitation[] {
  switch (found.kind) {
    case 'misrouted':
      return found.isDeadLetter
        ? listKeys([queue], ['x-dead-letter-routing-key', 'x-dead-letter-exchange'], 'queue')
        : listKeys(consumers, ['retry.queue', 'error_queue']);
    case 'retry_never_returns':
      return listKeys(consumers, ['retry.queue']);
    case 'deduplicated_without_output':
      return listKeys([found.service], ['dedupe']);
    case 'refused_output':
      return listKeys([found.service], found.refusal === 'returned' ? ['publish.mandatory'] : ['ack']);
    case 'endless_loop':
      return listKeys(found.services, ['publish.routing_key']);
  }
}
