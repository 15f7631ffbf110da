/** Reads the `mqtt.*` keys of `rabbitmq.conf` that are modelled, and writes them for real brokers. */
import type { MqttSettings } from '../../../model/catalog/versions/defaults.ts';
import { SECOND_US } from '../../../model/time.ts';

type MqttConfValue = string | number | boolean;

interface MqttKey {
  /** The settings that the value means; a description of what is expected if it is invalid. */
  readonly read: (value: MqttConfValue) => Partial<MqttSettings> | string;
  readonly write: (settings: Partial<MqttSettings>) => MqttConfValue | undefined;
}

type NumberField =
  | 'prefetch'
  | 'mailboxSoftLimit'
  | 'retainedSyncUs'
  | 'maxSessionExpiryUs'
  | 'maxPacketBytes';

function whole(field: NumberField, what: string, least: number, unit = 1): MqttKey {
  return {
    read: (value) =>
      /^\d{1,10}$/.test(String(value)) && Number(value) >= least ? { [field]: Number(value) * unit } : what,
    write: ({ [field]: value }) => (value === null ? 'infinity' : value && value / unit),
  };
}

const expiry = whole('maxSessionExpiryUs', 'a number of seconds or infinity', 0, SECOND_US);

export const MQTT_KEYS: Readonly<Record<string, MqttKey>> = {
  'mqtt.exchange': {
    read: (value) => (value === '' ? 'the name of an exchange' : { exchange: String(value) }),
    write: ({ exchange }) => exchange,
  },
  'mqtt.prefetch': whole('prefetch', 'a positive integer', 1),
  'mqtt.durable_queue_type': {
    read: (value) =>
      value === 'classic' || value === 'quorum' ? { durableQueueType: value } : 'classic or quorum',
    write: ({ durableQueueType }) => durableQueueType,
  },
  'mqtt.max_session_expiry_interval_seconds': {
    ...expiry,
    read: (value) => (value === 'infinity' ? { maxSessionExpiryUs: null } : expiry.read(value)),
  },
  'mqtt.max_packet_size_authenticated': whole('maxPacketBytes', 'a number of bytes', 1),
  'mqtt.mailbox_soft_limit': whole('mailboxSoftLimit', 'an integer (0 for unlimited)', 0),
  'mqtt.retained_message_store_dets_sync_interval': whole(
    'retainedSyncUs',
    'an integer number of milliseconds',
    1,
    1_000,
  ),
};

export function formatMqttLines(settings: Partial<MqttSettings> = {}): readonly string[] {
  return Object.entries(MQTT_KEYS).flatMap(([key, { write }]) => {
    const value = write(settings);
    return value === undefined ? [] : [`${key} = ${value}`];
  });
}
