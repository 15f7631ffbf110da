/**
 * Recordings of real clusters, and the notes on them. A recording has the metrics of each repeat of an experiment, and
 * for each question the number of repeats with each answer. Notes explain differences from the simulator. This file has
 * the types and checks the shape of the data. The laboratory and `watership conform` make the recordings.
 */
import * as z from 'zod';
import { comparedMetricsShape } from './match.ts';
import { CLUSTER_OUTCOMES } from './outcome.ts';
import { clientTimelinesShape } from './timelines.ts';

const perRepeat = z.array(z.number());
const perRepeatText = z.array(z.string());

/** An optional measurement that is absent was not made, so it is unknown and is not compared. */
export const recordingShape = z.strictObject({
  name: z.string(),
  description: z.string(),
  broker: z.string(),
  /**
   * State of the machine. `busy`: other work ran on it, and processes sometimes waited for the processor for some
   * hundred milliseconds.
   */
  machine: z.enum(['quiet', 'busy']),
  /** Identifies the scenario that ran. */
  scenario_hash: z.string().optional(),
  repeats: z.int().positive(),
  /** The outcome of each repeat. Absent where clients cannot tell that a message is lost. */
  outcomes: z.array(z.enum(CLUSTER_OUTCOMES)).optional(),
  /** The scorecard and the other metrics by which each repeat is matched. */
  runs: z.array(comparedMetricsShape).optional(),
  /** Metrics of the result format for each repeat. `never_seen`: messages neither delivered nor drained. */
  figures: z.record(z.string(), perRepeat),
  queue_figures: z.record(z.string(), z.record(z.string(), perRepeat)),
  /** Metrics by client of a workload, without those that are zero in every repeat. */
  workload_figures: z.record(z.string(), z.record(z.string(), perRepeat)).optional(),
  /** Latencies in seconds, one value for each repeat. */
  confirm_latency: z.record(z.string(), perRepeat),
  /** Number of repeats by question and answer. */
  answers: z.record(z.string(), z.record(z.string(), z.number())),
  /** Time in seconds from the start to the first log entry of an event, for each repeat that has one. */
  times: z.record(z.string(), perRepeat),
  /** Durations of command line tools, in seconds. */
  command_seconds: perRepeat,
  /** The time from each `start` step until RabbitMQ ran on the node, in seconds. */
  boot_seconds: perRepeat.optional(),
  /** What the clients of each repeat saw, second by second. */
  timelines: z.array(clientTimelinesShape).nonempty().optional(),
  /**
   * The values of each metric at each scrape, one text for each repeat, in the notation of promtool. Only `conform
   * --rules` records them.
   */
  metrics: z.record(z.string(), perRepeatText).optional(),
});

export type ConformanceRecording = z.infer<typeof recordingShape>;

const exception = z.strictObject({
  /**
   * Names of questions or metrics to which the exception applies. Each entry is a regular expression for a whole name.
   */
  on: z.array(z.string()).nonempty(),
  /** Rules that cause the difference, if rules do. */
  rules: z.array(z.string()).default([]),
  reason: z.string().min(20),
  /** Answers allowed besides the recorded ones, each a regular expression for a whole answer. Absent: all. */
  answers: z.array(z.string()).optional(),
});

const noteShape = z.strictObject({
  /**
   * Outcomes that depend on chance although every repeat showed the same one, and outcomes that no repeat happened to
   * show.
   */
  chance: z.array(exception).default([]),
  /** Differences between laboratory and scenario. `within`: a further tolerance in messages, or in seconds. */
  laboratory: z.array(exception.extend({ within: z.number().nonnegative().default(0) })).default([]),
  /** Differences of the simulator, with their causes. They still count as disagreements. */
  differs: z.array(exception).default([]),
  /** Effects of the laboratory's machine, as overrides of the scenario: path and YAML value. */
  machine: z.record(z.string(), z.string()).default({}),
});

export type RecordingNote = z.infer<typeof noteShape>;
export type Exception = RecordingNote['chance'][number];

/** Few repeats show few outcomes. If some seeds have the outcome of the real cluster, nothing contradicts it. */
export const FEW_REPEATS: RecordingNote = {
  chance: [{ on: ['.*'], rules: [], reason: 'only some seeds have this outcome' }],
  laboratory: [],
  differs: [],
  machine: {},
};

const notesShape = z.strictObject({ everywhere: noteShape, experiments: z.record(z.string(), noteShape) });
export type Notes = z.infer<typeof notesShape>;

/** Checks the parsed JSON of a recording. Throws ZodError. */
export function asRecording(data: unknown): ConformanceRecording {
  return recordingShape.parse(data);
}

/** Checks the parsed notes. Throws ZodError. */
export function asNotes(data: unknown): Notes {
  return notesShape.parse(data);
}

/** Notes for one experiment: its own notes first, then the notes for every experiment. */
export function findNote({ everywhere, experiments }: Notes, name: string): RecordingNote {
  const own = experiments[name];
  if (own === undefined) return everywhere;
  return {
    chance: [...own.chance, ...everywhere.chance],
    laboratory: [...own.laboratory, ...everywhere.laboratory],
    differs: [...own.differs, ...everywhere.differs],
    machine: { ...everywhere.machine, ...own.machine },
  };
}

/** Finds the first exception that applies to `name` and allows all of `answers`. */
export function findException<E extends Exception>(
  exceptions: readonly E[],
  name: string,
  answers: readonly string[] = [],
): E | undefined {
  return exceptions.find(
    ({ on, answers: allowed }) =>
      matches(on, name) && (allowed === undefined || answers.every((answer) => matches(allowed, answer))),
  );
}

function matches(patterns: readonly string[], text: string): boolean {
  return patterns.some((pattern) => new RegExp(`^(?:${pattern})$`).test(text));
}
