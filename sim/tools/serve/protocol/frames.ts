/** Frames of AMQP. A connection consists of frames, after the first eight bytes, which name the protocol. */
import type { MethodName, GivenFields } from './methods.ts';
import { writeMethod } from './methods.ts';
import { FieldWriter } from './fields.ts';

/** The types of frames. `protocol` stands for the first eight bytes, which are not a frame. */
export const FrameType = { protocol: 0, method: 1, header: 2, body: 3, heartbeat: 8 } as const;

export const PROTOCOL_HEADER = Buffer.from([0x41, 0x4d, 0x51, 0x50, 0, 0, 9, 1]);

/**
 * First bytes that RabbitMQ also takes for 0-9-1: those of 0-9 and 0-8. Perl's clients begin with 0-9.
 */
const OLDER_HEADERS = [
  [1, 1, 0, 9],
  [1, 1, 8, 0],
].map((version) => Buffer.from([0x41, 0x4d, 0x51, 0x50, ...version]));

export function isKnownHeader(header: Buffer): boolean {
  return [PROTOCOL_HEADER, ...OLDER_HEADERS].some((known) => known.equals(header));
}

const FRAME_END = 0xce;
/** The bytes around a payload: type, channel and size in front, and the end mark behind. */
export const FRAME_OVERHEAD_BYTES = 8;
/** The bytes by which a frame may be larger than agreed, since some clients count without the overhead. */
export const FRAME_SIZE_FUDGE_BYTES = 8;
const HEADER_BYTES = 7;
const NOTHING = Buffer.alloc(0);

export interface Frame {
  readonly type: number;
  readonly channel: number;
  /** A view into the received bytes. To keep the payload, copy it. */
  readonly payload: Buffer;
  /** The error in an invalid frame, in RabbitMQ's words. Nothing after it can be read. */
  readonly why?: string;
}

export class FrameReader {
  private readonly payloadMax: number;
  private chunks: Buffer[] = [];
  private length = 0;
  private needed = PROTOCOL_HEADER.length;
  private isBegun = false;
  private isBroken = false;

  /** Makes a reader. Frames larger than `frameMaxBytes` are refused as soon as their size is known. */
  constructor(frameMaxBytes: number) {
    this.payloadMax = frameMaxBytes - FRAME_OVERHEAD_BYTES;
  }

  /** Adds received bytes, and returns the frames that are now complete. */
  push(bytes: Buffer): readonly Frame[] {
    const frames: Frame[] = [];
    if (this.isBroken) return frames;
    this.chunks.push(bytes);
    this.length += bytes.length;
    for (let frame = this.next(); frame !== undefined; frame = this.next()) {
      frames.push(frame);
      if (frame.why !== undefined) {
        this.isBroken = true;
        this.keep(NOTHING);
        break;
      }
    }
    return frames;
  }

  private next(): Frame | undefined {
    if (this.length < this.needed) return undefined;
    const all = this.joined();
    if (!this.isBegun) {
      this.isBegun = true;
      this.needed = HEADER_BYTES;
      this.keep(all.subarray(PROTOCOL_HEADER.length));
      return { type: FrameType.protocol, channel: 0, payload: all.subarray(0, PROTOCOL_HEADER.length) };
    }
    const type = all[0]!;
    const channel = all.readUInt16BE(1);
    const size = all.readUInt32BE(3);
    if (size > this.payloadMax + FRAME_SIZE_FUDGE_BYTES)
      return { type, channel, payload: NOTHING, why: formatTooLarge(size, this.payloadMax) };
    const whole = size + FRAME_OVERHEAD_BYTES;
    if (this.length < whole) {
      this.needed = whole;
      return undefined;
    }
    this.needed = HEADER_BYTES;
    const payload = all.subarray(HEADER_BYTES, HEADER_BYTES + size);
    const end = all[whole - 1];
    if (end !== FRAME_END) return { type, channel, payload, why: `{invalid_frame_end_marker,${end}}` };
    this.keep(all.subarray(whole));
    return { type, channel, payload };
  }

  private joined(): Buffer {
    if (this.chunks.length !== 1) this.chunks = [Buffer.concat(this.chunks)];
    return this.chunks[0]!;
  }

  private keep(rest: Buffer): void {
    this.chunks = rest.length === 0 ? [] : [rest];
    this.length = rest.length;
  }
}

export function formatTooLarge(size: number, payloadMax: number): string {
  return `{frame_too_large,${size},${payloadMax}}`;
}

const writer = new FieldWriter();

export const HEARTBEAT_FRAME = Buffer.from([FrameType.heartbeat, 0, 0, 0, 0, 0, 0, FRAME_END]);

export function encodeMethodFrame<Name extends MethodName>(
  channel: number,
  name: Name,
  fields: GivenFields<Name>,
): Buffer {
  return encodeFrame(FrameType.method, channel, () => writeMethod(writer, name, fields));
}

/** A frame whose payload is written by `write`. */
export function encodeFrame(type: number, channel: number, write: (writer: FieldWriter) => void): Buffer {
  writer.octet(type);
  writer.short(channel);
  writer.nested(() => write(writer));
  writer.octet(FRAME_END);
  return writer.take();
}

/** The body of a message in frames of at most `payloadMax` bytes each. */
export function encodeBodyFrames(channel: number, body: Buffer, payloadMax: number): readonly Buffer[] {
  const frames: Buffer[] = [];
  for (let from = 0; from < body.length; from += payloadMax) {
    const part = body.subarray(from, from + payloadMax);
    const head = Buffer.allocUnsafe(HEADER_BYTES);
    head[0] = FrameType.body;
    head.writeUInt16BE(channel, 1);
    head.writeUInt32BE(part.length, 3);
    frames.push(head, part, END);
  }
  return frames;
}

const END = Buffer.from([FRAME_END]);
