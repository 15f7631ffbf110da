/** Caveats about client libraries: behaviour that was only read in their source code, and code that the model assumes. */
import {
  HANDLING_SUBJECTS,
  type HandlingQuestion,
  type MetQuestion,
} from '../../catalog/clients/handling-questions.ts';
import { MESSAGE_HANDLING } from '../../catalog/clients/message-handling.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { Workload } from '../../scenario/model.ts';
import {
  findHandlingClient,
  getWorkloadClients,
  needsRecoveryCode,
} from '../../scenario/workload-clients.ts';
import { isSubscriber } from '../../scenario/workload-roles.ts';
import { chooseVerb, formatNounWithNames, list } from '../../text/phrases.ts';
import type { Explainer } from '../../analysis/causes/chain/explainer.ts';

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

/** A consumer that names its library seems to recover through it, even where the model assumes the user's own code. */
export function listRecoveryAssumptions(
  workloads: readonly Workload[],
  explainer: Explainer,
): readonly string[] {
  const hasRetried = (consumer: Workload): boolean =>
    getWorkloadClients(consumer)
      .flatMap(({ name }) => explainer.history.waits.list('client', name))
      .some(({ kind }) => kind === 'reconnect' || kind === 'reopen');
  const consumers = workloads
    .filter(isSubscriber)
    .filter((each) => each.framework === undefined && needsRecoveryCode(each) && hasRetried(each))
    .filter(({ name }) => explainer.isWritten(name, 'client') && !explainer.isWritten(name, 'reconnect'));
  return [...groupBy(consumers, ({ library = 'amqplib' }) => library)].map(([library, alike]) => {
    const names = alike.map(({ name }) => name);
    return `The model assumes that ${formatNounWithNames('consumer', names)} ${chooseVerb(names, 'subscribes', 'subscribe')} again. That takes your own code, because the ${library} client does not recover by itself.`;
  });
}
