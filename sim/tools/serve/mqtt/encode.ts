/** Encodes the packets of the server with `mqtt-packet`, and has the numbers of their reasons. */
import { generate, type Packet, writeToStream } from 'mqtt-packet';
import type { MqttReason } from '../../../rabbitmq/protocols/mqtt/packets.ts';
import type { ProtocolLevel } from './client-packets.ts';

// The library's cache of all two-byte numbers would take longer to fill than most runs save by it.
writeToStream.cacheNumbers = false;

export const REASON_CODES: Readonly<Record<MqttReason, number>> = {
  success: 0,
  no_subscription_existed: 0x11,
  unspecified_error: 0x80,
  protocol_error: 0x82,
  implementation_specific_error: 0x83,
  unsupported_protocol_version: 0x84,
  client_identifier_not_valid: 0x85,
  bad_user_name_or_password: 0x86,
  not_authorized: 0x87,
  server_unavailable: 0x88,
  bad_authentication_method: 0x8c,
  keep_alive_timeout: 0x8d,
  session_taken_over: 0x8e,
  topic_alias_invalid: 0x94,
  packet_too_large: 0x95,
  qos_not_supported: 0x9b,
};

/** The return codes of CONNACK before MQTT 5. Any other reason is "server unavailable". */
const RETURN_CODES: Readonly<Partial<Record<MqttReason, number>>> = {
  unsupported_protocol_version: 1,
  client_identifier_not_valid: 2,
  bad_user_name_or_password: 4,
  not_authorized: 5,
};
const SERVER_UNAVAILABLE = 3;

export function encodePacket(packet: Packet, protocolVersion: ProtocolLevel): Buffer {
  return generate(packet, { protocolVersion });
}

export function encodeRefusal(reason: MqttReason, level: ProtocolLevel): Buffer {
  const codes = { reasonCode: REASON_CODES[reason], returnCode: RETURN_CODES[reason] ?? SERVER_UNAVAILABLE };
  return encodePacket({ cmd: 'connack', sessionPresent: false, ...codes }, level);
}
