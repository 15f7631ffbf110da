/** Part of Witnessed: a cause was a fact at the time that it is given for. */
import { SECOND_US } from '../../sim/time.ts';
import { seconds } from '../checker/pictures/truth.ts';
import type { Violation } from '../checker/violation.ts';
import type { AnswerTrial } from './trial.ts';

/** A queue without a quorum confirms nothing that is published afterwards, until it has one again. */
export function* checkLostQuorum({ recording }: AnswerTrial): Generator<Violation> {
  const { answer, queues } = recording.run.result;
  const link = answer.chain?.links.find(({ kind }) => kind === 'found_lostQuorum');
  if (link === undefined || Object.keys(queues).length > 1) return;
  const lostUs = link.time * SECOND_US;
  const late = recording.messages.find(
    ({ publishedUs, confirmedUs }) => publishedUs > lostUs && (confirmedUs ?? Infinity) < lostUs + SECOND_US,
  );
  if (late !== undefined)
    yield {
      kind: 'quorum lost too early',
      claim: `at ${seconds(lostUs)}`,
      problem: `a later message was confirmed at ${seconds(late.confirmedUs!)}`,
    };
}

/** No message is lost before its queue has dead-lettered it. */
export function* checkUnroutedLetters({ recording, report }: AnswerTrial): Generator<Violation> {
  const { causes, series } = report.result;
  const losses = causes.filter(({ outcome }) => outcome === 'lost');
  if (losses.length === 0 || losses.some(({ hazard }) => hazard !== 'HAZ-27')) return;
  const lastUs = Math.max(...recording.copies.flatMap(({ endings }) => endings.map(({ timeUs }) => timeUs)));
  const statedUs = (series.lost.at(-1)?.at ?? Infinity) * SECOND_US;
  if (Object.keys(report.result.queues).length === 1 && statedUs < lastUs - SECOND_US)
    yield {
      kind: 'dead letters lost too early',
      claim: `the last at ${seconds(statedUs)}`,
      problem: `one left its queue at ${seconds(lastUs)}`,
    };
}
