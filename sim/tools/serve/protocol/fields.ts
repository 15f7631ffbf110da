/** The types of AMQP 0-9-1 on the wire, as RabbitMQ writes them. Field tables become the plain values of the engine. */
import { keepNumberTypes } from '../../../rabbitmq/broker/amqp/number-types.ts';
import type { FieldTable, FieldValue } from '../../../scenario/model.ts';

/** Thrown for bytes that break the rules of the protocol. `code` is AMQP's reply code. */
export class ProtocolError extends Error {
  constructor(
    readonly code: number,
    text: string,
  ) {
    super(text);
  }
}

const SYNTAX_ERROR = 502;
/** The largest depth of nested tables. Deeper tables are refused before they exhaust the stack. */
const DEPTH_MAX = 100;

export class FieldReader {
  at: number;
  readonly end: number;
  private depth = 0;

  constructor(
    readonly bytes: Buffer,
    from = 0,
    to = bytes.length,
  ) {
    this.at = from;
    this.end = to;
  }

  private skip(length: number): number {
    const { at } = this;
    if (at + length > this.end) throw new ProtocolError(SYNTAX_ERROR, 'a field is cut off');
    this.at = at + length;
    return at;
  }

  octet(): number {
    return this.bytes[this.skip(1)]!;
  }

  short(): number {
    return this.bytes.readUInt16BE(this.skip(2));
  }

  long(): number {
    return this.bytes.readUInt32BE(this.skip(4));
  }

  /** Reads a 64-bit integer. Values are exact up to 2^53, which is enough for delivery tags. */
  longlong(): number {
    const at = this.skip(8);
    return this.bytes.readUInt32BE(at) * 4_294_967_296 + this.bytes.readUInt32BE(at + 4);
  }

  shortstr(): string {
    const length = this.octet();
    const at = this.skip(length);
    return this.bytes.toString('utf8', at, at + length);
  }

  longstr(): string {
    const length = this.long();
    const at = this.skip(length);
    return this.bytes.toString('utf8', at, at + length);
  }

  table(): FieldTable {
    const end = this.endOfNested();
    const table: Record<string, FieldValue> = {};
    while (this.at < end) {
      const key = this.shortstr();
      const value = this.value();
      if (key === '__proto__') Object.defineProperty(table, key, { value, enumerable: true });
      else table[key] = value;
    }
    this.leaveNested(end);
    return table;
  }

  /** Reads the table of a method. The types of its numbers are kept, because error texts name them. */
  tableOfMethod(): FieldTable {
    const from = this.at;
    const table = this.table();
    const entries = [...sliceTable(this.bytes.subarray(from, this.at))];
    // The type stands after the key and the length of the key.
    keepNumberTypes(
      table,
      new Map(entries.map(([key, bytes]) => [key, String.fromCharCode(bytes[bytes[0]! + 1]!)])),
    );
    return table;
  }

  private array(): FieldValue {
    const end = this.endOfNested();
    const values: FieldValue[] = [];
    while (this.at < end) values.push(this.value());
    this.leaveNested(end);
    return values;
  }

  private endOfNested(): number {
    const length = this.long();
    const end = this.at + length;
    if (end > this.end) throw new ProtocolError(SYNTAX_ERROR, 'a table is longer than its frame');
    this.depth += 1;
    if (this.depth > DEPTH_MAX) throw new ProtocolError(SYNTAX_ERROR, 'a table is nested too deep');
    return end;
  }

  private leaveNested(end: number): void {
    this.depth -= 1;
    if (this.at !== end) throw new ProtocolError(SYNTAX_ERROR, 'a value is longer than its table');
  }

  value(): FieldValue {
    const { bytes } = this;
    const kind = String.fromCharCode(this.octet());
    switch (kind) {
      case 'S':
      case 'x':
        return this.longstr();
      case 't':
        return this.octet() !== 0;
      case 'b':
        return bytes.readInt8(this.skip(1));
      case 'B':
        return this.octet();
      case 's':
        return bytes.readInt16BE(this.skip(2));
      case 'u':
        return this.short();
      case 'I':
        return bytes.readInt32BE(this.skip(4));
      case 'i':
        return this.long();
      case 'l':
      case 'L':
        return Number(bytes.readBigInt64BE(this.skip(8)));
      case 'f':
        return bytes.readFloatBE(this.skip(4));
      case 'd':
        return bytes.readDoubleBE(this.skip(8));
      case 'D': {
        const scale = this.octet();
        return Number(`${bytes.readInt32BE(this.skip(4))}e-${scale}`);
      }
      case 'T':
        return this.longlong();
      case 'V':
        return null;
      case 'F':
        return this.table();
      case 'A':
        return this.array();
      default:
        throw new ProtocolError(SYNTAX_ERROR, `a value has the unknown type ${JSON.stringify(kind)}`);
    }
  }
}

/** The bytes of each entry of a table, with the key, by key. `bytes` begins with the table's length. */
export function sliceTable(bytes: Buffer): ReadonlyMap<string, Buffer> {
  const slices = new Map<string, Buffer>();
  const reader = new FieldReader(bytes, 4);
  while (reader.at < bytes.length) {
    const from = reader.at;
    const key = reader.shortstr();
    reader.value();
    slices.set(key, bytes.subarray(from, reader.at));
  }
  return slices;
}

/** Writes values into a buffer that grows. One writer can serve all callers, because `take` returns a copy. */
export class FieldWriter {
  private bytes = Buffer.allocUnsafe(4_096);
  length = 0;

  /** Makes room for `length` bytes, and returns their position. */
  private grow(length: number): number {
    const at = this.length;
    this.length = at + length;
    if (this.length > this.bytes.length) {
      const larger = Buffer.allocUnsafe(2 * this.length);
      this.bytes.copy(larger, 0, 0, at);
      this.bytes = larger;
    }
    return at;
  }

  /** Returns the bytes that were written since the last call. */
  take(): Buffer {
    const written = Buffer.from(this.bytes.subarray(0, this.length));
    this.length = 0;
    return written;
  }

  octet(value: number): void {
    const at = this.grow(1);
    this.bytes[at] = value;
  }

  short(value: number): void {
    const at = this.grow(2);
    this.bytes.writeUInt16BE(value, at);
  }

  long(value: number): void {
    const at = this.grow(4);
    this.bytes.writeUInt32BE(value, at);
  }

  longlong(value: number): void {
    this.long(Math.floor(value / 4_294_967_296));
    this.long(value % 4_294_967_296);
  }

  /** Writes a text of at most 255 bytes. Longer texts are cut between two characters. */
  shortstr(text: string): void {
    const at = this.grow(256);
    const written = this.bytes.write(text, at + 1, 255, 'utf8');
    this.bytes[at] = written;
    this.length = at + 1 + written;
  }

  longstr(text: string): void {
    const length = Buffer.byteLength(text);
    this.long(length);
    const at = this.grow(length);
    this.bytes.write(text, at, length, 'utf8');
  }

  raw(bytes: Buffer): void {
    const at = this.grow(bytes.length);
    bytes.copy(this.bytes, at);
  }

  lengthAt(at: number, length: number): void {
    this.bytes.writeUInt32BE(length, at);
  }

  table(table: FieldTable): void {
    this.nested(() => {
      for (const [key, value] of Object.entries(table)) this.entry(key, value);
    });
  }

  /** Writes the output of `write` with its length in front. */
  nested(write: () => void): void {
    const from = this.length;
    this.long(0);
    write();
    this.lengthAt(from, this.length - from - 4);
  }

  entry(key: string, value: FieldValue): void {
    this.shortstr(key);
    this.value(value);
  }

  /** Writes a value with the type that RabbitMQ itself uses: text, 64-bit integer or double. */
  private value(value: FieldValue): void {
    if (value === null) this.octet(0x56);
    else if (typeof value === 'string') {
      this.octet(0x53);
      this.longstr(value);
    } else if (typeof value === 'boolean') {
      this.octet(0x74);
      this.octet(value ? 1 : 0);
    } else if (typeof value === 'number') this.number(value);
    else if (isList(value)) {
      this.octet(0x41);
      this.nested(() => {
        for (const each of value) this.value(each);
      });
    } else {
      this.octet(0x46);
      this.table(value);
    }
  }

  private number(value: number): void {
    const isWhole = Number.isSafeInteger(value);
    this.octet(isWhole ? 0x6c : 0x64);
    const at = this.grow(8);
    if (isWhole) this.bytes.writeBigInt64BE(BigInt(value), at);
    else this.bytes.writeDoubleBE(value, at);
  }

  /** Writes a list of tables. `write` writes the entries of each table. */
  list(key: string, tables: readonly FieldValue[], write: (table: FieldValue) => void): void {
    this.shortstr(key);
    this.octet(0x41);
    this.nested(() => {
      for (const table of tables) {
        this.octet(0x46);
        this.nested(() => write(table));
      }
    });
  }

  /** Writes a time, in seconds since 1970. */
  timestamp(key: string, seconds: number): void {
    this.shortstr(key);
    this.octet(0x54);
    this.longlong(seconds);
  }
}

function isList(value: readonly FieldValue[] | FieldTable): value is readonly FieldValue[] {
  return Array.isArray(value);
}
