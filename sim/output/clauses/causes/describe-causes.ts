/** Words the causes of a run: a sentence for each cause that affects messages, and for each reason of a wait. */
import { getPeriod } from '../../../analysis/result/wait-cause.ts';
import type { CauseGroup } from '../../../analysis/causes/messages/cause-tally.ts';
import { countUnconfirmed } from '../../../analysis/causes/messages/unconfirmed.ts';
import { describeRemark, describeReason } from '../describe-reason.ts';
import type { FoundWaitCause } from '../../../analysis/causes/waits/wait-causes.ts';
import { UNEXPLAINED } from '../../../analysis/causes/messages/cause.ts';
import { FATE_NAMES } from '../../words/fate-names.ts';
import { formatCounted, formatNumber, formatTenths } from '../../../text/phrases.ts';
import { describeUnconfirmed } from '../../words/unconfirmed.ts';
import { listGroupBursts } from '../../../analysis/causes/messages/group-bursts.ts';
import { formatBurstTimes } from '../../words/burst-times.ts';
import {
  type TracedCause,
  type DescribedCause,
  traceCauses,
  type CauseAcrossQueues,
  toRecordedCause,
} from '../../../analysis/causes/chain/cause-list.ts';
import { describeWaitReason } from '../describe-wait-cause.ts';
import { SECOND_US } from '../../../time.ts';
import { getVocabulary } from '../../words/vocabulary.ts';

export function describeCause(cause: TracedCause): DescribedCause {
  const { basis, parts } = cause;
  const texts = 'statement' in basis ? describeCauseOfWait(basis) : describeCauseOfGroup(basis);
  return {
    ...toRecordedCause({ ...cause, parts: undefined }),
    ...texts,
    ...(parts && { parts: parts.map(describeCause) }),
  } as DescribedCause;
}

export function listCauseSentences(...facts: Parameters<typeof traceCauses>): string[] {
  return traceCauses(...facts).map((cause) => describeCause(cause).sentence);
}

type CauseSentences = Pick<DescribedCause, 'sentence' | 'plainSentence' | 'text'>;

function describeCauseOfGroup(group: CauseAcrossQueues): CauseSentences {
  const { hazard, rule } = group.cause;
  const text = describeReason(group.cause) + describeRemark({ kind: 'likewise', queues: group.queues });
  const times = formatBurstTimes(listGroupBursts(group), formatCitedTime);
  const withProblem = `${text}: ${describeProblem(group)}`;
  const citation = formatCitation(hazard === UNEXPLAINED ? 'no known hazard' : hazard, rule, times);
  return { sentence: `${withProblem} ${citation}.`, plainSentence: `${withProblem}.`, text };
}

function describeCauseOfWait(waitCause: FoundWaitCause): CauseSentences {
  const { hazard, rule, reason } = waitCause;
  const { from } = getPeriod(waitCause);
  const text = describeWaitReason(waitCause);
  const citation = formatCitation(hazard, rule, `at ${formatCitedTime(reason?.timeUs || from * SECOND_US)}`);
  return { sentence: `${text} ${citation}.`, plainSentence: `${text}.`, text };
}

/** What became of a group, such as `257 confirmed messages lost`. */
function describeProblem(group: CauseGroup): string {
  const { messages, confirmed, nacked, unread, cause } = group;
  if (confirmed === 0 && nacked + unread > 0)
    return describeUnconfirmed(countUnconfirmed([group], messages), getVocabulary(cause.dialect));
  const fate = cause.outcome === 'missed' ? 'skipped' : cause.outcome;
  if (fate === 'duplicated') return `${formatCounted(messages, 'message')} ${FATE_NAMES.duplicated}`;
  if (confirmed === messages) return `${formatCounted(messages, 'confirmed message')} ${fate}`;
  if (confirmed === 0 && fate === 'lost')
    return `${formatCounted(messages, 'unconfirmed message')} ${FATE_NAMES.lost}`;
  const problem = `${formatCounted(messages, 'message')} ${fate}`;
  return confirmed === 0 ? problem : `${problem}, ${formatNumber(confirmed)} of them confirmed`;
}

function formatCitedTime(us: number): string {
  return `${formatTenths(us)} s`;
}

/** The reference behind a sentence, such as `(HAZ-8, PAR-26, at 55.0 s)`. */
function formatCitation(hazard: string, rule: string, times: string): string {
  return `(${[hazard, rule, times].filter((name) => name !== '').join(', ')})`;
}
