/** What a detector returns, and the helpers that all detectors share. */
import type { CellDamage } from '../adapters/audit/cell-damage.ts';
import type { StoredRisk } from '../../runs/setup-risks.ts';
import type { Warning } from '../../scenario/problem.ts';
import type { ProblemTraits } from '../../analysis/problems/problem-traits.ts';
import type { AdviceLine } from '../../analysis/result/answer.ts';
import type { Finding, FindingLocation, Fix } from '../../analysis/result/finding.ts';
import { getOrInsert, groupBy } from '../../kernel/get-or-insert.ts';
import {
  capitalise,
  chooseVerb,
  formatNounWithNames,
  formatSubject,
  list,
  NAMES_MAX,
  quote,
  quoteFew,
} from '../../text/phrases.ts';
import type { Stated } from '../readers/application-facts.ts';
import type { PodFinding } from './deployment/check-pods.ts';
import type { Cut } from './trials/cut.ts';
import type { TrialFailure } from './trials/failures.ts';
import type { TrialMeasure } from './trials/measures.ts';
import {
  type ClientValue,
  type Cluster,
  type ClusterClient,
  type ClusterQueue,
  isInvented,
  knows,
} from './cluster/cluster.ts';

/** Two runs that differ in one thing. */
export interface RuleTrial {
  readonly measure: TrialMeasure;
  readonly cut: Cut;
  readonly fixed: Cut;
}

/** The forms that single commands have for a risk. */
interface RiskDetail {
  /** What `check` returns for a single manifest or scenario. */
  readonly pod?: PodFinding | undefined;
  /** What the message adds to the title, if it begins with the title. It may be empty. */
  readonly beyondTitle?: string;
  readonly warning?: Warning | undefined;
  /** True if it is among the warnings about a scenario file. */
  readonly isWarning?: boolean;
  /** What `accept` names after the kind, if that is not each queue or client, with the sentence of a failed check. */
  readonly subjects?: readonly { readonly name: string; readonly sentence: string; readonly line?: number }[];

  readonly storedAs?: readonly StoredRisk[] | undefined;
  /** It is left out if this rule reports the same queues or setting. */
  readonly partOf?: string | undefined;
}

/** A finding before any run. `kind` names its rule, which supplies the usual severity and fix. */
export interface DetectedRisk extends Omit<Finding, 'feature' | 'status' | 'severity' | 'fix'> {
  readonly severity?: Finding['severity'];
  /** The rule set that first reported such a case, if that is later than the first. */
  readonly since?: number;
  /** The feature that found it, if that is not the audit. Runs may prove such a finding, but never weaken it. */
  readonly feature?: Finding['feature'];
  /** The problem that the general failure tests have shown. Absent for the risk of a rule. */
  readonly traits?: ProblemTraits;
  readonly title: string;
  readonly vhost: string | null;
  readonly queues: readonly string[];
  /** For a risk of the whole cluster: whether a queue, of any virtual host, is exposed to it. */
  readonly exposes?: (queue: ClusterQueue) => boolean;
  readonly clients: readonly string[];
  readonly nodes: readonly string[];
  /** Tells findings of one kind apart that concern no queue, client or node: a setting, a variable or a policy. */
  readonly key?: string | undefined;
  /** Every line with this mistake, if there are several. */
  readonly locations?: readonly FindingLocation[];
  /** True if the cluster is seen to lose messages this way, which no simulation can make less severe. */
  readonly isHappening?: boolean;
  /** Why a setting that should prevent this has no effect, as a sentence. Absent if there is no such setting. */
  readonly ineffective?: string | undefined;
  /** `needs`: what the summary needs beyond its lines and an old release may lack, by the names in `additions.ts`. */
  readonly fix?: (Partial<Pick<Fix, 'summary' | 'lines'>> & { readonly needs?: readonly string[] }) | null;
  /** True if the owner has to check something first, so that the fix is never written as a diff. */
  readonly needsJudgement?: boolean;
  /** The guesses on which it rests, as clauses. `message` ends with them. */
  readonly assumes?: readonly string[];
  /** What speaks against its guesses, as a clause. With that, it is no finding, but listed as not checked. */
  readonly doubt?: string;
  readonly detail?: RiskDetail;
  /** Tried in order, until one proves the risk. Without any, it is reported as observed. */
  readonly trials: readonly RuleTrial[];
  /**
   * True for an impact in the general sweep that has this root cause. Asked only about its own queues, if it has any.
   */
  readonly explains?: (damage: CellDamage, failure: TrialFailure) => boolean;
}

/** Something that a rule could not decide. */
export interface Unchecked {
  readonly kind: string;
  /** What is unknown, without a full stop. Present if `message` has more than this sentence. */
  readonly title?: string;
  /** What is unknown and why, in full sentences. */
  readonly message: string;
  readonly location: FindingLocation | null;
}

export type RuleCheck = (cluster: Cluster) => readonly DetectedRisk[];

export type Detection = DetectedRisk | Unchecked;

/** A risk without trials, which concerns only what it names. */
export function createRisk(
  risk: Pick<DetectedRisk, 'kind' | 'title' | 'message' | 'location'> & Partial<DetectedRisk>,
): DetectedRisk {
  return { hazard: null, evidence: [], vhost: null, queues: [], clients: [], nodes: [], trials: [], ...risk };
}

export function createTrial(measure: TrialMeasure, cut: Cut, fix: Partial<Cut>): RuleTrial {
  return { measure, cut, fixed: { ...cut, ...fix } };
}

/** Groups by virtual host and `getVariant`, and keeps code apart. The heaviest item comes first in its group. */
export function groupAlike<
  Item extends { readonly vhost: string; readonly stated?: object; readonly protocol?: string },
>(
  items: readonly Item[],
  weigh: (item: Item) => number,
  getVariant: (item: Item) => unknown = () => null,
): readonly (readonly [Item, ...Item[]])[] {
  const sorted = items.toSorted((a, b) => weigh(b) - weigh(a));
  const groups = groupBy(sorted, (item) =>
    JSON.stringify([item.vhost, !item.stated, item.protocol, getVariant(item)]),
  );
  return [...groups.values()] as [Item, ...Item[]][];
}

/** The messages that a failure of some seconds puts at risk. */
export function estimateExposure({ persistentBacklog, transientBacklog, rate }: ClusterQueue): number {
  return persistentBacklog + transientBacklog + (rate ?? 0) * 10;
}

export function listNames(items: readonly Pick<ClusterQueue, 'name' | 'guessed'>[]): readonly string[] {
  return [...new Set(items.filter((item) => !isInvented(item)).map(({ name }) => name))];
}

/** `Queue "orders" is` or `5 queues are`. */
export function formatSubjectAndVerb(
  noun: string,
  items: readonly { readonly name: string }[],
  one: string,
  many: string,
): string {
  const names = listNames(items);
  if (names.length === 0) return `${capitalise(noun)}s ${many}`;
  // An expression, such as the parameter of a wrapper, may stand for any of the other names.
  const literals = names.filter((name) => !name.startsWith('${'));
  if (literals.length === names.length || names.length === 1)
    return `${formatSubject(noun, names)} ${chooseVerb(names, one, many)}`;
  if (literals.length > NAMES_MAX) return `At least ${literals.length} ${noun}s ${many}`;
  if (literals.length === 0) return `${capitalise(noun)}s that are named at run time ${many}`;
  return `${capitalise(noun)}s such as ${list(literals.map(quote))} ${many}`;
}

type Concerned = Pick<
  DetectedRisk,
  'vhost' | 'queues' | 'clients' | 'nodes' | 'location' | 'locations' | 'evidence'
>;

const usersByCluster = new WeakMap<Cluster, Map<ClusterQueue, ClusterClient[]>>();

/** The clients that publish to a queue or consume from it. */
export function listQueueClients(cluster: Cluster, queue: ClusterQueue): readonly ClusterClient[] {
  const users = getOrInsert(usersByCluster, cluster, () => {
    const byQueue = new Map<ClusterQueue, ClusterClient[]>();
    for (const client of cluster.clients)
      for (const used of new Set([...(client.publishing?.queues ?? []), ...(client.consuming?.queues ?? [])]))
        getOrInsert(byQueue, used, () => []).push(client);
    return byQueue;
  });
  return users.get(queue) ?? [];
}

/** `value` is the one that is wrong, if an application states it. */
export function concernQueues(
  cluster: Cluster,
  queues: readonly ClusterQueue[],
  value?: 'durable' | 'autoDelete',
): Concerned {
  const findStated = ({ stated }: ClusterQueue) => (value && stated?.[value]) ?? null;
  const locations = queues.flatMap((queue) => [
    ...[findStated(queue)?.location ?? queue.location ?? []].flat(),
    ...(queue.redeclarations ?? []).map((other) => (value && other[value]?.location) ?? other.location),
  ]);
  const own = new Set(queues);
  // A publisher that others could be mistaken for is too wild a guess to be named.
  const clients = [...new Set(queues.flatMap((queue) => listQueueClients(cluster, queue)))].filter(
    ({ publishing, consuming }) =>
      publishing?.rivals.length === 0 || consuming?.queues.some((queue) => own.has(queue)) === true,
  );
  const guessed = clients.filter(
    ({ publishing }) =>
      publishing?.areQueuesGuessed === true && publishing.queues.some((queue) => own.has(queue)),
  );
  const guess = `The API does not show where clients publish. For ${formatNounWithNames('client', listNames(guessed))}, that is a guess from message rates and sizes.`;
  return {
    vhost: queues[0]?.vhost ?? null,
    queues: listNames(queues),
    clients: listNames(clients),
    nodes: cluster.source === 'files' ? [] : [...new Set(queues.flatMap(({ replicas }) => replicas))],
    location: locations[0] ?? null,
    locations,
    evidence: guessed.length === 0 ? listEvidence(queues.map(findStated)) : [guess],
  };
}

export function concernClients(
  clients: readonly ClusterClient[],
  listQueues: (client: ClusterClient) => readonly ClusterQueue[],
  value?: ClientValue,
): Concerned {
  const queues = listNames(clients.flatMap(listQueues));
  const findStated = ({ stated }: ClusterClient) => (value && stated?.[value]) ?? null;
  const locations = clients.flatMap((client) => findStated(client)?.location ?? client.location ?? []);
  return {
    vhost: clients[0]!.vhost,
    queues,
    clients: listNames(clients),
    nodes: [],
    location: locations[0] ?? null,
    locations,
    evidence: listEvidence(clients.map(findStated)),
  };
}

export function concernCluster(cluster: Cluster): Concerned {
  const { nodes, location } = cluster;
  return {
    vhost: null,
    queues: [],
    clients: [],
    nodes: knows(cluster, 'nodes') ? nodes : [],
    location,
    evidence: [],
  };
}

export function listEvidence(values: readonly (Stated<unknown> | null)[]): readonly string[] {
  return [...new Set(values.flatMap((value) => value?.evidence ?? []))];
}

/** The change in the syntax of each library concerned, or else `general`. */
export function advise(
  values: readonly (Stated<unknown> | null | undefined)[],
  general: readonly AdviceLine[],
): readonly AdviceLine[] {
  const texts = new Set(values.flatMap((value) => value?.advice ?? []));
  return texts.size === 0 ? general : [...texts].map(toClientsLine);
}

/** A sentence, with a leading space, that marks the targets of publishers as a guess; empty if they are facts. */
export function describeGuessedTargets(publishers: readonly ClusterClient[]): string {
  const guessed = publishers.flatMap(({ publishing }) =>
    publishing?.areQueuesGuessed ? publishing.queues : [],
  );
  if (guessed.length === 0) return '';
  return ` The API does not show where a client publishes: ${quoteFew(listNames(guessed), 'queues')} ${chooseVerb(listNames(guessed), 'is', 'are')} a guess from message rates and sizes.`;
}

export function toClientsLine(text: string): AdviceLine {
  return { place: 'clients', text };
}

/** The fewest replicas of which any one can fail. */
export const SAFE_REPLICAS = 3;
