/** The notes on a finished run. Notes that explain a problem come first. */
import type { PerformedChaos } from '../../scenario/run-ending.ts';
import type { Observation } from '../../world/records/observation.ts';
import type { History } from '../facts/cluster/history.ts';
import { isLink } from '../../scenario/chaos/verb.ts';
import { getVerb } from '../../scenario/chaos/verbs.ts';
import type { ChaosRow, Scenario } from '../../scenario/model.ts';
import { LONG_WAIT_US } from '../facts/messages/accounts.ts';
import { listWaitingWorkloads } from '../result/wait-cause.ts';
import type { LedgerMetrics } from '../causes/ledger.ts';
import {
  noteQuorumChurn,
  noteUnappliedPolicies,
  noteUntracedLosses,
  noteUntriggeredStrategy,
} from './blind-spots.ts';
import { judgeFaults, noteIdleFaults } from './idle-faults.ts';
import type { NoteMoments } from './moments.ts';
import { listClientNotes, noteUnsentRetained } from './of-clients.ts';
import { listConsumerNotes, findLongestFreezeUs } from './of-consumers.ts';
import type { Note, NoteOf } from '../notes/note.ts';
import { listFileNotes } from './of-file.ts';
import { noteExpiredBehindUrgent, noteLateExpiries, listLimitNotes } from './of-limits.ts';
import { noteDisplacedPolicies, noteOverruledPolicies } from './policies.ts';
import { matches } from '../../rabbitmq/broker/amqp/pattern.ts';
import { parseQueueKey } from '../../world/records/queue-key.ts';
import { DEFAULT_VHOST, toPlainName } from '../../world/records/resource-name.ts';
import { getWorkloadQueues } from '../../scenario/workload-clients.ts';
import { isFinalConsumer, isPublisher } from '../../scenario/workload-roles.ts';
import { getVersion } from '../../catalog/versions/versions.ts';
import { noteReplacedKeys } from './of-handovers.ts';
import { noteStepOutcomes } from './step-outcomes.ts';
import { listStepPolicies } from '../../scenario/queries/step-policies.ts';
import { countMajority } from '../facts/cluster/states.ts';
import { QUEUES_NAMED_MAX } from '../result/substantial.ts';

/** The notes of a run. `atEnd` is null if a limit ended the run early. */
export function listRunNotes(
  scenario: Scenario,
  metrics: LedgerMetrics,
  history: History,
  moments: NoteMoments,
  atEnd: Observation | null,
  performedChaos: PerformedChaos & { readonly durationUs: number },
): readonly Note[] {
  const endUs = performedChaos.durationUs;
  // A queue that keeps its dead letters is reported as a disruption.
  const cycles = history.letterCircles
    .filter(({ keptIn }) => keptIn === null)
    .map(({ queue, messages }): Note => ({ kind: 'dead_letters_in_circles', queue, keptIn: null, messages }));
  const ofFile = listFileNotes(scenario);
  const late = noteLateExpiries(
    scenario,
    ofFile.filter((note) => note.kind === 'expires_late'),
    metrics,
  );
  const lostFromQueues = metrics.lostFromQueues.map((lost): Note => ({ kind: 'lost_from_queue', lost }));
  return [
    ...noteStepOutcomes(performedChaos.steps, scenario, atEnd !== null),
    ...lostFromQueues.slice(0, QUEUES_NAMED_MAX),
    ...noteKeptDeathHeaders(scenario, history),
    ...cycles,
    ...(atEnd === null
      ? []
      : [
          ...noteWaitingQueues(atEnd),
          ...noteLostMajorities(atEnd),
          ...noteMinorityNodes(scenario, atEnd, history),
          ...noteQuickBoots(scenario, atEnd, history),
        ]),
    ...listClientNotes(scenario, metrics, moments),
    ...listConsumerNotes(scenario, metrics, history, moments, endUs),
    ...noteUnsentRetained(scenario, metrics, history),
    ...listLimitNotes(scenario, metrics, history, endUs),
    ...notePartitionedClients(scenario, history),
    ...noteAbsentConsumers(scenario, metrics, history),
    ...noteReplacedKeys(scenario, history),
    ...noteMovesTooEarly(metrics),
    ...noteSlowConsumers(scenario, metrics),
    ...noteQuorumChurn(history),
    ...noteUntracedLosses(metrics),
    ...noteOverruledPolicies(scenario),
    ...noteDisplacedPolicies(scenario, performedChaos.steps),
    ...late,
    ...noteUnenforcedTimeouts(scenario, ofFile, metrics, history),
    ...noteExpiredBehindUrgent(scenario, metrics),
    ...ofFile.filter(
      (note) =>
        isTrueOfRun(scenario, note, metrics, history) &&
        !late.some((each) => 'line' in each && each.line === note.line && note.kind === 'expires_late'),
    ),
    ...noteUnappliedPolicies(scenario, ofFile),
    ...(atEnd === null ? [] : noteUntriggeredStrategy(scenario, performedChaos, history)),
    ...(atEnd === null ? [] : noteIdleFaults(judgeFaults(scenario, performedChaos, metrics, history))),
  ];
}

/** Notes on publishers whose messages look like a dead-letter cycle, because they carry an earlier x-death header. */
function noteKeptDeathHeaders({ workloads }: Scenario, { letterCircles }: History): readonly Note[] {
  return workloads.flatMap((workload): readonly Note[] => {
    if (!isPublisher(workload)) return [];
    const deaths = workload.headers.flatMap((table) => table['x-death'] ?? []);
    const names = (queue: string): boolean =>
      deaths.some(
        (death) =>
          typeof death === 'object' &&
          death !== null &&
          'queue' in death &&
          death['queue'] === toPlainName(queue),
      );
    const cycle = letterCircles.find(({ queue }) => names(queue));
    if (cycle === undefined) return [];
    return [{ kind: 'death_header_kept', line: workload.line, workload: workload.name, target: cycle.queue }];
  });
}

/** Channels look for overdue deliveries once a minute (BRK-35). */
const CHANNEL_TICK_US = 60_000_000;

/** Notes on consumers that exceeded `consumer_timeout` between two checks of the broker. */
function noteUnenforcedTimeouts(
  { nodes }: Scenario,
  fromFile: readonly Note[],
  { byWorkload }: LedgerMetrics,
  history: History,
): readonly Note[] {
  if (nodes[0]?.config.queuesTimeConsumers === true) return [];
  return fromFile.flatMap((note): readonly Note[] => {
    if (note.kind !== 'work_exceeds_timeout') return [];
    const { line, workload, workUs: heldUs, timeoutUs } = note;
    const isSpared =
      (byWorkload.get(workload)?.acked ?? 0) > 0 && !history.client(workload).met('channel_closed');
    const isBetweenChecks = heldUs > timeoutUs && heldUs < timeoutUs + CHANNEL_TICK_US;
    return isSpared && isBetweenChecks
      ? [{ kind: 'timeout_not_enforced', line, workload, heldUs, timeoutUs }]
      : [];
  });
}

const DEATH_KINDS = [
  'dead_lettered',
  'expired',
  'rejected',
  'dropped_by_limit',
  'dropped_by_delivery_limit',
] as const;

/** False for notes of the file that the run has disproved, or whose subject the metrics cover better. */
function isTrueOfRun(
  scenario: Scenario,
  note: Note,
  { byQueue, causes, messages, waitCauses }: LedgerMetrics,
  history: History,
): boolean {
  switch (note.kind) {
    // This note is dropped, because the run shows better than the file whether a fault met traffic.
    case 'load_over':
      return false;
    case 'policy_matches_nothing':
      return !matchesLater(scenario, note, history);
    // Many applications publish events to which nobody subscribes.
    case 'key_leads_nowhere':
      return (
        note.exchange === '' ||
        (causes.length === 0 &&
          (note.meant !== null || messages.returned > 0 || messages.unroutable >= messages.published)) ||
        waitCauses.some(({ reason }) => reason?.kind === 'unbound')
      );
    case 'dead_letters_lead_nowhere': {
      const counts = byQueue.get(note.queue);
      return counts !== undefined && DEATH_KINDS.some((metric) => (counts[metric] ?? 0) > 0);
    }
    default:
      return true;
  }
}

/** True if the policy matches a queue that a real client has declared during the run. */
function matchesLater(
  scenario: Scenario,
  { line, policy: name }: NoteOf<'policy_matches_nothing'>,
  { queues }: History,
): boolean {
  const policy = [...scenario.topology.policies, ...listStepPolicies(scenario, 'set_policy')].find(
    (each) => each.line === line && each.name === name,
  );
  if (policy === undefined) return false;
  const { cluster = '', vhost, pattern } = policy;
  const start = vhost === DEFAULT_VHOST ? '' : `${vhost}/`;
  return queues.all.some(({ name: key }) => {
    const queue = parseQueueKey(cluster, key);
    return queue !== null && queue.startsWith(start) && matches(pattern, queue.slice(start.length));
  });
}

/** Notes on clients that a step on the network keeps away from the cluster. */
function notePartitionedClients({ workloads, chaos }: Scenario, history: History): readonly Note[] {
  const ofLinks = chaos.filter(({ action }) => getVerb(action).breaks(action).some(isLink));
  const steps = new Set(ofLinks.map(({ line }) => line));
  return workloads.flatMap(({ name, line }): readonly Note[] => {
    const lost = history.client(name).lasting('disconnected');
    const step = history.at(lost?.because);
    if (lost === null || step?.kind !== 'step' || !steps.has(step.line)) return [];
    return [
      {
        kind: 'client_cut_off',
        line,
        workload: name,
        node: lost.node,
        sinceUs: lost.lastUs,
        step: step.label,
        stepLine: step.line,
      },
    ];
  });
}

/** Notes on queues whose only leader is on a node that does not run, one for each such node. */
function noteWaitingQueues({ queues, nodes }: Observation): readonly Note[] {
  const byNode = new Map<string, string[]>();
  for (const [name, queue] of Object.entries(queues)) {
    if (queue.type !== 'classic' || (queue.state !== 'down' && queue.state !== 'stopped')) continue;
    const { master } = queue;
    if (master === null || nodes[master] === undefined || nodes[master].state === 'running') continue;
    byNode.set(master, [...(byNode.get(master) ?? []), name]);
  }
  return [...byNode].map(([node, waiting]) => ({ kind: 'queue_waits', queues: waiting, node }));
}

/** Notes on quorum queues without a majority, one for each group of queues with the same missing members. */
function noteLostMajorities({ queues }: Observation): readonly Note[] {
  const byAway = new Map<string, Extract<Note, { readonly kind: 'majority_missing' }>>();
  for (const [name, queue] of Object.entries(queues)) {
    if (queue.type !== 'quorum') continue;
    const members = queue.members.length;
    const needed = countMajority(members) - queue.online.length;
    if (needed <= 0) continue;
    const away = queue.members.filter((member) => !queue.online.includes(member));
    const key = `${members} ${away.join(' ')}`;
    const others = byAway.get(key)?.queues ?? [];
    byAway.set(key, { kind: 'majority_missing', queues: [...others, name], members, away, needed });
  }
  return [...byAway.values()];
}

/** Number of messages from which a backlog is worth a note. */
const BACKLOG = 1_000;
/** Replaces `BACKLOG` if consumers handled messages `LONG_WAIT_US` or more after their publish. */
const LATE_BACKLOG = 100;

/** Notes on queues that grow, and on streams whose consumers fall behind, although the consumers work to the end. */
function noteSlowConsumers(
  { workloads }: Scenario,
  { byQueue, waitCauses, unread }: LedgerMetrics,
): readonly Note[] {
  const served = new Set(
    workloads.flatMap((each) =>
      isFinalConsumer(each) && each.stopUs === null ? getWorkloadQueues(each) : [],
    ),
  );
  const stalledQueues = new Set(waitCauses.flatMap(({ queues }) => queues));
  return [...byQueue].flatMap(([queue, metrics]): readonly Note[] => {
    const taken = metrics.delivered_unique;
    const waiting = unread.get(queue) ?? metrics.drained;
    const isLate = (metrics.end_to_end_latency_max ?? 0) * 1_000_000 >= LONG_WAIT_US;
    const isBehind = waiting >= (isLate ? LATE_BACKLOG : BACKLOG) && waiting * 4 > taken && taken > 0;
    return isBehind && served.has(toPlainName(queue)) && !stalledQueues.has(queue)
      ? [{ kind: 'slow_consumers', queue, taken, waiting, isStream: unread.has(queue) }]
      : [];
  });
}

/** Number of queues above which the boot of a real node takes notably longer. */
const MANY_QUEUES = 100;

/**
 * A note on boots that were quicker than on a real cluster. The simulated boot times are medians of nodes with few
 * queues, and no rule says how they grow with the number of queues.
 */
function noteQuickBoots(
  { timings, rabbitmq }: Scenario,
  { queues }: Observation,
  history: History,
): readonly Note[] {
  const nodes = [...history.nodes.all].filter(({ startedUs }) => startedUs > 0).map(({ name }) => name);
  const count = Object.keys(queues).length;
  const isUsual = JSON.stringify(timings.appBoot) === JSON.stringify(getVersion(rabbitmq).timings.appBoot);
  if (nodes.length === 0 || count <= MANY_QUEUES || !isUsual) return [];
  return [{ kind: 'boots_as_with_few_queues', nodes, queues: count }];
}

/**
 * Notes on nodes that serve without a majority under `pause_minority`. Such a node started without the others, so it
 * never saw a node go down.
 */
function noteMinorityNodes(
  { partitionHandling }: Scenario,
  { nodes, members }: Observation,
  history: History,
): readonly Note[] {
  if (partitionHandling.kind !== 'pause_minority') return [];
  return Object.entries(nodes).flatMap(([node, { state, partitions }]): readonly Note[] => {
    const sinceUs = history.node(node).startedUs;
    const isMinority = 2 * partitions.length >= (members[node]?.length ?? Infinity);
    return state === 'running' && isMinority && sinceUs > 0 ? [{ kind: 'serves_alone', node, sinceUs }] : [];
  });
}

/** Time after which a broker gives up a silent client: two minutes with the default heartbeat of one minute. */
const NOTICED_WITHIN_US = 120_000_000;

/** Notes on consumers that moved to another cluster and left messages behind. */
function noteMovesTooEarly({ waitCauses }: Pick<LedgerMetrics, 'waitCauses'>): readonly Note[] {
  return waitCauses.flatMap(({ kind, fault, waits, queues }): readonly Note[] =>
    kind === 'left_behind'
      ? [
          {
            kind: 'moved_too_early',
            line: fault?.line ?? 0,
            clients: listWaitingWorkloads({ waits }),
            queues,
          },
        ]
      : [],
  );
}

/** Notes on consumers that are away, and on the reason why nothing brings them back. */
function noteAbsentConsumers(
  scenario: Scenario,
  { byWorkload }: Pick<LedgerMetrics, 'byWorkload'>,
  history: History,
): readonly Note[] {
  return scenario.workloads.flatMap((workload): readonly Note[] => {
    if (!isFinalConsumer(workload)) return [];
    const { name, line, queue } = workload;
    const client = history.client(name);
    const closed = client.lasting('channel_closed');
    if (closed !== null) {
      const { code, text } = closed;
      const sinceUs = client.idleSinceUs ?? closed.fromUs;
      const { members = [] } = history.queues.getMembers(queue).lists.latest ?? {};
      // Behind a proxy or a Service, the client can land on any node.
      const isDirect = workload.via.every(({ kind }) => kind === 'node');
      const reachable = (isDirect ? workload.via : scenario.nodes).map((node) => node.name);
      return [
        {
          kind: 'consumer_away',
          line,
          workload: name,
          queue,
          code,
          text,
          sinceUs,
          retries: closed.times > 1,
          isOneOfMany: workload.count > 1,
          hasAllReplicas: reachable.every((node) => members.includes(node)),
        },
      ];
    }
    const longUs = findLongestFreezeUs(scenario, name);
    const { delivered = 0, acked = 0 } = byWorkload.get(name) ?? {};
    if (longUs <= NOTICED_WITHIN_US || client.met('disconnected') || delivered <= acked) return [];
    return [{ kind: 'silence_unnoticed', line, workload: name, queue, longUs }];
  });
}

/**
 * True if a step only repairs something. A run without such a step has still shown its fault. A run without a planned
 * fault has shown nothing, and fails.
 */
export function isRepair({ action }: ChaosRow): boolean {
  return (getVerb(action).repairs?.(action) ?? []).length > 0;
}

/**
 * Notes on steps whose event never came. A fault that did not happen is also a failure. It has a note only if it waited
 * for a client that never connected, because the clients that did connect show what is wrong.
 */
export function noteWaitingSteps(
  unmetRows: readonly ChaosRow[],
  { clients }: Pick<History, 'clients'>,
): readonly Note[] {
  const connected = clients.connected();
  return unmetRows.flatMap((row): readonly Note[] => {
    if (row.when.kind === 'at') return [];
    const { event } = row.when;
    const { workload } = event.fields;
    const isUnknown = typeof workload === 'string' && !connected.includes(workload) && connected.length > 0;
    if (!isUnknown && !isRepair(row)) return [];
    return [{ kind: 'step_waits', line: row.line, step: row, event, connected: isUnknown ? connected : [] }];
  });
}
