/** The findings about clients, in the words of MQTT, STOMP and AMQP 1.0. For AMQP 0-9-1, each is undefined. */
import type { ProtocolName } from '../../../world/records/protocols.ts';
import { capitalise } from '../../../text/phrases.ts';
import { chooseVocabulary } from '../../../output/words/vocabulary.ts';
import type { ClusterClient } from '../cluster/cluster.ts';
import { formatSubjectAndVerb, toClientsLine } from '../rule.ts';

type AlikeClients = readonly [ClusterClient, ...ClusterClient[]];
type ClientSafeguard = 'confirms' | 'acks' | 'prefetch' | 'heartbeat';

const OF_MQTT = {
  confirms: 'publish with QoS 1',
  acks: 'subscribe with QoS 1 and a persistent session',
  prefetch: 'lower mqtt.prefetch',
  heartbeat: 'connect with a keep-alive of at most a minute',
};

const INSTRUCTIONS: Readonly<Record<ProtocolName, Record<ClientSafeguard, string>>> = {
  mqtt: OF_MQTT,
  mqtt5: OF_MQTT,
  stomp: {
    confirms: 'ask for a receipt in each SEND, and keep the message until it arrives',
    acks: 'subscribe with ack:client-individual and a prefetch-count, and send each ACK after processing',
    prefetch: 'subscribe with a small prefetch-count',
    heartbeat: 'connect with a heart-beat header of at most a minute',
  },
  amqp10: {
    confirms: 'send messages unsettled, and keep each until it is accepted',
    acks: 'receive messages unsettled, and accept each after processing',
    prefetch: 'grant link credit as messages are settled, instead of as they arrive',
    heartbeat: "use an idle timeout of at most a minute, in the client and in the broker's heartbeat setting",
  },
};

function describeFix(protocol: ProtocolName, safeguard: ClientSafeguard) {
  const instruction = INSTRUCTIONS[protocol][safeguard];
  return { summary: `${capitalise(instruction)}.`, lines: [toClientsLine(instruction)] };
}

export function rewordNoConfirms(clients: AlikeClients) {
  const { protocol } = clients[0];
  const { lacksConfirms } = chooseVocabulary([protocol]);
  return (
    protocol && {
      title: formatSubjectAndVerb('publisher', clients, ...lacksConfirms),
      fix: describeFix(protocol, 'confirms'),
    }
  );
}

export function rewordAutoAck(clients: AlikeClients) {
  const { protocol } = clients[0];
  const { autoAcks } = chooseVocabulary([protocol]);
  return (
    protocol && {
      title: formatSubjectAndVerb('consumer', clients, ...autoAcks),
      fix: describeFix(protocol, 'acks'),
    }
  );
}

export function rewordFix([{ protocol }]: AlikeClients, safeguard: ClientSafeguard) {
  return protocol && { fix: describeFix(protocol, safeguard) };
}
