/** Checks what an answer says about processing as a whole: the rates behind a backlog, and that only poison is left. */
import type { RunAnswer } from '../../sim/analysis/result/answer.ts';
import { jobsOf } from './jobs.ts';
import type { RunRecording } from './recording.ts';
import { largest, type Violation } from './violation.ts';

/** Rates have two digits, and the journal does not show the end of every handler. */
const TOLERANCE = 0.1;

export function checkFlow(answer: RunAnswer, recording: RunRecording): readonly Violation[] {
  const sentences = answer.sentence.split('. ');
  return sentences.flatMap((claim) => [...checkRates(claim, recording), ...checkHealthy(claim, recording)]);
}

function checkRates(claim: string, { copies, attempts, endUs }: RunRecording): readonly Violation[] {
  return [...claim.matchAll(/([\d.,]+)\/s (published|processed)/g)].flatMap(([text, digits, what]) => {
    const own = copies.filter(({ queue }) => claim.includes(`queue "${queue}"`));
    const timesUs = own.flatMap((copy) => {
      if (what === 'published') return copy.message.publishedUs;
      const steps = attempts.steps.get(copy) ?? [];
      const workedUs = steps.find(({ step }) => step === 'worked')?.timeUs;
      const isUnprocessed = steps.some(({ step }) => step === 'early' || step === 'idle');
      const doneUs = workedUs ?? (isUnprocessed ? null : copy.handledUs);
      return doneUs !== null && doneUs <= endUs ? doneUs : [];
    });
    const firstUs = timesUs.reduce((first, timeUs) => Math.min(first, timeUs), Infinity);
    const rate = ((timesUs.length - 1) * 1_000_000) / (largest(timesUs) - firstUs);
    if (Math.abs(Number(digits!.replaceAll(',', '')) - rate) <= rate * TOLERANCE) return [];
    return { kind: `wrong rate: ${what}`, claim, problem: `${text} is stated; the journal has ${rate}/s` };
  });
}

function checkHealthy(claim: string, recording: RunRecording): readonly Violation[] {
  if (!claim.includes('Every healthy message was processed')) return [];
  const left = jobsOf(recording).filter(
    ({ states, min, message }) =>
      min > 0 &&
      !states.includes('processed_once') &&
      !message.copies.some((copy) => recording.attempts.poison.has(copy)),
  );
  return left.length === 0
    ? []
    : [{ kind: 'wrong count: healthy', claim, problem: `${left.length} were not` }];
}
