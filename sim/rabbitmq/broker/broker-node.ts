/** State that all connections and channels of one node share while its application runs. */
import type { PermissionSpec } from './access/access.ts';
import { Alarms } from './alarms/alarms.ts';
import type { NodeContext } from './node-context.ts';
import { Users, type UserSpec } from './access/users.ts';
import { AccessControl } from './access/virtual-hosts.ts';
import type { NodeId } from '../../world/records/names.ts';

/** `max_message_size` of RabbitMQ 3.10. */
const DEFAULT_MAX_MESSAGE_BYTES = 134_217_728;

export interface BrokerOptions {
  readonly maxMessageBytes?: number;
  readonly permissions?: readonly PermissionSpec[];
  /** Users in addition to `guest`. */
  readonly users?: readonly UserSpec[];
}

export class BrokerNode {
  readonly alarms: Alarms;
  /** The largest message body in bytes. A publish with a larger body closes its channel (BRK-47). */
  readonly maxMessageBytes: number;
  readonly accessControl: AccessControl;
  readonly users: Users;
  /** The id of this node's name in the journal. */
  readonly nodeId: NodeId;
  private namesInvented = 0;

  constructor(
    readonly context: NodeContext,
    options: BrokerOptions = {},
  ) {
    this.maxMessageBytes = options.maxMessageBytes ?? DEFAULT_MAX_MESSAGE_BYTES;
    this.accessControl = new AccessControl(context.database, options.permissions ?? []);
    this.users = new Users(context.database, options.users ?? []);
    this.nodeId = context.intern(context.node);
    this.alarms = new Alarms(context);
  }

  /** Creates a name that no other queue or consumer has, on any node, now or later. */
  inventName(prefix: string): string {
    this.namesInvented += 1;
    return `${prefix}-${this.context.node}.${this.context.vm.creation}.${this.namesInvented}`;
  }
}
