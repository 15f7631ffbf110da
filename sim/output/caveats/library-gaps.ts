/** Caveats about client libraries: behaviour that was only read in their source code, and what the model leaves out. */
import {
  HANDLING_SUBJECTS,
  type HandlingQuestion,
  type MetQuestion,
} from '../../catalog/clients/handling-questions.ts';
import { MESSAGE_HANDLING } from '../../catalog/clients/message-handling.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { SECOND_US } from '../../time.ts';
import type { Workload } from '../../scenario/model.ts';
import { findHandlingClient } from '../../scenario/workload-clients.ts';
import { isPublisher } from '../../scenario/workload-roles.ts';
import { formatNounWithNames, list } from '../words/phrases.ts';
import type { GapFacts } from './known-gaps.ts';

const QUESTIONS = Object.keys(HANDLING_SUBJECTS) as HandlingQuestion[];

/** Returns a sentence for each library whose unrecorded behaviour, as read in its source, mattered in this run. */
export function listSourceCaveats(
  workloads: readonly Workload[],
  met: readonly MetQuestion[] = [],
): readonly string[] {
  return [...groupBy(workloads, findHandlingClient)].flatMap(([client, users]) => {
    const own = met.filter(({ workload }) => users.some(({ name }) => name === workload));
    const subjects = QUESTIONS.filter((question) => MESSAGE_HANDLING[client][question].basis === 'source')
      .filter((question) => own.some((each) => each.question === question))
      .map((question) => HANDLING_SUBJECTS[question]);
    if (subjects.length === 0) return [];
    return `Read in the source code of the ${client} client, not recorded: what becomes of ${list(subjects)}.`;
  });
}

function describePublishers(publishers: readonly Workload[], describe: (names: string) => string): string[] {
  const names = publishers.map(({ name }) => name);
  return names.length === 0 ? [] : [describe(formatNounWithNames('publisher', names))];
}

/** Warns of slow publishers whose library only runs inside its calls, because it sends no heartbeats between them. */
export function describeIdlePublishers({ scenario }: GapFacts): readonly string[] {
  const idle = scenario.workloads.filter(isPublisher).filter((each) => {
    const { heartbeatUs, ratePerSecond } = each;
    const isSlow = heartbeatUs > 0 && ratePerSecond !== null && SECOND_US / ratePerSecond > heartbeatUs;
    return isSlow && MESSAGE_HANDLING[findHandlingClient(each)].reading.kind !== 'always';
  });
  return describePublishers(
    idle,
    (names) =>
      `Not modelled: the library of ${names} sends no heartbeats between publishes, so a real broker can close the idle connection, and the next publish then fails.`,
  );
}

/** Warns after an overflow in rhea, because the model skips what does not fit and goes on sending (CLI-32). */
export function describeOverflowedSessions({ rules }: GapFacts): readonly string[] {
  if (!rules.includes('CLI-32')) return [];
  return [
    'Not modelled: unless the application asks sendable() before each send, rhea sends nothing more on a session whose buffer has overflowed.',
  ];
}

/**
 * Warns of Bunny publishers without confirms that reconnected. A real one can write a publish into the handshake of its
 * new connection, which breaks that handshake.
 */
export function describeRecoveryRace({ scenario, explainer: { history } }: GapFacts): readonly string[] {
  const racing = scenario.workloads
    .filter(isPublisher)
    .filter(({ library, confirms, transaction }) => library === 'bunny' && !confirms && !transaction)
    .filter(({ name, count }) => history.client(name).connections.all.length > count);
  return describePublishers(
    racing,
    (names) =>
      `Not modelled: while Bunny recovers its connection, a publish of ${names} can return normally and be lost.`,
  );
}
