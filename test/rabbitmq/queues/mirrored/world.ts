/** Nodes with classic queues, mirroring and simulated Mnesia, and no other part of a broker. */
import type { FieldTable } from '../../../../sim/rabbitmq/broker/amqp/basic-message.ts';
import {
  rabbitDurableQueue,
  rabbitQueue,
  type QueueRecord,
} from '../../../../sim/rabbitmq/broker/queue-record.ts';
import { Mnesia } from '../../../../sim/rabbitmq/metadata/mnesia/mnesia.ts';
import {
  MnesiaDirectory,
  SCHEMA_KEY,
  schemaTable,
} from '../../../../sim/rabbitmq/metadata/mnesia/directory.ts';
import { Disk } from '../../../../sim/world/erlang/disk.ts';
import type { Pid } from '../../../../sim/world/erlang/message.ts';
import { createClassicQueueType } from '../../../../sim/rabbitmq/queues/classic/classic-queue-type.ts';
import { createMirroring } from '../../../../sim/rabbitmq/queues/mirrored/create-mirroring.ts';
import {
  getMirrors,
  listRecoverableSlaves,
  type MirrorLists,
} from '../../../../sim/rabbitmq/queues/classic/mirror-lists.ts';
import { Mirror } from '../../../../sim/rabbitmq/queues/mirrored/mirror.ts';
import type { BackingQueue } from '../../../../sim/rabbitmq/queues/classic/backing-queue.ts';
import type { Leader } from '../../../../sim/rabbitmq/queues/classic/leader.ts';
import { testContext } from '../../broker/test-context.ts';
import { FSYNC_US, QueueWorld, TestChannel, type QueueNode } from '../classic/world.ts';

export { TestChannel };

export interface ClusterNode extends QueueNode {
  readonly mnesia: Mnesia;
}

/** A queue record with the data of mirroring as fields. */
export type MirroredRecord = QueueRecord & MirrorLists & { readonly recoverableSlaves: readonly string[] };

export function listed(record: QueueRecord): MirroredRecord {
  return { ...record, ...getMirrors(record), recoverableSlaves: listRecoverableSlaves(record) };
}

export class MirrorWorld extends QueueWorld {
  readonly names: readonly string[];
  readonly nodes: ClusterNode[] = [];
  private readonly directories = new Map<string, MnesiaDirectory>();

  /** Boots the nodes with these names. The nodes in `later` are stopped again before the test begins. */
  constructor(names: readonly string[] = ['a', 'b', 'c'], seed = 'test', later: readonly string[] = []) {
    super(seed);
    this.names = names;
    const schema = names.map((name) => ({ name, type: 'disc' as const }));
    for (const name of names) {
      const directory = new MnesiaDirectory();
      directory.discTables.set(schemaTable.name, new Map([[SCHEMA_KEY, schema]]));
      this.directories.set(name, directory);
    }
    for (const name of names) this.nodes.push(this.boot(name));
    this.settle(3);
    for (const name of later) this.kill(this.node(name));
    this.settle(1);
  }

  node(name: string): ClusterNode {
    return this.nodes.find((node) => node.vm.node === name)!;
  }

  /** Boots a node: loads the tables, recovers the queues that the node leads, then starts its mirrors. */
  override boot(name: string): ClusterNode {
    const { simulation } = this;
    let disk = this.disks.get(name);
    if (disk === undefined) this.disks.set(name, (disk = new Disk(simulation, () => FSYNC_US)));
    const vm = this.vm(name, { disk });
    const type = createClassicQueueType(createMirroring());
    const mnesia = new Mnesia(vm, this.directories.get(name)!, {
      loaded: () => void simulation.after(0, 3, () => this.recoverNode(node)),
      standsAlone: () => {},
      inconsistentDatabase: () => {},
    });
    const context = testContext({
      vm,
      journal: simulation.journal,
      database: mnesia,
      type,
      serials: this.serials,
    });
    const node: ClusterNode = { vm, context, type, mnesia };
    mnesia.start();
    return node;
  }

  private recoverNode(node: ClusterNode): void {
    const { context, type, mnesia } = node;
    const durable = [...mnesia.entries(rabbitDurableQueue)].map(([, record]) => record);
    const recovering = durable.filter((record) => type.isRecoverable(context, record));
    type.eraseStale(
      context,
      recovering.map(({ name }) => name),
    );
    const caller = new TestChannel(node);
    const next = (index: number): void => {
      const record = recovering[index];
      if (record === undefined) type.virtualHostUp(context);
      else type.recover(context, caller, record, () => next(index + 1));
    };
    caller.do(() => next(0));
  }

  override kill(node: QueueNode): void {
    node.vm.kill();
  }

  /** Starts the node's machine again. */
  restart(name: string, seconds = 3): ClusterNode {
    const node = this.boot(name);
    const index = this.nodes.findIndex((old) => old.vm.node === name);
    if (index < 0) this.nodes.push(node);
    else this.nodes[index] = node;
    this.settle(seconds);
    return node;
  }

  /** Stops the application in order, and then the VM. */
  override stop(node: QueueNode, seconds = 20): void {
    const caller = new TestChannel(node);
    caller.do(() =>
      node.type.stop(node.context, caller, () => {
        (node as ClusterNode).mnesia.exit('shutdown');
        this.simulation.after(1_000_000, 0, () => node.vm.kill());
      }),
    );
    this.settle(seconds);
  }

  mirrored(
    node: QueueNode,
    name: string,
    definition: FieldTable = { 'ha-mode': 'all' },
    options = {},
  ): MirroredRecord {
    return listed(this.declare(node, name, { policy: { name: 'ha', definition }, ...options }));
  }

  /** The queue's record in the metadata of this node. */
  at(name: string, queue = 'q'): MirroredRecord {
    return listed(this.node(name).context.database.read(rabbitQueue, queue)!);
  }

  /** Changes the queue's policy, like `set_policy`. */
  setPolicy(name: string, definition: FieldTable | null, queue = 'q'): void {
    const node = this.node(name);
    const caller = new TestChannel(node);
    caller.do(() =>
      node.mnesia.transaction(
        caller,
        { locks: [`rabbit_queue/${queue}`, `rabbit_durable_queue/${queue}`] },
        (transaction) => {
          const record = transaction.read(rabbitQueue, queue)!;
          const policy = definition === null ? null : { name: 'ha', definition };
          const next = { ...record, policy, policyVersion: record.policyVersion + 1 };
          transaction.write(rabbitQueue, queue, next);
          return next;
        },
        (record) => node.type.policyChanged(node.context, caller, record, () => {}),
      ),
    );
    this.settle(2);
  }

  publishMany(
    channel: TestChannel,
    record: QueueRecord,
    from: number,
    count: number,
    persistent = true,
  ): void {
    for (let i = 0; i < count; i += 1) channel.publish(record, this.message(from + i, persistent));
  }
}

export const listNodes = (pids: readonly Pid[]): string[] => pids.map((pid) => pid.node);

function getBehaviour(pid: Pid): Mirror | Leader {
  return (pid.process as unknown as { behaviour: Mirror | Leader }).behaviour;
}

export function getMirror(pid: Pid): Mirror {
  const behaviour = getBehaviour(pid);
  if (!(behaviour instanceof Mirror)) throw new Error(`${pid.toString()} is no mirror`);
  return behaviour;
}

function getContent(pid: Pid): BackingQueue {
  const behaviour = getBehaviour(pid);
  return behaviour instanceof Mirror ? behaviour.content : behaviour.backingQueue;
}

/** The sequence numbers of all messages in a replica, in the order of the queue. */
export function held(pid: Pid): number[] {
  return [...getContent(pid).all()].map(({ message }) => message.sequence);
}

export function range(from: number, count: number): number[] {
  return Array.from({ length: count }, (_, index) => from + index);
}
