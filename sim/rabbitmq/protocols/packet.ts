/** What the packets and frames of all protocols besides AMQP 0-9-1 have in common. */
import type { BasicMessage } from '../broker/amqp/basic-message.ts';
import { METHOD_BYTES } from '../broker/amqp/methods.ts';

export interface Packet {
  readonly type: string;
  /** The message that the packet carries. One from a client has no serial number yet. */
  readonly message?: BasicMessage;
}

/** Estimated bytes on the wire. */
export function measurePacket({ message }: Packet): number {
  return message?.wireBytes ?? METHOD_BYTES;
}
