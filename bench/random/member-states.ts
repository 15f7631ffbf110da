/**
 * Checks that members of a quorum queue have the same state after the same entry, and that a snapshot of that state
 * would lose nothing. It wraps the state machine for the time of one call, so other runs do not pay for it.
 */
import { Pid } from '../../sim/world/erlang/message.ts';
import { BasicMessage } from '../../sim/rabbitmq/broker/amqp/basic-message.ts';
import type { FifoState } from '../../sim/rabbitmq/queues/quorum/fifo-state.ts';
import { QuorumMachine } from '../../sim/rabbitmq/queues/quorum/quorum-machine.ts';
import { Backlog } from '../../sim/rabbitmq/queues/shared/backlog.ts';
import type { LogEntry } from '../../sim/world/raft/raft-messages.ts';
import { IntMap } from '../../sim/kernel/int-map.ts';
import { RingQueue } from '../../sim/kernel/ring-queue.ts';

/** Every other field is compared, so a new one cannot be forgotten. */
const LOCAL_FIELDS: ReadonlySet<string> = new Set([
  // When a member may cut its own log.
  ...['cursors', 'cursorInterval', 'enqueuesSinceCursor', 'takenIndexes'],
  // Caches, and what lasts for one command.
  ...['byChannel', 'lostNodes', 'priorityBound', 'waits', 'idle', 'wasBelowLowLimit'],
]);

const COLLECTIONS = [Map, Set, IntMap, RingQueue];
/** The entries between two checks of an empty queue. Each message adds one, which keeps the total cost linear. */
const SHORTEST_INTERVAL = 7;

/** Does `work`, in which a run throws as soon as two states differ. */
export function checkMemberStates<Result>(work: () => Result): Result {
  const { prototype } = QuorumMachine;
  const apply = Reflect.get(prototype, 'apply');
  const check = createCheck();
  prototype.apply = function (entry, isFirst, isReplay) {
    const reply = apply.call(this, entry, isFirst, isReplay);
    check(this, entry, isFirst);
    return reply;
  };
  try {
    return work();
  } finally {
    prototype.apply = apply;
  }
}

function createCheck(): (machine: QuorumMachine, entry: LogEntry, isFirst: boolean) => void {
  const expected = new WeakMap<LogEntry, string>();
  const nextIndexes = new WeakMap<QuorumMachine, number>();
  const diverged = new Set<number>();
  return (machine, entry, isFirst) => {
    const { state, member, queue } = machine;
    const { cluster, hasDiverged } = member.log;
    // Real members differ too, after QQ-29 or once Raft's promises are void.
    if (hasDiverged || member.safety.isUnchecked(cluster)) diverged.add(cluster);
    if (diverged.has(cluster)) return;
    if (isFirst && entry.index >= (nextIndexes.get(machine) ?? 0)) {
      nextIndexes.set(machine, entry.index + SHORTEST_INTERVAL + state.messagesHeld);
      expected.set(entry, describeState(state));
    }
    const known = expected.get(entry);
    if (known === undefined) return;
    const found = describeState(isFirst ? state.copy() : state);
    if (found === known) return;
    const owner = isFirst ? 'a snapshot' : `the member on ${member.node}`;
    const fields = listDifferingFields(known, found).join(', ');
    throw new Error(`${owner} of ${queue} differs after entry ${entry.index} in: ${fields}`);
  };
}

function describeState(state: FifoState): string {
  return JSON.stringify(state, (field, value: unknown) => {
    if (LOCAL_FIELDS.has(field)) return undefined;
    if (typeof value !== 'object') return value;
    if (field === 'version' || field === 'born') return (value as FifoState['version']).number;
    if (field === 'rows')
      return (value as FifoState['service']['rows']).filter(({ ring }) => ring.length > 0);
    if (value instanceof Pid) return value.process.id;
    if (value instanceof BasicMessage) return [value.serial, value.failures];
    if (value instanceof Backlog) return [...value.runs()];
    return COLLECTIONS.some((type) => value instanceof type) ? [...(value as Iterable<unknown>)] : value;
  });
}

function listDifferingFields(...descriptions: readonly string[]): readonly string[] {
  const [one = {}, other = {}] = descriptions.map((text) => JSON.parse(text) as Record<string, unknown>);
  return Object.keys(one).filter((field) => JSON.stringify(one[field]) !== JSON.stringify(other[field]));
}
