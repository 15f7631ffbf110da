/** A consumer that got every message of a routing key before the first step wants the later ones, too. */
import { isPublisher, isSubscriber } from '../../sim/scenario/workload-roles.ts';
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import { omitCluster } from '../../sim/world/records/queue-key.ts';
import { SECOND_US } from '../../sim/time.ts';
import type { RunRecording, TrackedMessage } from '../checker/recording.ts';
import type { Violation } from '../checker/violation.ts';

/** Fewer messages in a row do not show a subscription. */
export const EVIDENCE_MIN = 3;

export function checkMissedMessages(recording: RunRecording): readonly Violation[] {
  const { scenario, clients, deliveries, endUs } = recording;
  const { work } = recording.run.result;
  // Exchanges of plugins share the messages of one key among their queues.
  if (scenario.topology.exchanges.some(({ type }) => type.startsWith('x-'))) return [];
  const calmUntilUs = (recording.events('fault_began')[0]?.timeUs ?? endUs) - SECOND_US;
  const flows = listFlows(recording);
  const isFederated = scenario.topology.parameters.some(
    ({ component }) => component === 'federation-upstream',
  );
  return scenario.workloads.filter(isSubscriber).flatMap(({ name, stopUs }) => {
    const own = deliveries.filter(({ client }) => clients.get(client)?.name === name);
    const queues = new Set(own.map(({ copy }) => omitCluster(copy.queue)));
    // Competing consumers, and those of a dead-letter queue, stand in for this one.
    const isReceived = ({ copies }: TrackedMessage, mayBeDeadLetter: boolean): boolean =>
      copies.some(
        (copy) =>
          copy.deliveries.length > 0 &&
          (copy.isDeadLetter ? mayBeDeadLetter : queues.has(omitCluster(copy.queue))),
      );
    const untilUs = Math.min(stopUs ?? endUs, endUs) - SECOND_US;
    const missed = flows.flatMap((flow) => {
      const first = flow.findIndex((each) => isReceived(each, false));
      const wanted = flow.slice(first).filter(({ publishedUs }) => publishedUs < untilUs);
      const early = wanted.filter(({ publishedUs }) => publishedUs < calmUntilUs);
      const isSubscribed = early.length >= EVIDENCE_MIN && early.every((each) => isReceived(each, false));
      return isSubscribed ? wanted.filter((each) => !isReceived(each, true)) : [];
    }).length;
    // Those that stand in for it also share its count, as the consumers of a federated queue do.
    const sharing = scenario.workloads
      .filter(isSubscriber)
      .filter((other) => other.name === name || (isFederated && queues.has(other.queue)))
      .map((other) => other.name);
    const counted = work.groups
      .filter(({ reason }) => reason !== 'processed' && reason !== 'unsent')
      .filter(({ consumers }) => consumers.length === 0 || consumers.some((each) => sharing.includes(each)))
      .reduce((sum, { jobs }) => sum + jobs, work.intended);
    return counted >= missed
      ? []
      : {
          kind: 'missed messages are not counted',
          claim: `${name}: ${counted}`,
          problem: `it missed ${missed}`,
        };
  });
}

/** The messages of each publisher, by their place in its rotation of routing keys and headers. */
export function listFlows({ messages, clients }: RunRecording): readonly (readonly TrackedMessage[])[] {
  const flows = groupBy(messages, ({ client, sequence, isRolledBack }) => {
    const spec = clients.get(client);
    if (spec === undefined || !isPublisher(spec) || isRolledBack) return null;
    return `${client} ${sequence % spec.routingKeys.length} ${sequence % Math.max(1, spec.headers.length)}`;
  });
  return [...flows].flatMap(([key, flow]) => (key === null ? [] : [flow]));
}
