/** Linux's retransmission timer (NET-8). */
import type { RandomStream } from '../../kernel/random.ts';
import type { PacketPath } from './network.ts';

const RETRANSMISSION_MIN_US = 200_000;
export const RETRANSMISSION_MAX_US = 120_000_000;
/** Time without an acknowledgement after which the kernel gives a connection up. */
export const GIVE_UP_AFTER_US = 924_600_000;
/** The kernel's timers count in ticks, so the round trip of a local network does not show in them. */
const TIMER_TICK_US = 1_000;

/** The wait before the first retransmission. Each further wait is twice the last. */
export function computeTimeoutUs(roundTripUs: number): number {
  const timeoutUs = RETRANSMISSION_MIN_US + roundTripUs - (roundTripUs % TIMER_TICK_US);
  return Math.min(timeoutUs, RETRANSMISSION_MAX_US);
}

/**
 * What a connection's timeout exceeds the minimum by: its measured round trips include delayed acknowledgements, and
 * long timers are rounded up. On bare sockets, the backoff doubled from 208 to 230 ms.
 */
const TIMEOUT_EXCESS_US = { least: 8_000, most: 30_000 } as const;

/** One draw holds for a whole run, because sockets with the same traffic on the same kernel had the same excess. */
export function drawTimeoutExcessUs(random: RandomStream): number {
  return random.uniformUs(TIMEOUT_EXCESS_US.least, TIMEOUT_EXCESS_US.most);
}

/** Draws whether a packet fails to cross the link now. */
export function losesPacket(link: PacketPath): boolean {
  return link.isCut || link.dropsPacket();
}
