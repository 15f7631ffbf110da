/** Finds what an unknown key may stand for by its words. Each result says what it means, since it is only a guess. */
import { PROTOCOL_NAMES } from '../../world/records/protocols.ts';
import { verbs } from '../chaos/verbs.ts';
import { hasProtocolKey } from '../protocol-keys.ts';
import { workloadKinds } from '../schema/workloads/workload.ts';
import { LanguageSection } from '../spelling/section.ts';
import { describeKey, findSampleValue, GROUPS, type MistakenKey } from './candidates.ts';
import { EXAMPLES } from './examples.ts';
import { listStems } from './idiom-search.ts';
import { formatStepExample, isAction } from './step-examples.ts';

const CLOSEST_MAX = 3;
const FILLER_WORDS = new Set(listStems('a at by for in is max no of on set the to use with x node broker'));
/** The names of actions call all of these a client. */
const CLIENT_WORD = /^(?:consumer|publisher|producer|subscriber|worker|app)$/;

/** The keys that this protocol, kind of workload or action has. For a step without an action, the actions. */
export function listValidKeys({ section, siblings }: MistakenKey): readonly string[] {
  if (section.name === 'chaos') {
    const action = Object.keys(siblings).find(isAction);
    if (action === undefined) return Object.keys(verbs);
    const { takesFor, takes = [] } = verbs[action];
    return ['at', 'after', ...(takesFor ? ['for'] : []), 'repeat', 'every', ...takes];
  }
  const role = (['publish', 'consume'] as const).find((each) => section.name === `workloads.${each}`);
  const protocol = PROTOCOL_NAMES.find((name) => name === siblings['protocol']);
  return [...section.keys].filter((key) => role === undefined || hasProtocolKey(protocol, role, key));
}

/** The first other kind of workload that has this very key. */
export function listOtherKinds({ map, key, section }: MistakenKey): readonly string[] {
  if (map[0] !== 'workloads' || map.length > 3) return [];
  return workloadKinds
    .map((kind) => ({ kind, other: LanguageSection.named(`workloads.${kind}`) }))
    .filter(({ other }) => other !== section && other.keys.has(key))
    .slice(0, 1)
    .map(
      ({ kind, other }) =>
        `"${key}" (${describeKey(other, key)}) is a key of workloads such as:\n    ${kind}: ${EXAMPLES[other.name]}`,
    );
}

/** The keys whose names have every word of the unknown one. A partial match usually means something else. */
export function listClosestKeys(mistake: MistakenKey): readonly string[] {
  const { section, siblings } = mistake;
  const isStep = section.name === 'chaos';
  const own = listValidKeys(mistake).filter((key) => !Object.hasOwn(siblings, key));
  // A key such as `one_way` beside an action may stand for another action.
  const isBesideAction = isStep && !own.some(isAction);
  if (isBesideAction) own.push(...Object.keys(verbs).filter((key) => !(key in siblings)));
  const grouped = own
    .map((key) => section.enter(key))
    .filter(({ name }) => GROUPS.has(name))
    .flatMap((group) => [...group.keys].map((key) => ({ owner: group, key })));
  const written = listStems(mistake.key)
    .filter((word) => !FILLER_WORDS.has(word))
    .map((word) => (isStep ? word.replace(CLIENT_WORD, 'client') : word));
  const matches = [...own.map((key) => ({ owner: section, key })), ...grouped].filter(({ key }) => {
    const synonyms = isStep && !isBesideAction && isAction(key) ? verbs[key].example.words : undefined;
    const words = listStems(`${key} ${synonyms ?? ''}`);
    return written.length > 0 && written.every((word) => words.includes(word));
  });
  if (matches.length > CLOSEST_MAX) return [];
  return matches.map(
    ({ owner, key }) => (owner === section ? '' : `under ${owner.name}, `) + describeUse(owner, key),
  );
}

/** A key with its meaning and an example. */
export function describeUse(section: LanguageSection, key: string): string {
  const meaning = describeKey(section, key);
  if (section.name === 'chaos' && isAction(key)) {
    const where = verbs[key].example.needsKubernetes ? 'on Kubernetes, ' : '';
    return `${where}"${key}" ${meaning}:\n    ${formatStepExample(key)}`;
  }
  const value = findSampleValue(section.enter(key));
  return `"${key}"${meaning ? ` (${meaning})` : ''}${value ? `, as in ${key}: ${value}` : ''}`;
}
