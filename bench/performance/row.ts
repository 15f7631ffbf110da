/** A line of the table that `npm run bench -- performance` prints. */
export interface BenchmarkRow {
  readonly name: string;
  readonly measured: string;
  /** The same metric of the previous release, and how many times better this one is. */
  readonly previous?: string;
  readonly ratio?: string;
  /** A limit for the ratio if there is one, and otherwise for the measured metric. */
  readonly required: string;
  readonly held: boolean;
}
