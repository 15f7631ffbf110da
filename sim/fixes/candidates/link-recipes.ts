/** Builds the edits for the queues from which shovels and federation links consume. */
import { toQueueKey } from '../../world/records/queue-key.ts';
import { formatDisplayName } from '../../world/records/resource-name.ts';
import type { AnalysedResult } from '../../analysis/result/result.ts';
import type { Scenario } from '../../scenario/model.ts';
import { findPolicy } from '../../scenario/queries/queue-policy.ts';
import { getVersion } from '../../catalog/versions/versions.ts';
import { FEDERATION_PREFIX } from '../../scenario/checks/names.ts';
import { findUriNode } from '../../scenario/settings/link-keys.ts';
import { toMap } from '../../scenario/text/document.ts';
import type { TriedRun } from '../trials/trials.ts';
import { listNamedQueues } from '../edits/declarations.ts';
import { createEdit, type Edits } from '../edits/edit.ts';
import { changePolicy, locate } from '../edits/policies.ts';
import { makeAction, makeDrawback } from '../edits/edit-kinds.ts';

/** Lifts the default delivery limit of queues that dropped messages. A limit that the user set is kept. */
export function liftDeliveryLimits(scenario: Scenario, { work }: AnalysedResult): Edits {
  const dropping = work.groups.flatMap(({ reason, queue }) =>
    reason === 'dropped_by_delivery_limit' ? queue : [],
  );
  return listNamedQueues(scenario)
    .filter(({ cluster = '', vhost, name }) =>
      dropping.includes(toQueueKey(cluster, formatDisplayName(vhost, name))),
    )
    .filter(
      (queue) =>
        (queue.arguments['x-delivery-limit'] ?? findPolicy(scenario, queue)?.definition['delivery-limit']) ===
        undefined,
    )
    .map((queue) =>
      createEdit({
        entryName: queue.name,
        action: makeAction('noDeliveryLimit'),
        changes: changePolicy(scenario, queue, { 'delivery-limit': -1 }),
        drawback: makeDrawback('endlessRetries'),
      }),
    );
}

/** Replicates the upstream queue in which a federated exchange buffers. By default it has no replicas. */
export function replicateUpstreamQueues(scenario: Scenario, { problems }: TriedRun): Edits {
  const { nodes, topology, rabbitmq } = scenario;
  const queue = problems
    .flatMap(({ evidence }) => evidence.queues)
    .find((name) => name.includes(FEDERATION_PREFIX));
  if (queue === undefined) return [];
  return topology.parameters.flatMap(({ component, name, value }) => {
    const { uri, 'queue-type': type } = toMap(value);
    const node = component === 'federation-upstream' ? findUriNode(scenario, uri) : undefined;
    if (node === undefined || type === 'quorum') return [];
    if (nodes.filter(({ cluster }) => cluster === node.cluster).length < 3) return [];
    if (getVersion(rabbitmq).upstreamsHaveQueueType)
      return createEdit({
        entryName: name,
        action: makeAction('quorumUpstream'),
        changes: [{ path: `parameters.${name}.value.queue-type`, value: 'quorum' }],
        drawback: makeDrawback('redeclaredLinkQueue'),
      });
    // In this release the link can only declare a classic queue, so a policy mirrors it.
    const vhost = queue.slice(0, Math.max(0, queue.indexOf(FEDERATION_PREFIX) - 1)) || '/';
    const policy = {
      name: 'federation-queues',
      ...locate({ ...node, vhost }),
      pattern: `^${FEDERATION_PREFIX.trim()}`,
      'apply-to': 'queues',
      definition: { 'ha-mode': 'all', 'ha-sync-mode': 'automatic' },
    };
    return createEdit({
      action: makeAction('mirroredUpstream', policy.pattern),
      changes: [{ path: 'policies.+', value: policy }],
    });
  });
}
