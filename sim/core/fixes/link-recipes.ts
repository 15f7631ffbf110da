/** The recipe for a source queue whose delivery limit a shovel or federation link uses up. */
import { toQueueKey } from '../../model/world/records/queue-key.ts';
import { formatDisplayName } from '../../model/world/records/resource-name.ts';
import type { RunResult } from '../analysis/result/result.ts';
import type { Scenario } from '../scenario/model.ts';
import { findPolicy } from '../scenario/queries/queue-policy.ts';
import { listNamedQueues } from './declarations.ts';
import { createEdit, type Edits } from './edit.ts';
import { changePolicy } from './policies.ts';

/** Only the default limit is lifted. One that the scenario sets is the user's choice. */
export function liftDeliveryLimits(scenario: Scenario, { work }: RunResult): Edits {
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
        label: 'delivery-limit: -1',
        instruction: 'remove the delivery limit of source queue {name} (delivery-limit: -1)',
        changes: changePolicy(scenario, queue, { 'delivery-limit': -1 }),
        drawback: 'the link retries without a pause for as long as its destination refuses messages',
      }),
    );
}
