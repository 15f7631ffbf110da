/** Cuts the bytes of an MQTT client into packets. The first violation of the protocol is the last packet. */
import type { ClientPacket, ProtocolLevel } from './client-packets.ts';
import { decodePacket } from './decode.ts';

const CONNECT_HEADER = 0x10;
/** The default of `mqtt.max_packet_size_unauthenticated`. */
const CONNECT_MAX_BYTES = 65_536;
/** The type, and up to four bytes of length. */
const HEADER_MAX_BYTES = 5;
const MORE_LENGTH = 0x80;

export class PacketReader {
  /** Undefined until CONNECT. */
  private level: ProtocolLevel | undefined;
  private chunks: Buffer[] = [];
  private heldBytes = 0;
  /** Chunks are joined only when a whole packet has arrived, so that a large one is copied once. */
  private neededBytes = 0;
  private isBroken = false;

  /** `maxBytes` limits what follows the fixed header of a packet. */
  constructor(private readonly maxBytes: number) {}

  /** Returns the packets that these bytes complete. */
  push(chunk: Buffer): readonly ClientPacket[] {
    if (this.isBroken) return [];
    this.chunks.push(chunk);
    this.heldBytes += chunk.length;
    if (this.heldBytes < this.neededBytes) return [];
    const packets: ClientPacket[] = [];
    let rest = Buffer.concat(this.chunks);
    this.neededBytes = 0;
    while (rest.length > 0 && !this.isBroken) {
      const size = this.measure(rest);
      if (typeof size === 'number' && size > rest.length) {
        this.neededBytes = size;
        break;
      }
      const packet = typeof size === 'number' ? decodePacket(rest.subarray(0, size), this.level) : size;
      packets.push(packet);
      if (packet.type === 'CONNECT') this.level = packet.level;
      this.isBroken = packet.type === 'VIOLATION';
      rest = rest.subarray(typeof size === 'number' ? size : rest.length);
    }
    this.chunks = [rest];
    this.heldBytes = rest.length;
    return packets;
  }

  /** The size of the first packet as far as it is known, or the violation that its fixed header shows. */
  private measure(bytes: Buffer): number | ClientPacket {
    const isFirst = this.level === undefined;
    if (isFirst !== (bytes[0] === CONNECT_HEADER))
      return { type: 'VIOLATION', text: isFirst ? 'something other than CONNECT' : 'a second CONNECT' };
    let length = 0;
    for (let at = 1; at < HEADER_MAX_BYTES; at += 1) {
      const byte = bytes[at];
      if (byte === undefined) return at + 1;
      length += (byte % MORE_LENGTH) * MORE_LENGTH ** (at - 1);
      if (byte >= MORE_LENGTH) continue;
      const limit = isFirst ? CONNECT_MAX_BYTES : this.maxBytes;
      if (length <= limit) return at + 1 + length;
      const text = `a packet of ${length} bytes, above the limit of ${limit}`;
      return { type: 'VIOLATION', text, reason: 'packet_too_large' };
    }
    return { type: 'VIOLATION', text: 'a packet with a malformed length' };
  }
}
