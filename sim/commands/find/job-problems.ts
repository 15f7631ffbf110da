/** Weaknesses that only the jobs of a run show: a message can be delivered, and still never be processed. */
import { describeMessageSymptom } from '../../output/single-run/message-sentences.ts';
import { joinSentence } from '../../output/single-run/problem-sentences.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import { classifyGroup, type JobOutcome } from '../../analysis/result/job-outcomes.ts';
import { rateGroup } from '../../analysis/result/ordering.ts';
import type { JobGroup } from '../../analysis/result/work.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { ExpectedCount } from '../../scenario/results.ts';
import type { WeaknessProblem, WeaknessKind } from './problem-judge.ts';
import { countJobs, listMessageSymptoms } from '../../analysis/diagnosis/message-symptoms.ts';

/** Refused jobs are no weakness, because their publishers know of them. */
const KINDS: Partial<Record<JobOutcome, readonly [WeaknessKind, ExpectedCount]>> = {
  lost: ['lost_unprocessed', 'lost'],
  dropped: ['dropped', 'dropped'],
  stuck: ['unfinished', 'stuck'],
  circling: ['unfinished', 'stuck'],
  parked: ['parked', 'parked'],
};

/** One problem for each way in which the jobs of `groups` ended badly. */
export function listJobProblems(
  groups: readonly JobGroup[],
  result: RunResult,
  classify: (queues: readonly string[]) => readonly string[],
): readonly WeaknessProblem[] {
  const { work, messages, by_workload: byWorkload } = result;
  const facts = {
    work,
    messages,
    byWorkload: new Map(Object.entries(byWorkload)),

    countMessages: countMessagesOfQueue,
  };
  // Poison belongs in a dead-letter queue, and a queue without consumers has none by design.
  const adverse = groups.filter((group) => rateGroup(group) !== 'contained');
  return [...groupBy(adverse, ({ reason, queue }) => `${reason} ${queue}`).values()].flatMap((own) => {
    const outcome = classifyGroup(own[0]!, messages);
    const [kind, metric] = (outcome && KINDS[outcome]) ?? [];
    if (kind === undefined || metric === undefined) return [];
    const queues = own[0]!.queue === '' ? [] : [own[0]!.queue];
    return {
      kind,
      subjects: classify(queues),
      sentence: joinSentence(describeMessageSymptom(listMessageSymptoms(own, facts)[0]!, facts)),
      hazard: '',
      messages: countJobs(own),
      queues,
      publishers: [...new Set(own.flatMap(({ publishers }) => publishers))],
      expect: { [metric]: '> 0' },
    };
  });
}

/** A queue has one job for each message, and a stream one for each reader. */
function countMessagesOfQueue(groups: readonly JobGroup[]): number {
  return Math.max(0, ...[...groupBy(groups, ({ consumers }) => consumers.join()).values()].map(countJobs));
}
