/** The keys of publishers and consumers that speak another protocol than AMQP 0-9-1. */
import * as z from 'zod';
import { findFrameworkNeeds } from '../../frameworks/frameworks.ts';
import { FAILURE_OUTCOMES } from '../../../rabbitmq/protocols/amqp10/frames.ts';
import { PROTOCOL_NAMES } from '../../../world/records/protocols.ts';
import { acceptsKey } from '../../protocol-keys.ts';
import { canFail, isWritten } from '../../settings/alternatives.ts';
import {
  fact,
  IN_CLIENT,
  IN_CLIENT_CODE,
  setting,
  UNSET,
  type Setting,
  type SettingContext,
} from '../../settings/setting.ts';
import type { DataMap } from '../../text/document.ts';
import { count, name, oneOrMore, positiveTime, time } from '../../values/values.ts';

/** A setting that is only tried for clients whose protocol has the key. */
function protocolSetting<Schema extends z.ZodType>(schema: Schema, declaration: Setting): Schema {
  return setting(schema, {
    ...declaration,
    applies: (context) =>
      acceptsKey(context.siblings, context.key) && (declaration.applies?.(context) ?? true),
  });
}

/** A flag whose default is only documented here, because a protocol or a framework can change it. */
export function optionalFlag(usual: boolean, description: string) {
  return z.boolean().optional().meta({ description, default: usual });
}

/** What a publisher of any protocol needs to get answers from the broker. */
export function requireConfirms(context: SettingContext): DataMap {
  const { siblings } = context;
  // The general key overrides a framework's.
  const ofFramework = 'confirms' in siblings ? undefined : findFrameworkNeeds(context, 'confirms');
  if (siblings['protocol'] === undefined) return ofFramework ?? { confirms: true };
  if (siblings['protocol'] === 'stomp') return { receipts: true };
  return {
    ...(siblings['settled'] === true && { settled: false }),
    ...(siblings['qos'] === 0 && { qos: 1 }),
  };
}

/** Ending a connection makes MQTT.js drop what waits behind a resend, unless the application keeps it (MJ-6). */
export function requireOutboxForMqtt({ siblings }: SettingContext): DataMap {
  const { protocol, buffer, republish_unconfirmed: republishes } = siblings;
  const drops = (protocol === 'mqtt' || protocol === 'mqtt5') && buffer === undefined && republishes !== true;
  return drops ? { buffer: 'outbox' } : {};
}

const qos = z.int().min(0).max(2).optional();

const settled = (standsFor: string, advice: string) =>
  protocolSetting(
    optionalFlag(false, 'AMQP 1.0: whether messages are sent settled, so that they get no outcome'),
    {
      ...IN_CLIENT_CODE,
      values: [false],
      applies: ({ value }) => value === true,
      standsFor: [standsFor],
      advice,
      write: () => 'snd_settle_mode: 0',
    },
  );

const protocolClient = {
  protocol: setting(
    z
      .enum(PROTOCOL_NAMES)
      .optional()
      .describe(
        'the protocol, if it is not AMQP 0-9-1; `mqtt` is MQTT 3.1.1. Each protocol has its own keys',
      ),
    {
      ...IN_CLIENT_CODE,
      values: ['mqtt5'],
      applies: ({ value, entry }) => value === 'mqtt' && 'publish' in entry,
      advice: 'let {name} use MQTT 5, which reports refused messages',
      write: () => 'protocolVersion: 5',
    },
  ),
  qos: protocolSetting(
    qos.meta({ description: 'MQTT: the quality of service; RabbitMQ has no QoS 2', default: 1 }),
    {
      ...IN_CLIENT,
      values: [1],
      applies: ({ value }) => value === 0 || value === 2,
      advice: 'let {name} use QoS 1',
    },
  ),
  client_id: protocolSetting(name.optional().describe("MQTT: the client ID; defaults to the client's name"), {
    ...IN_CLIENT,
    values: [UNSET],
    advice: { [UNSET]: 'give each connection of {name} a unique client ID' },
  }),
  keepalive: protocolSetting(
    time.optional().meta({ description: 'MQTT: the keep-alive interval; `0s` disables it', default: '1m' }),
    {
      ...IN_CLIENT,
      recommended: { min: '5s', max: '60s' },
      values: (context) => (isWritten(context) ? ['10s', '5s', '60s'] : ['10s', '5s']),
      standsFor: ['heartbeat'],
      advice: 'give {name} a keep-alive of {value}',
    },
  ),
  connect_timeout: protocolSetting(
    positiveTime
      .optional()
      .meta({ description: 'MQTT: how long the client waits for CONNACK', default: '30s' }),
    {
      ...IN_CLIENT,
      values: ['5s'],
      standsFor: ['connection_timeout'],
      advice: 'let {name} wait {value} for CONNACK',
    },
  ),
  reconnect_when_refused: protocolSetting(
    optionalFlag(false, 'MQTT: whether the client tries again after the broker has refused its CONNECT'),
    {
      ...IN_CLIENT,
      values: [true],
      advice: 'let {name} reconnect after a refused CONNECT',
      write: (value) => `reconnectOnConnackError: ${value === true}`,
    },
  ),
  session_expiry: protocolSetting(
    time
      .optional()
      .meta({ description: 'MQTT 5: how long the session outlives its connection', default: '0s' }),
    {
      ...IN_CLIENT,
      values: ['1h'],
      scale: 'up',
      applies: ({ entry }) => 'consume' in entry,
      advice: 'give {name} a session expiry of {value}',
    },
  ),
  will: fact(
    z
      .strictObject({
        topic: name.describe('the topic of the will'),
        qos: qos.meta({ description: 'its quality of service', default: 1 }),
        retain: optionalFlag(false, 'whether it is retained'),
      })
      .optional()
      .describe('MQTT: the message that the broker publishes if the connection ends without DISCONNECT'),
  ),
  destination: fact(
    name.optional().describe('STOMP: `/queue/NAME`, `/amq/queue/NAME`, `/topic/KEY` or `/exchange/NAME/KEY`'),
  ),
  address: fact(
    name
      .optional()
      .describe(
        'AMQP 1.0: `/queues/NAME` or `/exchanges/NAME/KEY`; before RabbitMQ 4.0, `/amq/queue/NAME` or `/exchange/NAME/KEY`',
      ),
  ),
};

/** A STOMP subscription to an exchange needs all three headers to keep its queue between connections (SP-1). */
const DURABLE_HEADERS = 'durable:true, auto-delete:false, exclusive:false';

const CLEAN_SESSION = 'MQTT: whether the client discards its earlier session when it connects';

export const protocolPublisher = {
  ...protocolClient,
  topic: fact(oneOrMore(name).optional().describe('MQTT: the topic, or a list of topics to use in rotation')),
  clean_session: protocolSetting(optionalFlag(true, CLEAN_SESSION), {
    ...IN_CLIENT,
    values: [true],
    applies: ({ value }) => value === false,
    advice: 'let {name} connect with a clean start',
    write: () => 'clean: true',
  }),
  retain: fact(optionalFlag(false, 'MQTT: whether messages are retained')),
  receipts: protocolSetting(optionalFlag(false, 'STOMP: whether each SEND asks for a receipt'), {
    ...IN_CLIENT_CODE,
    values: [true],
    standsFor: ['confirms'],
    advice: 'let {name} ask for a receipt for each SEND',
    write: () => 'receipt:ID',
  }),
  settled: settled('confirms', 'let {name} send unsettled messages'),
};

export const protocolConsumer = {
  ...protocolClient,
  topic: fact(
    oneOrMore(name)
      .optional()
      .describe('MQTT: the topic filter, or a list of filters; `+` and `#` are wildcards'),
  ),
  clean_session: protocolSetting(optionalFlag(true, CLEAN_SESSION), {
    ...IN_CLIENT,
    values: [false],
    needs: ({ siblings }) => ({
      ...(siblings['qos'] === 0 && { qos: 1 }),
      ...(siblings['protocol'] === 'mqtt5' &&
        siblings['session_expiry'] === undefined && { session_expiry: '1h' }),
    }),
    advice: 'give {name} a persistent session',
    label: { false: 'a persistent session' },
    write: () => 'clean: false',
  }),
  receive_maximum: protocolSetting(
    count(1, 65_535)
      .optional()
      .describe('MQTT 5: the maximum number of unacknowledged deliveries, up to `mqtt.prefetch`'),
    { ...IN_CLIENT, values: [UNSET], scale: 'up' },
  ),
  durable: protocolSetting(
    optionalFlag(
      false,
      `STOMP: whether a subscription to a topic or an exchange keeps its queue between connections; stands for the headers \`${DURABLE_HEADERS}\``,
    ),
    {
      ...IN_CLIENT,
      values: [true],
      applies: ({ siblings }) => /^\/(?:topic|exchange)\//.test(siblings['destination'] as string),
      advice: `give {name} a durable subscription (${DURABLE_HEADERS})`,
      label: { true: 'a durable subscription' },
      write: (_value, _context, { entryName }) => `id:${entryName}, ${DURABLE_HEADERS}`,
    },
  ),
  settled: settled('ack', 'let {name} receive unsettled messages, and accept each after processing it'),
  credit: protocolSetting(
    count(1).optional().meta({
      description: 'AMQP 1.0: the link credit, which the receiver renews as messages arrive',
      default: 1_000,
    }),
    { ...IN_CLIENT, values: [], scale: 'up', write: (value) => `credit_window: ${Number(value)}` },
  ),
  outcome: protocolSetting(
    z.enum(FAILURE_OUTCOMES).optional().meta({
      description: 'AMQP 1.0: the outcome for a message that has failed; `modified` sets `delivery-failed`',
      default: 'rejected',
    }),
    { ...IN_CLIENT_CODE, applies: canFail, advice: 'let {name} settle failed messages as {value}' },
  ),
};
