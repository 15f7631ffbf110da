/** The wording of hints. */
import { countEdits } from '../../catalog/rules/suggestions.ts';
import type { ScenarioNames } from '../checks/names.ts';
import { LanguageSection } from '../spelling/section.ts';
import { type Data, isDataMap, type Path, readField, toList, toMap } from '../text/document.ts';
import { formatFlowValue } from '../text/flow-text.ts';
import { describeKey, findByName, type MistakenKey } from './candidates.ts';
import { describeUse, listClosestKeys, listOtherKinds, listValidKeys } from './closest.ts';
import { listIdioms } from './idiom-search.ts';
import { isAction } from './step-examples.ts';
import { findMisspelling, splitWords } from '../text/suggest.ts';
import type { Correction } from './edit.ts';
import { EXAMPLES, fillNames } from './examples.ts';
import { DYNAMIC_SHOVEL, EXPLANATIONS } from './explanations.ts';

interface OfferedCorrection {
  readonly correction: Correction;
  readonly effect: string | undefined;
  readonly isRelated: boolean;
}

const GUESS_HEADING = 'related, but not necessarily the same (names and values are only examples):';
const STEP = LanguageSection.named('chaos');

function formatChoices(heading: string, choices: readonly string[]): string[] {
  return choices.length === 0 ? [] : [heading, ...choices.map((choice) => `- ${choice}`)];
}

export function describeCorrections(mistake: MistakenKey, offers: readonly OfferedCorrection[]): string {
  const offered = offers.flatMap(({ correction }) => Object.keys(correction.adds));
  const idioms = listIdioms(mistake)
    .filter((idiom) => !offered.some((key) => idiom.includes(` ${key}: `)))
    .map((idiom) => fillNames(idiom, mistake.names));
  if (offers.some(({ correction, isRelated }) => correction.isExample || isRelated)) {
    const guesses = offers.map((offer) => describeGuess(mistake, offer));
    return formatChoices(GUESS_HEADING, [...guesses, ...idioms]).join('\n');
  }
  const texts = offers.map(({ correction, effect }) => {
    const { target, adds } = correction;
    const [key = '', second] = Object.keys(adds);
    const isRenamed =
      second === undefined && adds[key] === mistake.value && target.length === mistake.map.length;
    // A move, a typo or the name of a top-level section leaves no doubt about the meaning.
    const isOtherWord =
      target.length > 0 &&
      key !== mistake.key &&
      (isRenamed || !isDataMap(adds[key])) &&
      !isTypo(mistake.key, key);
    const needsMeaning = offers.length > 1 || isOtherWord;
    const what = effect ?? (needsMeaning ? describeKey(LanguageSection.at(target), key) : undefined);
    const aside = what === undefined ? '' : ` (${what})`;
    return isRenamed && offers.length === 1
      ? `did you mean "${key}"${aside}?`
      : describeEdit(mistake, correction) + aside;
  });
  return [texts.join(', or ').replaceAll(', or write ', ', or '), ...formatChoices('related:', idioms)].join(
    '\n',
  );
}

/** Actions with similar names do different things, so only a single wrong letter counts there. */
function isTypo(written: string, key: string): boolean {
  if (splitWords(written).length > splitWords(key).length) return false;
  return findMisspelling(written, [key]) !== undefined && (!isAction(key) || countEdits(written, key) <= 1);
}

/** For a correction that cannot keep the user's value, or its meaning. */
function describeGuess({ map, names }: MistakenKey, { correction, effect }: OfferedCorrection): string {
  const { target, adds } = correction;
  const [key = ''] = Object.keys(adds);
  const section = LanguageSection.at(target);
  if (
    section === STEP &&
    correction.isExample &&
    isAction(key) &&
    formatHintValue(adds[key]!) === fillNames(EXAMPLES[`chaos.${key}`]!, names)
  )
    return fillNames(describeUse(STEP, key), names);
  const meaning = effect ?? describeKey(section, key);
  const place = target.length < map.length ? ` next to ${map.at(-1)}` : '';
  return `"${key}"${place}${meaning ? ` (${meaning})` : ''}, as in ${formatHintValue(adds).slice(2, -2)}`;
}

function describeEdit({ map, key, value }: MistakenKey, { target, adds, removes }: Correction): string {
  const [inner = '', second] = Object.keys(adds);
  if (second === undefined && removes.length === 1 && readField(adds[inner], key) === value)
    return `move it under ${[...(target.length < map.length ? target.slice(-1) : []), inner].join('.')}`;
  const pairs = formatHintValue(adds).slice(2, -2);
  const write = `write ${pairs}`;
  if (target.length === map.length)
    return removes.length > 1
      ? `${write} in place of ${removes.map((path) => `"${path.at(-1)}"`).join(' and ')}`
      : write;
  if (target.length === 0) return 'move it to the top level of the scenario';
  return `${inner === key ? 'move it' : write} up one level, next to ${map.at(-1)}`;
}

/** Leaves out the quotes that nobody writes around quantities and commands, and all rows but the first. */
function formatHintValue(data: Data): string {
  if (isDataMap(data))
    return `{ ${Object.entries(data)
      .map(([key, value]) => `${key}: ${formatHintValue(value)}`)
      .join(', ')} }`;
  if (Array.isArray(data)) {
    const items = toList(data).map(formatHintValue);
    return items.length > 1 && toList(data).every(isDataMap) ? `[${items[0]}, ...]` : `[${items.join(', ')}]`;
  }
  const isPlain = typeof data === 'string' && /^(?:[\d.]+[a-z%/]+|[a-z]\w+(?: [\w/.-]+)+)$/i.test(data);
  return isPlain ? data : formatFlowValue(data);
}

export function describeMatrix({ map, key, value }: MistakenKey): string {
  return `to compare these values, write matrix: { ${[...map, key].join('.')}: [${toList(value).map(formatHintValue).join(', ')}] } at the top level`;
}

export function findExplanation({ section, key, siblings, names }: MistakenKey): string | undefined {
  const ofProtocol = EXPLANATIONS[`${section.name} ${formatFlowValue(siblings['protocol'] ?? null)}`];
  const text = findByName(ofProtocol, key) ?? findByName(EXPLANATIONS[section.name], key);
  return text && fillNames(text, names);
}

/** For a key without a valid correction: what comes closest, and then all that is valid there. */
export function describeUnknownKey(mistake: MistakenKey): string {
  const idioms = listIdioms(mistake);
  const choices = [...(idioms.length > 0 ? idioms : listOtherKinds(mistake)), ...listClosestKeys(mistake)];
  const lines = formatChoices(GUESS_HEADING, choices).map((line) => fillNames(line, mistake.names));
  return [...lines, describeValidKeys(mistake)].join('\n');
}

function describeValidKeys(mistake: MistakenKey): string {
  const { section, siblings, map, names } = mistake;
  const keys = listValidKeys(mistake).join(', ');
  if (section === STEP) {
    const action = Object.keys(siblings).find(isAction);
    if (action === undefined) return `valid actions: ${keys}`;
    return `valid keys beside ${action}: ${keys}\n${describeExample([...map, action], names)}`;
  }
  // The few keys of a part of a client, such as `retry`, fit on the screen with their meanings.
  if (map[0] === 'workloads' && map.length > 3) {
    const uses = [...section.keys].map((key) => fillNames(describeUse(section, key), names));
    return formatChoices('valid keys:', uses).join('\n');
  }
  const example = map[0] === 'workloads' || map[0] === 'nodes' ? undefined : describeExample(map, names);
  // The keys of a role are no settings of the action.
  if (example !== undefined && section.keys.has('leader_of'))
    return `${example}\na map in place of a node names a role: ${keys}`;
  if (listValidKeys(mistake).includes('handler'))
    return `valid keys: ${keys}\nfor behaviour that no key describes, write a handler (handler: ./file.ts)`;
  return `valid keys: ${keys}${example ? `\n${example}` : ''}`;
}

/** For a wrong shape or choice. The error about a quantity or a name has its own examples. */
export function describeValue({ section, key, value, names }: MistakenKey): string | undefined {
  if (!section.keys.has(key) || describeKey(section, key) === undefined) return undefined;
  const isScalar = typeof value === 'string' || typeof value === 'number';
  const takesFreeScalar = section
    .enter(key)
    .schemas.some(
      ({ _zod }) => !['object', 'array', 'record', 'enum', 'literal', 'boolean'].includes(_zod.def.type),
    );
  if (isScalar && takesFreeScalar) return undefined;
  const words = typeof value === 'string' ? value : Object.keys(toMap(value)).join(' ');
  const idioms = formatChoices('related:', listIdioms({ section, key: words }));
  // An empty map says nothing about what was meant.
  if (isDataMap(value) && words === '') return undefined;
  return fillNames([`about ${describeUse(section, key)}`, ...idioms].join('\n'), names);
}

export function describeExample(path: Path, names: ScenarioNames): string | undefined {
  if (path[0] === 'shovels') return fillNames(`"shovels" lists static ones; ${DYNAMIC_SHOVEL}`, names);
  if (path[0] === 'chaos' && path.length === 3 && isAction(path[2]))
    return fillNames(describeUse(STEP, path[2]), names);
  // A key such as `replicas` is read as the name of a node, unless `kind` is there.
  const { name } = LanguageSection.at(path[0] === 'nodes' && path[1] === 'replicas' ? ['nodes'] : path);
  const example = EXAMPLES[name];
  if (example === undefined) return undefined;
  const pods = name === 'nodes' ? ', or nodes: { kind: StatefulSet, replicas: 3 }' : '';
  // The names of expectations, such as `series`, do not say what they measure.
  const meaning =
    path[0] === 'expect' && name === `expect.${path[1]}`
      ? describeKey(LanguageSection.named('expect'), String(path[1]))
      : undefined;
  return `for example, ${name.split('.').at(-1)}: ${fillNames(example, names)}${pods}${meaning ? ` (${meaning})` : ''}`;
}
