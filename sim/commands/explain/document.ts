/** A rule or a hazard in about ten lines, and the evidence for its model. */
import type { Confidence, Hazard, HazardKind, Rule } from '../../catalog/rules/chapters.ts';
import { type EvidenceCounts, evidenceCounts } from '../../catalog/rules/evidence-counts.ts';
import { listDifferences } from '../../catalog/rules/other-versions.ts';
import {
  getHazard,
  hazards,
  idPattern,
  lookUp,
  getRule,
  rules,
  listValidVersions,
} from '../../catalog/rules/registry.ts';
import { builtIn, notModelled, notShown } from '../../catalog/rules/rule-status.ts';
import { versions } from '../../catalog/versions/versions.ts';
import { type Blocks, field, section } from '../../output/document/blocks.ts';
import type { Block } from '../../output/document/document.ts';

/** Places in RabbitMQ's source are long, so an entry needs wider lines than an answer. */
export const ENTRY_COLUMNS = 100;

const FOLLOWS = new RegExp(String.raw`^(?:composition\b|${idPattern})`);

const CONFIDENCE: Readonly<Record<Confidence, string>> = {
  read: 'read in the source code',
  documented: 'documented by the vendor',
  inferred: 'inferred from other rules',
  observed: 'observed on a real cluster',
};

const KINDS: Readonly<Record<HazardKind, string>> = {
  loss: 'a message is lost although it was confirmed',
  'loss-by-design': 'a message is lost that the broker never guaranteed to keep',
  duplicate: 'a message is processed more than once',
  reorder: 'messages are delivered out of order',
  stall: 'messages or clients are stalled',
};

/** `more` continues its fields. Throws UnknownRuleError. */
export function describeEntry(id: string, ...more: readonly Blocks[]): Block {
  const found = lookUp(id);
  const fields = 'chapter' in found ? explainRule(found) : explainHazard(found);
  return section({ tag: { text: found.id, tone: 'fault' }, title: found.title }, fields, more);
}

/** The evidence for a rule or hazard, and its differences in other versions. Throws UnknownRuleError. */
export function describeEvidence(asked: string): Blocks {
  const found = lookUp(asked);
  const standing = builtIn.get(found.id);
  const counts = evidenceCounts[found.id];
  return [
    standing === undefined ? [] : field('Modelled', standing.how),
    counts === undefined ? field('Evidence', 'none: no experiment, scenario or test covers it') : [],
    formatList(
      'chapter' in found ? 'Exercised by' : 'Shown by',
      counts === undefined ? [] : describeRuns(counts),
    ),
    formatList('Checked by', counts === undefined ? [] : describeChecks(counts)),
    describeOtherVersions(found.id),
  ];
}

function describeRuns([experiments, compared, differing, scenarios]: EvidenceCounts): string[] {
  const agreement = compared === 0 ? '' : `, where ${compared - differing} of ${compared} observations agree`;
  return [
    ...(experiments === 0
      ? []
      : [
          `${experiments} ${experiments === 1 ? 'experiment' : 'experiments'} also run on a real cluster${agreement}`,
        ]),
    ...(scenarios === 0 ? [] : [`${scenarios} built-in ${scenarios === 1 ? 'scenario' : 'scenarios'}`]),
  ];
}

function describeChecks([, , , , tests, broken]: EvidenceCounts): string[] {
  return [
    ...(tests === 0 ? [] : [`${tests} ${tests === 1 ? 'test' : 'tests'} named after it`]),
    ...(broken === 0
      ? []
      : [`${broken} deliberate ${broken === 1 ? 'bug' : 'bugs'} in the model that the tests caught`]),
  ];
}

function explainRule(asked: Rule): Blocks {
  const known = CONFIDENCE[asked.confidence] + (asked.questioned ? ', to be confirmed by an experiment' : '');
  const leadsTo = hazards.filter((hazard) => hazard.rules.includes(asked.id));
  const reason = notModelled.get(asked.id);
  const successors = rules.filter(({ replaces }) => replaces.includes(asked.id));
  return [
    field('Rule', asked.statement),
    isDecided(asked.source)
      ? field('Source', asked.source)
      : field('Follows from', describeOrigin(asked.source)),
    field('Basis', known),
    describeVersions('Applies', asked),
    asked.replaces.length === 0 ? [] : field('Replaces', asked.replaces.join(', ')),
    formatList(
      'Replaced by',
      successors.map((one) => `${one.id}  ${one.title} (since ${listValidVersions(one)?.[0]})`),
    ),
    formatList(
      'Leads to',
      leadsTo.map(({ id, title }) => `${id}  ${title}`),
    ),
    reason === undefined ? [] : field('Not modelled', reason),
  ];
}

function explainHazard(asked: Hazard): Blocks {
  return [
    field('What', asked.outcome),
    field('Impact', KINDS[asked.kind]),
    field('When', asked.conditions),
    describeVersions('Occurs', asked),
    asked.rules.some((id) => getRule(id).chapter === 'U') ? field('Basis', findLowestConfidence(asked)) : [],
    notShown.has(asked.id) ? field('Not modelled', notShown.get(asked.id)!) : [],
    asked.toldAs === null ? [] : field('In results', `${asked.toldAs}  ${getHazard(asked.toldAs).title}`),
    field('Prevented by', asked.preventedBy),
    formatList('Source', asked.rules.map(getRule).map(findFirstSource)),
    formatList(
      'See also',
      hazards
        .filter(({ toldAs }) => toldAs === asked.id)
        .map((one) => {
          const since = listValidVersions(one)?.[0];
          return `${one.id}  ${one.title}${since === undefined ? '' : ` (since ${since})`}`;
        }),
    ),
  ];
}

/** The confidence of a hazard is that of its least certain rule. */
function findLowestConfidence({ rules: ids }: Hazard): string {
  const order: readonly Confidence[] = ['inferred', 'documented', 'read', 'observed'];
  const known = ids.map((id) => getRule(id).confidence);
  return CONFIDENCE[order.find((each) => known.includes(each))!];
}

/** The versions in which a rule holds or a hazard exists: the first one, or all if the newest one is not among them. */
function describeVersions(verb: string, one: Rule | Hazard): Blocks {
  const names = listValidVersions(one);
  if (names === null) return [];
  return names.at(-1) === versions.at(-1)?.name
    ? field(`${verb} since`, `RabbitMQ ${names[0]}`)
    : field(`${verb} in`, `RabbitMQ ${names.join(', ')}`);
}

function describeOtherVersions(id: string): Blocks {
  return formatList(
    'Differences',
    listDifferences(id).map(({ versions, text, source }) => `${versions}: ${text} (${source})`),
  );
}

/** The first place where RabbitMQ decides by a rule. `explain` of the rule itself names all places. */
function findFirstSource({ id, source }: Rule): string {
  const [place = source] = source.split(', ');
  return `${id}  ${isDecided(source) ? place : `follows from ${describeOrigin(source)}`}`;
}

/**
 * True if RabbitMQ decides by the rule in a place of its source. The other rules follow from rules that `source` names.
 */
function isDecided(source: string): boolean {
  return !FOLLOWS.test(source);
}

function describeOrigin(source: string): string {
  return source.replace(/^composition(?: of )?/, '') || 'a combination of other rules';
}

function formatList(label: string, texts: readonly string[]): Blocks {
  return texts.map((text, nth) => field(nth === 0 ? label : '', text));
}
