/**
 * Words a problem that counts in a search, and drafts the `expect` block with which its minimal scenario detects it.
 * For an unavailable queue, that is `at: [{ time: end, queues: { orders: { state: down } } }]`.
 */
import type { DescribedCause } from '../../analysis/causes/chain/cause-list.ts';
import type { Failure, QueueAtEnd, RunResult } from '../../analysis/result/result.ts';
import { type WaitCause, listWaitingWorkloads } from '../../analysis/result/wait-cause.ts';
import type { JobGroup } from '../../analysis/result/work.ts';
import { findGroupColumn } from '../../analysis/scorecard/scorecard.ts';
import type { Draft } from '../../fixes/edits/draft.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { describeMessageSymptom } from '../../output/single-run/message-sentences.ts';
import { joinSentence } from '../../output/single-run/problem-sentences.ts';
import { formatCounted, formatSeconds } from '../../text/phrases.ts';
import type { Data } from '../../scenario/text/document.ts';
import type {
  CountedProblem,
  LongWait,
  ProblemBasis,
  ProblemIdentity,
  SelectedProblem,
} from './counted-problem.ts';
import { countJobs, listMessageSymptoms } from '../../analysis/diagnosis/message-symptoms.ts';

type ProblemDescription = Omit<CountedProblem, keyof ProblemIdentity>;

/** `result` is that of the run in which the problem was selected. */
export function describeProblem(
  { basis, otherQueues = 0, ...problem }: SelectedProblem<DescribedCause, WaitCause>,
  result: RunResult,
): CountedProblem {
  return mentionQueues({ ...problem, ...describeBasis(basis, result) }, otherQueues, 'other queue');
}

function describeBasis(
  basis: ProblemBasis<DescribedCause, WaitCause>,
  result: RunResult,
): ProblemDescription {
  if ('cause' in basis) return describeCause(basis.cause);
  if ('groups' in basis) return describeGroups(basis.groups, result);
  if ('waitCause' in basis) return describeEndlessWait(basis.waitCause, result);
  if ('longWait' in basis) return describeLongWait(basis.longWait);
  return describeFailure(result.failures[basis.failureIndex]!);
}

function describeCause(cause: DescribedCause): ProblemDescription {
  const { sentence, plainSentence, hazard, outcome, isConfirmed } = cause;
  const expected = { hazard, outcome, ...(isConfirmed && outcome !== 'duplicated' && { confirmed: '> 0' }) };
  return { sentence, plainSentence, expect: { causes: [expected] } };
}

/** The groups have the same reason and queue. */
function describeGroups(groups: readonly JobGroup[], result: RunResult): ProblemDescription {
  const { work, messages, by_workload: byWorkload } = result;
  const facts = {
    work,
    messages,
    byWorkload: new Map(Object.entries(byWorkload)),
    countMessages: countMessagesOfQueue,
  };
  return {
    sentence: joinSentence(describeMessageSymptom(listMessageSymptoms(groups, facts)[0]!, facts)),
    expect: { [findGroupColumn(groups[0]!, messages)!]: '> 0' },
  };
}

/** A queue has one job for each message, and a stream one for each reader. */
function countMessagesOfQueue(groups: readonly JobGroup[]): number {
  return Math.max(0, ...[...groupBy(groups, ({ consumers }) => consumers.join()).values()].map(countJobs));
}

function describeEndlessWait(waitCause: WaitCause, result: RunResult): ProblemDescription {
  const { sentence, cause } = waitCause;
  return {
    sentence: cause === '' ? sentence : `${sentence} ${cause}.`,
    expect: draftExpectation(waitCause, result),
  };
}

function describeLongWait({ client, seconds, limitSeconds }: LongWait): ProblemDescription {
  const waited = `waited ${formatSeconds(seconds)}`;
  const clause = client
    ? `Client "${client.name}" ${waited} for a ${client.awaited}`
    : `A client ${waited} for the broker`;
  return {
    sentence: `${clause}. The limit is ${formatSeconds(limitSeconds)}.`,
    expect: { outage: `> ${limitSeconds}s` },
  };
}

function describeFailure({ expected, observed }: Failure): ProblemDescription {
  return {
    sentence: `Expected ${expected}, but ${observed === null ? 'there was no such value' : `got ${String(observed)}`}.`,
    expected,
    expect: {},
  };
}

/** Says that the problem concerns `count` more queues than its sentence names, calling each `noun`. */
export function mentionQueues(problem: CountedProblem, count: number, noun: string): CountedProblem {
  if (count <= 0) return problem;
  const likewise = ` The same applies to ${formatCounted(count, noun)}.`;
  const { sentence, plainSentence } = problem;
  return {
    ...problem,
    sentence: sentence + likewise,
    ...(plainSentence !== undefined && { plainSentence: plainSentence + likewise }),
  };
}

/** An `expect` block that detects this wait. */
function draftExpectation(waitCause: WaitCause, result: RunResult): Draft {
  const { kind, nodes, queues } = waitCause;
  const clients = listWaitingWorkloads(waitCause);
  const states = (names: readonly string[], getState: (name: string) => Data): Data =>
    Object.fromEntries(names.map((name) => [name, getState(name)]));
  switch (kind) {
    case 'cluster_down':
    case 'node_down':
      return expectAtEnd({ nodes: states(nodes, (node) => result.nodes[node]?.state ?? 'down') });
    case 'cluster_split':
    case 'partitioned': {
      const isParted = nodes.some((node) => result.nodes[node]!.partitions.length > 0);
      return isParted
        ? expectAtEnd({ partitions: states(nodes, (node) => result.nodes[node]!.partitions) })
        : expectAtEnd({ members: states(nodes, (node) => result.members[node] ?? []) });
    }
    case 'queue_down':
      return expectAtEnd({ queues: states(queues, (queue) => describeQueueState(result.queues[queue])) });
    case 'left_behind':
    case 'not_consumed': {
      const waiting = queues.filter((queue) => (result.by_queue[queue]?.['drained'] ?? 0) > 0);
      return waiting.length > 0
        ? { queues: states(waiting, () => ({ drained: '> 0' })) }
        : { workloads: states(clients, () => ({ longest_without_delivery: '> 10' })) };
    }
    case 'long_wait':
      return { not_recovered: '> 0' };
    case 'not_published':
      return { workloads: states(clients, () => ({ longest_without_confirm: '> 10' })) };
  }
}

function describeQueueState(queue: QueueAtEnd | undefined): Data {
  if (queue === undefined) return 'absent';
  // The leader of a queue without a majority may still run.
  return queue.state === 'running' && queue.type !== 'classic'
    ? { online: queue.online }
    : { state: queue.state };
}

function expectAtEnd(state: Draft): Draft {
  return { at: [{ time: 'end', ...state }] };
}
