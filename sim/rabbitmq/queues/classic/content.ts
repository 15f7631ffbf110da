/** Opens the store of a replica: one variable queue, or one for each priority of a priority queue (BRK-51). */
import type { Rule } from '../../../catalog/rules/registry.ts';
import type { QueueRecord } from '../../broker/queue-record.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import type { BackingQueue } from './backing-queue.ts';
import { PriorityQueue } from './priority-queue.ts';
import { QueueIndex } from './queue-index.ts';
import type { StorageTraits } from './storage.ts';
import { StoreSpace } from './store-space.ts';
import { VariableQueue } from './variable-queue.ts';

const PRIORITY_MAX = 255;

/** The highest priority of the queue, null if the queue has no priorities. */
export function readMaxPriority(
  { arguments: args }: QueueRecord,
  { lowestMaxPriority = 0 }: StorageTraits,
): number | null {
  const asked = args['x-max-priority'];
  return typeof asked === 'number' ? Math.max(lowestMaxPriority, Math.min(asked, PRIORITY_MAX)) : null;
}

/** Opens an empty store, and erases the queue's old content on the disk. A transient queue has no file. */
export function createContent(vm: Vm, record: QueueRecord, storage: StorageTraits): BackingQueue {
  const { name, durable } = record;
  QueueIndex.remove(vm.disk, name);
  return open(vm, record, storage, (band) => {
    const index = durable ? QueueIndex.create(vm.disk, name, band) : undefined;
    return new VariableQueue(vm, name, storage, index, StoreSpace.open(vm, name, durable));
  });
}

/** Opens the store of a durable queue with the messages that are on disk. */
export function recoverContent(vm: Vm, record: QueueRecord, storage: StorageTraits): BackingQueue {
  return open(vm, record, storage, (band) => VariableQueue.recover(vm, record.name, storage, band));
}

/** Handles the death of a replica's VM. Returns the rule by which the store's unsaved messages are lost. */
export function loseVm(vm: Vm, content: BackingQueue): Rule {
  return !vm.machine.powered && content.losePower() ? content.storage.losingPower : content.storage.losing;
}

function open(
  vm: Vm,
  record: QueueRecord,
  storage: StorageTraits,
  openBand: (band: number) => VariableQueue,
): BackingQueue {
  const highest = readMaxPriority(record, storage);
  if (highest === null) return openBand(0);
  const bands = Array.from({ length: highest + 1 }, (_, band) => openBand(band));
  return new PriorityQueue(vm, bands);
}
