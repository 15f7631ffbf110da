/** What a fix may do with the keys of `rabbitmq.conf` that restrict MQTT, STOMP and AMQP 1.0 clients. */
import { isMqtt, type ProtocolName } from '../../world/records/protocols.ts';
import { LARGEST_MESSAGE_BYTES } from '../../rabbitmq/broker/errors.ts';
import { HEADROOM } from '../../catalog/rules/setting-purposes.ts';
import { IN_CONF, type SettingContext, type SettingsByKey } from './setting.ts';

const MIB = 1_048_576;

/** A power of two in MiB with headroom above a message of this size, as far as RabbitMQ allows. */
export function fitSizeLimit(bodyBytes: number): number {
  let limitBytes = MIB;
  while (limitBytes * (1 - HEADROOM) < bodyBytes && limitBytes < LARGEST_MESSAGE_BYTES) limitBytes *= 2;
  return limitBytes;
}

/** A limit for the largest message of these publishers. */
function proposeLimitBytes(
  { scenario }: SettingContext,
  speaks: (protocol?: ProtocolName) => boolean,
): number {
  const bodies = scenario.workloads.map((each) =>
    each.kind === 'publish' && speaks(each.protocol?.name) ? each.bodyBytes : 0,
  );
  return fitSizeLimit(Math.max(0, ...bodies));
}

function declareSizeLimit(speaks: (protocol?: ProtocolName) => boolean) {
  return {
    ...IN_CONF,
    unit: 'bytes' as const,
    // Every default has room for small messages.
    applies: (context: SettingContext) =>
      context.value !== undefined || proposeLimitBytes(context, speaks) > MIB,
    values: (context: SettingContext) => [proposeLimitBytes(context, speaks)],
    needs: (context: SettingContext): Record<string, number> => {
      const bytes = proposeLimitBytes(context, speaks);
      const fits = context.scenario.nodes.every(({ config }) => config.maxMessageSizeBytes >= bytes);
      return fits ? {} : { max_message_size: bytes };
    },
  };
}

export const protocolLimitSettings = {
  'mqtt.max_packet_size_authenticated': declareSizeLimit(isMqtt),
  'stomp.max_frame_size': declareSizeLimit((protocol) => protocol === 'stomp'),
  'deprecated_features.permit.amqp_address_v1': {
    ...IN_CONF,
    values: [true],
    applies: ({ scenario }) =>
      scenario.workloads.some(({ protocol }) => protocol?.name === 'amqp10' && protocol.link.hasAddressV1),
    drawback: 'these addresses are deprecated, so move the clients to /queues/NAME and /exchanges/NAME/KEY',
  },
} satisfies SettingsByKey;
