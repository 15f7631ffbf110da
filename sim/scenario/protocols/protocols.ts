/** The entry to the protocols besides AMQP 0-9-1: the check of a client's keys, and each protocol's translator. */
import { nameSessionQueue } from '../../rabbitmq/protocols/mqtt/packets.ts';
import { PROTOCOL_TITLES, type ProtocolName } from '../../world/records/protocols.ts';
import type { Checker } from '../checks/checker.ts';
import { type Data, readField } from '../text/document.ts';
import { amqp10Translator } from './amqp10.ts';
import { mqttTranslator } from './mqtt.ts';
import { nameSubscribedQueue, parseDestination, stompTranslator } from './stomp.ts';
import { hasProtocolKey, suggestEquivalent, type ProtocolRole } from '../protocol-keys.ts';
import { nameClient, type ProtocolTranslator } from './translation.ts';

export const TRANSLATORS: Readonly<Record<ProtocolName, ProtocolTranslator>> = {
  mqtt: mqttTranslator,
  mqtt5: mqttTranslator,
  stomp: stompTranslator,
  amqp10: amqp10Translator,
};

/** Reports the keys that the client's protocol lacks. Returns true if there are none. */
export function checkProtocolKeys(
  at: Checker,
  protocol: ProtocolName | undefined,
  role: ProtocolRole,
): boolean {
  const foreign = at.writtenKeys.filter((key) => !hasProtocolKey(protocol, role, key));
  const client = `${protocol === undefined ? 'AMQP 0-9-1' : PROTOCOL_TITLES[protocol]} ${role === 'publish' ? 'publishers' : 'consumers'}`;
  for (const key of foreign)
    at.in(key).key.problem(`"${key}" does not apply to ${client}`, suggestEquivalent(protocol, role, key));
  return foreign.length === 0;
}

/** The queues that the broker creates for a publisher or consumer, before the workload has been checked. */
export function listImpliedQueues(workload: Data, role: ProtocolRole): readonly string[] {
  const [protocol, clientId, qos, written] = ['protocol', 'client_id', 'qos', 'destination'].map((key) =>
    readField(readField(workload, role), key),
  );
  const [name, count] = ['name', 'count'].map((key) => readField(workload, key));
  if (typeof name !== 'string') return [];
  const client = nameClient(name, typeof count === 'number' ? count : 1);
  if (role === 'consume' && (protocol === 'mqtt' || protocol === 'mqtt5'))
    return [nameSessionQueue(typeof clientId === 'string' ? clientId : client, qos === 0 ? 0 : 1)];
  const destination = protocol === 'stomp' && typeof written === 'string' && parseDestination(written);
  if (!destination || destination.kind === 'amq_queue') return [];
  return destination.kind === 'queue' || role === 'consume' ? [nameSubscribedQueue(destination, client)] : [];
}
