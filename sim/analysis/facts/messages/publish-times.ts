/**
 * Times of unanswered publishes, by sequence number. The ring buffer grows with the number of unanswered publishes, up
 * to a limit, because a publisher without confirms never gets an answer. Before the first answer the last 16,384
 * publishes are remembered, later the last 1,048,576. A confirm of an older publish is counted, but its latency is not.
 */

const FIRST_SIZE = 32;
const UNANSWERED_SIZE_MAX = 16_384;
const SIZE_MAX = 1_048_576;
/** The first interval between two samples, and the number of samples after which every second one is forgotten. */
const SAMPLE_US = 1_000_000;
const SAMPLES_MAX = 4_096;

export class PublishTimes {
  private timesUs = new Float64Array(FIRST_SIZE);
  private sequences = new Float64Array(FIRST_SIZE).fill(-1);
  private answered = false;
  /** Some publishes with their times, in order, which are kept after the answer. */
  private samples: { readonly sequence: number; readonly timeUs: number }[] = [];
  private nextSampleUs = 0;
  private sampleEveryUs = SAMPLE_US;

  /** Notes the latest attempt of this publish. */
  written(sequence: number, timeUs: number): void {
    if (timeUs >= this.nextSampleUs) this.sample(sequence, timeUs);
    let slot = sequence & (this.timesUs.length - 1);
    const held = this.sequences[slot]!;
    if (held !== -1 && held !== sequence) {
      const limit = this.answered ? SIZE_MAX : UNANSWERED_SIZE_MAX;
      if (this.timesUs.length < limit) {
        this.grow();
        slot = sequence & (this.timesUs.length - 1);
      }
    }
    this.sequences[slot] = sequence;
    this.timesUs[slot] = timeUs;
  }

  private sample(sequence: number, timeUs: number): void {
    if (sequence < (this.samples.at(-1)?.sequence ?? 0)) return;
    if (this.samples.length >= SAMPLES_MAX) {
      this.samples = this.samples.filter((_, index) => index % 2 === 0);
      this.sampleEveryUs *= 2;
    }
    this.samples.push({ sequence, timeUs });
    this.nextSampleUs = timeUs + this.sampleEveryUs;
  }

  /**
   * A time shortly after the first attempt of this publish, also when it was answered long ago; Infinity if unknown.
   */
  about(sequence: number): number {
    return this.samples.find((sample) => sample.sequence >= sequence)?.timeUs ?? Infinity;
  }

  /** The time at which the publish was written; -1 if the time is unknown or no longer kept. */
  of(sequence: number): number {
    const slot = sequence & (this.timesUs.length - 1);
    return this.sequences[slot] === sequence ? this.timesUs[slot]! : -1;
  }

  /** The time at which the publish was written, as in `of`. The time is then forgotten. */
  take(sequence: number): number {
    this.answered = true;
    const timeUs = this.of(sequence);
    if (timeUs !== -1) this.sequences[sequence & (this.timesUs.length - 1)] = -1;
    return timeUs;
  }

  private grow(): void {
    const { timesUs, sequences } = this;
    const size = timesUs.length * 2;
    this.timesUs = new Float64Array(size);
    this.sequences = new Float64Array(size).fill(-1);
    for (let slot = 0; slot < sequences.length; slot += 1) {
      const sequence = sequences[slot]!;
      if (sequence === -1) continue;
      this.sequences[sequence & (size - 1)] = sequence;
      this.timesUs[sequence & (size - 1)] = timesUs[slot]!;
    }
  }
}
