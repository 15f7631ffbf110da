/** Part of Observed: each bar that the page draws for a client is a wait of that client. */
import { chartWaits } from '../../reports/views/wait-bars.ts';
import { SECOND_US } from '../../sim/time.ts';
import { seconds } from '../checker/pictures/truth.ts';
import type { Violation } from '../checker/violation.ts';
import type { AnswerLaw } from './law.ts';
import type { AnswerTrial } from './trial.ts';

/** A message that a working cluster delivers takes less than this. */
const LATENCY_US = 100_000;

export const checkDrawnWaits: AnswerLaw = (trial) =>
  chartWaits(trial.report).length === 0 ? null : [...checkIdleTimes(trial), ...checkKinds(trial)];

/**
 * A consumer that gets successive messages on schedule has not waited between them, unless another is late or unsent.
 */
function* checkIdleTimes({ report, recording }: AnswerTrial): Generator<Violation> {
  for (const { name, waits } of report.clientLanes) {
    const prompt = recording.deliveries.filter(
      ({ client, timeUs, copy }) => client === name && timeUs - copy.message.publishedUs < LATENCY_US,
    );
    const idle = waits.find(({ kind, fromUs, toUs }) => {
      const [last, next] = [fromUs, toUs].map(
        (us) => prompt.find(({ timeUs }) => timeUs === us)?.copy.message,
      );
      const spec = last && next?.client === last.client ? recording.clients.get(last.client) : undefined;
      if (kind !== 'stalled' || spec?.kind !== 'publish') return false;
      const isOverdue = recording.deliveries.some(
        ({ timeUs, copy }) =>
          timeUs > toUs && copy.message.publishedUs < fromUs && copy.deliveries[0]!.timeUs === timeUs,
      );
      const hasUnsent = recording.unsentDueUs.some(
        (dueUs) => dueUs > fromUs - LATENCY_US && dueUs < toUs - LATENCY_US,
      );
      return (
        !isOverdue && !hasUnsent && toUs - fromUs < SECOND_US / (spec.ratePerSecond ?? Infinity) + LATENCY_US
      );
    });
    if (idle !== undefined)
      yield {
        kind: 'idle time drawn as a stall',
        claim: `${name} from ${seconds(idle.fromUs)} to ${seconds(idle.toUs)}`,
        problem: 'no message was due',
      };
  }
}

/** A client with a connection is not disconnected, and a publisher that has finished is not stalled. */
function* checkKinds({ report, scenario }: AnswerTrial): Generator<Violation> {
  for (const { name, kind: role, count, stopUs } of scenario.workloads) {
    const { waits, connections } = report.clientLanes.find((lane) => lane.name === name)!;
    for (const { kind, fromUs, toUs } of waits) {
      const wasConnected = connections.some(
        (each) => Math.min(each.toUs, toUs) - Math.max(each.fromUs, fromUs) > SECOND_US,
      );
      const hadFinished =
        role === 'publish' && fromUs + SECOND_US > (stopUs ?? Infinity) && toUs > stopUs! + 2 * SECOND_US;
      if ((kind === 'disconnected' && count === 1 && wasConnected) || (kind === 'stalled' && hadFinished))
        yield {
          kind: `falsely drawn as ${kind}`,
          claim: `${name} from ${seconds(fromUs)} to ${seconds(toUs)}`,
          problem: hadFinished ? 'it had finished' : 'it had a connection',
        };
    }
  }
}
