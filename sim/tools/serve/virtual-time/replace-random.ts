/**
 * Replaces the functions that give random numbers: an application on virtual time draws from a stream of the
 * simulation.
 */
import crypto from 'node:crypto';
import process from 'node:process';
import { replace } from './replace.ts';

/** Draws a number in [0, 1). */
export type RandomSource = () => number;

/** `streamOfCaller` returns the stream of the application that calls, or undefined for other code. */
export function replaceRandom(streamOfCaller: () => RandomSource | undefined): void {
  /** Replaces a function for applications. All other code gets the real function. */
  function draw<Owner extends object, Key extends keyof Owner>(
    owner: Owner,
    key: Key,
    drawn: (random: RandomSource, args: readonly unknown[]) => unknown,
  ): void {
    replace(owner, key, (real) => {
      const dispatch = (...args: readonly unknown[]): unknown => {
        const random = streamOfCaller();
        return random === undefined ? Reflect.apply(real as () => unknown, owner, args) : drawn(random, args);
      };
      return dispatch as Owner[Key];
    });
  }

  const { webcrypto } = crypto;
  draw(Math, 'random', (random) => random());
  draw(crypto, 'randomUUID', generateUuid);
  draw(webcrypto, 'randomUUID', generateUuid);
  draw(webcrypto, 'getRandomValues', (random, [array]) => fill(random, array as Uint8Array));
  draw(crypto, 'randomBytes', (random, [size, done]) =>
    handOver(fill(random, Buffer.alloc(size as number)), done),
  );
  draw(crypto, 'randomFillSync', (random, [target, offset, size]) =>
    fill(random, target as Uint8Array, offset as number, size as number),
  );
  draw(crypto, 'randomFill', (random, [target, ...rest]) => {
    const [offset, size] = rest.filter((arg) => typeof arg === 'number');
    return handOver(fill(random, target as Uint8Array, offset, size), rest.at(-1));
  });
  draw(crypto, 'randomInt', (random, args) => {
    const limits = args.filter((arg) => typeof arg === 'number');
    const [low, high] = limits.length > 1 ? [limits[0]!, limits[1]!] : [0, limits[0]!];
    return handOver(low + Math.floor(random() * (high - low)), args.at(-1));
  });
}

/** Returns a result, or passes it to a callback if there is one. */
function handOver<Result>(result: Result, done: unknown): Result | undefined {
  if (typeof done !== 'function') return result;
  process.nextTick(done, null, result);
  return undefined;
}

/** Fills a part of an array, by default the whole array. As in Node.js, the part is given in elements of the array. */
function fill<Target extends ArrayBuffer | ArrayBufferView>(
  random: RandomSource,
  target: Target,
  offset = 0,
  size?: number,
): Target {
  const [buffer, begin] = ArrayBuffer.isView(target) ? [target.buffer, target.byteOffset] : [target, 0];
  const elementBytes = 'BYTES_PER_ELEMENT' in target ? Number(target.BYTES_PER_ELEMENT) : 1;
  const to = size === undefined ? target.byteLength : (offset + size) * elementBytes;
  const bytes = new Uint8Array(buffer, begin, to);
  for (let at = offset * elementBytes; at < to; at += 1) bytes[at] = Math.floor(random() * 256);
  return target;
}

/** A random UUID of version 4. */
function generateUuid(random: RandomSource): string {
  const bytes = fill(random, Buffer.alloc(16));
  bytes[6] = (bytes[6]! & 0x0f) | 0x40;
  bytes[8] = (bytes[8]! & 0x3f) | 0x80;
  return bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}
