/** The silence after which a proxy closes a connection, and when data other than heartbeats has passed. */
export class IdleLimit {
  /** The end of the last pause that reached the limit. */
  private resumedUs = 0;

  constructor(
    readonly limitUs: number,
    public lastDataUs: number,
  ) {}

  noteData(nowUs: number): void {
    if (nowUs - this.lastDataUs >= this.limitUs) this.resumedUs = nowUs;
    this.lastDataUs = nowUs;
  }

  /** True if data alone has kept the connection open between these times. */
  wasBusy(fromUs: number, nowUs: number): boolean {
    return this.resumedUs < fromUs && nowUs - this.lastDataUs < this.limitUs;
  }
}
