/** The `mqtt.*` settings of a node, with their defaults. */
import type { MqttSettings } from '../../../catalog/versions/defaults.ts';
import { SECOND_US } from '../../../time.ts';

const DEFAULTS: MqttSettings = {
  exchange: 'amq.topic',
  prefetch: 10,
  durableQueueType: 'classic',
  maxSessionExpiryUs: 86_400 * SECOND_US,
  mailboxSoftLimit: 200,
  retainedSyncUs: 2 * SECOND_US,
};

export function readMqttSettings({ mqtt }: { readonly mqtt?: Partial<MqttSettings> }): MqttSettings {
  return mqtt === undefined ? DEFAULTS : { ...DEFAULTS, ...mqtt };
}

/** The largest packet that a node takes from a client (MQ-23). */
export function readMaxPacketBytes(config: {
  readonly mqtt?: Partial<MqttSettings>;
  readonly defaultMqttPacketBytes: number;
}): number {
  return config.mqtt?.maxPacketBytes ?? config.defaultMqttPacketBytes;
}

/** The quiet time after which retained messages are saved. Most releases ignore the setting (MQ-15). */
export function readRetainedSyncUs(config: {
  readonly mqtt?: Partial<MqttSettings>;
  readonly readsRetainedSyncInterval: boolean;
}): number {
  return (config.readsRetainedSyncInterval ? readMqttSettings(config) : DEFAULTS).retainedSyncUs;
}

interface SessionRequest {
  readonly version: 3 | 5;
  readonly cleanStart: boolean;
  readonly sessionExpiryUs: number;
}

/** The time for which a session outlives its connection (MQ-4). Null: for ever. */
export function grantSessionExpiryUs(
  asked: SessionRequest,
  { maxSessionExpiryUs }: MqttSettings,
): number | null {
  if (asked.version === 5) return Math.min(asked.sessionExpiryUs, maxSessionExpiryUs ?? Infinity);
  return asked.cleanStart ? 0 : maxSessionExpiryUs;
}

/** The arguments of a session's queue (MQ-3, MQ-4). */
export function buildSessionArguments(
  qos: 0 | 1,
  expiryUs: number | null,
  { durableQueueType }: MqttSettings,
): Readonly<Record<string, string | number>> {
  if (expiryUs === 0) return {};
  return {
    ...(expiryUs !== null && { 'x-expires': expiryUs / 1_000 }),
    ...(qos === 1 && durableQueueType === 'quorum' && { 'x-queue-type': 'quorum' }),
  };
}
