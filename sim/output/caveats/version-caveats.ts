/** Caveats for a run whose version of RabbitMQ was assumed, substituted, or modelled after another version. */
import { getVerb } from '../../scenario/chaos/verbs.ts';
import type { Scenario } from '../../scenario/model.ts';
import { getRule } from '../../catalog/rules/registry.ts';
import { findAssumedOrigin } from '../../catalog/versions/behaviours.ts';
import { borrowedParts, unrecorded } from '../../catalog/versions/evidence.ts';
import { INHERITED } from '../../catalog/versions/names.ts';
import { findPatchBugs, PATCH_BUGS } from '../../catalog/versions/patches.ts';
import { DEFAULT_VERSION, getVersion } from '../../catalog/versions/versions.ts';
import type { Observation } from '../../world/records/observation.ts';
import type { History } from '../../analysis/facts/cluster/history.ts';
import { describeCrashingBugs, describeKnownBugs } from '../words/known-bugs.ts';
import { list } from '../../text/phrases.ts';
import { KNOWN_BUGS, type BugFeature } from '../../catalog/versions/known-bugs.ts';
import { listProtocols } from '../../scenario/protocol-support.ts';
import { type BrokerUse, findRelevantBugs } from '../../catalog/versions/find-known-bugs.ts';
import { isOldRelease, isUncompared, toFirstRelease } from '../../catalog/versions/old-releases/releases.ts';
import { findRelease } from '../../scenario/series.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import { markAsLimits, type RunCaveat } from './run-caveat.ts';

export type VersionFacts = Pick<
  Scenario,
  'rabbitmq' | 'patchRelease' | 'isVersionAssumed' | 'isMajorOnly' | 'nodes' | 'chaos' | 'statefulSet'
>;

export const UNVERIFIED_RELEASE = 'whether the real release behaves as modelled';

/** `rules`: the ids of the rules that the run used. */
export function listScenarioVersionCaveats(
  scenario: VersionFacts,
  rules: readonly string[],
): readonly RunCaveat[] {
  return [
    ...describeMajorOnly(scenario),
    ...listVersionCaveats(scenario, rules),
    ...describePatchBugs(scenario, rules),
  ];
}

/** As the tag of an image, a major version stands for its newest series. */
function describeMajorOnly({ isMajorOnly, rabbitmq = '' }: VersionFacts): readonly RunCaveat[] {
  if (isMajorOnly !== true) return [];
  const [major] = rabbitmq.split('.');
  return [
    `RabbitMQ ${rabbitmq} was simulated, because "rabbitmq: ${major}" names no series. Write the one that you run.`,
  ];
}

/** One caveat if a cause cites a rule that this version is only assumed to share with another. */
export function listAssumedCauseCaveats(
  minor: string | undefined,
  rules: readonly string[],
): readonly string[] {
  const { name } = getVersion(minor);
  const assumed = [...new Set(rules)].flatMap((rule) => {
    const origin = findAssumedOrigin(name, rule);
    return origin === undefined ? [] : `"${getRule(rule).title}", which is assumed to be as in ${origin}`;
  });
  return assumed.length === 0
    ? []
    : [`Not verified on RabbitMQ ${name}: the cause rests on the rule ${list(assumed)}.`];
}

type BugFacts = Pick<
  Scenario,
  'rabbitmq' | 'statedRelease' | 'topology' | 'workloads' | 'chaos' | 'servesMqtt'
> &
  Partial<Pick<Scenario, 'partitionHandling'>>;

const FAILURE_OF_COMMAND: Readonly<Record<string, BugFeature>> = {
  drain: 'handover',
  rebalance: 'handover',
  forget_cluster_node: 'forget',
  purge_queue: 'purge',
};

function maySplit(chaos: Scenario['chaos']): boolean {
  return chaos.some(({ action }) => getVerb(action).threat === 'partition');
}

function listFailures(
  { chaos, partitionHandling: handling }: BugFacts,
  history?: History,
): readonly string[] {
  const nodes = [...(history?.nodes.all ?? [])];
  const hasAbsence = nodes.length > 1 && nodes.some((node) => node.absences().length > 0);
  const hasLostPeer = Boolean(history?.peers.all.length);
  return [
    ...(hasAbsence || hasLostPeer ? ['node_failure'] : []),
    ...(hasLostPeer && maySplit(chaos) ? ['partition'] : []),
    ...(handling === undefined ? [] : ['recover' in handling ? handling.recover : handling.kind]),
    ...chaos.flatMap(({ action }) => ('words' in action && FAILURE_OF_COMMAND[action.words[0] ?? '']) || []),
  ];
}

/** Clients and steps declare queues too, so the types come from what the run left, and from the file. */
function describeUse(
  scenario: BugFacts,
  { queues: observed }: Pick<Observation, 'queues'>,
  history?: History,
): BrokerUse {
  const { topology, workloads } = scenario;
  const { queues, exchanges, parameters, policies, operatorPolicies = [], shovels = [] } = topology;
  const declared = workloads.flatMap((each) => ('declare' in each && each.declare) || []);
  return {
    failures: listFailures(scenario, history),
    types: [
      ...Object.values(observed).map(({ type }) => type),
      ...queues.map((queue) => queue.arguments['x-queue-type']).filter((type) => typeof type === 'string'),
      ...exchanges.map(({ type }) => type),
      ...parameters.map(({ component }) => component),
      ...shovels.map(() => 'shovel'),
    ],
    settings: [
      ...[...queues, ...declared].map((queue) => queue.arguments),
      ...[...policies, ...operatorPolicies].map(({ definition }) => definition),
    ],
    protocols: listProtocols(scenario),
    hasExclusiveQueue: declared.some(({ exclusive }) => exclusive),
    hasDirectReply: workloads.some((each) => each.kind === 'rpc' && each.directReplyTo),
    hasElection: !!history?.queues.all.some(({ type, promotions }) => type === 'quorum' && promotions[0]),
  };
}

/** The fields of a result that only an old release has. */
export function describeOldRelease(
  ...[scenario, ...run]: Parameters<typeof describeUse>
): Pick<RunResult, 'known_bugs'> {
  const release = findRelease(scenario);
  if (!isOldRelease(release)) return {};
  const bugs = findRelevantBugs(toFirstRelease(release), describeUse(scenario, ...run));
  return { known_bugs: bugs.map(({ reference }) => reference) };
}

/** For an answer about many runs. `triesAllFaults`: they also have faults that the scenario does not list. */
export function listOldReleaseCaveats(scenario: Scenario, triesAllFaults: boolean): readonly string[] {
  const { rabbitmq, nodes, chaos, lacking = [] } = scenario;
  if (!isOldRelease(rabbitmq)) return lacking;
  const failures = [...listFailures(scenario)];
  if (nodes.length > 1) {
    if (triesAllFaults || chaos.length > 0) failures.push('node_failure');
    if (triesAllFaults || maySplit(chaos)) failures.push('partition');
  }
  const use = { ...describeUse(scenario, { queues: {} }), failures };
  return [...lacking, ...describeKnownBugs(findRelease(scenario), use)];
}

export function listKnownBugCaveats(
  ...[scenario, ...run]: Parameters<typeof describeUse>
): readonly string[] {
  const { statedRelease, rabbitmq, chaos } = scenario;
  if (statedRelease === undefined && !isOldRelease(rabbitmq)) return [];
  const use = describeUse(scenario, ...run);
  const hasCrash = chaos.some(({ action }) => action.verb === 'crash_queue');
  const simulated = findPatchBugs(statedRelease).map(({ rule }) => rule);
  return [
    ...(hasCrash && statedRelease !== undefined ? describeCrashingBugs(statedRelease, use) : []),
    ...describeKnownBugs(findRelease(scenario), use, simulated),
  ];
}

function describePatchBugs(
  { rabbitmq, patchRelease }: VersionFacts,
  rules: readonly string[],
): readonly RunCaveat[] {
  const met = PATCH_BUGS.filter(({ rule, series }) => series === rabbitmq && rules.includes(rule));
  return met.map((bug) => {
    const releases = `RabbitMQ ${bug.series}.0 to ${bug.series}.${bug.fixedIn - 1}`;
    const symptom =
      KNOWN_BUGS.find(({ rule }) => rule === bug.rule)?.symptom ?? `see "watership explain ${bug.rule}"`;
    return findPatchBugs(patchRelease).includes(bug)
      ? `This run hits a bug in ${releases}: ${symptom}. It is fixed in ${bug.series}.${bug.fixedIn}.`
      : {
          topic: `a bug in ${releases}`,
          text: `${releases} have a bug (${bug.rule}) that can change this run. If you use one, name it in "rabbitmq:".`,
        };
  });
}

function describeAssumedVersion({ statefulSet }: VersionFacts): string {
  const ofImage = statefulSet?.template.release ?? statefulSet?.template.rabbitmq ?? null;
  return ofImage === null
    ? `No version was given, so RabbitMQ ${DEFAULT_VERSION} was assumed. Set "rabbitmq:" in the scenario to your version.`
    : `RabbitMQ ${DEFAULT_VERSION} was assumed, because the image does not choose the version that the pods start with. Add rabbitmq: "${ofImage}" at the top level of the scenario.`;
}

/** At most one sentence for each version that nodes start with. */
function listVersionCaveats(scenario: VersionFacts, rules: readonly string[]): readonly RunCaveat[] {
  const { nodes, chaos } = scenario;
  const hasStep = (verb: string): boolean => chaos.some(({ action }) => action.verb === verb);
  const hasFault = chaos.some(({ action }) => getVerb(action).kind !== 'harmless');
  const asked = new Set(nodes.map(({ rabbitmq }) => rabbitmq ?? scenario.rabbitmq));
  // With several versions in one run, the rules do not show which version used them.
  const ownRules = asked.size > 1 || hasStep('upgrade') ? [] : rules;
  return [...asked].flatMap((minor): readonly RunCaveat[] => {
    if (minor === undefined && scenario.isVersionAssumed === true) return [describeAssumedVersion(scenario)];
    const { name } = getVersion(minor);
    if (minor !== undefined && minor !== name)
      // The scenario's assumptions name the series that were never compared.
      return isUncompared(minor)
        ? []
        : markAsLimits(UNVERIFIED_RELEASE, [
            `RabbitMQ ${minor} was simulated as ${name}, with its own defaults.`,
          ]);
    // The inherited series is named among the scenario's assumptions.
    if (!hasFault || name === INHERITED.series) return [];
    const borrowed = borrowedParts.filter(
      (part) =>
        part.isBorrowedBy[name] &&
        (part.onlyAfter === undefined || hasStep(part.onlyAfter)) &&
        part.rules.some((rule) =>
          isUsed(
            rule,
            ownRules.filter((id) => !part.except?.includes(id)),
          ),
        ),
    );
    if (borrowed.length > 0) {
      const parts = borrowed.map((part) => part.name);
      const sources = [...new Set(borrowed.map(({ from }) => from))];
      return markAsLimits(UNVERIFIED_RELEASE, [
        `Not verified on RabbitMQ ${name}: the model of ${list(parts)} is taken from ${list(sources)}.`,
      ]);
    }
    const neighbours = unrecorded[name];
    return neighbours === undefined
      ? []
      : markAsLimits(UNVERIFIED_RELEASE, [
          `Not verified on RabbitMQ ${name}: failure handling, which is modelled on ${list(neighbours)}.`,
        ]);
  });
}

function isUsed(ruleOrChapter: string, rules: readonly string[]): boolean {
  return rules.some((id) => id === ruleOrChapter || id.startsWith(`${ruleOrChapter}-`));
}
