/** A key event does not follow from a step if the other steps bring it about, and that step alone does not. */
import type { TimelineStep } from '../../sim/core/analysis/answer/report-data/format/run-report.ts';
import { seconds } from '../checker/pictures/truth.ts';
import type { Violation } from '../checker/violation.ts';
import { listSteps } from './damage.ts';
import type { AnswerTrial } from './trial.ts';

/** Another run has the same event within this time, and a wait can begin this long before its cause. */
const SAME_EVENT_US = 1_000_000;

export function* checkKeyEventCauses(trial: AnswerTrial): Generator<Violation> {
  const { story: events, faults } = trial.report;
  const { chaos, seed } = trial.scenario;
  const findRoot = (event: TimelineStep): TimelineStep =>
    event.follows === null ? event : findRoot(events[event.follows]!);
  for (const event of events.filter(({ follows }) => follows !== null)) {
    const rootUs = findRoot(event).timeUs;
    const lines = faults.filter(({ fromUs }) => fromUs === rootUs).map(({ line }) => line);
    const blamed = listSteps(trial.scenario)
      .filter((rows) => rows.some(({ line }) => lines.includes(line)))
      .flat();
    const others = chaos.filter((row) => !blamed.includes(row));
    const hasOtherStep = faults.some(
      ({ fromUs }) => fromUs !== rootUs && fromUs <= event.timeUs + SAME_EVENT_US,
    );
    if (blamed.length === 0 || others.length === 0 || !hasOtherStep) continue;
    const listNearby = (rows: typeof chaos): readonly TimelineStep[] | undefined =>
      trial
        .runSteps(rows, seed)
        ?.story.filter(({ timeUs }) => Math.abs(timeUs - event.timeUs) <= SAME_EVENT_US);
    // The sentence only identifies the event.
    if (
      listNearby(others)?.some(({ sentence }) => sentence === event.sentence) &&
      listNearby(blamed)?.length === 0
    )
      yield {
        kind: 'false cause of a key event',
        claim: `"${event.sentence}" at ${seconds(event.timeUs)} follows from the step at ${seconds(rootUs)}`,
        problem: 'it also happens without that step',
      };
  }
}
