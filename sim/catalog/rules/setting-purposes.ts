/** What a setting is there for, where that decides whether advice may change it. */
import { settingRows } from '../versions/settings/rows.ts';

/** A value that says what the application is meant to do. No figure of a run can show that it is wrong. */
export type Intent = 'delay' | 'TTL' | 'expiry' | 'timeout' | 'routing' | 'limit' | 'ordering';

/** `room`: a larger value only holds more, which a leak uses up as well. */
export type SettingPurpose = Intent | 'room';

function listBrokerSettings(purpose: SettingPurpose): readonly string[] {
  return settingRows.filter(([, { fix }]) => fix !== 'never' && fix.purpose === purpose).map(([key]) => key);
}

/** By the end of their paths. `max-length` also stands for the argument `x-max-length`. */
const SETTINGS: Readonly<Record<SettingPurpose, readonly string[]>> = {
  delay: ['retry.delay', 'retry.max_delay', 'delayed-retry-min', 'delayed-retry-max'],
  TTL: ['message-ttl', 'expiration', 'max-age'],
  expiry: ['expires'],
  timeout: ['rpc.timeout'],
  routing: [
    'routing_key',
    'dead-letter-exchange',
    'dead-letter-routing-key',
    'alternate-exchange',
    'max-hops',
  ],
  limit: [
    'max-length',
    'max-length-bytes',
    'overflow',
    'delivery-limit',
    'src-delete-after',
    'delete-after',
    'retry.attempts',
    'time_limit',
    ...listBrokerSettings('limit'),
    'max-connections',
    'max-channels',
    'max-queues',
  ],
  ordering: ['single-active-consumer'],
  room: [
    'prefetch',
    'global_prefetch',
    'concurrency',
    'channels',
    'count',
    'memory',
    'memory_limit',
    ...listBrokerSettings('room'),
    'disk',
    'disks',
    'disk.size',
    'disk.free',
    'disks.size',
    'disks.free',
    'storage',
    'bandwidth',
  ],
};

/** True if the path of a setting ends in this name, with or without the prefix of an argument. */
export function endsInSetting(path: string, name: string): boolean {
  return [name, `x-${name}`].some((end) => `.${path}`.endsWith(`.${end}`));
}

/** `paths` are that of a setting, and the general keys that a framework's key stands for. */
export function findPurpose(paths: readonly string[]): SettingPurpose | undefined {
  return (Object.keys(SETTINGS) as SettingPurpose[]).find((purpose) =>
    SETTINGS[purpose].some((name) => paths.some((path) => endsInSetting(path, name))),
  );
}

/** The share of an advised deadline or size limit that the workload must leave unused. Real work varies. */
export const HEADROOM = 1 / 4;

const DEADLINES = ['consumer_timeout', 'consumer-timeout', 'time_limit', 'shutdown_timeout', 'rpc.timeout'];

/** True for a time within which a handler has to finish. */
export function isDeadline(paths: readonly string[]): boolean {
  return DEADLINES.some((name) => paths.some((path) => endsInSetting(path, name)));
}

/** True for the keys of a policy that have an effect on an exchange. */
export function isExchangePolicyKey(key: string): boolean {
  return /^(?:alternate-exchange|federation-upstream)/.test(key);
}
