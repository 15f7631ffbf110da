/** Words the change of one setting, from the texts of its declaration: `give {name} a prefetch of 10`. */
import { formatNumber, formatSeconds } from '../../text/phrases.ts';
import { parseQuantity, time } from '../../scenario/units.ts';
import type { ActionText } from './action-texts.ts';
import { type Data, toList } from '../../scenario/text/document.ts';
import {
  type Setting,
  type SettingContext,
  type SettingText,
  UNSET,
} from '../../scenario/settings/setting.ts';
import type { SettingSite } from '../../fixes/edits/sites.ts';
import { findVocabulary } from '../words/vocabulary.ts';
import { formatConfiguredBytes } from '../words/bytes.ts';
import { formatFlowValue } from '../../scenario/text/flow-text.ts';
import { measureValue } from '../../fixes/candidates/setting-edits.ts';
import { formatPlain } from '../../fixes/candidates/setting-edits.ts';

export function describeSetting(site: SettingSite, value: Data): ActionText {
  const { setting, context } = site;
  return {
    label:
      pickText(setting.label, value, context) ??
      (value === UNSET || value === null ? `no ${context.key}` : formatSetting(context.key, value)),
    instruction: formatAdvice(site, value) + formatReplacedDefault(site, value),
  };
}

/** Names the default that the value replaces. Empty for a default of zero, which mostly means off. */
function formatReplacedDefault(site: SettingSite, value: Data): string {
  const {
    context,
    setting: { unit },
    table,
    defaultValue,
  } = site;
  // Only defaults from the tables of brokers and frameworks are named. Others depend on the client library.
  const present = context.value === undefined && table !== undefined ? defaultValue : undefined;
  if (
    present === undefined ||
    !(measureValue(present) > 0) ||
    !chooseTemplate(site, value).endsWith('{value}')
  )
    return '';
  return ` instead of the default ${typeof present === 'number' && unit ? formatInUnit(present, unit) : formatProse(present, unit)}`;
}

function formatInUnit(value: number, unit: NonNullable<Setting['unit']>): string {
  return unit === 'ms' ? formatSeconds(value / 1_000) : formatConfiguredBytes(value);
}

/** A longer value is left to the diff. */
const LABEL_CHARACTERS_MAX = 50;

export function formatSetting(key: string, value: Data): string {
  const text = `${key}: ${formatFlowValue(value).replace(/^"(\d\w*)"$/, '$1')}`;
  return text.length > LABEL_CHARACTERS_MAX ? `another ${key}` : text;
}

function chooseTemplate({ setting: { advice, place }, context }: SettingSite, value: Data): string {
  const isRemoval = value === UNSET && (typeof advice !== 'object' || !(UNSET in advice));
  if (!isRemoval) return pickText(advice, value, context) ?? 'set {key} of {name} to {value}';
  // The broker has a default for each of its keys, so "remove heartbeat" would wrongly suggest turning heartbeats off.
  return place === 'rabbitmq.conf' ? 'reset {key} of {name} to its default' : 'remove {key} from {name}';
}

export function formatAdvice(site: SettingSite, value: Data): string {
  const {
    setting: { unit },
    context,
    entryName,
  } = site;
  const template = chooseTemplate(site, value);
  // For a list, the instruction names only the entries that are new.
  const added = Array.isArray(value)
    ? toList(value).filter((each) => !toList(context.value).includes(each))
    : null;
  const words = findVocabulary(context.scenario.workloads.filter(({ name }) => name === entryName));
  return (entryName === '' ? template.replace(/ (?:of|from) \{name\}/, '') : template)
    .replace('{key}', context.key)
    .replace('{aConfirm}', words.aConfirm)
    .replace('{confirmed}', words.confirmed)
    .replace('{value}', () => added?.map(formatFlowValue).join(' and ') ?? formatProse(value, unit));
}

export function pickText(
  texts: SettingText | undefined,
  value: Data,
  context: SettingContext,
): string | undefined {
  if (typeof texts === 'function') return texts(context);
  return typeof texts === 'object' ? (texts[formatPlain(value)] ?? texts['*']) : texts;
}

function formatProse(value: Data, unit: Setting['unit']): string {
  if (typeof value === 'number' && unit !== undefined) return `${value} (${formatInUnit(value, unit)})`;
  if (typeof value === 'number') return Number.isInteger(value) ? formatNumber(value) : String(value);
  const us = typeof value === 'string' ? parseQuantity(time, value) : undefined;
  if (us !== undefined) return formatSeconds(us / 1_000_000);
  return value === '' ? '""' : formatPlain(value);
}
