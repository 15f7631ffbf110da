/** Explains RPC calls that failed because their replies were unroutable. */
import { connectionLost } from '../../../world/records/cluster.ts';
import type { Workload } from '../../../scenario/model.ts';
import { getWorkloadClients } from '../../../scenario/workload-clients.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { LoggedRecord } from '../../facts/cluster/record-log.ts';
import type { Explanation } from '../evidence/explanation.ts';
import { createConclusion } from './conclusions.ts';
import { conclude } from '../evidence/chain-finding.ts';
import { findMissingRoute } from '../evidence/missing-route.ts';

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

  const finding = conclude('replyRouteLost', name, spec.kind === 'rpc' && spec.directReplyTo === true);
  return createConclusion({
    kind: 'call_failed',
    timeUs: loss.timeUs,
    finding,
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

  const finding = conclude('replyQueueMissing', client, findMissingRoute(history, route));
  return createConclusion({ kind: 'timed_out', timeUs, finding, actor: client, causes: [loss] });
}
