/** Which clients belong to a subscriber, and when. */
import { createHostClusterLookup } from '../../../sim/core/scenario/declared.ts';
import type { Workload } from '../../../sim/core/scenario/model.ts';
import { getWorkloadClients } from '../../../sim/core/scenario/workload-clients.ts';
import { describeRole } from '../../../sim/core/scenario/workload-roles.ts';
import { omitCluster, toQueueKey } from '../../../sim/model/world/records/queue-key.ts';
import { DEFAULT_VHOST, toResourceName } from '../../../sim/model/world/records/resource-name.ts';
import type { RunRecording } from '../../checker/recording.ts';
import type { SubscriberHistory } from './histories.ts';
import { clip, join, type TimeSlice } from './time-slices.ts';

/** A competitor that never got a message has waited too. */
export function listMembers(
  { clients, queue, isReader }: SubscriberHistory,
  recording: RunRecording,
): ReadonlyMap<string, Workload> {
  if (isReader) return clients;
  const names = (spec: Workload): boolean =>
    describeRole(spec).consumes.some(
      (name) => toResourceName(spec.vhost ?? DEFAULT_VHOST, name) === omitCluster(queue),
    );
  const competitors = recording.scenario.workloads
    .flatMap((workload) => getWorkloadClients(workload))
    .filter(({ name, spec }) => names(spec) && listStays(name, spec, queue, recording).length > 0);
  return new Map([...competitors.map(({ name, spec }) => [name, spec] as const), ...clients]);
}

export function listPresence(history: SubscriberHistory, recording: RunRecording): readonly TimeSlice[] {
  const members = [...listMembers(history, recording)];
  return join(
    members.flatMap(([client, spec]) => listStays(client, spec, history.queue, recording)),
    0,
  );
}

/** From the start of a client to its stop, while it is in the queue's cluster. */
export function listStays(
  client: string,
  spec: Workload,
  queue: string,
  recording: RunRecording,
): readonly TimeSlice[] {
  const { scenario, endUs } = recording;
  const findCluster = createHostClusterLookup(scenario);
  const arrivals = [
    { host: spec.via[0]!.name, timeUs: 0 },
    ...recording
      .events('client_moved')
      .flatMap(({ fields, timeUs }) =>
        fields['client'] === client ? { host: String(fields['node']), timeUs } : [],
      ),
  ];
  const stays = arrivals.flatMap(({ host, timeUs }, nth): readonly TimeSlice[] =>
    toQueueKey(findCluster(host), omitCluster(queue)) === queue
      ? [[timeUs, arrivals[nth + 1]?.timeUs ?? endUs]]
      : [],
  );
  return clip(stays, [spec.startUs, spec.stopUs ?? endUs]);
}
