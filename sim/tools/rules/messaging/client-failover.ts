/** Clients that cannot fail over, however well the cluster does. */
import type { DataMap } from '../../../scenario/text/document.ts';
import { list } from '../../../text/phrases.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { findFailover, hasGuessedType } from '../deciding-facts.ts';
import {
  createRisk,
  createTrial,
  type DetectedRisk,
  formatSubjectAndVerb,
  listNames,
  type RuleCheck,
  type RuleTrial,
  SAFE_REPLICAS,
} from '../rule.ts';
import { createTarget, killed } from '../trials/failures.ts';
import { createFlow, rotateNodes, setClientKeys } from '../trials/flow.ts';
import { LONG_DOWNTIME_S } from './replicas.ts';

const explains: DetectedRisk['explains'] = ({ kind }) => kind === 'not_recovered' || kind === 'wait';

export const checkSingleAddress: RuleCheck = (cluster) => {
  const { addresses, services } = findFailover(cluster);
  if (addresses.value !== 'one' || cluster.nodes.length < 2) return [];
  const pinned = services.filter(({ nodes }) => nodes.length === 1);
  const node = cluster.nodes[pinned[0]?.nodes[0] ?? 0] ?? cluster.nodes[0]!;
  const variables = new Set(
    pinned.map(({ variable, nodes }) => `${variable} names only ${cluster.nodes[nodes[0]!]}`),
  );
  return [
    createRisk({
      kind: 'single_address',
      title: `${formatSubjectAndVerb('client', pinned, 'has', 'have')} the address of only one node`,
      message: `${pinned.length === 0 ? '' : `${list([...variables])}. `}A client cannot fail over while its only node is down, even if its queues do.`,
      clients: listNames(pinned),
      location: addresses.location,
      locations: pinned.map(({ location }) => location),
      exposes: () => true,
      explains,
      trials: tryLosingNode(cluster, node, { via: [node] }),
    }),
  ];
};

export const checkReconnect: RuleCheck = (cluster) => {
  const { value, location } = findFailover(cluster).reconnect;
  if (value) return [];
  return [
    createRisk({
      kind: 'no_reconnect',
      title: 'Clients do not reconnect',
      message:
        'After any restart of its node or loss of its connection, such a client stays down until someone restarts it.',
      location,
      exposes: () => true,
      explains,
      trials: tryLosingNode(cluster, cluster.nodes[0]!, { reconnect: 'never' }),
    }),
  ];
};

/** Only a queue that outlasts the node shows what the clients alone cost. */
function tryLosingNode(cluster: Cluster, node: string, keys: DataMap): readonly RuleTrial[] {
  const queue = cluster.queues.find((each) => each.replicas.length >= SAFE_REPLICAS && !hasGuessedType(each));
  if (queue === undefined) return [];
  const flow = createFlow(queue);
  const connect = (own: DataMap) => {
    const all = { via: rotateNodes(cluster, node), ...own };
    return [
      {
        ...flow,
        publishers: setClientKeys(flow.publishers, all),
        consumers: setClientKeys(flow.consumers, all),
      },
    ];
  };
  const failure = killed(createTarget(cluster, node, "the clients' node"), LONG_DOWNTIME_S);
  return [createTrial('outage', { cluster, flows: connect(keys), failure }, { flows: connect({}) })];
}
