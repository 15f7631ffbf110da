/** The answer about an incident, which its page and `--answer` share. */
import type { Answer } from '../../../analysis/result/answer.ts';
import { createAnswer } from '../../../output/words/create-answer.ts';
import type { IncidentReport, LogReport } from './report-data.ts';

/** What possibly followed from the headline, in a sentence each. */
export function describeImpacts({ diagnoses }: LogReport): readonly string[] {
  return diagnoses
    .filter(({ role }) => role === 'impact')
    .map(({ summary, delay }) => (delay === '' ? summary : `${summary.slice(0, -1)} (${delay}).`));
}

export function buildIncidentAnswer({ headline, caveats, replay }: IncidentReport): Answer {
  const { kind, label, gravity: rating, sentence, status = '', why, doThis } = headline;

  return createAnswer({
    kind,
    label,
    gravity: rating,
    heading: sentence,
    sentence: `${sentence} ${status}`.trim(),
    why,
    do_this:
      doThis === ''
        ? null
        : {
            sentence: doThis,
            gain: '',
            price: '',
            lines: [],
            command: '',
            ...(replay?.recovery && { first_step: replay.recovery }),
          },
    caveats,
  });
}
