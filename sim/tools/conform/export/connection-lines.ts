/** The lines that a node logs about the connection of a client, in each protocol. */
import { PROTOCOL_PORTS } from '../../../world/records/protocols.ts';
import type { Scenario } from '../../../scenario/model.ts';

interface ConnectionLines {
  readonly opened: string;
  readonly lost: string;
  readonly levelOfLoss: 'info' | 'warning';
}

/** `number` counts the connections of the node. Of several clients of a workload, the lines name the first. */
export function formatConnectionLines(
  protocol: Scenario['workloads'][number]['protocol'],
  number: number,
): ConnectionLines {
  const ends = `10.0.0.1:${40_000 + (number % 20_000)} -> 10.0.0.2:${PROTOCOL_PORTS[protocol?.name ?? 'amqp10']}`;
  const connection = `connection <0.${2_000 + number}.0> (${ends})`;
  if (protocol !== undefined && 'clientId' in protocol)
    return {
      opened: `Accepted MQTT connection ${ends} for client ID ${protocol.clientId.replace('{n}', '1')}`,
      lost: `MQTT connection <<"${ends}">> will terminate because peer closed TCP connection`,
      levelOfLoss: 'info',
    };
  if (protocol?.name === 'stomp')
    return {
      opened: `accepting STOMP ${connection}`,
      lost: `closing STOMP ${connection}`,
      levelOfLoss: 'info',
    };
  return {
    opened: `accepting AMQP ${connection}`,
    lost: `closing AMQP ${connection}:\nclient unexpectedly closed TCP connection`,
    levelOfLoss: 'warning',
  };
}
