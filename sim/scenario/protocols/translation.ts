/**
 * A client of another protocol is built as the AMQP 0-9-1 client that does the same, with the protocol's options
 * added. So routes, queues and acknowledgements mean the same to everything that reads a scenario.
 */
import type { BrokerConfig } from '../model.ts';
import type { Checker } from '../checks/checker.ts';
import type { WrittenWorkload } from '../schema/scenario.ts';
import { CLIENT_NUMBER, numberClient } from '../workload-clients.ts';
import type { ConsumeSpec, PublishSpec, WorkloadIdentity } from '../workload-model.ts';

export type WrittenPublisher = NonNullable<WrittenWorkload['publish']>;
export type WrittenSubscriber = NonNullable<WrittenWorkload['consume']>;

export interface TranslationPlace {
  /** The map `publish` or `consume`. */
  readonly at: Checker;
  readonly identity: WorkloadIdentity;
  /** The configuration of the first node. */
  readonly config: Pick<BrokerConfig, 'mqtt' | 'permitsAddressV1'>;
  readonly isStream: (queue: string, vhost: string | undefined) => boolean;
}

export interface TranslatedClient<Written, Spec> {
  /** The keys of the equivalent client. */
  readonly written: Partial<Written>;
  /** What no such key can say. */
  readonly spec: Partial<Spec & WorkloadIdentity>;
}

export interface ProtocolTranslator {
  publish(place: TranslationPlace, given: WrittenPublisher): TranslatedClient<WrittenPublisher, PublishSpec>;
  consume(
    place: TranslationPlace,
    given: WrittenSubscriber,
  ): TranslatedClient<Pick<NonNullable<WrittenWorkload['service']>, 'ack'>, ConsumeSpec>;
}

export function reportMissingKey(at: Checker, key: string, hint?: string): void {
  at.key.problem(`missing required key "${key}"`, hint, { kind: 'missing_key', path: [...at.path, key] });
}

/** The name of each client of a workload. */
export function nameClient(workload: string, count: number): string {
  return count > 1 ? `${workload}.${CLIENT_NUMBER}` : workload;
}

/** Checks that the queue which the value of `key` names exists, for the first and the last client. */
export function checkQueueName(
  { at, identity }: TranslationPlace,
  key: string,
  queue: string,
  vhost = '/',
): void {
  const names =
    identity.numbered === true ? [1, identity.count].map((number) => numberClient(queue, number)) : [queue];
  for (const name of new Set(names)) at.in(key).knownIn(numberClient(vhost, 1), name, 'queue');
}

/** Reports the keys that only work for a publisher whose messages are answered, as they are with `setting`. */
export function refuseWithout(at: Checker, given: WrittenPublisher, setting: string): void {
  for (const key of [
    'watchdog',
    'max_in_flight',
    'republish_unconfirmed',
    'republish_nacked',
    'confirm_timeout',
  ] as const)
    if (given[key]) at.in(key).key.problem(`this requires ${setting}`);
  if (given.buffer === 'outbox') at.in('buffer').problem(`an outbox requires ${setting}`);
}

/** True if the consumer rejects some of its messages. */
export function canReject({ fail, poison = 0, fail_first: failFirst }: WrittenSubscriber): boolean {
  return fail > 0 || poison > 0 || failFirst !== undefined;
}
