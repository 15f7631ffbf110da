/** Words the alarms and crashes that the workload caused. An answer must not look clear in spite of them. */
import type { Shortage } from '../../analysis/facts/cluster/fact.ts';
import { stateAll } from '../words/headline.ts';
import { formatBytes, formatConfiguredBytes } from '../words/bytes.ts';
import { formatCounted, formatMoment, formatSeconds } from '../../text/phrases.ts';
import {
  findAlarm,
  listCrashLoop,
  type ShortageFacts,
} from '../../analysis/causes/chain/explain-shortage.ts';
import { describeShortage } from '../clauses/describe-shortage.ts';
import { SPECIFIC_LABELS } from '../words/headline-labels.ts';
import type { LeadingShortage } from '../../analysis/diagnosis/worst-shortage.ts';
import type { RunOpening } from './narration.ts';

/** The headline that the problems of messages and clients give. */
type HeadlineOfProblems = Pick<RunOpening, 'label' | 'sentence' | 'tone' | 'statements'>;

export interface ShortageLead {
  readonly opening: HeadlineOfProblems;
  /** Present if "Why" begins with the shortage, because no damage leads to it. */
  readonly why?: string;
  readonly advice?: string;
}

/** `statesCrash` is true if the opening already says that a node crashed. */
export function describeShortageLead(
  opening: HeadlineOfProblems,
  { shortage, role }: LeadingShortage,
  facts: ShortageFacts,
  statesCrash: boolean,
): ShortageLead {
  if (role === 'warning')
    return { ...describeWarning(opening, shortage, facts), why: describeShortage(shortage, facts) };
  return {
    opening:
      shortage.effect === 'crash' ? buildCrashHeadline(opening, shortage, facts, statesCrash) : opening,
  };
}

/** Opens with the crash from which the problem follows. A loss of messages keeps the first place. */
function buildCrashHeadline(
  opening: HeadlineOfProblems,
  crash: Shortage,
  facts: ShortageFacts,
  statesCrash: boolean,
): HeadlineOfProblems {
  const [first = crash] = listCrashLoop(crash, facts);
  const { node, resource, timeUs } = first;
  const when = formatMoment(timeUs / 1_000_000);
  const sentence =
    resource === 'disk'
      ? `${node} ran out of disk space at ${when} and crashed.`
      : `${node} ran out of memory at ${when} and was OOM-killed.`;
  const label = SPECIFIC_LABELS.outage;
  if (statesCrash) return opening.tone === 'lost' ? opening : { ...opening, label };
  if (opening.tone === 'lost')
    return { ...opening, ...stateAll([...opening.statements, { text: sentence }]) };
  return openWith(opening, label, sentence);
}

function openWith(opening: HeadlineOfProblems, label: string, sentence: string): HeadlineOfProblems {
  return {
    ...opening,
    label,
    ...stateAll([{ text: sentence }, ...opening.statements]),
  };
}

/** The headline of a run in which clients hardly noticed that a node raised an alarm or exceeded its limit. */
function describeWarning(
  opening: HeadlineOfProblems,
  shortage: Shortage,
  facts: ShortageFacts,
): ShortageLead {
  const { node, resource, effect, owner } = shortage;
  const warning = (sentence: string, advice: string): ShortageLead => ({
    opening: openWith(opening, SPECIFIC_LABELS.atRisk, sentence),
    advice,
  });
  const { peak_memory_bytes: peakBytes, limits, alarms, alarm_count: count } = facts.resources[node]!;
  if (effect !== 'alarm')
    return warning(
      `${node} needed ${formatBytes(peakBytes)} of memory, more than its limit of ${formatConfiguredBytes(limits.memory_bytes)}.`,
      `Give ${node} more memory${limits.memory_watermark_bytes < limits.memory_bytes ? '' : ', and set the watermark below the limit'}. To have fixes tested, simulate the kill.`,
    );
  const advice = `Give ${node} more ${resource === 'disk' ? 'disk space' : 'memory'}${owner === 'wal' ? ', or a smaller WAL' : ''}.`;
  const { from, until } = findAlarm(shortage, facts)!;
  if (until === null)
    return warning(
      `${node} still has a ${resource} alarm at the end of the run, so the next publisher will be blocked.`,
      advice,
    );
  const areAlike = alarms.every((each) => each.resource === resource && each.cause !== null);
  const sentence =
    count > 1 && areAlike
      ? `${node} raised ${formatCounted(count, `${resource} alarm`)}, which blocked publishers for up to ${formatSeconds(until - from)} each.`
      : `${node} raised a ${resource} alarm at ${formatMoment(from)}, which blocked publishers for ${formatSeconds(until - from)}.`;
  return warning(sentence, advice);
}
