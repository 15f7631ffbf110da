/** Finds the recorded events that leave a client of a healthy stream waiting forever. */
import { NO_RECORD } from '../../../../kernel/record-values.ts';
import type { Workload } from '../../../../scenario/model.ts';
import { getWorkloadClients } from '../../../../scenario/workload-clients.ts';
import { isSubscriber } from '../../../../scenario/workload-roles.ts';
import type { History } from '../../../facts/cluster/history.ts';
import type { LoggedRecord } from '../../../facts/cluster/record-log.ts';
import { findResumptionCause } from '../../messages/causes-stuck.ts';
import { type HeldPeriod, since, type WaitObstacle } from './obstacle.ts';
import { citeCause, createReason, type WaitReason } from '../../evidence/wait-reason.ts';
import { state } from '../../evidence/reasons/reason-table.ts';

export function listStreamObstacles(history: History, period: HeldPeriod): readonly WaitObstacle[] {
  if (history.queue(period.queue).type !== 'stream') return [];
  if (period.workloads.length === 0) return listForgottenLinks(history, period);
  return period.workloads.flatMap(
    (each) => findSkippedBacklog(history, each, period) ?? findForgottenChannel(history, each, period) ?? [],
  );
}

/** A reader that resubscribes at `next` never gets the messages for which it was waiting (S4-10). */
function findSkippedBacklog(
  history: History,
  reader: Workload,
  { queue, wants, fromUs, untilUs }: HeldPeriod,
): WaitObstacle | null {
  if (wants !== 'delivery' || !isSubscriber(reader) || reader.tracksOffset) return null;
  const latest = history.streams.findLatest(queue, reader.name);
  if (latest === undefined || latest.earlier < reader.count) return null;
  const { timeUs } = latest;
  if ((reader.arguments['x-stream-offset'] ?? 'next') !== 'next' || timeUs < fromUs || timeUs > untilUs)
    return null;
  // The loss of the connection says more than the refusals that followed it.
  const waits = getWorkloadClients(reader)
    .flatMap(({ name }) => history.waits.list('client', name))
    .filter((wait) => wait.untilUs >= fromUs && wait.fromUs <= timeUs);
  const [loss] = (waits.find(({ kind }) => kind === 'reconnect') ?? waits[0])?.record.causes ?? [];
  const explain = (): WaitReason =>
    citeCause(
      findResumptionCause(reader.name, queue, { timeUs, because: loss?.number ?? NO_RECORD }, history),
    );
  return since({ timeUs }, explain);
}

/** A channel that the coordinator has forgotten hears of no new leader or replica (S4-8). A new channel does. */
function findForgottenChannel(history: History, workload: Workload, period: HeldPeriod): WaitObstacle | null {
  const { queue, untilUs } = period;
  const client = history.client(workload.name);
  const hasSameChannel = (fromUs: number, { timeUs }: LoggedRecord): boolean =>
    fromUs <= timeUs &&
    !client.troubles.all.some(
      ({ kind, lastUs }) => kind === 'channel_closed' && lastUs > timeUs && lastUs < untilUs,
    );
  for (const connection of client.connections.at(untilUs - 1))
    for (const { name } of getWorkloadClients(workload)) {
      const node = history.findServer(connection.node, name, connection.fromUs);
      const drop = history.streams.findDrop(queue, node);
      if (drop === undefined || !hasSameChannel(connection.fromUs, drop)) continue;
      return createDropObstacle(history, period, node, drop);
    }
  return null;
}

/**
 * Lists the obstacles of the shovels and federation links that read or feed the stream, if it has forgotten their
 * channels. A restarted link has new channels.
 */
function listForgottenLinks(history: History, period: HeldPeriod): readonly WaitObstacle[] {
  const { queue, wants, untilUs } = period;
  const stream = history.queue(queue);
  return (wants === 'delivery' ? [stream] : [...stream.linkSources])
    .flatMap(({ link }) => history.links.workers.get(link ?? '')?.workers.at(untilUs - 1) ?? [])
    .flatMap((worker) => {
      const found = history.streams.findDropOfHost(queue, worker.node);
      if (found === undefined || found.drop.timeUs < worker.fromUs) return [];
      return createDropObstacle(history, period, found.node, found.drop);
    });
}

function createDropObstacle(
  history: History,
  { queue, wants }: HeldPeriod,
  node: string,
  drop: LoggedRecord,
): WaitObstacle {
  const statement =
    wants === 'delivery' ? state('forgottenByStream', { queue, node }) : state('writerMoved', { queue });
  return since(history.behind(drop.number, 'step') ?? drop, () => createReason(history, statement, drop));
}
