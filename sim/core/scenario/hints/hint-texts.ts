/** The wording of hints. */
import { PROTOCOL_NAMES } from '../../../model/world/records/protocols.ts';
import { verbs } from '../chaos/verbs.ts';
import type { ScenarioNames } from '../checks/names.ts';
import { hasProtocolKey } from '../protocol-keys.ts';
import { LanguageSection } from '../spelling/section.ts';
import { type Data, isDataMap, type Path, readField, toList } from '../text/document.ts';
import { formatFlowValue } from '../text/flow-text.ts';
import { describeKey, findByName, type MistakenKey } from './candidates.ts';
import type { Correction } from './edit.ts';
import { EXAMPLES, fillNames } from './examples.ts';
import { DYNAMIC_SHOVEL, EXPLANATIONS } from './explanations.ts';

interface OfferedCorrection {
  readonly correction: Correction;
  readonly effect: string | undefined;
}

export function describeCorrections(mistake: MistakenKey, offers: readonly OfferedCorrection[]): string {
  const texts = offers.map(({ correction, effect }) => {
    const { target, adds } = correction;
    const [key = '', second] = Object.keys(adds);
    const what = effect ?? (offers.length > 1 ? describeKey(LanguageSection.at(target), key) : undefined);
    const aside = what === undefined ? '' : ` (${what})`;
    const isRenamed =
      second === undefined && adds[key] === mistake.value && target.length === mistake.map.length;
    return isRenamed && offers.length === 1 && !correction.isExample
      ? `did you mean "${key}"${aside}?`
      : describeEdit(mistake, correction) + aside;
  });
  return texts.join(', or ').replaceAll(/, or write (?:something like )?/g, ', or ');
}

function describeEdit(
  { map, key, value }: MistakenKey,
  { target, adds, removes, isExample }: Correction,
): string {
  const [inner = '', second] = Object.keys(adds);
  if (second === undefined && removes.length === 1 && readField(adds[inner], key) === value)
    return `move it under ${[...(target.length < map.length ? target.slice(-1) : []), inner].join('.')}`;
  const pairs = formatHintValue(adds).slice(2, -2);
  const write = isExample ? `write something like ${pairs}` : `write ${pairs}`;
  if (target.length === map.length)
    return removes.length > 1
      ? `${write} in place of ${removes.map((path) => `"${path.at(-1)}"`).join(' and ')}`
      : write;
  if (target.length === 0) return 'move it to the top level of the scenario';
  return `${inner === key && !isExample ? 'move it' : write} up one level, next to ${map.at(-1)}`;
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

export function findExplanation({ section, key, siblings, names }: MistakenKey): string | undefined {
  const ofProtocol = EXPLANATIONS[`${section.name} ${formatFlowValue(siblings['protocol'] ?? null)}`];
  const text = findByName(ofProtocol, key) ?? findByName(EXPLANATIONS[section.name], key);
  return text && fillNames(text, names);
}

/** The keys that this protocol and kind of workload have. */
export function describeValidKeys({ section, siblings, map, names }: MistakenKey): string {
  const role = (['publish', 'consume'] as const).find((each) => section.name === `workloads.${each}`);
  const protocol = PROTOCOL_NAMES.find((name) => name === siblings['protocol']);
  const keys = [...section.keys].filter((key) => role === undefined || hasProtocolKey(protocol, role, key));
  if (section.name === 'chaos') return describeStepKeys(Object.keys(siblings));
  const example = map[0] === 'workloads' || map[0] === 'nodes' ? undefined : describeExample(map, names);
  return `valid keys: ${keys.join(', ')}${example ? `; ${example}` : ''}`;
}

function describeStepKeys(written: readonly string[]): string {
  const [name, verb] = Object.entries(verbs).find(([each]) => written.includes(each)) ?? [];
  if (verb === undefined) return `valid actions: ${Object.keys(verbs).join(', ')}`;
  const keys = ['at', 'after', ...(verb.takesFor ? ['for'] : []), 'repeat', 'every', ...(verb.takes ?? [])];
  return `valid keys beside ${name}: ${keys.join(', ')}`;
}

export function describeExample(path: Path, names: ScenarioNames): string | undefined {
  if (path[0] === 'shovels') return fillNames(`"shovels" lists static ones; ${DYNAMIC_SHOVEL}`, names);
  // A key such as `replicas` is read as the name of a node, unless `kind` is there.
  const { name } = LanguageSection.at(path[0] === 'nodes' && path[1] === 'replicas' ? ['nodes'] : path);
  const example = EXAMPLES[name];
  if (example === undefined) return undefined;
  const pods = name === 'nodes' ? ', or nodes: { kind: StatefulSet, replicas: 3 }' : '';
  return `for example, ${name.split('.').at(-1)}: ${fillNames(example, names)}${pods}`;
}
