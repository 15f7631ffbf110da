/** Words the alarms and crashes that the workload caused. An answer must not look clear in spite of them. */
import type { Shortage } from '../../analysis/facts/cluster/fact.ts';
import { stateAll } from '../words/headline.ts';
import { formatBytes, formatConfiguredBytes } from '../words/bytes.ts';
import { formatCounted, formatMoment, formatSeconds } from '../words/phrases.ts';
import type { Answer } from '../../analysis/result/answer.ts';
import { NOT_TESTED } from '../words/create-answer.ts';
import {
  explainShortage,
  findAlarm,
  listCrashLoop,
  type ShortageFacts,
} from '../../analysis/causes/chain/explain-shortage.ts';
import { describeShortage } from '../clauses/describe-shortage.ts';
import type { RecordedCause } from '../../analysis/causes/chain/cause-list.ts';
import { getHeadlineLabel, SPECIFIC_LABELS } from '../words/headline-labels.ts';

/** The headline that the problems of messages and clients give. */
type HeadlineOfProblems = Pick<Answer, 'gravity' | 'tone' | 'statements'>;

export interface ShortageLead {
  /** The headline, the citations and the advice, as far as the shortage decides them. */
  readonly fields: Partial<Answer>;
  /** Present if "Why" begins with the shortage, because no damage leads to it. */
  readonly why?: string;
}

/**
 * `cause` is that of the headline, and `statesCrash` is true if the opening already says that a node crashed. Null if
 * no shortage belongs at the top of the answer.
 */
export function describeShortageLead(
  opening: HeadlineOfProblems,
  cause: RecordedCause | undefined,
  facts: ShortageFacts,
  statesCrash: boolean,
): ShortageLead | null {
  const worst = findWorstShortage(facts);
  if (worst === undefined) return null;
  const own = cause?.shortage;
  if (own !== undefined) {
    const ofCrash = own.effect === 'crash' && buildCrashHeadline(opening, own, facts, statesCrash);
    return { fields: { ...ofCrash, ...explainShortage(own, facts).cited } };
  }
  if (opening.gravity !== 'good') return null;
  return {
    fields: { ...describeWarning(opening, worst, facts), ...explainShortage(worst, facts).cited },
    why: describeShortage(worst, facts),
  };
}

/** Opens with the crash from which the problem follows. A loss of messages keeps the first place. */
function buildCrashHeadline(
  opening: HeadlineOfProblems,
  crash: Shortage,
  facts: ShortageFacts,
  statesCrash: boolean,
): Partial<Answer> {
  const [first = crash] = listCrashLoop(crash, facts);
  const { node, resource, timeUs } = first;
  const when = formatMoment(timeUs / 1_000_000);
  const sentence =
    resource === 'disk'
      ? `${node} ran out of disk space at ${when} and crashed.`
      : `${node} ran out of memory at ${when} and was OOM-killed.`;
  const label = getHeadlineLabel('node_down');
  if (statesCrash) return opening.tone === 'lost' ? {} : { label };
  if (opening.tone === 'lost') return stateAll([...(opening.statements ?? []), { text: sentence }]);
  return openWith(opening, label, sentence);
}

function openWith(opening: HeadlineOfProblems, label: string, sentence: string): Partial<Answer> {
  return {
    label,
    ...stateAll([{ text: sentence }, ...(opening.statements ?? [])]),
  };
}

/** The first shortage beyond a limit, or else that of the longest alarm. */
export function findWorstShortage(facts: ShortageFacts): Shortage | undefined {
  const measureAlarm = (shortage: Shortage): number => {
    const alarm = findAlarm(shortage, facts);
    return alarm === undefined ? 0 : (alarm.until ?? Number.MAX_SAFE_INTEGER) - alarm.from;
  };
  const { shortages } = facts;
  return (
    shortages.find(({ effect }) => effect === 'crash') ??
    shortages.find(({ effect }) => effect === 'exceeded') ??
    // The metrics end before the final drain, and so list no alarm that only the drain raised.
    shortages
      .filter((each) => measureAlarm(each) > 0)
      .toSorted((a, b) => measureAlarm(b) - measureAlarm(a))[0]
  );
}

/** The headline of a run in which clients hardly noticed that a node raised an alarm or exceeded its limit. */
function describeWarning(
  opening: HeadlineOfProblems,
  shortage: Shortage,
  facts: ShortageFacts,
): Partial<Answer> {
  const { node, resource, effect, owner } = shortage;
  const warning = (sentence: string, advice: string): Partial<Answer> => ({
    ...openWith(opening, SPECIFIC_LABELS.atRisk, sentence),
    gravity: 'unsure',
    do_this: { sentence: advice, gain: '', price: '', coverage: NOT_TESTED, lines: [], command: '' },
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
  // The alarm has cleared, and no client waited for long.
  return { ...warning(sentence, advice), gravity: opening.gravity };
}
