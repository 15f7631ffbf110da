/** The parts of a definitions file that an import uses, in RabbitMQ's order. */
import type { PermissionSpec } from '../../broker/access/access.ts';
import type { PolicyRecord } from '../../broker/policies/policies.ts';
import type { TopicPermissionSpec } from '../../broker/access/topic-access.ts';
import type { AccessLimits } from '../../broker/access/virtual-hosts.ts';
import type { ParameterRecord } from '../links/parameters.ts';
import type { DeclaredObject, DeclaredBinding, ExchangeDeclaration } from '../node-commands.ts';

export interface Definitions {
  readonly users: readonly {
    readonly name: string;
    readonly tags: readonly string[];
    readonly limits?: AccessLimits;
  }[];
  readonly vhosts: readonly {
    readonly name: string;
    readonly limits?: AccessLimits;
    readonly defaultQueueType?: string;
  }[];
  readonly permissions: readonly PermissionSpec[];
  readonly topicPermissions: readonly TopicPermissionSpec[];
  readonly exchanges: readonly ExchangeDeclaration[];
  /** The policies of users and of operators. */
  readonly policies: readonly PolicyRecord[];
  readonly parameters: readonly ParameterRecord[];
  readonly queues: readonly DeclaredObject[];
  readonly bindings: readonly DeclaredBinding[];
}
