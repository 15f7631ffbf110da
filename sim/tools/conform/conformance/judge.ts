/**
 * The judge compares a real cluster with the simulator over many seeds. Each metric, question and time has one row. The
 * four criteria:
 *
 * - a fact that every repeat showed holds in every seed, unless the notes name the rule that leaves it to chance;
 * - every repeat's value lies within the range of the seeds, widened by the stated tolerance;
 * - every outcome of a repeat is reached by some seed, and the notes explain by rules the outcomes that only seeds had;
 * - the seeds spread about as wide as the repeats. A metric is called *wide* when the middle half of the seeds spans
 *   more than three times the range of the repeats, plus the tolerance. With three to six repeats, a simulator that
 *   allows every outcome does not pass this criterion.
 *
 * Nothing is dropped: every disagreement has a row, with or without a reason.
 */
import type { ConformanceEvidence } from './evidence.ts';
import { findException, type Exception, type RecordingNote, type ConformanceRecording } from './recording.ts';
import { chooseTimeTolerance, chooseTolerance } from './tolerance.ts';
import { decodeQuestion } from './question-keys.ts';

/**
 * Results of a comparison:
 *
 * - `agrees`: the values agree without a tolerance;
 * - `tolerance`: the values agree within the stated tolerance;
 * - `laboratory`: the values agree within a tolerance from the notes of this experiment;
 * - `chance`: the rules leave the outcome to chance, and the notes name these rules;
 * - `differs`: the values disagree, and the notes say why;
 * - `unexplained`: the values disagree without an explanation.
 */
export type ConformanceVerdict = 'agrees' | 'tolerance' | 'laboratory' | 'chance' | 'differs' | 'unexplained';

export interface ConformanceRow {
  readonly kind: 'figure' | 'fact' | 'time';
  readonly name: string;
  readonly real: string;
  readonly simulated: string;
  readonly verdict: ConformanceVerdict;
  /** Reason for a tolerance, a chance or a difference. */
  readonly reason: string;
  readonly isWide: boolean;
}

export interface ConformanceCase {
  readonly recording: ConformanceRecording;
  /**
   * True if an idle machine has repeated the recording. Metrics that only the busy machine had are then effects of its
   * load.
   */
  readonly isSuperseded?: boolean;
  readonly note: RecordingNote;
  readonly evidence: readonly ConformanceEvidence[];
  /** Number of messages that the scenario publishes per second. */
  readonly ratePerSecond: number;
  /**
   * For quick tests of recordings that many seeds are known to agree with. A few seeds then need not reach every real
   * answer to a question that has several.
   */
  readonly isSpotCheck?: boolean;
}

/**
 * Number of seeds that show the full range of outcomes. The range of fewer seeds is widened on either side by its own
 * width, and the tolerance counts twice. If the repeats themselves lie far apart, the range of the repeats and the
 * range of the seeds only have to meet.
 */
export const seedsOfAFullRange = 50;

/** The share by which two counts of refused attempts may differ. Counts below ten have to be equal. */
const RETRY_SHARE = 0.1;

/** Reason why times from a busy machine are not compared. */
const busyTimes =
  'recorded on a busy machine, where boots took up to 12 s and command lines up to 4 s longer than on a quiet one; the order of events and the figures are held, not this time';

/** Reason why metrics from a busy machine are not compared where an idle machine has recorded the same experiment. */
const busyMetrics =
  'recorded while other work kept processes waiting for some hundred milliseconds at times; the recording on an idle machine, above, has no such figure';

/** All rows of one experiment: metrics, then facts, then times. */
export function judge(one: ConformanceCase): readonly ConformanceRow[] {
  return [...buildMetricRows(one), ...buildFactRows(one), ...buildTimeRows(one)];
}

function buildMetricRows(one: ConformanceCase): readonly ConformanceRow[] {
  const { recording, evidence, ratePerSecond } = one;
  const rows: ConformanceRow[] = [];
  for (const { name, metric, real } of listRealMetrics(recording)) {
    const simulated = evidence.flatMap(({ metrics }) => metrics[name] ?? []);
    if (simulated.length === 0 || real.length === 0) continue;
    const tolerance = chooseTolerance(metric, recording.machine, ratePerSecond);
    rows.push(judgeMeasurement(one, { kind: 'figure', name, real, simulated, tolerance }));
  }
  return rows;
}

/** The values of a metric in all repeats. */
interface RealMetric {
  /** The metric with its queue or workload, such as `acked of orders`. Notes and evidence use this name. */
  readonly name: string;
  /** The metric alone, such as `acked`. */
  readonly metric: string;
  readonly real: readonly number[];
}

function listRealMetrics(recording: ConformanceRecording): readonly RealMetric[] {
  const {
    figures: metrics,
    queue_figures: queueMetrics,
    workload_figures: workloadMetrics = {},
    confirm_latency,
  } = recording;
  const named = (set: ConformanceRecording['figures'], owner?: string): readonly RealMetric[] =>
    Object.entries(set).map(([metric, real]) => ({
      name: owner === undefined ? metric : `${metric} of ${owner}`,
      metric,
      real,
    }));
  // With only one queue, the metrics of the queue are those of the experiment.
  const queues = Object.keys(queueMetrics).length < 2 ? [] : Object.entries(queueMetrics);
  const latencies = Object.entries(confirm_latency).map(
    ([name, real]) => [`confirm_latency_${name}`, real] as const,
  );
  return [
    ...named(metrics),
    ...queues.flatMap(([queue, set]) => named(set, queue)),
    ...Object.entries(workloadMetrics).flatMap(([workload, set]) => named(set, `workload ${workload}`)),
    ...named(Object.fromEntries(latencies)),
  ];
}

interface ComparedMeasurement {
  readonly kind: 'figure' | 'time';
  readonly name: string;
  readonly real: readonly number[];
  readonly simulated: readonly number[];
  readonly tolerance: { readonly within: number; readonly reason: string };
}

function judgeMeasurement(
  { note, recording, isSuperseded = false }: ConformanceCase,
  { kind, name, real, simulated, tolerance }: ComparedMeasurement,
): ConformanceRow {
  const [lowest, quarter, middle, threeQuarters, highest] = computeQuantiles(simulated);
  const isFew = simulated.length < seedsOfAFullRange;
  const more = isFew ? highest - lowest + tolerance.within : 0;
  const realRange = Math.max(...real) - Math.min(...real);
  const gaps = real.map((value) => Math.max(lowest - more - value, value - highest - more, 0));
  const outside = isFew && realRange > 5 * tolerance.within ? measureGap(real, simulated) : Math.max(...gaps);
  // The plain name stands for the fact whether the event happened.
  const asked = kind === 'time' ? `time of ${name}` : name;
  const laboratory = findException(note.laboratory, asked);
  const [verdict, reason] = ((): [ConformanceVerdict, string] => {
    if (outside === 0) return ['agrees', ''];
    if (outside <= tolerance.within) return ['tolerance', tolerance.reason];
    if (laboratory !== undefined && outside <= tolerance.within + laboratory.within)
      return ['laboratory', laboratory.reason];
    if (kind === 'time' && recording.machine === 'busy') return ['laboratory', busyTimes];
    if (isSuperseded) return ['laboratory', busyMetrics];
    return classifyDisagreement(note, asked);
  })();
  const isWide = threeQuarters - quarter > 3 * realRange + tolerance.within;
  return {
    kind,
    name,
    real: formatRange(Math.min(...real), Math.max(...real)),
    simulated:
      lowest === highest
        ? formatShort(lowest)
        : `${formatShort(lowest)}..${formatShort(middle)}..${formatShort(highest)}`,
    verdict,
    reason,
    isWide,
  };
}

/** Distance between two ranges; 0 where they meet. */
function measureGap(a: readonly number[], b: readonly number[]): number {
  return Math.max(Math.min(...a) - Math.max(...b), Math.min(...b) - Math.max(...a), 0);
}

function classifyDisagreement(
  note: RecordingNote,
  name: string,
  answers: readonly string[] = [],
): [ConformanceVerdict, string] {
  const differs = findException(note.differs, name, answers);
  return differs === undefined ? ['unexplained', ''] : ['differs', citeRules(differs)];
}

function citeRules({ rules, reason }: Exception): string {
  return rules.length === 0 ? reason : `${rules.join(', ')}: ${reason}`;
}

function buildFactRows(one: ConformanceCase): readonly ConformanceRow[] {
  const { recording, evidence } = one;
  const questions = new Set(Object.keys(recording.answers));
  // Questions that only seeds answer are added: a log without an entry means "no" for every repeat.
  for (const { answers } of evidence)
    for (const question of Object.keys(answers)) if (isLogged(question)) questions.add(question);
  return [...questions].flatMap((question) => buildFactRow(one, question) ?? []);
}

/** True if a log or client always shows the event, so that a missing entry means that nothing happened. */
function isLogged(question: string): boolean {
  // That leaves out closed channels, which the first recordings do not contain.
  return decodeQuestion(question).kind === 'event';
}

function buildFactRow(one: ConformanceCase, question: string): ConformanceRow | null {
  const { recording, evidence, note, ratePerSecond, isSuperseded = false } = one;
  const real = recording.answers[question] ?? { none: recording.repeats };
  /** The number of seeds with each answer. Null counts the seeds that differ only within the tolerance. */
  const counts = new Map<string | null, number>();
  const agreeing = (answer: string): boolean => Object.keys(real).some((one) => isSame(one, answer));
  for (const seed of evidence) {
    const answer = seed.answers[question] ?? (isLogged(question) ? 'none' : undefined);
    if (answer === undefined) continue;
    const isClose =
      !agreeing(answer) &&
      (isWithinTolerance(recording, seed, question, ratePerSecond) ||
        Object.keys(real).some((each) => isSameLoop(question, each, answer)));
    const counted = isClose ? null : answer;
    counts.set(counted, (counts.get(counted) ?? 0) + 1);
  }
  if (counts.size === 0) return null;
  const answers = [...counts.keys()].filter((answer) => answer !== null);
  const unreached = Object.keys(real).filter(
    (answer) =>
      !answers.some((given) => isSame(answer, given)) &&
      !isNearly(one, question, answer) &&
      !evidence.some((seed) => isSameLoop(question, answer, seed.answers[question])),
  );
  // If some repeats did not answer (a node was too busy), their answers are unknown, so other answers of seeds are
  // accepted.
  const isKnown = Object.values(real).reduce((sum, count) => sum + count, 0) >= recording.repeats;
  const beyond = isKnown ? answers.filter((answer) => !agreeing(answer)) : [];
  const isClose = counts.has(null);
  const hasSeveral =
    Object.keys(real).length > 1 || findException(note.chance, question, beyond) !== undefined;
  const missing = one.isSpotCheck === true && hasSeveral ? [] : unreached;
  const [verdict, reason] = ((): [ConformanceVerdict, string] => {
    if (beyond.length === 0 && isClose) return ['tolerance', 'the figure is as small as its tolerance'];
    if (beyond.length === 0 && missing.length === 0) return ['agrees', ''];
    const chance = findException(note.chance, question, beyond);
    if (chance !== undefined && missing.length === 0) return ['chance', citeRules(chance)];
    const laboratory = findException(note.laboratory, question, beyond);
    if (laboratory !== undefined) return ['laboratory', citeRules(laboratory)];
    if (isSuperseded && decodeQuestion(question).kind === 'metric') return ['laboratory', busyMetrics];
    return classifyDisagreement(note, question, beyond);
  })();
  return {
    kind: 'fact',
    name: question,
    real: formatShares(Object.entries(real)),
    simulated: formatShares([...counts].map(([answer, count]) => [answer ?? 'about the same', count])),
    verdict,
    reason,
    isWide: false,
  };
}

/**
 * Whether two answers mean the same. An event without a log entry happened zero times. Where nodes disagree about
 * a queue, a simulated run knows only the master that each node names, so only the masters are compared.
 */
function isSame(real: string, simulated: string): boolean {
  const none = new Set(['none', 'no', '0']);
  if (stripHosts(real) === stripHosts(simulated) || (none.has(real) && none.has(simulated))) return true;
  return /^master \w+$/.test(simulated) && real.split(', ').includes(simulated);
}

/** Whether a client that keeps retrying was refused about as often. The time of each attempt shifts the next one. */
function isSameLoop(question: string, real: string, simulated: string | undefined): boolean {
  const { kind } = decodeQuestion(question);
  return (
    kind === 'channel_closed' && Math.abs(Number(real) - Number(simulated)) <= RETRY_SHARE * Number(real)
  );
}

/** Removes the host part of node names, because some recordings have `rabbit1` for `'rabbit@rabbit1'`. */
function stripHosts(words: string): string {
  return words.replaceAll(/'?rabbit@(\w+)'?/g, '$1');
}

/**
 * Whether a seed's value lies within the tolerance of a repeat's value. Then "zero" and "some" do not count as
 * different facts.
 */
function isWithinTolerance(
  recording: ConformanceRecording,
  { metrics }: ConformanceEvidence,
  question: string,
  ratePerSecond: number,
): boolean {
  const behind = findRealMetric(recording, question);
  if (behind === null) return false;
  const { within } = chooseTolerance(behind.metric, recording.machine, ratePerSecond);
  return behind.real.some((value) => Math.abs(value - (metrics[behind.name] ?? 0)) <= within);
}

/** Whether each repeat with this answer lies within the tolerance of some seed. */
function isNearly(
  { recording, evidence, ratePerSecond }: ConformanceCase,
  question: string,
  answer: string,
): boolean {
  const behind = findRealMetric(recording, question);
  if (behind === null) return false;
  const { within } = chooseTolerance(behind.metric, recording.machine, ratePerSecond);
  const given = behind.real.filter((value) => (value === 0) === (answer === 'zero'));
  return given.every((value) =>
    evidence.some(({ metrics }) => Math.abs(value - (metrics[behind.name] ?? 0)) <= within),
  );
}

function findRealMetric(recording: ConformanceRecording, question: string): RealMetric | null {
  const asked = decodeQuestion(question);
  if (asked.kind !== 'metric') return null;
  const { name, metric, queue } = asked;
  const real = queue === undefined ? recording.figures[metric] : recording.queue_figures[queue]?.[metric];
  return real === undefined ? null : { name, metric, real };
}

function buildTimeRows(one: ConformanceCase): readonly ConformanceRow[] {
  const { recording, evidence } = one;
  return Object.entries(recording.times).flatMap(([name, real]) => {
    const simulated = evidence.flatMap(({ times }) => times[name] ?? []);
    // Another row, a fact, says whether the event happens at all.
    if (simulated.length === 0) return [];
    return [
      judgeMeasurement(one, {
        kind: 'time',
        name,
        real,
        simulated,
        tolerance: chooseTimeTolerance(recording.machine),
      }),
    ];
  });
}

function computeQuantiles(values: readonly number[]): [number, number, number, number, number] {
  const sorted = values.toSorted((a, b) => a - b);
  const at = (share: number): number => sorted[Math.round(share * (sorted.length - 1))] ?? Number.NaN;
  return [at(0), at(0.25), at(0.5), at(0.75), at(1)];
}

function formatRange(from: number, to: number): string {
  return from === to ? formatShort(from) : `${formatShort(from)}..${formatShort(to)}`;
}

/** Rounds to at most three decimal places. */
function formatShort(value: number): string {
  return `${Math.round(value * 1000) / 1000}`;
}

function formatShares(counts: readonly (readonly [string, number])[]): string {
  const sum = counts.reduce((total, [, count]) => total + count, 0);
  const sorted = counts.toSorted(([, a], [, b]) => b - a);
  return sorted
    .map(([answer, count]) => (count === sum ? answer : `${answer} (${count} of ${sum})`))
    .join('; ');
}
