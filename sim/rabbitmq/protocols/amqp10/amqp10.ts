/** AMQP 1.0 on one node. It shares the port of AMQP 0-9-1. */
import { PROTOCOL_PORTS } from '../../../world/records/protocols.ts';
import type { Protocol } from '../../broker/connections/protocol.ts';
import { Amqp10Plugin } from './plugin.ts';
import { Amqp10Session } from './session.ts';

export const AMQP_10: Protocol = {
  port: PROTOCOL_PORTS.amqp10,
  header: 'OPEN',
  accept: (accepted) =>
    accepted.node.context.config.hasNativeAmqp10 ? new Amqp10Session(accepted) : new Amqp10Plugin(accepted),
};
