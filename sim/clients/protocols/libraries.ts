/** The client libraries that are modelled for the other protocols. */
import { LIBRARIES, type Library } from '../library.ts';
import type { ProtocolOptions } from './protocol-options.ts';

export const PROTOCOL_LIBRARIES = {
  mqtt: 'mqtt.js',
  mqtt5: 'mqtt.js',
  stomp: 'stompit',
  amqp10: 'rhea',
} as const;

/**
 * Like amqplib, they run on Node.js, try one address at a time, and have an application that starts over. `usual` has
 * the application's own limit for connecting.
 */
export function describeLibrary(protocol: ProtocolOptions, usual: Library = LIBRARIES.default): Library {
  return {
    ...LIBRARIES.amqplib,
    name: PROTOCOL_LIBRARIES[protocol.name],
    connectTimeoutUs: 'connectTimeoutUs' in protocol ? protocol.connectTimeoutUs : usual.connectTimeoutUs,
    closeTexts: { ...LIBRARIES.amqplib.closeTexts, fin: 'Connection closed' },
  };
}
