/** What is still down, partitioned, stuck or not recovered, read from the final state of a run. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { RunFacts } from '../../analysis/facts/gather-facts.ts';
import type { FinalCondition } from '../../analysis/result/answer.ts';
import { classifyGroup, countJobOutcomes } from '../../analysis/result/job-outcomes.ts';
import { isEndlessOutage, listWaitingWorkloads } from '../../analysis/result/wait-cause.ts';
import { findEnding } from '../../analysis/scorecard/scorecard.ts';
import type { JobGroup } from '../../analysis/result/work.ts';
import {
  chooseVerb,
  formatCounted,
  formatNounWithNames,
  formatNumber,
  formatSubject,
  listFew,
} from '../../text/phrases.ts';
import { listStuckGroups } from '../report-data/format/result-lanes.ts';
import type { NarratedRun } from '../scenario-run.ts';

export function listFinalConditions(
  result: NarratedRun['result'],
  facts: RunFacts,
): readonly FinalCondition[] {
  // A run that a limit ended has no final state.
  const ofCluster = facts.atEnd === null ? [] : [...listNodes(result, facts), ...listQueues(result)];
  return [...ofCluster, ...listOtherDisruptions(result), ...listClients(result), ...listMessages(result)];
}

const be = (subjects: readonly string[]): string => chooseVerb(subjects, 'is', 'are');

/** Nothing if it holds for no subject. */
function state(
  kind: FinalCondition['kind'],
  subjects: readonly string[],
  text: string,
): readonly FinalCondition[] {
  return subjects.length === 0 ? [] : [{ kind, subjects, text }];
}

function listNodes(
  { nodes, scorecard, disruptions }: NarratedRun['result'],
  { history, durationUs }: RunFacts,
): readonly FinalCondition[] {
  const names = Object.keys(nodes);
  const isRunning = (name: string): boolean => nodes[name]?.state === 'running';
  const away = groupBy(
    names.filter((name) => !isRunning(name)),
    (name) => nodes[name]!.state,
  );
  // Disruptions of nodes that run but do not serve, such as a pod that is not ready.
  const unserving = disruptions.filter(
    (disruption) => findEnding(disruption) === 'node_down' && disruption.nodes.every(isRunning),
  );
  // Nobody reports a partition from a node that has formed its own cluster.
  const isReported = Object.values(nodes).some(({ partitions }) => partitions.length > 0);
  const separate = isReported ? [] : disruptions.filter(({ kind }) => kind === 'cluster_split');
  const cutOff = (scorecard.absentNodes ?? []).filter(isRunning);
  const alarms = history.alarms.all.filter(
    ({ fromUs, untilUs }) => fromUs < durationUs && untilUs >= durationUs,
  );
  return [
    ...state(
      'partitioned',
      scorecard.ends.includes('partitioned') ? names : [],
      separate.map(({ sentence }) => sentence).join(' ') || 'The cluster is partitioned.',
    ),
    ...unserving.map(({ nodes: subjects, sentence: text }) => ({ kind: 'node', subjects, text }) as const),
    ...[...away].flatMap(([how, own]) => state('node', own, `${listFew(own, 'nodes')} ${be(own)} ${how}.`)),
    ...state(
      'cut_off',
      cutOff,
      `${listFew(cutOff, 'nodes')} ${be(cutOff)} running, but considered down by a peer.`,
    ),
    ...[...groupBy(alarms, ({ resource }) => resource)].flatMap(([resource, raised]) => {
      const own = raised.map(({ node }) => node);
      return state(
        'alarm',
        own,
        `${listFew(own, 'nodes')} ${chooseVerb(own, 'has', 'have')} a ${resource} alarm.`,
      );
    }),
  ];
}

function listQueues({ disruptions }: NarratedRun['result']): readonly FinalCondition[] {
  const down = disruptions.filter(({ kind, until }) => kind === 'queue_down' && until === null);
  return [...groupBy(down, ({ nodes }) => listFew(nodes, 'nodes'))].flatMap(([where, own]) => {
    const queues = [...new Set(own.flatMap((disruption) => disruption.queues))];
    return state(
      'queue',
      queues,
      `${formatSubject('queue', queues)} ${be(queues)} unavailable${where && ` on ${where}`}.`,
    );
  });
}

/** An idle link or undeliverable dead letters make no client wait, so no lane shows them. */
function listOtherDisruptions({ disruptions, scorecard }: NarratedRun['result']): readonly FinalCondition[] {
  // If messages are stuck, their count is stated instead of these conditions.
  if (scorecard.stuck > 0) return [];
  const queues = disruptions
    .filter(
      (disruption) =>
        isEndlessOutage(disruption) &&
        findEnding(disruption) === undefined &&
        listWaitingWorkloads(disruption).length === 0,
    )
    .flatMap((disruption) => disruption.queues);
  const names = [...new Set(queues)];
  return state(
    'stalled',
    names,
    `${formatSubject('queue', names)} still ${chooseVerb(names, 'holds', 'hold')} messages that cannot move on.`,
  );
}

function listClients({ clients = {} }: NarratedRun['result']): readonly FinalCondition[] {
  const names = Object.keys(clients).filter((name) => clients[name] === 'not_recovered');
  return state(
    'not_recovered',
    names,
    `${formatSubject('client', names)} ${chooseVerb(names, 'has', 'have')} not recovered.`,
  );
}

/** The messages of the scorecard that have no moment at which a lane could draw them. */
function listMessages(result: NarratedRun['result']): readonly FinalCondition[] {
  const {
    work,
    messages,
    scorecard: { unroutable },
  } = result;
  const describe = (kind: 'stuck' | 'parked', groups: readonly JobGroup[], fate: string): FinalCondition => {
    const count = groups.reduce((sum, group) => sum + group.messages, 0);
    const queues = [...new Set(groups.map(({ queue }) => queue))];
    const ofQueues = queues.includes('') ? '' : ` for ${formatNounWithNames('queue', queues)}`;
    const text = `${formatCounted(count, 'message')}${ofQueues} ${count === 1 ? 'is' : 'are'} ${fate}.`;
    return { kind, subjects: [], count, text };
  };
  const unconsumed = work.groups.filter(
    (group) => group.reason === 'no_consumer' && classifyGroup(group, messages) === 'parked',
  );
  // Messages that keep failing are mentioned, because the scorecard counts them as stuck too.
  const failing = countJobOutcomes(result, 'messages').circling ?? 0;
  const conditions: readonly FinalCondition[] = [
    describe(
      'stuck',
      listStuckGroups(result),
      failing === 0 ? 'stuck' : `stuck, besides ${formatNumber(failing)} already delivered`,
    ),
    describe('parked', unconsumed, 'parked without a consumer'),
    {
      kind: 'unroutable',
      subjects: [],
      count: unroutable,
      text: `${formatCounted(unroutable, 'message was', 'messages were')} unroutable.`,
    },
  ];
  return conditions.filter(({ count }) => count !== 0);
}
