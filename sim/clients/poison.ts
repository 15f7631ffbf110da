/** Chooses the messages that no handler can process. */

/**
 * Whether the message with this sequence number is among the given share of poison messages. With 2%, each block of 50
 * messages has exactly one. Its place moves from block to block, so that routing keys in rotation all get their share.
 */
export function isPoison(sequence: number, share: number): boolean {
  if (share === 0) return false;
  const block = Math.ceil(sequence * share - ROUNDING) - 1;
  const first = Math.floor(block / share + ROUNDING) + 1;
  const last = Math.floor((block + 1) / share + ROUNDING);
  return sequence === last - (block % (last - first + 1));
}

/** Keeps products such as 100 × 0.07 from falling on the wrong side of a whole number. */
const ROUNDING = 1e-9;
