/** Turns what the collector counted into diagnoses and groups of unrecognized errors. */
import type { Logs } from '../logs/log-book.ts';
import { getOrInsert, groupBy } from '../../../kernel/get-or-insert.ts';
import { list } from '../../../text/phrases.ts';
import { createNameShortener } from '../node-names.ts';
import type { Aliases } from './aliases.ts';
import type { Collector } from './collector.ts';
import type { Diagnosis, LogEvidence, Unrecognized } from './diagnosis.ts';
import { buildFacts, renderProse, toSentence } from './facts.ts';
import { explainError } from './catalog/error-codes.ts';
import { FRAGMENT_SHAPE } from './fragments.ts';
import {
  selectBursts,
  compareByTime,
  type Resolution,
  findEnding,
  isSameNode,
  type LogPeriod,
  type PlacedBurst,
  collectRecoveryLines,
  type SignatureMatch,
  collectSightings,
  dropCopies,
} from './sightings.ts';
import type { DiagnosisFacts, Signature, LogSubjectKind } from './signature.ts';
import { VALUES_MAX } from './tally.ts';

export interface Diagnosed {
  readonly diagnoses: readonly Diagnosis[];
  /** Errors first, then by count. */
  readonly unrecognized: readonly Unrecognized[];
}

interface Naming extends Aliases {
  /** Shortens a name that `node` returned. */
  readonly short: (name: string) => string;
  /** The release that wrote the logs, if it is older than any model. Advice uses its commands. */
  readonly release: string | undefined;
}

/** A problem below its `minCount` still counts if it is this share of the entries: someone cut the log down to it. */
const excerptShare = 0.2;
/** Occurrences that are scattered over a long log count only when there are this many times more. */
const scatteredFactor = 10;

export function diagnose(
  collector: Collector,
  logs: Logs,
  period: LogPeriod,
  aliases: Aliases,
  release?: string,
): Diagnosed {
  const matches = collectSightings(collector, logs, period).toSorted((a, b) => compareByTime(a.last, b.last));
  const named = matches.flatMap(({ node, subjects }) => [node ?? [], ...(subjects.get('peer') ?? [])].flat());
  const naming = {
    ...aliases,
    release,
    short: createNameShortener([...new Set([...logs.members, ...named])].map(aliases.node)),
  };
  const entries = [...collector.sources.values()].reduce((sum, tallies) => sum + tallies.entries, 0);
  const recoveries = collectRecoveryLines(collector, logs);
  const problems = listGroups(
    matches,
    ({ signature, isBootFailure }) => `${signature.kind} ${signature.variant} ${isBootFailure}`,
  );
  const diagnoses = problems.flatMap((problem) => {
    const onNodes = groupByNode(problem).map((own) => ({ own, ending: findEnding(own.at(-1)!, recoveries) }));
    // Each failed startup is reported separately. Other problems are merged across nodes.
    return listGroups(onNodes, ({ own, ending }) =>
      own[0]!.isBootFailure ? `${own[0]!.node} ${ending.status}` : ending.status,
    ).map((group) => {
      const ending = group
        .map((each) => each.ending)
        .toSorted((a, b) => (a.resolvedMs ?? 0) - (b.resolvedMs ?? 0));
      return buildDiagnosis(
        group.flatMap(({ own }) => own),
        ending.at(-1)!,
        entries,
        naming,
      );
    });
  });
  const real = diagnoses.filter(
    ({ signature, status }) => signature.onlyIfUnresolved !== true || status !== 'resolved',
  );
  const bursts = findUnexplainedBursts(collector, logs, period);
  const whole = bursts.filter(({ shape }) => shape !== FRAGMENT_SHAPE);
  // Fragments add nothing to other findings, but without those they must still rule out an all-clear.
  const hasFindings =
    real.some(({ signature, severity }) => signature.isLastResort !== true && severity !== 'info') ||
    whole.some(({ level }) => level === 'error');
  const unrecognized = groupUnrecognized(hasFindings ? whole : bursts, naming);
  const isQuiet =
    real.every(({ signature, severity }) => signature.isLastResort === true || severity === 'info') &&
    unrecognized.every(({ level }) => level !== 'error');
  return {
    diagnoses: real.filter(({ signature }) => isQuiet || signature.isLastResort !== true),
    unrecognized,
  };
}

const listGroups = <Item>(items: readonly Item[], getKey: (item: Item) => string) => [
  ...groupBy(items, getKey).values(),
];

function groupByNode(matches: readonly SignatureMatch[]): readonly (readonly SignatureMatch[])[] {
  const groups: SignatureMatch[][] = [];
  for (const match of matches) {
    const group = groups.find(([other]) => isSameNode(other!, match));
    if (group === undefined) groups.push([match]);
    else group.push(match);
  }
  return groups;
}

function buildDiagnosis(
  matches: readonly SignatureMatch[],
  ending: Resolution,
  entries: number,
  naming: Naming,
): Diagnosis {
  const { signature, isBootFailure } = matches[0]!;
  const nodes = [
    ...new Set(matches.flatMap(({ node }) => (node === null ? [] : naming.node(node)))),
  ].toSorted();
  const subjects = mergeSubjects(matches, nodes, naming);
  const evidence = listGroups(matches, ({ source, node }) => `${source.file}\n${node}`).map((own) =>
    pickEvidence(own, naming),
  );
  const { count, firstMs, lastMs } = pickEvidence(matches, naming);
  const shortNodes = nodes.map(naming.short);
  const shortPeers = (subjects.get('peer') ?? []).map(naming.short);
  const facts = buildFacts(
    shortNodes,
    new Map([...subjects, ...(shortPeers.length > 0 ? [['peer', shortPeers] as const] : [])]),
    count,
    naming.release,
  );
  const clause = isBootFailure
    ? `${facts.node} failed to start: ${renderProse(signature.bootFailure ?? '', facts)}`
    : renderProse(signature.summary ?? '', facts);
  // In one sentence, nodes that name each other would seem to name themselves.
  const isMutual =
    shortPeers.some((peer) => shortNodes.includes(peer)) &&
    !isBootFailure &&
    clause !== renderProse(signature.summary ?? '', { ...facts, peer: '' });
  const byNode = isMutual ? groupByNode(matches) : [];
  const { minCount = 1 } = signature;
  const isProminent = count >= entries * excerptShare;
  const isMinor =
    matches.every((each) => each.count < minCount) &&
    count < minCount * scatteredFactor &&
    (!isProminent || signature.isCommon === true);
  const severity = isMinor ? 'info' : signature.severity;
  const explanation = explain(signature, subjects.get('reason') ?? [], facts);
  const quoted = describeBootErrors(subjects.get('error') ?? []);
  return {
    signature,
    label: isBootFailure ? 'Boot failed' : signature.label,
    severity: isBootFailure ? 'critical' : severity,
    isBootFailure,
    isProminent,
    summary:
      byNode.length > 1
        ? joinSummaries(byNode.map((own) => buildDiagnosis(own, ending, entries, naming)))
        : toSentence(clause, shortNodes),
    ...explanation,
    meaning: [
      quoted,
      describeUntold(facts, `${clause} ${quoted} ${explanation.meaning}`),
      explanation.meaning,
    ]
      .filter(Boolean)
      .join(' '),
    prevention: renderProse(signature.prevention ?? '', facts),
    ...ending,
    nodes,
    subjects,
    evidence,
    count,
    firstMs,
    lastMs,
    periods: matches.flatMap(({ first, last }) =>
      first.atMs === null || last.atMs === null ? [] : [[first.atMs, last.atMs] as const],
    ),
  };
}

const SUMMARIES_MAX = 3;

function joinSummaries(ofNodes: readonly Diagnosis[]): string {
  const shown = ofNodes
    .map(({ summary }) => summary)
    .toSorted()
    .slice(0, SUMMARIES_MAX)
    .join(' ');
  return ofNodes.length > SUMMARIES_MAX ? `${shown} In all, ${ofNodes.length} nodes logged this.` : shown;
}

function describeBootErrors([error, ...others]: readonly string[]): string {
  if (error === undefined) return '';
  return others.length === 0 ? `The logged error is ${error}.` : `One of the logged errors is ${error}.`;
}

/** What the log says about the failed code, as far as `told` leaves it out. */
function describeUntold({ value }: DiagnosisFacts, told: string): string {
  const [term, where, plugin, module] = (['term', 'function', 'plugin', 'module'] as const).map((kind) =>
    told.toLowerCase().includes(value(kind, '').toLowerCase()) ? '' : value(kind, ''),
  );
  const shown = list([where!, plugin! && `code of the ${plugin} plugin`]);
  return [
    term && value('error', '') === '' && `The error is ${term}.`,
    shown && `The stack trace has ${shown}.`,
    module && value('function', '') === '' && `The process runs ${module}.`,
  ]
    .filter(Boolean)
    .join(' ');
}

const errorsExplainedMax = 2;

/** An error among the arguments of a message replaces the guess at its cause. */
function explain(
  signature: Signature,
  errors: readonly string[],
  facts: DiagnosisFacts,
): Pick<Diagnosis, 'meaning' | 'possibleCause' | 'fix'> {
  const known =
    (signature.component === undefined && signature.explainsReason !== true) ||
    (signature.isCrash === true && signature.severity === 'info')
      ? []
      : errors
          .map(explainError)
          .filter((each) => each !== undefined)
          .slice(0, errorsExplainedMax);
  const own = renderProse(signature.fix, facts);
  const steps = known.map(([, step = '']) => renderProse(step, facts));
  const join = (sentences: readonly (string | undefined)[]): string =>
    [...new Set(sentences)].filter(Boolean).join(' ');
  return {
    meaning: join([...known.map(([meaning]) => meaning), renderProse(signature.meaning ?? '', facts)]),
    possibleCause:
      known.length > 0 || (signature.explainsReason === true && errors.length > 0)
        ? ''
        : renderProse(signature.cause ?? '', facts),
    // After the crash of a known component, its state matters before the cause.
    fix: join(
      signature.isCrash === true && signature.component?.crash?.clue ? [own, ...steps] : [...steps, own],
    ),
  };
}

function mergeSubjects(
  matches: readonly SignatureMatch[],
  nodes: readonly string[],
  naming: Naming,
): ReadonlyMap<LogSubjectKind, readonly string[]> {
  const merged = new Map<LogSubjectKind, Set<string>>();
  for (const { subjects, node } of matches) {
    const [vhost = '/'] = subjects.get('vhost') ?? [];
    for (const [kind, values] of subjects)
      for (const value of values) {
        const alias = naming.subject(kind, value, vhost);
        // Lists of peers include the node itself, whose name lacks the domain if it comes from a prefix.
        const isItself = alias === nodes[0] || (node !== null && value.startsWith(`${node}.`));
        if (kind !== 'peer' || nodes.length > 1 || !isItself)
          getOrInsert(merged, kind, () => new Set()).add(alias);
      }
  }
  return new Map([...merged].map(([kind, values]) => [kind, [...values].slice(0, VALUES_MAX).toSorted()]));
}

function pickEvidence(bursts: readonly PlacedBurst[], naming: Naming): LogEvidence {
  const { source, first } = bursts.toSorted((a, b) => compareByTime(a.first, b.first))[0]!;
  const { last } = bursts.toSorted((a, b) => compareByTime(a.last, b.last)).at(-1)!;
  const [node, other] = new Set(bursts.flatMap((burst) => burst.node ?? []));
  return {
    file: naming.logFile(source.file),
    line: first.line,
    node: node === undefined || other !== undefined ? null : naming.short(naming.node(node)),
    count: Math.max(
      1,
      bursts.reduce((sum, { count }) => sum + count, 0),
    ),
    firstMs: first.atMs,
    lastMs: last.atMs,
  };
}

type ShapeBurst = PlacedBurst & Pick<Unrecognized, 'shape' | 'level'>;

function findUnexplainedBursts(collector: Collector, logs: Logs, period: LogPeriod): readonly ShapeBurst[] {
  return [...collector.sources].flatMap(([source, { shapes }]) =>
    [...shapes.values()].flatMap(({ shape, level, tally }) =>
      selectBursts(tally, source, logs, period).map((burst) => ({ ...burst, shape, level })),
    ),
  );
}

function groupUnrecognized(bursts: readonly ShapeBurst[], naming: Naming): readonly Unrecognized[] {
  const toKey = ({ shape, level }: ShapeBurst): string => `${level} ${shape}`;
  return listGroups(dropCopies(bursts, toKey), toKey)
    .map((group) => ({
      level: group[0]!.level,
      shape: naming.shape(group[0]!.shape),
      ...pickEvidence(group, naming),
    }))
    .toSorted((a, b) => Number(b.level === 'error') - Number(a.level === 'error') || b.count - a.count);
}
