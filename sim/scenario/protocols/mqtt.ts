/** Checks MQTT clients, and translates their topics and sessions into exchanges, queues and bindings. */
import { MESSAGE_HANDLING } from '../../catalog/clients/message-handling.ts';
import { SECOND_US } from '../../time.ts';
import type { MqttOptions } from '../../clients/protocols/protocol-options.ts';
import { grantQos, nameSessionQueue, toTopicKey, type Qos } from '../../rabbitmq/protocols/mqtt/packets.ts';
import {
  buildSessionArguments,
  grantSessionExpiryUs,
  readMqttSettings,
} from '../../rabbitmq/protocols/mqtt/settings.ts';
import type { Checker } from '../checks/checker.ts';
import { formatTime } from '../units.ts';
import {
  nameClient,
  refuseWithout,
  reportMissingKey,
  type ProtocolTranslator,
  type TranslationPlace,
  type WrittenPublisher,
  type WrittenSubscriber,
} from './translation.ts';

/** The defaults of MQTT.js. */
const KEEPALIVE_US = 60 * SECOND_US;
const CONNECT_TIMEOUT_US = 30 * SECOND_US;

function checkTopic(at: Checker, topic: string): void {
  if (/[+#]/.test(topic)) at.problem('a message cannot be published to a topic with the wildcards + or #');
}

function checkFilter(at: Checker, filter: string): void {
  const levels = filter.split('/');
  if (levels[0] === '$share')
    at.problem(
      'RabbitMQ has no shared subscriptions',
      'bind a queue to amq.topic, and consume from it with AMQP',
    );
  else if (levels.some((level) => level.length > 1 && /[+#]/.test(level)))
    at.problem('a wildcard must be a whole level of the filter, as in sensors/+/temperature');
  else if (levels.slice(0, -1).includes('#'))
    at.problem('the wildcard # must be the last level of the filter');
}

function readTopics(at: Checker, topics: readonly string[] | undefined, check: typeof checkTopic): string[] {
  if (topics === undefined) reportMissingKey(at, 'topic');
  topics?.forEach((topic, index) => check(topics.length > 1 ? at.in('topic', index) : at.in('topic'), topic));
  return (topics ?? ['']).map(toTopicKey);
}

function translateClient({ at, identity }: TranslationPlace, given: WrittenPublisher | WrittenSubscriber) {
  const name = given.protocol === 'mqtt5' ? 'mqtt5' : 'mqtt';
  const { keepalive = KEEPALIVE_US, session_expiry: sessionExpiryUs = 0, will } = given;
  if (name === 'mqtt5') at.in('protocol').needs(({ speaksMqtt5 }) => speaksMqtt5);
  else at.in('protocol').uses('mqtt');
  for (const key of ['keepalive', 'session_expiry'] as const)
    if ((given[key] ?? 0) % SECOND_US !== 0) at.in(key).problem('MQTT counts this time in whole seconds');
  if (will !== undefined) checkTopic(at.in('will', 'topic'), will.topic);
  const protocol: MqttOptions = {
    name,
    clientId: given.client_id ?? nameClient(identity.name, identity.count),
    qos: (given.qos ?? 1) as Qos,
    cleanSession: given.clean_session ?? true,
    sessionExpiryUs,
    connectTimeoutUs: given.connect_timeout ?? CONNECT_TIMEOUT_US,
    ...('retain' in given && given.retain === true && { retain: true }),
    ...('receive_maximum' in given &&
      given.receive_maximum !== undefined && { receiveMaximum: given.receive_maximum }),
    ...(will && {
      will: { routingKey: toTopicKey(will.topic), qos: (will.qos ?? 1) as Qos, retain: will.retain === true },
    }),
  };
  const spec = {
    protocol,
    heartbeatUs: keepalive,
    ...(given.reconnect_when_refused !== true && { stopsWhenRefused: true as const }),
    ...(given.client_id === undefined && identity.count > 1 && { numbered: true as const }),
  };
  const ofQos = { qos: String(protocol.qos) };
  const citedAs = {
    heartbeat: { keepalive: keepalive === 0 ? '0s' : formatTime(keepalive) },
    client: { protocol: name },
    confirms: ofQos,
    persistent: ofQos,
    ...(protocol.qos === 0 && { ack: ofQos }),
    ...(name === 'mqtt' && { republish_unconfirmed: ofQos }),
  };
  return { ...spec, citedAs };
}

export const mqttTranslator: ProtocolTranslator = {
  publish(place, given) {
    const { at, config } = place;
    const spec = translateClient(place, given);
    const isAcknowledged = spec.protocol.qos > 0;
    if (!isAcknowledged) refuseWithout(at, given, 'qos: 1');
    return {
      written: {
        routing_key: readTopics(at, given.topic, checkTopic),
        confirms: true,
        persistent: isAcknowledged,
      },
      spec: {
        ...spec,
        exchange: readMqttSettings(config).exchange,
        confirms: isAcknowledged,
        ...(MESSAGE_HANDLING['mqtt.js'].disconnected.kind === 'buffered' && {
          buffersWhileDisconnected: true,
        }),
      },
    };
  },

  consume(place, given) {
    const { at, config } = place;
    const spec = translateClient(place, given);
    const { protocol } = spec;
    const settings = readMqttSettings(config);
    const qos = grantQos(protocol.qos);
    if (given.ack !== undefined && (qos === 0 || given.ack === 'auto'))
      at.in('ack').problem(
        qos === 0 ? 'deliveries with QoS 0 are not acknowledged' : 'MQTT has no automatic acknowledgement',
        qos === 0 ? 'remove ack' : 'use qos: 0, or ack: early',
      );
    const expiryUs = grantSessionExpiryUs(
      { ...protocol, version: protocol.name === 'mqtt5' ? 5 : 3, cleanStart: protocol.cleanSession },
      settings,
    );
    const { exchange } = settings;
    return {
      written: { ...(qos === 0 && { ack: 'auto' }) },
      spec: {
        ...spec,
        queue: nameSessionQueue(protocol.clientId, qos),
        prefetch: qos === 0 ? 0 : Math.min(settings.prefetch, protocol.receiveMaximum ?? Infinity),
        declare: {
          durable: expiryUs !== 0,
          exclusive: expiryUs === 0,
          autoDelete: false,
          arguments: buildSessionArguments(qos, expiryUs, settings),
        },
        bind: readTopics(at, given.topic, checkFilter).map((routingKey) => ({
          exchange,
          routingKey,
          arguments: {},
        })),
      },
    };
  },
};
