/** Decides which values of `rabbitmq.conf` and `advanced.config` are copied. Of all other settings only the key is. */
import { classifySetting } from '../../../scenario/queries/classify-setting.ts';
import {
  isPlainInAnyCase,
  isPlainValue,
  redactExcerpt,
  WITHHELD,
} from '../../../scenario/redaction/values.ts';
import type { ConfSetting } from './conf-file.ts';

/** Values that a program fills in later: environment variables and templates. */
export const filledIn = /\$[({]|\{\{/;

const nodeName = /^(?:[\w.-]+@)?[\w.$(){}-]+$/;

/** Settings whose value is a name that the model or `upgrade` reads, with the shape of that name. */
const named: readonly (readonly [key: RegExp, value: RegExp])[] = [
  [/^cluster_name$/, /^[^:=\n]+$/],
  [/^(?:cluster_formation\.classic_config|cluster_partition_handling\.pause_if_all_down)\.nodes\./, nodeName],
  [/^(?:(?:management\.)?load_definitions|definitions\.local\.path)$/, /^(?:[A-Z]:)?[\w ./\\-]+$/],
  [/^mqtt\.exchange$/, /^[\w.-]+$/],
  [/^enabled_plugins$/, /^[\w,]+$/],
];

/** Settings that RabbitMQ types as free text, but whose value is a keyword or a size that Watership reads. */
const keywords =
  /^(?:auth_backends\.|quorum_queue\.continuous_membership_reconciliation\.|(?:default_queue_type|cluster_formation\.peer_discovery_backend|classic_queue\.default_version)$)/;

function isAllowed({ key, value }: ConfSetting): boolean {
  const name = named.find(([pattern]) => pattern.test(key));
  if (name !== undefined) return name[1].test(value);
  const isPlain = isPlainInAnyCase(value);
  if (keywords.test(key)) return isPlain;
  const known = classifySetting(key);
  if (known.kind === 'unknown') return false;
  if (known.kind !== 'unmodelled') return isPlain;
  if (known.isFreeText) return false;
  return isPlainValue(value) || (known.accepts(value) && /^[\w.:[\]<=!-]+$/.test(value));
}

/** Returns the setting without a value that may be a secret, also in the excerpt of its line. */
export function redactSetting(setting: ConfSetting): ConfSetting {
  const { key, place } = setting;
  const withheld = filledIn.test(setting.value) ? `$(${WITHHELD})` : WITHHELD;
  const unquoted = setting.value.replace(/^"(.*)"$/, '$1');
  const value = unquoted === '' || isAllowed({ key, value: unquoted }) ? setting.value : withheld;
  if (place === undefined) return { ...setting, value };
  const isOwnLine = place.excerpt.startsWith(key, place.column - 1);
  const excerpt = isOwnLine
    ? `${' '.repeat(place.column - 1)}${key} = ${value}`
    : redactExcerpt(place).excerpt;
  return { ...setting, value, place: { ...place, excerpt } };
}

/** True for what `redactSetting` puts in the place of a value. */
export function isWithheld(value: unknown): boolean {
  return value === WITHHELD || value === `$(${WITHHELD})`;
}
