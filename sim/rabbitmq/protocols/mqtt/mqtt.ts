/** The MQTT plugin on one node, for one run of its application. */
import { PROTOCOL_PORTS } from '../../../world/records/protocols.ts';
import type { Protocol } from '../../broker/connections/protocol.ts';
import { MqttConnection } from './connection.ts';
import { DIRECT_QUEUE_TYPE } from './direct-queue-type.ts';
import { MqttNode } from './mqtt-node.ts';

export function createMqtt(): Protocol {
  let shared: MqttNode | undefined;
  return {
    port: PROTOCOL_PORTS.mqtt,
    queueType: DIRECT_QUEUE_TYPE,
    accept: (accepted) => new MqttConnection(accepted, (shared ??= new MqttNode(accepted.node.context))),
    stop: () => shared?.exit('shutdown'),
  };
}
