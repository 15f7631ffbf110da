/**
 * What each subscriber was sent and what it did, from the records of clients alone. It shares nothing with the ledger.
 */
import type { Workload } from '../../../sim/scenario/model.ts';
import { isCaller } from '../../../sim/scenario/workload-roles.ts';
import { groupBy } from '../../../sim/kernel/get-or-insert.ts';
import { SECOND_US } from '../../../sim/time.ts';
import type { AttemptStep } from '../../checker/attempts.ts';
import { streamsOf } from '../../checker/fates.ts';
import {
  perRecording,
  type RunRecording,
  type TrackedDelivery,
  type TrackedMessage,
} from '../../checker/recording.ts';
import { EVIDENCE_MIN, listFlows } from '../missed-messages.ts';

/** The consumers that got messages from one queue, or one reader of a stream. */
export interface SubscriberHistory {
  readonly queue: string;
  readonly isReader: boolean;
  readonly clients: ReadonlyMap<string, Workload>;
  /** The first delivery of each message. */
  readonly received: ReadonlyMap<TrackedMessage, TrackedDelivery>;
  readonly finished: ReadonlySet<TrackedMessage>;
  /** For each route that it got in full before the first step: the messages from its first one until it stops. */
  readonly wanted: readonly (readonly TrackedMessage[])[];
}

export const listHistories = perRecording((recording): readonly SubscriberHistory[] => {
  const streams = streamsOf(recording);
  const isConsumer = (spec: Workload | undefined): boolean => spec !== undefined && !isCaller(spec);
  const bySubscriber = groupBy(
    recording.deliveries.filter(({ client }) => isConsumer(recording.clients.get(client))),
    ({ client, copy: { queue } }) => (streams.has(queue) ? `${queue}\n${client}` : queue),
  );
  return [...bySubscriber.values()].map((deliveries) => {
    const { queue } = deliveries[0]!.copy;
    const clients = new Map(deliveries.map(({ client }) => [client, recording.clients.get(client)!]));
    const firsts = [...groupBy(deliveries, ({ copy }) => copy).values()].map(([first]) => first!);
    const received = new Map(firsts.map((first) => [first.copy.message, first]));
    const finished = firsts.filter(({ copy }) =>
      [...groupBy(recording.attempts.steps.get(copy)!, ({ client }) => client)].some(
        ([client, own]) =>
          clients.has(client) &&
          hasFinished(
            own.map(({ step }) => step),
            clients.get(client)!,
          ),
      ),
    );
    return {
      queue,
      isReader: streams.has(queue),
      clients,
      received,
      finished: new Set(finished.map(({ copy }) => copy.message)),
      wanted: listWanted(recording, { queue, clients, received }),
    };
  });
});

/** An acknowledgement is no success if the client has announced it as another kind, or then skips the message. */
function hasFinished(steps: readonly AttemptStep[], spec: Workload): boolean {
  const isDoneOnDelivery = 'ack' in spec && spec.ack === 'auto' && !('processingTime' in spec);
  let isIdleAck = false;
  return steps.some((step, nth) => {
    const next = steps[nth + 1];
    const isSuccess =
      step === 'bulk' ||
      step === 'worked' ||
      (step === 'acked' && !isIdleAck) ||
      (step === 'delivered' && isDoneOnDelivery);
    isIdleAck = step !== 'acked' && (isIdleAck || ['early', 'idle', 'deduplicated'].includes(step));
    return isSuccess && next !== 'skipped' && (next !== 'output_unsent' || spec.kind === 'rpc');
  });
}

function listWanted(
  recording: RunRecording,
  { queue, clients, received }: Pick<SubscriberHistory, 'queue' | 'clients' | 'received'>,
): SubscriberHistory['wanted'] {
  const { scenario, endUs } = recording;
  // Exchanges of plugins share the messages of one key among their queues.
  if (scenario.topology.exchanges.some(({ type }) => type.startsWith('x-'))) return [];
  const calmUntilUs = (recording.events('fault_began')[0]?.timeUs ?? endUs) - SECOND_US;
  const movedUs = recording.events('client_moved')[0]?.timeUs ?? endUs;
  const stopUs = Math.max(...[...clients.values()].map((spec) => spec.stopUs ?? endUs));
  const untilUs = Math.min(stopUs, movedUs) - SECOND_US;
  const wasRouted = ({ copies }: TrackedMessage): boolean =>
    copies.some((copy) => copy.queue === queue && !copy.isDeadLetter);
  return listFlows(recording).flatMap((flow) => {
    const first = flow.findIndex((message) => received.has(message));
    const wanted = first === -1 ? [] : flow.slice(first).filter(({ publishedUs }) => publishedUs < untilUs);
    const early = wanted.filter(({ publishedUs }) => publishedUs < calmUntilUs);
    return early.length >= EVIDENCE_MIN && early.every(wasRouted) ? [wanted] : [];
  });
}
