/** Sums up what the logs show of an incident. It is given facts only, so it cannot state a guess. */
import { getOrInsert, groupBy } from '../../../kernel/get-or-insert.ts';
import { chooseVerb, formatSeconds, list, quote } from '../../../text/phrases.ts';
import { type Absence, type FactKind, type LoggedFact, ownEnds } from '../evidence/evidence.ts';
import { shutdownMs } from '../evidence/outages.ts';
import { capitaliseUnnamed } from '../node-names.ts';

export interface FactWording {
  readonly node: (name: string) => string;
  /** The time of day, with the date if the incident spans several days. */
  readonly time: (ms: number) => string;
}

export interface ObservedHeadline {
  readonly label: string;
  readonly sentence: string;
  /** Names the nodes whose return the logs do not show; empty if there are none. */
  readonly status: string;
}

/** What a fact says about its node, in the past tense. `peers` stands for its peer, or for those of equal facts. */
export function describeFact({ kind, detail }: LoggedFact, peers: string): string {
  const phrases: Readonly<Record<FactKind, string>> = {
    timed_out: `timed out waiting for ${peers}`,
    disconnected: `lost the connection to ${peers}${detail && ` (${detail})`}`,
    peer_down: `reported RabbitMQ on ${peers} down`,
    reconnected: `connected to ${peers}`,
    peer_up: `reported RabbitMQ on ${peers} up`,
    partition_reported: `reported a network partition from ${peers}`,
    partial_partition: `reported a partial partition from ${peers}`,
    disconnected_on_purpose: `disconnected from ${peers} on purpose, to complete a partial partition`,
    autoheal_requested: `${detail} a request for autoheal`,
    paused: 'decided to pause (partition handling)',
    autoheal_restart: 'had to restart for autoheal',
    stop_requested: detail === 'SIGTERM' ? 'received SIGTERM' : 'began to shut down',
    closed_listeners: 'stopped listening',
    killed: detail === 'oom' ? 'got OOM-killed' : 'got killed by a signal',
    unclean_end: 'ended without logging a shutdown',
    booting: `began to start${detail && ` RabbitMQ ${detail}`}`,
    boot_failed: 'failed to start',
    started: 'completed a start',
    alarm_set: `reported a ${detail} alarm on ${peers}`,
    alarm_cleared: `reported the end of the ${detail} alarm on ${peers}`,
    member_removed: `began to remove ${peers} from the cluster`,
    queue_crashed: `restarted the crashed queue ${quote(detail)}`,
  };
  return phrases[kind];
}

/** The facts that a headline can state, the worst first. */
const labels: readonly (readonly [FactKind, string])[] = [
  ['killed', 'Killed'],
  ['paused', 'Paused'],
  ['partition_reported', 'Split-brain'],
  ['autoheal_restart', 'Split-brain'],
  ['unclean_end', 'Unclean stop'],
  ['partial_partition', 'Partitioned'],
  ['disconnected_on_purpose', 'Partitioned'],
  ['autoheal_requested', 'Partitioned'],
  ['timed_out', 'Unreachable'],
  ['queue_crashed', 'Crashed'],
  ['alarm_set', 'Blocked'],
  ['stop_requested', 'Stopped'],
  ['disconnected', 'Disconnected'],
  ['peer_down', 'Node down'],
  ['member_removed', 'Removed'],
  ['boot_failed', 'Boot failed'],
  ['closed_listeners', 'Stopped'],
  ['booting', 'Started'],
  ['started', 'Started'],
];
const sentencesMax = 4;
/** Stated only if the logs show nothing worse. */
const lesser: ReadonlySet<FactKind> = new Set(['closed_listeners', 'booting', 'started']);

export function summarizeFacts(
  facts: readonly LoggedFact[],
  absences: readonly Absence[],
  words: FactWording,
): ObservedHeadline {
  const reports = facts.filter(({ kind }) => kind === 'partition_reported');
  // If both sides report a partition, it goes without saying that they had lost each other.
  const isImplied = ({ kind }: LoggedFact): boolean =>
    (kind === 'timed_out' || kind === 'disconnected') && reports.length > 0 && isMutual(reports);
  const news = dropEchoes(facts).filter((fact) => !isImplied(fact));
  const present = labels.filter(([kind]) => news.some((fact) => fact.kind === kind));
  const [worstKind, label = 'Unexplained'] = present[0] ?? [];
  const missing = absences.filter(({ back }) => back === null);
  const worst = present.map(([kind]) => kind).filter((kind) => kind === worstKind || !lesser.has(kind));
  // However much happened before, the reader must learn how a node ended that is still down.
  const isFinal = (fact: LoggedFact): boolean =>
    ownEnds.includes(fact.kind) && missing.some(({ node }) => node === fact.node);
  const stated = new Set([...worst.slice(0, sentencesMax), ...news.filter(isFinal).map(({ kind }) => kind)]);
  const sentences = [...new Set(news.map(({ kind }) => kind))]
    .filter((kind) => stated.has(kind))
    .map((kind) =>
      describeAll(
        news.filter((fact) => fact.kind === kind),
        facts,
        words,
      ),
    );
  const names = (hasEnded: boolean): string =>
    list(
      missing
        .filter((each) => each.hasEnded === hasEnded)
        .map(({ node }) => words.node(node))
        .toSorted(),
    );
  const unseen = [
    names(true) && `${names(true)} running again`,
    names(false) && `contact with ${names(false)} being restored`,
  ].filter(Boolean);
  const isRestart = worstKind === 'stop_requested' && missing.length === 0;
  return {
    label: isRestart ? 'Restarted' : label,
    sentence:
      capitaliseUnnamed([...sentences, ...describeReturns(absences, words)].join(' ')) ||
      'The logs suggest a failure, but no line reports it.',
    status: missing.length === 0 ? '' : `The logs do not show ${unseen.join(', or ')}.`,
  };
}

/** Leaves out the facts that only repeat a worse one about the same nodes. */
export function dropEchoes(facts: readonly LoggedFact[]): readonly LoggedFact[] {
  const collect = (key: (fact: LoggedFact) => string, ...wanted: FactKind[]): ReadonlySet<string> =>
    new Set(facts.filter(({ kind }) => wanted.includes(kind)).map(key));
  const link = ({ node, peer }: LoggedFact): string => [node, peer].toSorted().join(' ');
  const ended = collect(({ node }) => node, ...ownEnds);
  const managed = collect(({ node }) => node, 'paused', 'autoheal_restart');
  const timedOut = collect(link, 'timed_out');
  const losses = groupBy(
    facts.filter(({ kind }) => ['timed_out', 'disconnected', 'disconnected_on_purpose'].includes(kind)),
    link,
  );
  // A connection that is lost much later does not explain why RabbitMQ was down.
  const isLost = (fact: LoggedFact): boolean =>
    (losses.get(link(fact))?.[0]?.fromMs ?? Infinity) < fact.toMs + shutdownMs;
  return facts.filter((fact) => {
    if (fact.kind === 'disconnected')
      return !timedOut.has(link(fact)) && (!ended.has(fact.peer) || managed.has(fact.peer));
    if (fact.kind === 'peer_down') return !isLost(fact) && !ended.has(fact.peer);
    if (fact.kind === 'autoheal_requested') return managed.size === 0;
    if (fact.kind === 'closed_listeners') return !ended.has(fact.node);
    return fact.kind !== 'stop_requested' || fact.detail !== '' || !managed.has(fact.node);
  });
}

/** One sentence for facts of one kind. */
function describeAll(same: readonly LoggedFact[], all: readonly LoggedFact[], words: FactWording): string {
  const [first] = same as readonly [LoggedFact];
  const names = (nodes: readonly string[]): string => list([...new Set(nodes)].toSorted().map(words.node));
  if (first.kind === 'alarm_set') return describeAlarms(same, all, words);
  if (first.kind === 'unclean_end') {
    const who = names(same.map(({ node }) => node));
    const times =
      same.every(({ node }) => node === first.node) && same.length > 1 ? ` ${same.length} times` : '';
    const toMs = Math.max(...same.map((fact) => fact.toMs));
    return `${who} ${describeFact(first, '')}${times} between ${words.time(first.fromMs)} and ${words.time(toMs)}.`;
  }
  const byPhrase = new Map<string, string[]>();
  for (const [node, own] of groupBy(same, (fact) => fact.node)) {
    // A reason that only some of the lines give must not be attributed to the others.
    const alike = own.filter(({ detail }) => detail === own[0]!.detail);
    const fact =
      alike.length === own.length || first.kind !== 'disconnected' ? own[0]! : { ...own[0]!, detail: '' };
    getOrInsert(byPhrase, describeFact(fact, names(own.map(({ peer }) => peer))), () => []).push(node);
  }
  const clauses = [...byPhrase].map(([phrase, nodes]) => `${names(nodes)} ${phrase}`);
  return `${clauses.length === 2 && isMutual(same) ? `${clauses[0]}, and vice versa` : clauses.join('; ')}.`;
}

/** True if each node said the same of the other. */
function isMutual(same: readonly LoggedFact[]): boolean {
  const said = new Set(
    same.map(({ node, peer, kind, detail }) => `${node} ${peer} ${kind === 'disconnected' ? detail : ''}`),
  );
  return same.every(({ node, peer, kind, detail }) =>
    said.has(`${peer} ${node} ${kind === 'disconnected' ? detail : ''}`),
  );
}

function describeAlarms(
  raised: readonly LoggedFact[],
  all: readonly LoggedFact[],
  words: FactWording,
): string {
  const firsts = raised.filter(
    (fact, nth) =>
      raised.findIndex(({ peer, detail }) => peer === fact.peer && detail === fact.detail) === nth,
  );
  const clauses = firsts.map(({ peer, detail, fromMs }) => {
    const changes = all.filter(
      (fact) =>
        fact.kind.startsWith('alarm') &&
        fact.peer === peer &&
        fact.detail === detail &&
        fact.fromMs >= fromMs,
    );
    const raise = `${words.node(peer)} raised a ${detail} alarm`;
    const cleared = changes.find(({ kind }) => kind === 'alarm_cleared');
    if (cleared === undefined) return raise;
    const lasted = formatSeconds(Math.round((cleared.fromMs - fromMs) / 1_000));
    const hasReturned = changes.slice(changes.indexOf(cleared)).some(({ kind }) => kind === 'alarm_set');
    return `${raise} that cleared after ${lasted}${hasReturned ? ' but came back' : ''}`;
  });
  return `${list(clauses)}. An alarm blocks publishers on every node.`;
}

function describeReturns(absences: readonly Absence[], words: FactWording): readonly string[] {
  const returned = absences.filter(({ back }) => back !== null);
  const restarted = returned.filter(({ hasEnded }) => hasEnded);
  const time = (some: readonly Absence[]): string =>
    words.time(Math.max(...some.map(({ back }) => back!.toMs)));
  const nodes = restarted.map(({ node }) => words.node(node)).toSorted();
  if (nodes.length > 0)
    return [`${list(nodes)} ${chooseVerb(nodes, 'was', 'were')} running again by ${time(restarted)}.`];
  return returned.length > 0 && returned.length === absences.length
    ? [`Contact was restored by ${time(returned)}.`]
    : [];
}
