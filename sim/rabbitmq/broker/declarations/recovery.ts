/**
 * Recovery of the metadata on a booting node, before clients may connect (CLU-15, step 4). The remains of the node's
 * earlier incarnation are removed. Exchanges and bindings that exist only on disc become live again. The durable queues
 * that live on this node are started from its disk.
 */
import { noteLostExchanges } from '../removal-records.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import { inTurn } from '../../../kernel/callbacks.ts';
import { perform, wait, type Task } from '../../../kernel/task.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import {
  deleteQueueRecords,
  toBindingKey,
  rabbitDurableRoute,
  rabbitRoute,
  rabbitSemiDurableRoute,
  type BindingRecord,
} from '../routing/binding.ts';
import { purgeDeadQueues } from './dead-queues.ts';
import {
  CONSISTENT_HASH,
  getRoutingType,
  PREDECLARED_EXCHANGES,
  rabbitDurableExchange,
  rabbitExchange,
  writeExchange,
} from '../routing/exchange.ts';
import { addToRing } from '../routing/hash-ring.ts';
import type { NodeContext } from '../node-context.ts';
import { getQueueType } from '../queue-facts.ts';
import { rabbitDurableQueue, rabbitQueue, type QueueRecord } from '../queue-record.ts';
import { listRecords } from '../../metadata/database.ts';
import { queueDeleted } from '../../../world/records/cluster.ts';

const { BRK_76, CLU_7, CLU_15, MQ_13 } = rulesByName;

const EXCHANGE_LOCKS = [rabbitExchange.name, rabbitDurableExchange.name];
const BINDING_LOCKS = [rabbitRoute.name, rabbitSemiDurableRoute.name, rabbitDurableRoute.name];

/** Recovers exchanges, queues and bindings inside `caller`. `done`: the queues of this node have recovered. */
export function recoverTopology(context: NodeContext, caller: ErlangProcess, done: () => void): void {
  context.vm.markRule(CLU_7);
  context.vm.markRule(CLU_15);
  perform(runRecovery(context, caller), done);
}

function* runRecovery(context: NodeContext, caller: ErlangProcess): Task {
  yield* wait((purged) => purgeDeadQueues(context, caller, context.node, purged));
  yield* wait((copied) => recoverDurableBindings(context, caller, copied));
  const queues = yield* wait<ReadonlySet<string>>((started) => recoverQueues(context, caller, started));
  const exchanges = yield* wait<ReadonlySet<string>>((live) => recoverExchanges(context, caller, live));
  yield* wait((live) => recoverBindings(context, caller, queues, exchanges, live));
}

/** Starts the durable queues that live on this node from its disk. `done` gets their names. */
export function recoverQueues(
  context: NodeContext,
  caller: ErlangProcess,
  done: (names: ReadonlySet<string>) => void,
): void {
  deleteOwnerless(context, caller, () => startQueues(context, caller, done));
}

/** Deletes the durable exclusive queues of this node, whose owners are gone with its last run (MQ-13). */
function deleteOwnerless(context: NodeContext, caller: ErlangProcess, done: () => void): void {
  const { vm, node, database } = context;
  const ownerless = listRecords(database, rabbitDurableQueue).filter(
    ({ exclusiveOwner }) => exclusiveOwner?.node === node,
  );
  if (ownerless.length === 0) return done();
  vm.markRule(MQ_13);
  database.transaction(
    caller,
    { locks: [rabbitQueue.name, rabbitDurableQueue.name, ...BINDING_LOCKS] },
    (transaction) => {
      // The client may have subscribed on another node meanwhile.
      const left = ownerless.filter(
        ({ name, pid }) => transaction.read(rabbitDurableQueue, name)?.pid === pid,
      );
      for (const { name } of left) deleteQueueRecords(transaction, name);
      return left;
    },
    (deleted) => {
      for (const { name, exclusiveOwner } of deleted)
        vm.simulation.journal.record(queueDeleted, {
          queue: context.queueId(name),
          node,
          why: 'exclusive_owner_down',
          because: vm.why.ended(exclusiveOwner!.process),
        });
      done();
    },
  );
}

function startQueues(
  context: NodeContext,
  caller: ErlangProcess,
  done: (names: ReadonlySet<string>) => void,
): void {
  const queues = listRecords(context.database, rabbitDurableQueue).filter(
    (record) => context.queueTypes.get(record.type)?.isRecoverable(context, record) === true,
  );
  for (const type of context.queueTypes.values()) {
    const names = queues.filter((record) => record.type === type.name).map(({ name }) => name);
    type.eraseStale(context, names);
  }
  const recover = (record: QueueRecord, next: () => void): void =>
    getQueueType(context, record).recover(context, caller, record, next);
  inTurn(queues, recover, () => done(new Set(queues.map(({ name }) => name))));
}

/** Copies the durable bindings from disc to memory. The first node of a cluster to boot has lost the copy in memory. */
function recoverDurableBindings(context: NodeContext, caller: ErlangProcess, done: () => void): void {
  context.database.transaction(
    caller,
    { locks: BINDING_LOCKS },
    (transaction) => {
      for (const key of transaction.keys(rabbitDurableRoute)) {
        if (transaction.read(rabbitSemiDurableRoute, key) !== undefined) continue;
        transaction.write(rabbitSemiDurableRoute, key, transaction.read(rabbitDurableRoute, key)!);
      }
    },
    done,
  );
}

/** Makes durable exchanges live again. A new database gets the predeclared exchanges. */
function recoverExchanges(
  context: NodeContext,
  caller: ErlangProcess,
  done: (recovered: Set<string>) => void,
): void {
  noteLostExchanges(context);
  context.database.transaction(
    caller,
    { locks: EXCHANGE_LOCKS },
    (transaction) => {
      const recovered = new Set<string>();
      for (const exchange of PREDECLARED_EXCHANGES) {
        if (transaction.read(rabbitDurableExchange, exchange.name) === undefined)
          writeExchange(transaction, exchange);
      }
      for (const name of transaction.keys(rabbitDurableExchange)) {
        if (transaction.read(rabbitExchange, name) !== undefined) continue;
        // A hash ring is built again from the bindings that come back.
        const { ring: _ring, ...exchange } = transaction.read(rabbitDurableExchange, name)!;
        transaction.write(rabbitExchange, name, exchange);
        recovered.add(name);
      }
      return recovered;
    },
    done,
  );
}

/** Makes the bindings live again that lead to the recovered queues and exchanges. */
function recoverBindings(
  context: NodeContext,
  caller: ErlangProcess,
  queues: ReadonlySet<string>,
  exchanges: ReadonlySet<string>,
  done: () => void,
): void {
  const isBack = ({ destinationKind, destination }: BindingRecord): boolean =>
    (destinationKind === 'queue' ? queues : exchanges).has(destination);
  context.database.transaction(
    caller,
    { locks: BINDING_LOCKS },
    (transaction) => {
      const ofRecovered: BindingRecord[] = [];
      for (const key of transaction.keys(rabbitSemiDurableRoute)) {
        const binding = transaction.read(rabbitSemiDurableRoute, key)!;
        if (!isBack(binding) || transaction.read(rabbitExchange, binding.source) === undefined) continue;
        transaction.write(rabbitRoute, toBindingKey(binding), binding);
        if (exchanges.has(binding.source)) ofRecovered.push(binding);
        else addToRing(transaction, binding);
      }
      for (const binding of ofRecovered.toSorted(compareAsStored)) {
        const source = transaction.read(rabbitExchange, binding.source);
        if (source !== undefined && getRoutingType(source) === CONSISTENT_HASH) context.vm.markRule(BRK_76);
        addToRing(transaction, binding);
      }
    },
    done,
  );
}

/** The order of an exchange's bindings in Mnesia, which becomes the order of a rebuilt hash ring (BRK-76). */
function compareAsStored(a: BindingRecord, b: BindingRecord): number {
  const field = (['routingKey', 'destinationKind', 'destination'] as const).find(
    (name) => a[name] !== b[name],
  );
  if (field === undefined) return 0;
  return a[field] < b[field] ? -1 : 1;
}
