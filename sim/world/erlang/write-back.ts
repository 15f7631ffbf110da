/**
 * Time at which the operating system writes unsynced data to the disk. Linux checks every 5 s, and writes a whole file
 * once some data in it has waited for 30 s. After an earlier power loss, the file is as it was before.
 */
const WAITS_US = 30_000_000;
const LOOKS_EVERY_US = 5_000_000;

/** The time for a file that was completely on disk until new data was written at `sinceUs`. */
export function computeWriteBackUs(sinceUs: number): number {
  return Math.ceil((sinceUs + WAITS_US) / LOOKS_EVERY_US) * LOOKS_EVERY_US;
}
