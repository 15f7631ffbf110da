// Promise: `watership upgrade` reports each obstacle with its line and its fix, and reports nothing once it is fixed.
import { describe, expect, test } from 'vitest';
import { describeScenario } from '../../../sim/tools/rules/cluster/from-scenario.ts';
import { type UpgradeObstacle, formatWholeRemedy } from '../../../sim/tools/rules/upgrade/obstacle.ts';
import { planUpgrade } from '../../../sim/tools/upgrade/plan.ts';
import { loadText } from '../../simulation.ts';

/** A mistake in one line of a scenario. */
interface Mistake {
  readonly name: string;
  /** The series before and after the upgrade. */
  readonly versions: readonly [from: string, to: string];
  readonly line: string;
  /** The line without the mistake. */
  readonly fixed: string;
  /** Other lines, above the line with the mistake. */
  readonly above?: string;
  /** The weight, the subject and the remedy that the answer has to name. */
  readonly named: readonly [weight: UpgradeObstacle['weight'], subject: string, remedy: string];
}

const head = (version: string): string =>
  version === '' ? 'name: shop' : `name: shop\nrabbitmq: "${version}"`;
const nodes = 'nodes: [rabbit1, rabbit2, rabbit3]';
const orders = 'queues: [{ name: orders, arguments: { x-queue-type: quorum, x-delivery-limit: 5 } }]';
const consumer = (options: string): string =>
  `workloads: [{ name: work, consume: { queue: orders, via: rabbit1${options} } }]`;
const publisher = (options: string): string =>
  `workloads: [{ name: web, publish: { routing_key: orders, via: rabbit1, rate: 1/s, confirms: true${options} } }]`;
const queue = (options: string): string => `queues: [{ name: orders${options} }]`;

const mistakes: readonly Mistake[] = [
  {
    name: 'a policy with mirrors',
    versions: ['3.13', '4.2'],
    line: 'policies: [{ name: ha, pattern: "^a", definition: { ha-mode: all } }]',
    fixed: 'policies: [{ name: ha, pattern: "^a", definition: { max-length: 9 } }]',
    named: ['refused', 'policy "ha"', 'remove_classic_queue_mirroring_from_policies'],
  },
  {
    name: 'a policy with mirrors in another virtual host',
    versions: ['3.12', '4.1'],
    above: 'vhosts: [{ name: shop }]',
    line: 'policies: [{ name: ha, vhost: shop, pattern: "^a", definition: { ha-mode: exactly, ha-params: 2 } }]',
    fixed: 'policies: []',
    named: ['refused', 'policy "ha" in vhost "shop"', 'remove_classic_queue_mirroring_from_policies'],
  },
  {
    name: 'an operator policy with mirrors',
    versions: ['3.13', '4.2'],
    line: 'operator_policies: [{ name: force, pattern: "^a", definition: { ha-mode: all } }]',
    fixed: 'operator_policies: [{ name: force, pattern: "^a", definition: { max-length: 9 } }]',
    named: ['refused', 'operator policy "force"', 'remove_classic_queue_mirroring_from_policies'],
  },
  {
    name: 'a WAL limit whose key is renamed',
    versions: ['4.1', '4.3'],
    line: 'config: { raft.wal_max_entries: 9000 }',
    fixed: 'config: { raft.segment_max_entries: 9000 }',
    named: ['refused', 'raft.wal_max_entries = 9000', 'quorum_queue.wal_max_entries = 9000'],
  },
  {
    name: 'a RAM node',
    versions: ['3.13', '4.2'],
    line: 'nodes: { rabbit1: {}, rabbit2: { type: ram }, rabbit3: {} }',
    fixed: nodes,
    named: ['refused', 'node rabbit2', 'convert rabbit2 to a disc node'],
  },
  {
    name: 'a cluster of two nodes',
    versions: ['4.1', '4.2'],
    line: 'nodes: [rabbit1, rabbit2]',
    fixed: nodes,
    named: ['changes', 'a two-node cluster', 'a third node'],
  },
  {
    name: 'an upgrade that is not finished',
    versions: ['4.1', '4.3'],
    line: 'nodes: [rabbit1, { name: rabbit2, rabbitmq: "4.2" }, rabbit3]',
    fixed: nodes,
    named: ['refused', 'versions 4.1 and 4.2', 'upgrade rabbit1, rabbit3 to 4.2 first'],
  },
  {
    name: 'Khepri in a version whose data the next one cannot read',
    versions: ['3.13', '4.2'],
    line: 'metadata_store: khepri',
    fixed: 'metadata_store: mnesia',
    named: ['refused', 'feature flag khepri_db', 'a blue-green migration'],
  },
  {
    name: 'a patch with known faults',
    versions: ['3.11', '3.12'],
    line: 'rabbitmq: "3.11.10"',
    fixed: 'rabbitmq: "3.11.28"',
    named: ['refused', 'RabbitMQ 3.11.10', 'install 3.11.27 or a later patch'],
  },
  {
    name: 'a mirrored queue',
    versions: ['3.13', '4.0'],
    above: 'policies: [{ name: ha, pattern: "^o", definition: { ha-mode: all } }]',
    line: queue(', arguments: { x-max-priority: 5 }'),
    fixed: 'queues: []',
    named: ['lost', 'queue "orders"', 'to a quorum queue without x-max-priority'],
  },
  {
    name: 'a lazy queue',
    versions: ['3.13', '4.3'],
    line: queue(', arguments: { x-queue-mode: lazy }'),
    fixed: queue(''),
    named: ['changes', 'queue "orders"', 'without x-queue-mode'],
  },
  {
    name: 'a policy for lazy queues',
    versions: ['3.10', '3.13'],
    line: 'policies: [{ name: lazy, pattern: "^a", definition: { queue-mode: lazy } }]',
    fixed: 'policies: []',
    named: ['changes', 'policy "lazy"', 'remove queue-mode'],
  },
  {
    name: 'a queue of the first storage format',
    versions: ['4.2', '4.3'],
    line: queue(', arguments: { x-queue-version: 1 }'),
    fixed: queue(', arguments: { x-queue-version: 2 }'),
    named: ['refused', 'queue "orders"', 'x-queue-version: 2'],
  },
  {
    name: 'a policy for the first storage format',
    versions: ['3.13', '4.2'],
    line: 'policies: [{ name: old, pattern: "^a", definition: { queue-version: 1 } }]',
    fixed: 'policies: [{ name: old, pattern: "^a", definition: { queue-version: 2 } }]',
    named: ['changes', 'policy "old"', 'queue-version: 2'],
  },
  {
    name: 'a transient queue that is not exclusive',
    versions: ['4.2', '4.3'],
    line: queue(', durable: false'),
    fixed: queue(', durable: true'),
    named: ['refused', 'queue "orders"', 'deprecated_features.permit.transient_nonexcl_queues = true'],
  },
  {
    name: 'a transient queue that a client declares',
    versions: ['3.13', '4.3'],
    line: consumer(', declare: { durable: false }'),
    fixed: consumer(', declare: { durable: true }'),
    named: ['refused', 'queue "orders"', 'declare it as durable'],
  },
  {
    name: 'an old locator in a queue',
    versions: ['4.2', '4.3'],
    line: queue(', arguments: { x-queue-master-locator: min-masters }'),
    fixed: queue(''),
    named: ['refused', 'queue "orders"', 'x-queue-leader-locator: balanced'],
  },
  {
    name: 'an old locator in a policy',
    versions: ['4.2', '4.3'],
    line: 'policies: [{ name: spread, pattern: "^a", definition: { queue-master-locator: min-masters } }]',
    fixed: 'policies: []',
    named: ['refused', 'policy "spread"', 'queue-leader-locator: balanced'],
  },
  {
    name: 'a quorum queue without a delivery limit',
    versions: ['3.13', '4.2'],
    line: queue(', type: quorum'),
    fixed: queue(', type: quorum, arguments: { x-dead-letter-exchange: amq.fanout }'),
    named: ['changes', 'queue "orders"', 'set delivery-limit or dead-letter-exchange in a policy'],
  },
  {
    name: 'messages that come back to a quorum queue without a delivery limit',
    versions: ['3.13', '4.0'],
    above: consumer(', fail: 10%, requeue: true'),
    line: queue(', type: quorum'),
    fixed: queue(', type: quorum, arguments: { x-delivery-limit: 50 }'),
    named: ['lost', 'queue "orders"', 'set delivery-limit or dead-letter-exchange in a policy'],
  },
  {
    name: 'an exclusive queue with a fixed name',
    versions: ['4.1', '4.2'],
    line: consumer(', declare: { exclusive: true }'),
    fixed: consumer(', declare: { durable: true }'),
    named: ['changes', 'queue "orders"', 'a server-named queue'],
  },
  {
    name: 'a queue with a single active consumer',
    versions: ['4.2', '4.3'],
    line: queue(', type: quorum, arguments: { x-single-active-consumer: true }'),
    fixed: queue(', type: quorum'),
    named: ['changes', 'queue "orders"', 'resubscribe'],
  },
  {
    name: 'a consumer timeout for classic queues',
    versions: ['4.2', '4.3'],
    above: queue(''),
    line: 'config: { consumer_timeout: 60000 }',
    fixed: 'config: {}',
    named: ['changes', 'consumer_timeout', 'x-queue-type: quorum'],
  },
  {
    name: 'a versions against partitions',
    versions: ['4.2', '4.3'],
    line: 'cluster_partition_handling: pause_minority',
    fixed: 'cluster_partition_handling: ignore',
    named: ['changes', 'cluster_partition_handling = pause_minority', 'remove this line'],
  },
  {
    name: 'a setting that is gone',
    versions: ['3.13', '4.2'],
    line: 'config: { cluster_formation.randomized_startup_delay_range.min: 5 }',
    fixed: 'config: {}',
    named: ['refused', 'cluster_formation.randomized_startup_delay_range.min = 5', 'remove this line'],
  },
  {
    name: 'the first storage format as the default',
    versions: ['3.13', '4.0'],
    line: 'config: { classic_queue.default_version: 1 }',
    fixed: 'config: { classic_queue.default_version: 2 }',
    named: ['refused', 'classic_queue.default_version = 1', 'classic_queue.default_version = 2'],
  },
  {
    name: 'a server that only allows small frames',
    versions: ['4.0', '4.1'],
    line: 'config: { frame_max: 4096 }',
    fixed: 'config: { frame_max: 131072 }',
    named: ['refused', 'frame_max = 4096', 'remove this line'],
  },
  {
    name: 'a limit whose unit changes',
    versions: ['3.12', '3.13'],
    line: 'config: { disk_free_limit.absolute: 2G }',
    fixed: 'config: { disk_free_limit.absolute: 2GiB }',
    named: ['changes', 'disk_free_limit.absolute = 2G', 'disk_free_limit.absolute = 2GiB'],
  },
  {
    name: 'a limit whose unit, in lower case, changes',
    versions: ['3.12', '3.13'],
    line: 'config: { disk_free_limit.absolute: 2g }',
    fixed: 'config: { disk_free_limit.absolute: 2GiB }',
    named: ['changes', 'disk_free_limit.absolute = 2g', 'disk_free_limit.absolute = 2GiB'],
  },
  {
    name: 'two limits for memory',
    versions: ['3.10', '3.11'],
    line: 'config: { vm_memory_high_watermark.relative: 0.4, vm_memory_high_watermark.absolute: 1GB }',
    fixed: 'config: { vm_memory_high_watermark.relative: 0.4 }',
    named: ['changes', 'vm_memory_high_watermark.relative = 0.4', 'one of the two settings'],
  },
  {
    name: 'a client with small frames',
    versions: ['3.13', '4.1'],
    above: orders,
    line: consumer(', frame_max: 4096B'),
    fixed: consumer(', frame_max: 8192B'),
    named: ['refused', 'client "work"', 'amqplib 0.10.7 or later'],
  },
  {
    name: 'large messages',
    versions: ['3.13', '4.0'],
    above: orders,
    line: publisher(', body: 20MB'),
    fixed: publisher(', body: 10MB'),
    named: ['refused', 'client "web"', 'max_message_size = 20000000'],
  },
  {
    name: 'a publisher without confirms',
    versions: ['3.13', '4.0'],
    above: queue(''),
    line: publisher('').replace('confirms: true', 'confirms: false'),
    fixed: publisher(''),
    named: ['lost', 'client "web"', 'confirms: true'],
  },
  {
    name: 'retries that are counted in x-death',
    versions: ['3.13', '4.0'],
    above: orders,
    line: publisher(', headers: { x-death: [{ count: 3 }] }'),
    fixed: publisher(', headers: { x-retries: 3 }'),
    named: ['changes', 'client "web"', 'a custom header'],
  },
  {
    name: 'priorities in a quorum queue',
    versions: ['3.13', '4.0'],
    above: orders,
    line: publisher(', priority: [1, 9]'),
    fixed: publisher(''),
    named: ['changes', 'client "web"', 'stop setting priorities'],
  },
  {
    name: 'a prefetch limit for the whole channel',
    versions: ['4.2', '4.3'],
    above: queue(''),
    line: consumer(', global_prefetch: 10'),
    fixed: consumer(', prefetch: 10'),
    named: ['changes', 'client "work"', 'deprecated_features.permit.global_qos = true'],
  },
  {
    name: 'a consumer that does not hear of its end',
    versions: ['3.13', '4.0'],
    above: orders,
    line: consumer(', consumer_cancel_notify: false'),
    fixed: consumer(''),
    named: ['changes', 'client "work"', 'consumer_cancel_notify'],
  },
  {
    name: 'a consumer that returns messages with basic.nack',
    versions: ['4.2', '4.3'],
    above: orders,
    line: consumer(', fail: 1%, requeue: true, refuse_with: nack'),
    fixed: consumer(', fail: 1%, requeue: true, refuse_with: reject'),
    named: ['changes', 'client "work"', 'basic.reject'],
  },
  {
    name: 'a feature flag that was never enabled',
    versions: ['3.10', '3.11'],
    line: 'feature_flags: [quorum_queue, virtual_host_metadata, maintenance_mode_status]',
    fixed: '',
    named: ['refused', 'feature flags implicit_default_bindings and user_limits', 'enable_feature_flag all'],
  },
  {
    name: 'metadata that are still in Mnesia',
    versions: ['4.2', '4.3'],
    line: 'metadata_store: mnesia',
    fixed: 'metadata_store: khepri',
    named: ['changes', 'metadata_store: mnesia', 'enable_feature_flag khepri_db'],
  },
  {
    name: 'a step that skips a series',
    versions: ['3.13', '4.3'],
    line: 'chaos: [{ at: 9s, upgrade: [rabbit1, rabbit2, rabbit3], to: "4.3", drain: true }]',
    fixed: 'chaos: [{ at: 9s, upgrade: [rabbit1, rabbit2, rabbit3], to: "4.2", drain: true }]',
    named: ['refused', 'the upgrade step to 4.3', 'upgrade to 4.2 first'],
  },
  {
    name: 'a step that enables feature flags too early',
    versions: ['3.13', '4.2'],
    line: 'chaos: [{ at: 9s, upgrade: rabbit1, to: "4.2", drain: true, then: enable_feature_flag all }]',
    fixed:
      'chaos: [{ at: 9s, upgrade: rabbit1, to: "4.2", drain: true, then: enable_feature_flag all, in: 30s }]',
    named: ['lost', 'the upgrade step to 4.2', 'in: 30s'],
  },
];

function obstaclesIn(text: string, [from, to]: Mistake['versions']): readonly UpgradeObstacle[] {
  const [scenario] = loadText('shop.yaml', text, { allowUnmodelled: true });
  return planUpgrade(describeScenario('shop', scenario!), from, to)!.obstacles;
}

describe('mistakes in a scenario before an upgrade', () => {
  test.each(mistakes)(
    'the upgrade plan reports $name at its line with a remedy, and accepts the corrected line',
    ({ versions, line, fixed, above = '', named: [weight, subject, remedy] }) => {
      const own = (key: string): boolean => line.startsWith(`${key}:`);
      const lines = [head(own('rabbitmq') ? '' : versions[0]), own('nodes') ? '' : nodes, above];
      if (own('rabbitmq')) lines.push('');
      const found = obstaclesIn([...lines, line].join('\n'), versions);
      const rest = obstaclesIn([...lines, fixed].join('\n'), versions);
      const before = new Set(rest.map((each) => each.subject + each.effect));
      const named = found.filter((each) => !before.has(each.subject + each.effect));
      expect(
        named.map((each) => [each.weight, each.subject, each.place?.file, each.place?.line]),
      ).toContainEqual([weight, subject, 'shop.yaml', 5]);
      expect(named.filter((each) => each.subject === subject).map(formatWholeRemedy)).toContainEqual(
        expect.stringContaining(remedy),
      );
      expect(rest.map((each) => each.subject)).not.toContain(subject);
    },
  );
});
