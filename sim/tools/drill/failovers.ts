/**
 * The built-in failovers. Together they trigger each known way in which applications fail to recover. Each runs on its
 * own cluster, with the same steps as `chaos`.
 */
import type { DrilledCluster, QueueOfApplication } from './drilled-cluster.ts';

/** The place of the application in the cluster when the fault comes. */
export interface FailoverContext {
  readonly drilled: DrilledCluster;
  readonly wait: DrilledCluster['wait'];
  /** The node of the application's first connection. */
  readonly node: string;
  /** The node of the application's first queue. */
  readonly queueNode: string;
  /** The queues of the application that stay without it. */
  readonly queues: readonly QueueOfApplication[];
}

export interface Failover {
  readonly name: string;
  readonly title: string;
  /** The failover only concerns applications that consume from a shared `queue`, or on an AMQP `channel`. */
  readonly needs?: 'queue' | 'channel';
  /** True if the application's queues are on a different node from its connection. */
  readonly putsQueuesElsewhere?: true;
  /**
   * True if the application has no message in hand when the fault comes. An acknowledgement would show it that its
   * connection is dead.
   */
  readonly needsIdleClient?: true;
  /** True if the failover is repeated after recovery. Some libraries reconnect only once. */
  readonly isRepeated?: true;
  /** Causes the fault, and ends it. */
  run(scene: FailoverContext): Promise<void>;
}

const UPDATE_MS = 6_000;

function stopApp({ drilled: { cluster } }: FailoverContext, node: string): void {
  cluster.step({ rabbitmqctl: 'stop_app', on: node });
}

function startApp({ drilled: { cluster } }: FailoverContext, node: string): void {
  cluster.step({ rabbitmqctl: 'start_app', on: node });
}

/** The names of the failovers. Later releases may add some. */
export type FailoverName =
  | 'node-killed'
  | 'node-stopped'
  | 'connection-closed'
  | 'node-silent'
  | 'consumer-cancelled'
  | 'queue-away'
  | 'queue-late'
  | 'channel-closed'
  | 'blocked';

export const FAILOVERS: readonly (Failover & { readonly name: FailoverName })[] = [
  {
    name: 'node-killed',
    title: 'node killed, twice',
    isRepeated: true,
    async run({ wait, drilled: { cluster }, node }) {
      cluster.step({ kill: node });
      await wait(4_000);
      cluster.step({ start: node });
    },
  },
  {
    name: 'node-stopped',
    title: 'node stopped for maintenance',
    async run(scene) {
      const { wait } = scene;
      stopApp(scene, scene.node);
      await wait(UPDATE_MS);
      startApp(scene, scene.node);
      await wait(2_000);
    },
  },
  {
    name: 'connection-closed',
    title: 'connection closed by an operator, twice',
    isRepeated: true,
    async run({ wait, drilled }) {
      for (const { number } of drilled.connections())
        drilled.cluster.take({ kind: 'close', connection: number, reason: 'Closed via management plugin' });
      await wait(500);
    },
  },
  {
    name: 'node-silent',
    title: 'node loses power',
    needsIdleClient: true,
    async run({ wait, drilled: { cluster }, node }) {
      cluster.step({ power_off: node });
      await wait(3_000);
      cluster.step({ start: node });
    },
  },
  {
    name: 'consumer-cancelled',
    title: 'queue deleted and redeclared',
    needs: 'queue',
    async run({ wait, drilled, node, queues }) {
      const other = drilled.runningNode(node);
      for (const queue of queues) await drilled.delete(queue, other);
      await wait(100);
      for (const queue of queues) await drilled.declare(queue, other);
    },
  },
  {
    name: 'queue-away',
    title: "queue's node stopped for maintenance",
    needs: 'queue',
    putsQueuesElsewhere: true,
    async run(scene) {
      const { wait } = scene;
      stopApp(scene, scene.queueNode);
      // Longer than the first attempts of a client that subscribes again.
      await wait(UPDATE_MS + 2_000);
      startApp(scene, scene.queueNode);
      await wait(2_000);
    },
  },
  {
    name: 'queue-late',
    title: "two nodes restarted, queue's node last",
    needs: 'queue',
    putsQueuesElsewhere: true,
    async run(scene) {
      const { wait, drilled, node, queueNode } = scene;
      drilled.cluster.step({ kill: node });
      if (queueNode !== node) stopApp(scene, queueNode);
      await wait(1_000);
      drilled.cluster.step({ start: node });
      // The application connects before its queue is back.
      await wait(13_000);
      if (queueNode !== node) startApp(scene, queueNode);
      await wait(2_000);
    },
  },
  {
    name: 'channel-closed',
    title: 'acknowledgement timeout',
    needs: 'channel',
    async run({ wait, drilled }) {
      for (const { connection, channel } of drilled.consumingChannels())
        drilled.cluster.take({
          kind: 'close_channel',
          connection,
          channel,
          code: 406,
          reason: `delivery acknowledgement on channel ${channel} timed out. Timeout value used: 1800000 ms. This timeout value can be configured, see consumers doc guide to learn more`,
        });
      await wait(500);
    },
  },
  {
    name: 'blocked',
    title: 'publishers blocked by an alarm',
    async run({ wait, drilled: { cluster } }) {
      const nodes = cluster.scenario.nodes.map(({ name }) => name);
      cluster.step({ fill_disk: nodes, for: '12s' });
      await wait(13_000);
    },
  },
];
