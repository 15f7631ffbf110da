/**
 * The safeguards of a baseline's entry from before 3.1.0, which recorded some of them, and only under `survives`. Its
 * settings show others. A safeguard that they leave open, as behind a framework or a policy, is not compared.
 */
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { Safeguard } from '../survival/index.ts';
import type { Resilience, StoredSafeguards } from './report.ts';
import type { StoredSettings } from './settings.ts';

type SettingReader = (key: string) => string | undefined;
type SafeguardSigns = Readonly<Partial<Record<Safeguard, (read: SettingReader) => boolean>>>;

const isSet = (key: string) => (read: SettingReader) => read(key) !== undefined;
const isTrue = (key: string) => (read: SettingReader) => read(key) === 'true';

/** True if the key has this value, which is its default unless a framework or a protocol has another. */
const hasDefault = (key: string, value: string) => (read: SettingReader) =>
  read(key) === undefined ? (read('client') ?? read('protocol')) === undefined : read(key) === value;

const OF_QUEUES: SafeguardSigns = {
  replicas: (read) => ['quorum', 'stream'].includes(read('type') ?? read('arguments.x-queue-type') ?? ''),
  dead_lettering: isSet('arguments.x-dead-letter-exchange'),
};

const OF_PUBLISHERS: SafeguardSigns = {
  confirms: isTrue('confirms'),
  persistent: hasDefault('persistent', 'true'),
  mandatory: isTrue('mandatory'),
  buffer: isSet('buffer'),
  outbox: (read) => read('buffer') === 'outbox',
  republish: isTrue('republish_unconfirmed'),
  watchdog: isSet('watchdog'),
};

const OF_CONSUMERS: SafeguardSigns = {
  confirms: isTrue('publish.confirms'),
  late_ack: hasDefault('ack', 'manual'),
  dedupe: (read) => (read('dedupe') ?? 'false') !== 'false',
  shared_dedupe: (read) => read('dedupe') === 'shared',
};

export function inferSafeguards({
  settings = {},
  resilience,
}: {
  readonly settings?: StoredSettings | undefined;
  readonly resilience?: Resilience | undefined;
}): StoredSafeguards {
  const { safeguards: recorded, deduplicates = {} } = resilience ?? {};
  const infer = (owner: RegExp, signs: SafeguardSigns): readonly OwnedSafeguards[] =>
    [...groupBy(Object.keys(settings), (path) => owner.exec(path)?.[0])].flatMap(([prefix]) => {
      if (prefix === undefined) return [];
      const read: SettingReader = (key) => settings[prefix + key];
      const shown = Object.entries(signs).flatMap(([safeguard, isShown]) => (isShown(read) ? safeguard : []));
      return [[owner.exec(prefix)![1]!.replaceAll('"', ''), shown] as const];
    });
  return {
    queues: merge(recorded?.queues, infer(/^queues\.([^."*]+|"[^"]+")\./, OF_QUEUES)),
    publishers: merge(recorded?.publishers, infer(/^workloads\.([^."]+|"[^"]+")\.publish\./, OF_PUBLISHERS)),
    consumers: merge(recorded?.consumers, [
      ...infer(/^workloads\.([^."]+|"[^"]+")\.(?:consume|service)\./, OF_CONSUMERS),
      ...Object.entries(deduplicates).map(([name, does]): OwnedSafeguards => [name, does ? ['dedupe'] : []]),
    ]),
  };
}

type OwnedSafeguards = readonly [name: string, safeguards: readonly string[]];

function merge(
  recorded: StoredSafeguards['queues'] | undefined,
  inferred: readonly OwnedSafeguards[],
): StoredSafeguards['queues'] {
  const byName = groupBy([...Object.entries(recorded ?? {}), ...inferred], ([name]) => name);
  return Object.fromEntries(
    [...byName].map(([name, own]) => [name, [...new Set(own.flatMap(([, each]) => each))]]),
  );
}
