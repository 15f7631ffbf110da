/**
 * Bytes as text for a script element: two characters for 13 bits, which is 8% shorter than base64. The alphabet is `#`
 * to `~` without `<`, so the text cannot end its element.
 */
const FIRST = '#'.charCodeAt(0);
const SKIPPED = '<'.charCodeAt(0);
const BASE = 91;
const PAIR_BITS = 13;
/** What a last character holds on its own. A whole pair for so few bits would read as one more byte. */
const SINGLE_BITS = 6;

export function toBase91(bytes: Uint8Array): string {
  const digits: number[] = [];
  for (let bit = 0; bit < bytes.length * 8; bit += PAIR_BITS) {
    const at = bit >> 3;
    const window = bytes[at]! | ((bytes[at + 1] ?? 0) << 8) | ((bytes[at + 2] ?? 0) << 16);
    const value = (window >> (bit % 8)) % (1 << PAIR_BITS);
    digits.push(value % BASE);
    if (bytes.length * 8 - bit > SINGLE_BITS) digits.push(Math.floor(value / BASE));
  }
  const codes = Uint8Array.from(digits, (digit) => FIRST + digit + (FIRST + digit < SKIPPED ? 0 : 1));
  return new TextDecoder().decode(codes);
}

export function fromBase91(text: string): Uint8Array<ArrayBuffer> {
  const readDigit = (at: number): number => {
    const code = at < text.length ? text.charCodeAt(at) : FIRST;
    return (code < SKIPPED ? code : code - 1) - FIRST;
  };
  const bytes = new Uint8Array(((text.length >> 1) * PAIR_BITS + (text.length % 2) * SINGLE_BITS) >> 3);
  let pending = 0;
  let pendingBits = 0;
  for (let at = 0, read = 0; at < bytes.length; at += 1) {
    if (pendingBits < 8) {
      pending |= (readDigit(read) + BASE * readDigit(read + 1)) << pendingBits;
      pendingBits += PAIR_BITS;
      read += 2;
    }
    bytes[at] = pending % 256;
    pending >>= 8;
    pendingBits -= 8;
  }
  return bytes;
}
