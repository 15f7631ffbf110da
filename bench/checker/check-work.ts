/** Checks `result.work`, and the numbers that the answer states about jobs, against the recomputed jobs. */
import type { RunAnswer } from '../../sim/analysis/result/answer.ts';
import type { Work } from '../../sim/analysis/result/work.ts';
import { type JobState, jobStates } from '../../sim/scenario/results.ts';
import { counters, wholeRun } from './counts.ts';
import { type CheckedJob, jobsOf } from './jobs.ts';
import type { RunRecording } from './recording.ts';
import { contains, nearestText, type AllowedRange, type Violation } from './violation.ts';

/** The number of jobs in a state, including messages that were never sent and intended losses. */
export function countJobs(recording: RunRecording, state: JobState): AllowedRange {
  const jobs = jobsOf(recording).filter(({ states }) => states.includes(state));
  const range = {
    min: jobs.reduce((sum, { states, min }) => sum + (states.length === 1 ? min : 0), 0),
    max: jobs.reduce((sum, { max }) => sum + max, 0),
  };
  if (state !== 'refused' && state !== 'gone') return range;
  const unsent = countUnsent(recording);
  const lost = countLostInBuffers(recording);
  const { min, max } =
    state === 'gone' ? { min: lost, max: lost } : { ...unsent, min: Math.max(0, unsent.min - lost) };
  return { min: range.min + min, max: range.max + max * countAudience(recording) };
}

function countLostInBuffers(recording: RunRecording): number {
  return recording
    .events('buffer_dropped')
    .reduce(
      (sum, { fields }) => sum + (fields['reason'] === 'process_ended' ? Number(fields['messages']) : 0),
      0,
    );
}

/** The most jobs that one message can have: one for each queue, or for each reader of a stream. */
function countAudience(recording: RunRecording): number {
  const queues = new Set(recording.copies.map(({ queue }) => queue));
  return queues.size + recording.clients.size;
}

/** Turns that are skipped while a client first connects are no jobs. */
function countUnsent(recording: RunRecording): AllowedRange {
  const [{ min, max }] = counters.unsent(wholeRun(recording)) as [AllowedRange];
  const specs = [...recording.clients.values()];
  const rates = specs.map((spec) => ('ratePerSecond' in spec ? (spec.ratePerSecond ?? 0) : 0));
  const whileConnecting = rates.reduce((sum, rate) => sum + Math.ceil(rate), 0);
  return { min: Math.max(0, min - whileConnecting), max };
}

export function checkWork(work: Work, recording: RunRecording): readonly Violation[] {
  const violations: Violation[] = [];
  const expectWithin = (field: string, value: number, range: AllowedRange): void => {
    if (contains(range, value)) return;
    const problem = `${value} is stated; the journal has ${nearestText([range], value)}`;
    violations.push({ kind: `wrong work: ${field}`, claim: `work.${field}`, problem });
  };
  for (const state of jobStates) {
    const { min, max } = countJobs(recording, state);
    const mayBeIntended = state === 'gone' || state === 'parked' ? work.intended : 0;
    expectWithin(state, work[state], { min: min - mayBeIntended, max });
    const listed = work.groups.reduce((sum, group) => sum + (group.state === state ? group.jobs : 0), 0);
    if (state !== 'processed_once')
      expectWithin(`groups.${state}`, listed, { min: work[state], max: work[state] });
  }
  const inStates = jobStates.reduce((sum, state) => sum + work[state], 0);
  expectWithin('total', work.total, { min: inStates, max: inStates });
  for (const kind of ['gone', 'gone_published'] as const) {
    const plotted = work.series[kind].reduce((sum, { count }) => sum + count, 0);
    expectWithin(`series.${kind}`, plotted, { min: work.gone, max: work.gone });
  }
  // A consumer shares the jobs of its competitors, and may get dead letters that were meant for others.
  for (const [name, counts] of Object.entries(work.by_consumer)) {
    const isOwn = (client: string): boolean => (recording.clients.get(client)?.name ?? client) === name;
    const own = jobsOf(recording).filter(
      (job) =>
        job.states[0]!.startsWith('processed') && job.processors.some(isOwn) && !hasMoved(job, recording),
    );
    const processed = counts.processed_once + counts.processed_repeatedly;
    expectWithin('by_consumer', processed, {
      min: own.length,
      max: work.processed_once + work.processed_repeatedly,
    });
  }
  return violations;
}

function hasMoved({ message }: CheckedJob, { attempts }: RunRecording): boolean {
  return (
    message.attempts > 1 ||
    message.copies.some((copy) => attempts.moves.has(copy) || attempts.poison.has(copy))
  );
}

/** A headline about messages counts those of its groups. */
export function checkJobEffects(
  { lead, sentence }: RunAnswer,
  recording: RunRecording,
): readonly Violation[] {
  const { work, messages } = recording.run.result;
  return [lead ?? []].flat().flatMap(({ groups: stated = [], count = 0, of = count }) => {
    const { state } = stated[0] ?? {};
    if (state === undefined) return [];
    const reasons = stated.map(({ reason }) => reason);
    const groups = work.groups.filter((group) => group.state === state && reasons.includes(group.reason));
    // A message that two queues have dropped for different reasons is among the `messages` of only one group.
    const elsewhere = work.groups
      .filter((group) => group.state === state && !groups.includes(group))
      .reduce((sum, group) => sum + group.messages, 0);
    const listed = groups.reduce((sum, group) => sum + Math.min(group.jobs, group.messages + elsewhere), 0);
    const possible = new Set(
      jobsOf(recording).flatMap((job) => (job.states.includes(state) ? [job.message] : [])),
    );
    const lostUnsent = state === 'gone' ? countLostInBuffers(recording) : 0;
    const unsent = state === 'refused' ? countUnsent(recording).max : lostUnsent;
    const isCountWrong = count < 1 || count > Math.min(listed, possible.size + unsent);
    const isTotalWrong =
      of < count ||
      of > Math.max(messages.published + countUnsent(recording).max, work.total + work.intended);
    if (!isCountWrong && !isTotalWrong) return [];
    const problem = `${count} of ${of} is stated; the journal has up to ${possible.size + unsent} of ${messages.published}`;
    return [{ kind: `wrong count: ${state}`, claim: sentence, problem }];
  });
}
