/** The answer about an incident, for programs. */
import type { ToolAnswer } from '../../../analysis/result/answer.ts';
import { createAnswer } from '../../../output/words/create-answer.ts';
import type { IncidentReport, LogReport } from './report-data.ts';

/** What possibly followed from the headline, in a sentence each. */
export function describeImpacts({ diagnoses }: LogReport): readonly string[] {
  return diagnoses
    .filter(({ role }) => role === 'impact')
    .map(({ summary, delay }) => (delay === '' ? summary : `${summary.slice(0, -1)} (${delay}).`));
}

/** `hasLoss` is true if a replay of the incident lost messages. */
export function buildIncidentAnswer(report: IncidentReport, hasLoss: boolean): ToolAnswer {
  const { headline, leading, replay, caveats, remarks } = report;
  const { kind, label, gravity, sentence, status, why, doThis } = headline;
  return createAnswer({
    kind,
    label,
    gravity,
    heading: sentence,
    // The page gives messages a section of their own. Here they belong to the headline.
    sentence: [sentence, leading?.status ?? status, replay?.impact].filter(Boolean).join(' '),
    ...(replay?.hasTraffic === true && hasLoss && { tone: 'lost' }),
    why: `${why} ${replay?.why ?? ''}`.trim(),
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
    caveats: [...caveats, ...remarks],
  });
}
