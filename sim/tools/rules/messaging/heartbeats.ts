import { toMap } from '../../../scenario/text/document.ts';
import { chooseVocabulary } from '../../../output/words/vocabulary.ts';
import { formatSeconds, quote } from '../../../text/phrases.ts';
import { createFailure, LAG_S } from '../trials/failures.ts';
import { createStandIn, rotateNodes, setClientKeys } from '../trials/flow.ts';
import type { Cluster, ClusterClient } from '../cluster/cluster.ts';
import {
  concernClients,
  groupAlike,
  type RuleCheck,
  describeGuessedTargets,
  toClientsLine,
  formatSubjectAndVerb,
  type RuleTrial,
  createTrial,
} from '../rule.ts';
import {
  listConsumedQueues,
  listConsumingFlows,
  cutDuringFailure,
  listPublishedQueues,
  listPublishingFlows,
  sumTraffic,
} from '../trials/common-trials.ts';
import { rewordFix } from './protocol-wording.ts';

const HEARTBEAT_S = 20;
/** Several heartbeat timeouts, and far less than TCP or the consumer timeout need. */
const SILENCE_S = 180;
/** A longer timeout detects a dead peer hardly sooner than TCP does. */
const HEARTBEAT_MAX_S = 600;
const ON = { heartbeat: `${HEARTBEAT_S}s` };

export const checkNoHeartbeat: RuleCheck = (cluster) =>
  groupAlike(
    cluster.clients.filter(
      ({ heartbeatSeconds: seconds }) => seconds === 0 || (seconds ?? 0) > HEARTBEAT_MAX_S,
    ),
    sumTraffic,
    (client) => [classifyClient(client), client.heartbeatSeconds],
  ).map((clients) => {
    const role = classifyClient(clients[0]);
    const seconds = clients[0].heartbeatSeconds!;
    const setting =
      seconds === 0
        ? `${chooseVocabulary([clients[0].protocol]).heartbeats} disabled`
        : `a heartbeat timeout of ${formatSeconds(seconds)}`;
    return {
      kind: seconds === 0 ? 'no_heartbeat' : 'long_heartbeat',
      severity: role === 'client' ? 'info' : 'warning',
      title: `${formatSubjectAndVerb(role, clients, 'has', 'have')} ${setting}`,
      message: `${EFFECTS[role]}${role === 'publisher' ? describeGuessedTargets(clients) : ''}`,
      hazard: role === 'publisher' ? 'HAZ-45' : 'HAZ-56',
      ...concernClients(clients, role === 'publisher' ? listPublishedQueues : listConsumedQueues),
      fix: {
        summary: seconds === 0 ? 'Enable heartbeats on the connection.' : 'Lower the heartbeat timeout.',
        lines: [toClientsLine(`request a heartbeat timeout of ${HEARTBEAT_S} s`)],
      },
      ...rewordFix(clients, 'heartbeat'),
      trials: TRIALS[role](seconds === 0 ? cluster : proposeHeartbeat(cluster, seconds), clients[0]),
      explains: ({ kind }) => kind === 'not_recovered',
    };
  });

/** The lower of the two timeouts applies, so the broker has to propose the long one too. */
function proposeHeartbeat(cluster: Cluster, heartbeat: number): Cluster {
  const config = { ...toMap(cluster.settings['config']), heartbeat };
  return { ...cluster, settings: { ...cluster.settings, config } };
}

/** Only a consumer with manual acknowledgements holds messages that others could process. */
function classifyClient({ consuming, publishing }: ClusterClient): keyof typeof EFFECTS {
  if (consuming !== null && !consuming.isAutoAck && !consuming.polls) return 'consumer';
  return publishing === null ? 'client' : 'publisher';
}

const EFFECTS = {
  consumer:
    'The broker cannot tell that a hung or unreachable consumer is gone. Its unacknowledged messages stay assigned to it until TCP or the consumer timeout gives up, typically after 15 to 30 min.',
  publisher:
    'When its node or the network fails silently, a publisher keeps using the dead connection until TCP gives up, typically after 15 min.',
  client: 'Neither side notices a dead connection until TCP gives up, which an idle connection may never do.',
};

function tryHungConsumer(cluster: Cluster, client: ClusterClient): readonly RuleTrial[] {
  const words = `consumer ${quote(client.name)} hangs for ${formatSeconds(SILENCE_S)}`;
  const hang = createFailure('a consumer hangs or falls behind', words, LAG_S, [
    [0, { freeze_client: client.name }],
  ]);
  return listConsumingFlows(cluster, client, {
    heartbeat: `${client.heartbeatSeconds}s`,
    prefetch: client.consuming!.prefetch ?? 0,
  }).map((own) => {
    const replacement = createStandIn(own.queue, 'replacement', { start: `${2 * LAG_S}s` });
    const flow = { ...own, consumers: [...own.consumers, replacement] };
    const fixed = { ...own, consumers: [...setClientKeys(own.consumers, ON), replacement] };
    return createTrial(
      'held',
      { ...cutDuringFailure(cluster, flow, hang), settleS: SILENCE_S - LAG_S },
      { flows: [fixed] },
    );
  });
}

function tryStrandedPublisher(cluster: Cluster, client: ClusterClient): readonly RuleTrial[] {
  const other = cluster.nodes.find((node) => node !== client.node);
  if (other === undefined) return [];
  const words = `the network silently drops client traffic to ${client.node} for ${formatSeconds(SILENCE_S)}`;
  const silence = createFailure('clients cannot reach a node', words, SILENCE_S, [
    [0, { cut_clients: client.node, for: `${SILENCE_S}s` }],
  ]);
  return listPublishingFlows(cluster, client, {
    heartbeat: `${client.heartbeatSeconds}s`,
  }).map((own) => {
    const flow = { ...own, consumers: setClientKeys(own.consumers, { via: rotateNodes(cluster, other) }) };
    const fixed = { ...flow, publishers: setClientKeys(flow.publishers, ON) };
    return createTrial('outage', { cluster, flows: [flow], failure: silence }, { flows: [fixed] });
  });
}

const TRIALS = {
  consumer: tryHungConsumer,
  publisher: tryStrandedPublisher,
  client: (): readonly RuleTrial[] => [],
};
