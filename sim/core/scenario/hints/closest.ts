/** Ranks what an unknown key may stand for by its words. Each result says what it means, since it is only a guess. */
import { PROTOCOL_NAMES } from '../../../model/world/records/protocols.ts';
import { verbs } from '../chaos/verbs.ts';
import { hasProtocolKey } from '../protocol-keys.ts';
import { workloadKinds } from '../schema/workloads/workload.ts';
import { LanguageSection } from '../spelling/section.ts';
import { splitWords } from '../text/suggest.ts';
import { describeKey, findSampleValue, GROUPS, type MistakenKey } from './candidates.ts';
import { EXAMPLES } from './examples.ts';
import { type Idiom, IDIOMS } from './idioms.ts';
import { formatStepExample, isAction, STEP_EXAMPLES } from './step-examples.ts';

const CLOSEST_MAX = 3;
const CHARACTERS_MAX = 300;
/** A word of a name counts as much as this many words of a description. */
const NAME_WEIGHT = 3;
const FILLER_WORDS = new Set('a after at by for in is max no of on per set the to use with x'.split(' '));
/** The names of actions call all of these a client. */
const CLIENT_WORD = /^(?:consumer|publisher|producer|subscriber|worker|app)$/;

/** The telling words of a text, without their endings. */
function listStems(text: string): readonly string[] {
  return splitWords(text.slice(0, CHARACTERS_MAX).replaceAll(/\W/g, ' '))
    .filter((word) => !FILLER_WORDS.has(word))
    .map((word) => word.replace(/(?<=...)(?:ing|ed|es|e|s)$/, ''));
}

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

export function listIdioms({ map, key }: MistakenKey): readonly string[] {
  if (map[0] !== 'workloads' && map[0] !== 'chaos') return [];
  const written = listStems(key);
  return IDIOMS.filter(({ workloads }) => map[0] === 'chaos' || workloads !== undefined)
    .filter(({ words }) => written.some((word) => listStems(words).includes(word)))
    .map(describeIdiom);
}

function describeIdiom({ meaning, workloads, step }: Idiom): string {
  const parts = [workloads && `workloads: [${workloads}]`, step && `chaos: [${step}]`];
  return [`${meaning}:`, ...parts.filter((part) => part !== undefined)].join('\n    ');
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

export function listClosestKeys(mistake: MistakenKey): readonly string[] {
  const { section, siblings } = mistake;
  const isStep = section.name === 'chaos';
  const own = listValidKeys(mistake).filter((key) => !Object.hasOwn(siblings, key));
  // A key such as `one_way` beside an action may stand for another action.
  if (isStep && !own.some(isAction)) own.push(...Object.keys(verbs).filter((key) => !(key in siblings)));
  const grouped = own
    .map((key) => section.enter(key))
    .filter(({ name }) => GROUPS.has(name))
    .flatMap((group) => [...group.keys].map((key) => ({ owner: group, key })));
  const candidates = [...own.map((key) => ({ owner: section, key })), ...grouped].map(({ owner, key }) => ({
    owner,
    key,
    names: listStems(`${key} ${(isStep && isAction(key) && STEP_EXAMPLES[key].words) || ''}`),
    description: listStems(describeKey(owner, key) ?? ''),
    score: 0,
  }));
  for (const written of listStems(mistake.key)) {
    const word = isStep ? written.replace(CLIENT_WORD, 'client') : written;
    const matches = candidates.filter(
      ({ names, description }) => names.includes(word) || description.includes(word),
    );
    // A word that many keys share says little about any of them.
    const rarity = CLOSEST_MAX / (CLOSEST_MAX + matches.length - 1);
    for (const each of matches) each.score += (each.names.includes(word) ? NAME_WEIGHT : 1) * rarity;
  }
  const ranked = candidates.toSorted((a, b) => b.score - a.score).slice(0, CLOSEST_MAX);
  return ranked
    .filter(({ score }) => score > Math.max(ranked[0]!.score, 1) / 2)
    .map(({ owner, key }) => (owner === section ? '' : `under ${owner.name}, `) + describeUse(owner, key));
}

/** A key with its meaning and an example. */
export function describeUse(section: LanguageSection, key: string): string {
  const meaning = describeKey(section, key);
  if (section.name === 'chaos' && isAction(key)) {
    const where = STEP_EXAMPLES[key].needsKubernetes ? 'on Kubernetes, ' : '';
    return `${where}"${key}" ${meaning}:\n    ${formatStepExample(key)}`;
  }
  const value = findSampleValue(section.enter(key));
  return `"${key}"${meaning ? ` (${meaning})` : ''}${value ? `, as in ${key}: ${value}` : ''}`;
}
