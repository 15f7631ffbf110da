/**
 * The handshake between a client and its broker, up to the choice of a virtual host. Each method is only accepted in
 * its turn.
 */
import type { ClientMethod } from '../amqp/methods.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { Connection } from './connection.ts';
import type { NodeContext } from '../node-context.ts';

const { C4_26 } = rulesByName;

/** The smallest frame size in AMQP, in bytes. */
const FRAME_MIN_SIZE = 4_096;

/** Handles the next method of a client whose connection is not open yet. */
export function shakeHands(connection: Connection, { vm, config }: NodeContext, method: ClientMethod): void {
  if (method.type !== connection.expected) return connection.refuseHandshake();
  const { heartbeatUs, channelMax, frameMinBytes = FRAME_MIN_SIZE } = config;
  switch (method.type) {
    case 'protocol-header':
      connection.expected = 'connection.start-ok';
      return connection.say({ type: 'connection.start' });
    case 'connection.start-ok':
      connection.expected = 'connection.tune-ok';
      connection.consumerCancelNotify = method.consumerCancelNotify;
      connection.gate.tellsClient = method.connectionBlocked;
      connection.isDirect = method.isDirect === true;
      if (connection.logIn(method.user)) connection.say({ type: 'connection.tune', channelMax, heartbeatUs });
      return;
    case 'connection.tune-ok': {
      const { frameMaxBytes = frameMinBytes } = method;
      if (frameMaxBytes !== 0 && frameMaxBytes < frameMinBytes) {
        vm.markRule(C4_26);
        const least = `is lower than the minimum allowed value (${frameMinBytes})`;
        return connection.refuseSilently(530, `negotiated frame_max = ${frameMaxBytes} ${least}`);
      }
      connection.expected = 'connection.open';
      return connection.watch(method.heartbeatUs);
    }
    case 'connection.open':
      return connection.open(method);
    default:
  }
}
