/**
 * Declarations of an import of definitions. They use the same operations as a client's channel. An existing object
 * keeps its settings, even if the declaration differs.
 */
import type { ChannelError } from '../broker/errors.ts';
import { toBindingKey, rabbitRoute, type BindingRecord } from '../broker/routing/binding.ts';
import { rabbitExchange } from '../broker/routing/exchange.ts';
import { changeBinding, declareExchange } from '../broker/declarations/exchange-methods.ts';
import type { Operation } from '../broker/declarations/operation.ts';
import { declareQueue } from '../broker/declarations/queue-methods.ts';
import { rabbitDurableQueue, rabbitQueue } from '../broker/queue-record.ts';
import { getLimits, vhostExists } from '../broker/access/virtual-hosts.ts';
import { fail } from '../../kernel/invariant.ts';
import { queueNotImported } from '../../world/records/cluster.ts';
import { toResourceName, getVhost } from '../../world/records/resource-name.ts';
import type { Rule } from '../../catalog/rules/registry.ts';
import { ApplicationCommands } from './application-commands.ts';
import type { DeclaredBinding, ExchangeDeclaration, DeclaredObject, Refusal } from './node-commands.ts';

/** Channel number 0, because an import has no client and no channel. */
const channel = 0;

/** Called with null if the object exists now, or with the error that a client would get. */
type DeclarationDone = (error: ChannelError | Refusal | null) => void;

export class RabbitDeclarations extends ApplicationCommands {
  exchange(exchange: ExchangeDeclaration, done: DeclarationDone): void {
    const { vhost, name, type: exchangeType, durable, autoDelete, internal } = exchange;
    if (this.has('exchange', vhost, name)) done(null);
    else
      this.operate(vhost, done, (operation) =>
        declareExchange(operation, {
          type: 'exchange.declare',
          channel,
          exchange: toResourceName(vhost, name),
          exchangeType,
          passive: false,
          durable,
          autoDelete,
          internal,
          arguments: exchange.arguments,
        }),
      );
  }

  queue(queue: DeclaredObject, done: DeclarationDone): void {
    const { vhost, name, durable, autoDelete } = queue;
    if (this.has('queue', vhost, name)) done(null);
    else
      this.operate(vhost, done, (operation) =>
        declareQueue(operation, {
          type: 'queue.declare',
          channel,
          queue: toResourceName(vhost, name),
          passive: false,
          durable,
          exclusive: false,
          autoDelete,
          arguments: queue.arguments,
          isImport: true,
        }),
      );
  }

  binding(binding: DeclaredBinding, done: DeclarationDone): void {
    const { vhost, routingKey, arguments: args } = binding;
    const source = toResourceName(vhost, binding.source);
    const destination = toResourceName(vhost, binding.destination);
    const common = { channel, routingKey, arguments: args };
    this.operate(vhost, done, (operation) =>
      changeBinding(
        operation,
        binding.destinationType === 'queue'
          ? { type: 'queue.bind', queue: destination, exchange: source, ...common }
          : { type: 'exchange.bind', destination, source, ...common },
      ),
    );
  }

  /** Records the queues and bindings of a file that are missing after the import. `rule` explains why. */
  noteMissing(queues: readonly DeclaredObject[], bindings: readonly DeclaredBinding[], rule: Rule): void {
    const context = this.node.application?.context;
    if (context === undefined) return;
    const { database, vm } = context;
    const missing = new Set(
      queues.flatMap(({ vhost, name }) =>
        this.has('queue', vhost, name) ? [] : [toResourceName(vhost, name)],
      ),
    );
    for (const { vhost, source, destination, destinationType, routingKey, arguments: args } of bindings) {
      const binding: BindingRecord = {
        source: toResourceName(vhost, source),
        destinationKind: destinationType,
        destination: toResourceName(vhost, destination),
        routingKey,
        arguments: args,
      };
      const exchange = database.read(rabbitExchange, binding.source);
      if (destinationType === 'exchange' || exchange === undefined) continue;
      if (database.read(rabbitRoute, toBindingKey(binding)) !== undefined) continue;
      context.missingTopology?.missBinding({ binding, exchangeType: exchange.type });
      missing.add(binding.destination);
    }
    const { journal } = vm.simulation;
    for (const queue of missing)
      journal.record(queueNotImported, {
        queue: context.queueId(queue),
        node: context.node,
        rule,
        because: this.because,
      });
    if (missing.size > 0) vm.markRule(rule);
  }

  has(kind: 'queue' | 'exchange', vhost: string, name: string): boolean {
    const resource = toResourceName(vhost, name);
    const database = this.node.application?.context.database;
    if (database === undefined) return false;
    if (kind === 'exchange') return database.read(rabbitExchange, resource) !== undefined;
    // A queue keeps its name while its node is away.
    return [rabbitQueue, rabbitDurableQueue].some((table) => database.read(table, resource) !== undefined);
  }

  /** The number of queues in the virtual host, and their limit or null. Null: there is no such virtual host. */
  queuesIn(vhost: string): { readonly count: number; readonly limit: number | null } | null {
    const database = this.node.application?.context.database;
    if (database === undefined || !vhostExists(database, vhost)) return null;
    const count = [...database.entries(rabbitQueue)].filter(([name]) => getVhost(name) === vhost).length;
    const { 'max-queues': limit = -1 } = getLimits(database, 'vhost', vhost);
    return { count, limit: limit < 0 ? null : limit };
  }

  /** Makes a declaration like a client's channel, in a process of its own. */
  private operate(vhost: string, done: DeclarationDone, work: (operation: Operation) => void): void {
    this.ask<ChannelError | null>(
      (refusal, error) => done(refusal ?? error),
      null,
      (context, process, answer) =>
        work({
          channel,
          lastDeclared: '',
          context,
          process,
          owner: { vhost },
          connection: process.pid,
          inventName: () => fail('definitions have a name for everything'),
          own: () => fail('definitions have no exclusive queues'),
          finish: () => answer(null),
          refuse: (error) => answer(error),
          pause: (durationUs, then) => process.sleep(durationUs, then),
        }),
      { vhost },
    );
  }
}
