/** Numbers in as few bytes as they need (LEB128), one after another. */

export class PackedBytes {
  private bytes: Uint8Array;
  private used = 0;

  /** `room` is the number of bytes to begin with. Room costs nothing until it is written to; enlarging costs a copy. */
  constructor(room = 0) {
    this.bytes = new Uint8Array(Math.max(room, 1_024));
  }

  /** Adds an integer from 0 to 2^53, in at most eight bytes. */
  push(value: number): void {
    if (this.used + 8 > this.bytes.length) this.grow();
    let rest = value;
    while (rest >= 128) {
      this.bytes[this.used++] = (rest % 128) | 128;
      rest = Math.floor(rest / 128);
    }
    this.bytes[this.used++] = rest;
  }

  /** Adds an integer of either sign. Small ones take few bytes. */
  pushSigned(value: number): void {
    this.push(value < 0 ? -value * 2 - 1 : value * 2);
  }

  /** The bytes of all numbers that were added. Do not add numbers afterwards. */
  take(): Uint8Array {
    return this.bytes.subarray(0, this.used);
  }

  private grow(): void {
    const larger = new Uint8Array(this.bytes.length * 2);
    larger.set(this.bytes);
    this.bytes = larger;
  }
}

/** Reads packed numbers between two positions of the bytes. A number that ends early is cut short. */
export class ByteReader {
  private at: number;
  private readonly end: number;

  constructor(
    private readonly bytes: Uint8Array,
    from = 0,
    to = bytes.length,
  ) {
    this.at = from;
    this.end = to;
  }

  get isAtEnd(): boolean {
    return this.at >= this.end;
  }

  number(): number {
    const { bytes } = this;
    let value = 0;
    let unit = 1;
    for (;;) {
      const byte = bytes[this.at] ?? 0;
      this.at += 1;
      if (byte < 128) return value + byte * unit;
      value += (byte & 127) * unit;
      unit *= 128;
    }
  }

  /** Reads a number that `pushSigned` wrote. */
  signed(): number {
    const value = this.number();
    return value % 2 === 0 ? value / 2 : -(value + 1) / 2;
  }
}
