/**
 * Finds the edits that make a scenario's runs look better without improving its setup: a fault that is gone, or a loss
 * that is now called intended. It reads the stored settings, which the baselines of earlier releases have too.
 */
import { verbs } from '../../scenario/chaos/verbs.ts';
import { findCommandPurpose } from '../../scenario/commands.ts';
import type { BaselineShortfall } from './report.ts';
import type { StoredSettings } from './settings.ts';
import { listItems } from './stored-bounds.ts';

const STEP = /^chaos: \{ (.*?)(?: \})?$/s;
/** The keys beside a verb that say what it hits. All others say when, for how long, or how. */
const TARGET_KEYS = ['on', 'clients'];
/** A time, a size or a share, which says how hard a fault is. */
const QUANTITY = /(?<![\w.-])\d[\d.]* ?(?:[a-z]+|%)(?![\w.-])/gi;
const WORD = /[\w.-]+/g;
const NAMED = /^(?:nodes|proxies|workloads|queues|exchanges|policies)\.(?:"([^"]+)"|([^."]+))/;

export function listExperimentShortfalls(
  before: StoredSettings,
  after: StoredSettings,
): readonly BaselineShortfall[] {
  const hideRenamed = createRenameMask(before, after);
  const subtract = (all: readonly StoredItem[], others: readonly StoredItem[]): readonly string[] => {
    const left = others.map(({ identity }) => hideRenamed(identity));
    return all.flatMap(({ identity, text }) => {
      const nth = left.indexOf(hideRenamed(identity));
      if (nth !== -1) left.splice(nth, 1);
      return nth === -1 ? text : [];
    });
  };
  // Of a huge section, a baseline has only a digest.
  const gone = 'chaos.*' in after ? [] : [...new Set(subtract(listFaults(before), listFaults(after)))];
  return [
    ...gone.map((step): BaselineShortfall => ({
      kind: 'faults',
      was: 1,
      is: 0,
      text: `The fault ${step} was removed, or has another kind or target`,
    })),
    ...subtract(listIntendedLosses(after), listIntendedLosses(before)).map((loss): BaselineShortfall => ({
      kind: 'intended_loss',
      was: 0,
      is: 1,
      text: `The scenario now has ${loss} under intended_loss`,
    })),
  ];
}

/** A name that only one side has may have been renamed, so the function replaces all such names by the same sign. */
export function createRenameMask(before: StoredSettings, after: StoredSettings): (text: string) => string {
  const [was, is] = [collectNames(before), collectNames(after)];
  const changed = [...was, ...is].filter((name) => was.has(name) !== is.has(name));
  if (changed.length === 0) return (text) => text;
  const pattern = new RegExp(`(?<![\\w.-])${toNamePattern(changed)}(?![\\w.-])`, 'g');
  return (text) => text.replaceAll(pattern, '?');
}

/**
 * A pattern for these names, the longest first. It also matches a name without its virtual host, as a binding or a
 * routing key has it. Either part can contain a slash, so each slash may be the one between them.
 */
export function toNamePattern(names: readonly string[]): string {
  const spellings = names
    .flatMap((name) => name.split('/').map((_, nth, parts) => parts.slice(nth).join('/')))
    .filter((spelling) => spelling !== '')
    .toSorted((a, b) => b.length - a.length);
  return `(?:${spellings.map((each) => each.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&')).join('|')})`;
}

interface StoredItem {
  readonly text: string;
  /** Equal for items that can stand in for each other. */
  readonly identity: string;
}

function collectNames(settings: StoredSettings): ReadonlySet<string> {
  const named = Object.keys(settings).flatMap((path) => {
    const [, quoted, plain] = NAMED.exec(path) ?? [];
    return quoted ?? plain ?? [];
  });
  return new Set([...named, ...listItems(settings['nodes'] ?? '')]);
}

function listIntendedLosses(settings: StoredSettings): readonly StoredItem[] {
  return Object.entries(settings).flatMap(([path, value]) => {
    const [, subject] = /^intended_loss\.(.+)$/s.exec(path) ?? [];
    if (subject === undefined) return [];
    return listItems(value).map((way) => ({ text: `{ ${subject}: ${way} }`, identity: `${subject} ${way}` }));
  });
}

function listFaults(settings: StoredSettings): readonly StoredItem[] {
  return Object.keys(settings).flatMap((path) => {
    const fields = splitFields(STEP.exec(path)?.[1] ?? '');
    const [name, verb] = Object.entries(verbs).find(([each]) => fields.has(each)) ?? [];
    if (name === undefined || verb!.kind === 'harmless' || fields.get('staging') === 'true') return [];
    const value = fields.get(name)!;
    const isFault = (word: string): boolean => findCommandPurpose(name, word) === 'fault';
    if (name === 'rabbitmqctl' && !value.match(WORD)?.some(isFault)) return [];
    const target = [value, ...TARGET_KEYS.flatMap((key) => fields.get(key) ?? [])].join(' ');
    const text = `{ ${[name, ...TARGET_KEYS].flatMap((key) => (fields.has(key) ? `${key}: ${fields.get(key)}` : [])).join(', ')} }`;
    const repeats = Number(fields.get('repeat')) || 1;
    return Array.from({ length: repeats }, () => ({ text, identity: `${name} ${normaliseTarget(target)}` }));
  });
}

/** Drops quantities, and the brackets of a list with one item, which means the same as the item alone. */
function normaliseTarget(target: string): string {
  return target.replaceAll(QUANTITY, '').replaceAll(/\[([^[\],]*)\]/g, '$1');
}

/** The top-level fields of a stored row, in which nothing is quoted. */
function splitFields(row: string): ReadonlyMap<string, string> {
  const fields = new Map<string, string>();
  let [key, depth] = ['', 0];
  for (const part of row.split(', ')) {
    const [, own, value] = (depth === 0 && /^(\w[\w-]*): (.*)$/s.exec(part)) || [];
    key = own ?? key;
    fields.set(key, value ?? `${fields.get(key)}, ${part}`);
    depth += part.split(/[[{]/).length - part.split(/[\]}]/).length;
  }
  return fields;
}
