/** Sentences that say why a check has failed. */
import {
  formatNounWithNames,
  formatMoment,
  quote,
  formatNumber,
  listFew,
  formatSubject,
} from '../../text/phrases.ts';
import { createDescriber } from '../words/statement-texts.ts';
import type { CheckRemarkSubjects } from '../../analysis/checks/judged-check.ts';
import { describeDoubt } from './describe-doubt.ts';
import { describeGap } from './describe-gap.ts';
import { didYouMean } from '../../scenario/text/suggest.ts';
import { formatFlows } from '../words/flow-names.ts';

const nameQueues = (queues: readonly string[]): string => formatNounWithNames('queue', queues);

export const describeCheckRemark = createDescriber<CheckRemarkSubjects>({
  doubt: describeDoubt,
  gap: (gap) => describeGap(gap).sentence,
  untested: () => 'No message was due for this workload, so the run did not test it.',
  beyondMemory: () => 'A real node is killed at that limit. "oom_kill: true" shows what follows.',
  waitingTwice: () =>
    'Republished messages still wait twice in a queue. The run has to last until a consumer skips the copies.',
  mayHaveMissedMore: () =>
    'The run cannot show all that was due to it, as happens behind a handler module, routing keys with different subscribers, a loop or a missing queue, or if it reads only part of a stream.',
  mayHaveRepeatedMore: () =>
    'A handler module upstream repeated work, and those outputs cannot be told from new ones.',
  waitBegan: (fromSeconds) => `The wait began at ${formatMoment(fromSeconds)}.`,
  inherited: (origins, isAll) => {
    const names = origins.map(([origin, count]) =>
      isAll && origins.length === 1 ? quote(origin) : `${quote(origin)} (${formatNumber(count)})`,
    );
    return `${isAll ? 'This' : 'Part of this'} began at ${listFew(names, 'services')}.`;
  },

  consumesNothing: () => 'This workload consumes from no queue.',
  notPublished: (key, publishedKeys) => {
    const hint = didYouMean(key, publishedKeys);
    return `No such message was published${hint === undefined ? '.' : `: ${hint}`}`;
  },
  notRouted: (flows, queues) => `No binding routes ${formatFlows(flows)} to ${nameQueues(queues)}.`,
  partlyRouted: (flow, queues) =>
    `Only ${Math.round(flow.share * 100)} % of ${formatFlows([flow])} was routed to ${nameQueues(queues)}.`,
  competitor: (consumer, queue) =>
    `Consumer ${quote(consumer)} also consumes from queue ${quote(queue)}, and each message goes to only one of them.`,
  undelivered: (flows, queues, isTotal) =>
    `${formatSubject('queue', queues)} got ${formatFlows(flows)}, but delivered ${isTotal ? 'none' : 'only some'} of these messages.`,
  alsoRouted: (queues) => `${formatSubject('queue', queues)} got these messages too.`,
});
