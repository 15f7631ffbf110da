import { formatNounWithNames } from '../../../text/phrases.ts';
import { losesMessages } from '../../../analysis/problems/problem-traits.ts';
import { clusterRestart, killed, createTarget } from '../trials/failures.ts';
import { setClientKeys, changeQueue } from '../trials/flow.ts';
import { isMirrored } from '../trials/queue-rows.ts';
import type { Cluster, ClusterClient, ClusterQueue } from '../cluster/cluster.ts';
import {
  concernClients,
  concernQueues,
  advise,
  type DetectedRisk,
  groupAlike,
  type RuleCheck,
  estimateExposure,
  toClientsLine,
  listNames,
  formatSubjectAndVerb,
  createTrial,
  listQueueClients,
} from '../rule.ts';
import { cutHoldingMessages, listPublishedQueues } from '../trials/common-trials.ts';

/** Quorum queues and streams store every message, and a non-durable queue loses persistent ones too. */
const checkKnownQueues: RuleCheck = (cluster) =>
  groupAlike(
    cluster.queues.filter(
      (queue) =>
        queue.type === 'classic' &&
        queue.durable &&
        !queue.isPartlyKnown &&
        (queue.transientBacklog > 0 || listTransientPublishers(cluster, queue).length > 0),
    ),
    estimateExposure,
    isMirrored,
  ).map((queues) => {
    const [queue] = queues;
    const senders = queues.flatMap((each) => listTransientPublishers(cluster, each));
    const failure = isMirrored(queue)
      ? clusterRestart(cluster.nodes)
      : killed(createTarget(cluster, queue.replicas[0]!, 'its node'));
    return {
      kind: 'transient_messages',
      title: `${formatSubjectAndVerb('queue', queues, 'receives', 'receive')} transient messages`,
      message: `A durable classic queue discards transient messages when ${isMirrored(queue) ? 'all its replicas restart' : 'its node restarts'}, even those that the broker has confirmed.${describeSenders(senders)}`,
      hazard: 'HAZ-2',
      ...concernQueues(cluster, queues),
      evidence: [],
      ...(senders[0]?.stated && concernClients(senders, listPublishedQueues, 'persistent')),
      clients: listCandidates(senders),
      fix: makePersistent(senders),
      trials: cutHoldingMessages(cluster, queue, failure).map((cut) => {
        const flow = cut.flows[0]!;
        const { persistentBacklog, transientBacklog } = flow.queue;
        const transient = { ...flow, publishers: setClientKeys(flow.publishers, { persistent: false }) };
        const fixed = changeQueue(flow, {
          persistentBacklog: persistentBacklog + transientBacklog,
          transientBacklog: 0,
        });
        return createTrial('confirmed_lost', { ...cut, flows: [transient] }, { flows: [fixed] });
      }),
      explains: losesMessages,
    };
  });

/** An application's line says that a message is transient, even if it does not say where the message goes. */
const toUnknownQueues: RuleCheck = ({ clients, queues }) => {
  const mayMatter = queues.length === 0 || queues.some(({ type, durable }) => type === 'classic' && durable);
  const unplaced = clients.filter(
    (client) =>
      client.stated?.persistent?.value === false &&
      listPublishedQueues(client).every(
        ({ isPartlyKnown, durable, type }) => isPartlyKnown && durable && type === 'classic',
      ),
  );
  return groupAlike(mayMatter ? unplaced : [], () => 0).map((senders) => ({
    kind: 'transient_messages',
    severity: 'warning',
    title: `${formatSubjectAndVerb('publisher', senders, 'sends', 'send')} transient messages`,
    message:
      'A classic queue discards transient messages when its node restarts, even if the queue is durable. Only quorum queues and streams store them.',
    hazard: 'HAZ-2',
    ...concernClients(senders, listPublishedQueues, 'persistent'),
    fix: makePersistent(senders),
    trials: [],
    explains: losesMessages,
  }));
};

export const checkTransientMessages: RuleCheck = (cluster) => [
  ...checkKnownQueues(cluster),
  ...toUnknownQueues(cluster),
];

function makePersistent(senders: readonly ClusterClient[]): NonNullable<DetectedRisk['fix']> {
  return {
    summary: 'Publish these messages as persistent.',
    lines: advise(
      senders.map(({ stated }) => stated?.persistent),
      [toClientsLine('set delivery_mode = 2 on each message')],
    ),
  };
}

function listTransientPublishers(cluster: Cluster, queue: ClusterQueue): readonly ClusterClient[] {
  return listQueueClients(cluster, queue).filter(
    (client) => client.publishing?.persistent === false && listPublishedQueues(client).includes(queue),
  );
}

function listCandidates(senders: readonly ClusterClient[]): readonly string[] {
  return [...new Set([...listNames(senders), ...senders.flatMap(({ publishing }) => publishing!.rivals)])];
}

function describeSenders(senders: readonly ClusterClient[]): string {
  const names = listCandidates(senders);
  if (names.length === 0) return '';
  const who = formatNounWithNames('publisher', names);
  if (names.length > listNames(senders).length)
    return ` They come from at least one of ${who}, whose rates and message sizes are too similar to tell which.`;
  const isGuess = senders.some(({ publishing }) => publishing!.areQueuesGuessed);
  return isGuess ? ` Judging by rates and sizes, they probably come from ${who}.` : ` They come from ${who}.`;
}
