/** The surroundings of a broker's parts in tests: a node of RabbitMQ 3.10 with one type of queue. */
import type { NodeContext } from '../../../sim/rabbitmq/broker/node-context.ts';
import { MessageSerials } from '../../../sim/rabbitmq/broker/message-serials.ts';
import type { QueueType } from '../../../sim/rabbitmq/broker/queue-type.ts';
import { Router } from '../../../sim/rabbitmq/broker/routing/router.ts';
import type { Vm } from '../../../sim/world/erlang/vm.ts';
import type { Journal } from '../../../sim/kernel/journal.ts';
import type { Database } from '../../../sim/rabbitmq/metadata/database.ts';
import { getVersion } from '../../../sim/catalog/versions/versions.ts';

export function testContext({
  vm,
  journal,
  database,
  type,
  serials = new MessageSerials(),
  mayConfirm = () => true,
}: {
  readonly vm: Vm;
  readonly journal: Journal;
  readonly database: Database;
  readonly type: QueueType;
  /** Nodes of one cluster share their serial numbers. */
  readonly serials?: MessageSerials;
  readonly mayConfirm?: () => boolean;
}): NodeContext {
  const intern: NodeContext['intern'] = (text) => journal.intern(text);
  return {
    vm,
    node: vm.node,
    database,
    config: getDefaultConfig('3.10'),
    queueTypes: new Map([['classic', type]]),
    router: new Router(vm, database, intern),
    serials,
    mayConfirm,
    intern,
    queueId: intern,
  };
}

export function getDefaultConfig(minor: string): NodeContext['config'] {
  const version = getVersion(minor);
  return { ...version.defaults, ...version };
}
