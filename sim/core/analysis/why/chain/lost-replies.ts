/** Calls that failed because their replies had no route. */
import { connectionLost } from '../../../../model/world/records/cluster.ts';
import type { Workload } from '../../../scenario/model.ts';
import { getWorkloadClients } from '../../../scenario/workload-clients.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { LoggedRecord } from '../../facts/cluster/record-log.ts';
import type { Explanation } from '../evidence/explanation.ts';
import { describeMissingRoute } from '../../../output/clauses/missing-route.ts';
import { createConclusion } from './conclusions.ts';

/** The calls that were open when one of these callers lost its connection, from `fromUs` on; null if none did. */
export function explainFailedCalls(
  history: History,
  callers: readonly Workload[],
  fromUs: number,
): Explanation | null {
  const [first] = callers
    .flatMap(getWorkloadClients)
    .flatMap((client) =>
      history.waits
        .list('client', client.name)
        .flatMap(({ record }) => record.causes)
        .filter(({ type, timeUs }) => type === connectionLost && timeUs >= fromUs)
        .map((loss) => ({ ...client, loss })),
    )
    .toSorted((a, b) => a.loss.timeUs - b.loss.timeUs);
  if (first === undefined) return null;
  const { name, spec, loss } = first;
  // This holds whether or not the calls had reached a server, which the client cannot know.
  const route =
    spec.kind === 'rpc' && spec.directReplyTo ? 'direct reply-to address' : 'exclusive reply queue';
  const sentence = `The ${route} of "${name}" went with its connection, so no reply to its open calls could reach it`;
  return createConclusion({
    kind: 'call_failed',
    timeUs: loss.timeUs,
    sentence,
    actor: name,
    causes: [loss],
  });
}

/** Calls that timed out while their client was waiting at a reply queue that was gone; null if none was. */
export function explainLostReplies(
  history: History,
  callers: readonly Workload[],
  { timeUs }: LoggedRecord,
): Explanation | null {
  const clients = callers.flatMap(getWorkloadClients).map(({ name }) => name);
  const lost = history.missingRoutes.listLostSubscriptions().find(({ client, loss }) => {
    if (!clients.includes(client)) return false;
    const waits = history.waits.list('client', client);
    return (
      loss.timeUs <= timeUs &&
      !waits.some(({ fromUs, untilUs }) => fromUs <= timeUs && untilUs >= loss.timeUs)
    );
  });
  if (lost === undefined) return null;
  const { client, queue, loss } = lost;
  const route = { exchange: '', keys: [], queue, loss, timeUs };
  const missing = describeMissingRoute(history, route, `the reply queue of "${client}"`);
  const sentence = `${missing}, so replies had no route, and its calls timed out`;
  return createConclusion({ kind: 'timed_out', timeUs, sentence, actor: client, causes: [loss] });
}
