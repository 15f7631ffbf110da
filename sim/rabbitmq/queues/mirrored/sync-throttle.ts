/**
 * `mirroring_sync_max_throughput`: a leader sends at full speed, and then sleeps until the average is right (MIR-57).
 */

const CHECK_INTERVAL_US = 50_000;

export class SyncThrottle {
  private bytesSinceCheck = 0;

  /** `bytesPerSecond` is 0 for no limit. */
  constructor(
    readonly bytesPerSecond: number,
    private lastCheckUs: number,
  ) {}

  /** True once a second's worth has been read. Until the next check, each message is then a batch of its own. */
  get isExceeded(): boolean {
    return this.bytesPerSecond > 0 && this.bytesSinceCheck > this.bytesPerSecond;
  }

  count(bodyBytes: number): void {
    this.bytesSinceCheck += bodyBytes;
  }

  /** The time for which the leader sleeps after the batch that it has just sent. */
  takePauseUs(nowUs: number): number {
    const elapsedUs = nowUs - this.lastCheckUs;
    if (this.bytesPerSecond === 0 || elapsedUs <= CHECK_INTERVAL_US) return 0;
    const dueUs = Math.round((this.bytesSinceCheck / this.bytesPerSecond) * 1_000_000);
    const pauseUs = Math.max(dueUs - elapsedUs, 0);
    this.bytesSinceCheck = 0;
    this.lastCheckUs = nowUs + pauseUs;
    return pauseUs;
  }
}
