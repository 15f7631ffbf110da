/** The CONNECT of a real MQTT client: what is refused before the login, what the node gets, and the CONNACK. */
import type { IConnackPacket } from 'mqtt-packet';
import type { MqttConnect, MqttReason } from '../../../rabbitmq/protocols/mqtt/packets.ts';
import type { SimulatedNode } from '../../adapters/broker/simulated-node.ts';
import { SECOND_US } from '../../../time.ts';
import type { GatewayHost } from '../gateway/client-gateway.ts';
import type { ClientConnect } from './client-packets.ts';
import { TOPIC_ALIAS_MAX } from './publishes.ts';

const ASSIGNED_ID_BYTES = 16;
const BYTE_VALUES = 256;

export function findRefusal(connect: ClientConnect, { version }: SimulatedNode): MqttReason | null {
  const { level, clientId, cleanStart, asksForExtendedLogin, message: will } = connect;
  if (level < 5) return clientId === '' && !cleanStart ? 'client_identifier_not_valid' : null;
  if (!version.speaksMqtt5) return 'unsupported_protocol_version';
  if (asksForExtendedLogin) return 'bad_authentication_method';
  return will?.qos === 2 ? 'qos_not_supported' : null;
}

/** The client ID for a client that has none. It depends only on the seed and on the number of the connection. */
export function assignClientId({ broker }: GatewayHost, connection: number): string {
  const random = broker.openRandomStream(`client ID of connection ${connection}`);
  const bytes = Array.from({ length: ASSIGNED_ID_BYTES }, () => Math.floor(random() * BYTE_VALUES));
  return Buffer.from(bytes).toString('base64url');
}

export function translateConnect(
  cluster: GatewayHost,
  { level, login, vhost, cleanStart, sessionExpirySeconds, receiveMaximum, keepaliveSeconds }: ClientConnect,
): Omit<MqttConnect, 'clientId' | 'client' | 'will' | 'pubackWithheld'> {
  return {
    type: 'CONNECT',
    isReal: true,
    version: level === 5 ? 5 : 3,
    // The engine knows no passwords. It refuses an unknown user in the same way as a wrong password.
    user: cluster.accepts(login) ? login.user : `${login.user}\u0000`,
    vhost,
    cleanStart,
    sessionExpiryUs: sessionExpirySeconds * SECOND_US,
    receiveMaximum,
    // The keep-alive is in the client's time, which does not run faster.
    keepaliveUs: keepaliveSeconds * SECOND_US * cluster.speed,
  };
}

/** The properties of a successful CONNACK. `clientId` is the one that the node uses. */
export function describeLimits(
  { mqttSettings }: SimulatedNode,
  connect: ClientConnect,
  clientId: string,
): NonNullable<IConnackPacket['properties']> {
  const maxExpirySeconds = (mqttSettings.maxSessionExpiryUs ?? Infinity) / SECOND_US;
  return {
    maximumQoS: 1,
    topicAliasMaximum: TOPIC_ALIAS_MAX,
    maximumPacketSize: mqttSettings.maxPacketBytes,
    sharedSubscriptionAvailable: false,
    sessionExpiryInterval: Math.min(connect.sessionExpirySeconds, maxExpirySeconds),
    ...(connect.clientId === '' && { assignedClientIdentifier: clientId }),
  };
}
