// The registry of every modelled RabbitMQ rule and every hazard that follows from them. Code that implements a rule
// holds it in a constant (`const { MIR_16 } = rulesByName`), so that a wrong ID fails when the module loads and a
// journal record costs one reference. The registry describes the broker; rule-status.ts describes how far the simulator
// models it.

import { b4 } from './b4.ts';
import { brk } from './brk.ts';
import { c4 } from './c4.ts';
import { hasDelayPlugin } from '../versions/plugins.ts';
import { holdsIn, getVersion, versions, type BrokerVersion } from '../versions/versions.ts';
import {
  type Chapter,
  type Hazard,
  parseHazards,
  type HazardWords,
  parseHazardVariants,
  type Rule,
  parseRules,
} from './chapters.ts';
import { cli } from './cli.ts';
import { clientLimits } from './client-limits.ts';
import { clu } from './clu.ts';
import { delayedMessages, delayHazards } from './delayed-messages.ts';
import { differential } from './differential.ts';
import { haz } from './haz.ts';
import { haz4Q } from './haz4-q.ts';
import { goneIn43, haz4, otherwiseIn43 } from './haz4.ts';
import { k } from './k.ts';
import { kb, kbHazards } from './kb.ts';
import { links } from './links.ts';
import { mir } from './mir.ts';
import { mqtt } from './mqtt.ts';
import { stomp } from './stomp.ts';
import { amqp10 } from './amqp10.ts';
import { net } from './net.ts';
import { ovr } from './ovr.ts';
import { par } from './par.ts';
import { protocolHazards } from './protocol-hazards.ts';
import { q4 } from './q4.ts';
import { qq } from './qq.ts';
import { races } from './races.ts';
import { resources } from './resources.ts';
import { sortRules } from './rule-order.ts';
import { s4 } from './s4.ts';
import { streamsByRelease } from './streams-by-release.ts';
import { findSimilar } from './suggestions.ts';
import { hazardsOfUpgrades, u } from './u.ts';
import { goneIn40, otherwiseIn40, v40 } from './v40.ts';
import { v44 } from './v44.ts';

export type { Hazard, Rule } from './chapters.ts';

const chapters = [
  ovr,
  net,
  clu,
  par,
  mir,
  brk,
  qq,
  cli,
  k,
  c4,
  q4,
  s4,
  b4,
  v40,
  u,
  kb,
  resources,
  differential,
  races,
  mqtt,
  streamsByRelease,
  stomp,
  amqp10,
  v44,
  clientLimits,
  links,
  delayedMessages,
];

/** Every rule; `rules[r.index] === r`. */
export const rules: readonly Rule[] = sortRules(chapters.flatMap(parseRules)).map((written, index) => ({
  ...written,
  index,
}));
const rulesById = new Map(rules.map((one) => [one.id, one]));

/** Every hazard, chapter by chapter; `hazards[h.index] === h`. */
export const hazards: readonly Hazard[] = [
  haz,
  haz4,
  haz4Q,
  hazardsOfUpgrades,
  kbHazards,
  protocolHazards,
  delayHazards,
]
  .flatMap(parseHazards)
  .map((written, index) => ({ ...written, index }));
const hazardsById = new Map<string, Hazard>(hazards.map((one) => [one.id, one]));

const successors = new Map<string, string>();
const replacing = rules.filter(({ replaces }) => replaces.length > 0);
for (const version of versions)
  for (const one of replacing.filter((each) => holdsIn(version, each)))
    for (const older of one.replaces) {
      const key = `${version.name} ${older}`;
      if (!successors.has(key)) successors.set(key, one.id);
    }

/**
 * The rule that replaces this one in the given version, or the same rule. Shared code cites the oldest rule; results
 * name the rule of their version.
 */
export function resolveRuleId(version: BrokerVersion, id: string): string {
  return successors.get(`${version} ${id}`) ?? id;
}

/**
 * The versions in which a rule holds, or in which all rules of a hazard hold, oldest first; null: all versions, unless
 * a later rule replaces it.
 */
export function listValidVersions(one: Rule | Hazard): readonly BrokerVersion[] | null {
  const needed = 'rules' in one ? one.rules.map(getRule) : [one];
  const later = needed.filter((each) => versions.some((version) => holdsIn(version, each)));
  if (later.length === 0) return null;
  return versions.filter((version) => later.every((each) => holdsIn(version, each))).map(({ name }) => name);
}

/** Texts of hazards of 3.10 that are different in 4.3. */
const wordsIn43: ReadonlyMap<string, Partial<HazardWords>> = new Map([
  ...parseHazardVariants(otherwiseIn43),
  ['HAZ-18', getHazardTexts('HAZ4-13')],
  ['HAZ-48', getHazardTexts('HAZ4-8')],
]);
/** Hazards whose texts are different only if quorum queues time their consumers. */
const OF_TIMED_QUEUES: readonly string[] = ['HAZ-34', 'HAZ-38'];

/** The hazard with its texts for this version; undefined if the version does not have the hazard. */
export function findVersionHazard(version: BrokerVersion, id: string): Hazard | undefined {
  const found = hazardsById.get(id);
  const { mirrorsQueues, metadataStore, hasTimedQuorumQueues } = getVersion(version);
  if (id.startsWith('D-HAZ') && !hasDelayPlugin(getVersion(version))) return undefined;
  if (found === undefined || mirrorsQueues) return found;
  const isOf40 = metadataStore === 'mnesia';
  if ((isOf40 ? goneIn40 : goneIn43).has(id)) return undefined;
  const differs = isOf40 ? otherwiseIn40.has(id) : hasTimedQuorumQueues || !OF_TIMED_QUEUES.includes(id);
  return differs ? { ...found, ...wordsIn43.get(id) } : found;
}

function getHazardTexts(id: string): HazardWords {
  const { conditions, outcome, preventedBy, ways } = getHazard(id);
  return { conditions, outcome, preventedBy, ways };
}

const prefixes = [
  ...new Set(rules.map(({ chapter }) => chapter)),
  'KB-HAZ',
  'U-HAZ',
  'P-HAZ',
  'D-HAZ',
  'HAZ4-Q',
  'HAZ4',
  'HAZ',
];

/** Source of a regular expression for ids of rules and hazards, also within a text. */
export const idPattern: string = String.raw`\b(?:${prefixes.join('|')})-\d+\b`;

/** Error for an unknown id. `suggestions` has similar ids, the most similar first. */
export class UnknownRuleError extends Error {
  readonly suggestions: readonly string[];

  constructor(id: string, known: readonly string[]) {
    const near = findSimilar(id, known);
    const hint = near.length === 0 ? '' : ` Did you mean ${near.join(', ')}?`;
    super(`No rule or hazard is called '${id}'.${hint}`);
    this.name = 'UnknownRuleError';
    this.suggestions = near;
  }
}

/** The rule of this exact id. Throws UnknownRuleError. */
export function getRule(id: string): Rule {
  const found = rulesById.get(id);
  if (found === undefined) throw new UnknownRuleError(id, [...rulesById.keys()]);
  return found;
}

type Digit = 0 | 1 | 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9;
type RuleName = `${Chapter}_${Digit}` | `${Chapter}_${Digit}${Digit}` | `BRK_1${Digit}${Digit}`;

/** Every rule by its name in code, which has an underscore: `MIR_16`. An unknown name throws UnknownRuleError. */
export const rulesByName = new Proxy({} as Readonly<Record<RuleName, Rule>>, {
  get: (_, name) => getRule(String(name).replace('_', '-')),
});

/** The hazard of this exact id. Throws UnknownRuleError. */
export function getHazard(id: string): Hazard {
  const found = hazardsById.get(id);
  if (found === undefined) throw new UnknownRuleError(id, [...hazardsById.keys()]);
  return found;
}

/** The id by which causes name this hazard. */
export function toCauseHazardId(id: string): string {
  return hazardsById.get(id)?.toldAs ?? id;
}

/** Ids by their letters and digits. If two are equal without hyphens (HAZ-41, HAZ4-1), the older id counts. */
const idsByLetters = new Map<string, string>();
for (const id of [...rulesById.keys(), ...hazardsById.keys()]) {
  const letters = id.replaceAll('-', '');
  if (!idsByLetters.has(letters)) idsByLetters.set(letters, id);
}

/** The rule or hazard with this id, in any case and without hyphens (`mir16`, `c4 9`). Throws UnknownRuleError. */
export function lookUp(asked: string): Rule | Hazard {
  const typed = asked.trim().toUpperCase().replaceAll(/[-_ ]/g, '-');
  const id = isKnown(typed) ? typed : idsByLetters.get(typed.replaceAll('-', ''));
  const found = id === undefined ? undefined : (rulesById.get(id) ?? hazardsById.get(id));
  if (found === undefined) throw new UnknownRuleError(asked, [...rulesById.keys(), ...hazardsById.keys()]);
  return found;
}

function isKnown(id: string): boolean {
  return rulesById.has(id) || hazardsById.has(id);
}
