/** Part of Witnessed: a cause was a fact at the time that it is given for. */
import { SECOND_US } from '../../sim/time.ts';
import { seconds } from '../checker/pictures/truth.ts';
import type { JournalEvent } from '../checker/recording.ts';
import type { Violation } from '../checker/violation.ts';
import type { AnswerTrial } from './trial.ts';

/** The conclusions that state an event, with the type of its record. `checkChain` dates the links that are records. */
const STATED_EVENTS: Readonly<Record<string, string>> = {
  found_liveness_probe_in_vain: 'probe_failed',
  found_startup_probe_in_vain: 'probe_failed',
  found_no_room_for_pod: 'pod_state',
  found_volume_in_use: 'volume_awaited',
  found_volume_on_machine: 'volume_awaited',
  found_waitedForTables: 'node_state',
};

/** An event is shown at its own time. */
export function* checkEventTimes({ recording }: AnswerTrial): Generator<Violation> {
  for (const { kind, time, text } of recording.run.result.answer.chain?.links ?? []) {
    const type = STATED_EVENTS[kind];
    const isNow = ({ timeUs }: JournalEvent): boolean => Math.abs(timeUs - time * SECOND_US) < SECOND_US;
    if (type !== undefined && !recording.events(type).some(isNow))
      yield {
        kind: `event at another time: ${kind}`,
        claim: `${seconds(time * SECOND_US)}: ${text}`,
        problem: `the journal has no ${type} then`,
      };
  }
}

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
