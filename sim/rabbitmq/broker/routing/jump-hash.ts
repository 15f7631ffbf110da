/**
 * The hash function of consistent-hash exchanges. It gives the buckets that RabbitMQ gives, because with few routing
 * keys the exact split decides the outcome: Bob Jenkins' lookup2 as in `erlang:phash2/1`, then the jump consistent hash
 * of Lamping and Veach, driven by Vigna's xorshift1024* as in Erlang's `rand` module.
 */

/** The bucket of a key, from 0 to `buckets - 1`. An integer is its own hash. */
export function chooseBucket(key: string | number, buckets: number): number {
  const next = createGenerator(typeof key === 'number' ? key : hashKey(key));
  let bucket = 0;
  for (let jump = 0; jump < buckets; jump = Math.trunc((bucket + 1) / next())) bucket = jump;
  return bucket;
}

/** The number that has the same bucket as this text. */
export function hashKey(key: string): number {
  return hashBytes(new TextEncoder().encode(key));
}

const GOLDEN_RATIO = 0x9e3779b9;
/** The initial value with which Erlang hashes a binary. */
const BINARY_SEED = 0x08d12e65;
const HASH_MASK = (1 << 27) - 1;
const BLOCK_BYTES = 12;
/** The shifts of the nine mixing steps. Negative: to the left. */
const SHIFTS = [13, -8, 13, 12, -16, 5, 3, -10, 15];

function hashBytes(bytes: Uint8Array): number {
  if (bytes.length === 0) return BINARY_SEED & HASH_MASK;
  const state = Uint32Array.of(GOLDEN_RATIO, GOLDEN_RATIO, BINARY_SEED);
  for (let from = 0; from <= bytes.length; from += BLOCK_BYTES) {
    const block = bytes.subarray(from, from + BLOCK_BYTES);
    const isLast = block.length < BLOCK_BYTES;
    // In the last block, the length takes the lowest byte of the third word.
    if (isLast) state[2]! += bytes.length;
    block.forEach((byte, index) => {
      const place = isLast && index >= 8 ? index + 1 : index;
      state[place >> 2]! += byte << (8 * (place % 4));
    });
    SHIFTS.forEach((shift, step) => {
      const [own, next, last] = [step % 3, (step + 1) % 3, (step + 2) % 3];
      const mixed = shift > 0 ? state[last]! >>> shift : state[last]! << -shift;
      state[own] = (state[own]! - state[next]! - state[last]!) ^ mixed;
    });
  }
  return state[2]! & HASH_MASK;
}

const WORDS = 16;
const WORD_RANGE = Number(1n << 64n);
const toUint64 = (value: bigint): bigint => BigInt.asUintN(64, value);

/** Uniform numbers from 0 to 1 for this seed. */
function createGenerator(seed: number): () => number {
  const part = (prime: bigint): bigint => BigInt.asUintN(21, (BigInt.asUintN(21, BigInt(seed)) + 1n) * prime);
  let source = (part(2097131n) << 43n) | (part(2097133n) << 22n) | (part(2097143n) << 1n) | 1n;
  const state = Array.from({ length: WORDS }, () => {
    source ^= source >> 12n;
    source ^= toUint64(source << 25n);
    source ^= source >> 27n;
    return toUint64(source * 2685821657736338717n);
  }).toReversed();
  let position = 0;
  return () => {
    const first = state[position]!;
    position = (position + 1) % WORDS;
    const second = state[position]! ^ toUint64(state[position]! << 31n);
    state[position] = first ^ (first >> 30n) ^ second ^ (second >> 11n);
    return Number(toUint64(state[position]! * 1181783497276652981n)) / WORD_RANGE;
  };
}
