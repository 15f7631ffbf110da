/** Delay before the kubelet starts a container again that has ended (`CrashLoopBackOff`, KB-22). */

const FIRST_US = 10_000_000;
const LONGEST_US = 300_000_000;
/** A container that has run for so long starts its series of delays anew. */
const FORGIVEN_US = 600_000_000;

export class RestartDelay {
  private nextUs = 0;

  /** Returns the delay after a run of `ranUs`: none at first, then 10 s, 20 s, and so on up to 5 minutes. */
  afterRun(ranUs: number): number {
    if (ranUs >= FORGIVEN_US) this.nextUs = 0;
    const delayUs = this.nextUs;
    this.nextUs = Math.min(LONGEST_US, Math.max(FIRST_US, delayUs * 2));
    return delayUs;
  }
}
