/** What each label of a run means. The types require an entry for every kind and label that the analysis has. */
import { SPECIFIC_LABELS } from '../../sim/output/words/headline-labels.ts';
import { headlineKinds } from '../../sim/output/words/headline-kinds.ts';
import type { HeadlineName } from '../../sim/analysis/result/json-result.ts';

const KIND_MEANINGS: Readonly<Record<HeadlineName, string>> = {
  confirmed_lost: 'A failure destroyed confirmed messages before they were processed.',
  lost_from_queue: 'The messages were routed to several queues, and a failure destroyed them in one.',
  unconfirmed_lost: 'A failure destroyed messages that had not been confirmed.',
  dropped: 'A limit, a TTL, a purge or a consumer discarded messages unprocessed.',
  missed: 'A stream consumer skipped messages.',
  unroutable: 'The broker discarded messages that [matched no binding](#unroutable-messages).',
  confirmed_unreachable: 'At the end, confirmed messages are in a queue that no client can read.',
  cluster_down: 'At the end, no node of a cluster is serving.',
  queue_down: 'At the end, a queue has no leader or has lost quorum.',
  cluster_split:
    'A node has formed its own cluster, or a partition persists and some messages exist on one side only. Restarting that side loses them.',
  held_back: 'A running queue has consumers but delivers nothing to them.',
  not_consumed:
    'Messages would never be processed: they are retried for ever, their consumers get none or have stopped, or the backlog keeps growing. Also used for a consumer that cannot subscribe, an idle shovel or federation link, and dead letters that no queue accepts.',
  left_behind: 'Messages remain in a cluster that their consumers have left (`move_clients`).',
  not_published: 'Publishers could not send messages for at least 10 s, or stopped receiving confirms.',
  parked: 'Messages ended in a queue that nobody consumes, such as a dead-letter queue.',
  refused:
    'Messages or calls did not get through. The publisher knows that, so they do not count as lost. A single run gets one of the labels below.',
  undecided: 'The run hit one of its `limits`, or nearly filled the heap.',
  node_down:
    'A node that was started, or that paused itself, did not recover. A node that crashed for lack of memory or disk counts even if it recovered.',
  partitioned: 'Nodes still report a network partition, but no message is at risk.',
  long_wait: 'Clients waited at least 10 s.',
  duplicated: 'Messages were processed more than once, or are queued more than once.',
  out_of_order: 'None of the above, but messages arrived out of order.',
  nothing_lost: 'None of the above.',
  nothing_published: 'Nothing was published.',
};

type SpecificLabel = keyof typeof SPECIFIC_LABELS;

const SPECIFIC_MEANINGS: Readonly<Record<SpecificLabel, string>> = {
  outage: 'No node ran for most of a stall, or publishers could never reconnect.',
  notRecovered:
    'A client [could not work at the end](#how-clients-end), or never connected. The kind is `long_wait`.',
  unfinished: 'The run [ended before](#when-a-run-ends) a bounded retry or a delay did.',
  blocked: 'A memory or disk alarm blocked publishers.',
  backlog:
    'Consumers fell behind, and need longer to catch up than the scenario lasts. The kind is `long_wait`.',
  unconfirmed: 'Messages were neither confirmed nor processed.',
  neverSent: 'A publisher could not send messages, or its buffer was full.',
  returned: 'The broker returned mandatory messages.',
  timedOut: 'Calls got no reply in time.',
  callsFailed: 'Calls lost their connection.',
  unroutable:
    'Messages matched no binding, and [nothing suggests that anybody expected them](#unroutable-messages).',
  contained: 'Only poison messages were parked. The kind is `parked`.',
  recovered:
    'Clients failed over within 10 s, and could not send a few messages meanwhile. The kind is `refused`.',
  atRisk:
    'Nothing was lost, but the workload raised an alarm or made a node exceed its memory limit. The node is only killed for that with `oom_kill: true`. The label is green if the alarm has cleared.',
  inconclusive:
    'No damage was counted, but `keep_id` gave one ID to several messages of a subscriber, which [may hide drops or duplicates](#the-service-graph).',
};

export function formatOutcomes(): readonly string[] {
  const rows = headlineKinds.map(
    ({ name, label }) => `| \`${label.toUpperCase()}\` | \`${name}\` | ${KIND_MEANINGS[name]} |`,
  );
  return ['| Label | `headline.kind` | Meaning |', '|---|---|---|', ...rows];
}

export function formatSpecificLabels(): readonly string[] {
  const rows = Object.entries(SPECIFIC_LABELS).map(
    ([name, label]) => `| \`${label.toUpperCase()}\` | ${SPECIFIC_MEANINGS[name as SpecificLabel]} |`,
  );
  return ['| Label | Meaning |', '|---|---|', ...rows];
}
