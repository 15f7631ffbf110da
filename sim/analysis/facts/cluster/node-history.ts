/** The history of each node: its states, its outages, and what happened to its disk, its cluster and its boots. */
import type { Journal } from '../../../kernel/journal.ts';
import { NO_RECORD } from '../../../kernel/record-values.ts';
import { tablesAwaited } from '../../../world/records/announcements.ts';
import * as records from '../../../world/records/cluster.ts';
import type { ObservedNodeState } from '../../../world/records/observation.ts';
import { rules, rulesByName } from '../../../catalog/rules/registry.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { FactLog, OtherFact, OutageFact } from './fact.ts';
import { type Span, Spans, StateSpans } from './spans.ts';

const { K_19 } = rulesByName;

/** Outages of which the other nodes are not notified. */
export const SILENT_OUTAGES: readonly records.OutageKind[] = ['powered_off', 'frozen'];

/** Outages that begin with an orderly stop of the application, which takes time. */
const ORDERLY_OUTAGES: ReadonlySet<records.OutageKind> = new Set([
  'stopped',
  'app_stopped',
  'paused',
  'autoheal',
]);

/** Maximum number of outages that are kept for each node. */
const OUTAGES_MAX = 1_000;

export interface NodeStateSpan extends Span {
  readonly state: ObservedNodeState;
  readonly why: string;
  /** For a boot that had to wait for Mnesia tables: the peers that it waited for at any time, and at last. */
  tableWait?: { readonly peers: readonly string[]; readonly lastPeers: readonly string[] };
}

export interface BootFailure {
  readonly node: string;
  readonly timeUs: number;
  /** The last words of the boot. */
  readonly text: string;
}

export class NodeHistory {
  readonly states = new StateSpans<NodeStateSpan>();
  readonly outages = new Spans<OutageFact>(OUTAGES_MAX);
  /** The periods in which the application was shutting down. */
  readonly stops = new StateSpans<Span & { readonly state: 'stopping' | 'pausing' }>();
  /** The last outage of which the other nodes were not notified; null if there was none. */
  silentOutage: OutageFact | null = null;
  /** The last partition that the node detected; null if there was none. */
  partition: OtherFact | null = null;
  /** For each peer, the partition that the node first detected since one of the two was last started. */
  readonly lastingPartitions = new Map<string, OtherFact>();
  /** When a third node last told it of a peer that it cannot reach itself; else -1. */
  partialPartitionUs = -1;
  /** The record by which the node was removed from its cluster; null if it never was. */
  forgotten: OtherFact | null = null;
  /** The record in which the node gave up metadata that it had used; null if it never did. */
  overruled: OtherFact | null = null;
  /** The times at which the node sent confirms that it had withheld (PAR-40). */
  readonly confirmsReleasedUs: number[] = [];
  /** The times at which a new channel began to confirm although the node had no peers (PAR-41). */
  readonly confirmsUnguardedUs: number[] = [];
  /** The number of the record that cut the node off from the metadata of the others; `NO_RECORD` if there is none. */
  cutOffBy = NO_RECORD;
  /** The last outage in which the node lost the content of its disk without a command to empty it. */
  diskLoss: OutageFact | null = null;
  /** An operator has reset the node, or made it join another cluster. */
  wasMovedByCommand = false;
  /** The node has run in one cluster with another node at some time. */
  hasHadPeer = false;
  /** The time of the last start. */
  startedUs = 0;
  /** The last words of a boot that failed since the last start; null if none failed. */
  bootFailure: string | null = null;
  /** The first boot that ever failed; null if none did. */
  firstBootFailure: BootFailure | null = null;
  /** The reason why the node does not fit its disk or its cluster, and the rule that keeps it out; null if it fits. */
  misfit: { readonly reason: string; readonly rule: string } | null = null;
  /** The peer with which `global` on this node does not reach an agreement; null if there is none. */
  hangsWith: string | null = null;

  constructor(readonly name: string) {}

  /** The node runs and is not frozen. */
  get runs(): boolean {
    return this.states.latest === undefined || this.states.latest.state === 'running';
  }

  /** The node runs, although it may be frozen. */
  get isUp(): boolean {
    return this.runs || this.states.latest?.state === 'frozen';
  }

  /** The peers for whose Mnesia tables the node has last waited since it ran. Undefined if it has not had to wait. */
  get awaitedPeers(): readonly string[] | undefined {
    return this.states.all.findLast(({ state, tableWait }) => state === 'running' || tableWait)?.tableWait
      ?.lastPeers;
  }

  /** The outage in which the node is now; null while it serves. */
  get outage(): OutageFact | null {
    return this.outages.all.findLast(({ untilUs }) => untilUs === Infinity) ?? null;
  }

  /** The outage in which the node is now, or else its last one. */
  get lastOutage(): OutageFact | undefined {
    return this.outage ?? this.outages.latest;
  }

  /** The outages of one kind. Each ends when the node is back, or when it goes down in another way, as by a kill. */
  listOutages(how: records.OutageKind): readonly OutageFact[] {
    const { all } = this.outages;
    return all.flatMap((outage, index) => {
      if (outage.how !== how) return [];
      const next = all.slice(index + 1).find((each) => each.how !== 'frozen');
      return { ...outage, untilUs: Math.min(outage.untilUs, next?.fromUs ?? Infinity) };
    });
  }

  /** The periods in which the node did not run, after its first start. */
  absences(): readonly Span[] {
    const absences: Span[] = [];
    for (const { state, fromUs, untilUs } of this.states.all) {
      if (state === 'running' || fromUs === 0) continue;
      const last = absences.at(-1);
      if (last?.untilUs === fromUs) last.untilUs = untilUs;
      else absences.push({ fromUs, untilUs });
    }
    return absences;
  }

  /** The state of the node at this time; `down` before its first start. */
  at(timeUs: number): ObservedNodeState {
    return this.states.at(timeUs)[0]?.state ?? 'down';
  }
}

export class NodeHistories {
  private readonly byName = new Map<string, NodeHistory>();

  constructor(
    private readonly journal: Journal,
    private readonly log: FactLog,
  ) {
    this.watchStates();
    this.watchClusters();
  }

  get(name: string): NodeHistory {
    return getOrInsert(this.byName, name, () => new NodeHistory(name));
  }

  get all(): IterableIterator<NodeHistory> {
    return this.byName.values();
  }

  private watchStates(): void {
    const { journal, log } = this;
    const getNode = (name: number): NodeHistory => this.get(journal.text(name));
    journal.on(records.outageBegan, ({ timeUs, node, kind, within, because }) => {
      const how = journal.text(kind) as records.OutageKind;
      const outage = log.keep({
        kind: 'outage',
        how,
        fromUs: timeUs,
        untilUs: Infinity,
        // An outage without a cause of its own follows from the outage during which it began.
        ...log.named(timeUs, because || within, node),
      });
      const history = getNode(node);
      history.outages.begin(outage);
      if (ORDERLY_OUTAGES.has(how))
        history.stops.enter({
          state: how === 'paused' ? 'pausing' : 'stopping',
          fromUs: timeUs,
          untilUs: Infinity,
        });
      if (SILENT_OUTAGES.includes(how)) history.silentOutage = outage;
      if (how === 'disk_lost') history.diskLoss = outage;
      if (how === 'reset' || how === 'joined') history.wasMovedByCommand = true;
    });
    journal.on(records.nodeState, ({ timeUs, node, state, why }) => {
      const history = getNode(node);
      const now = journal.text(state) as ObservedNodeState;
      history.states.enter({ state: now, why: journal.text(why), fromUs: timeUs, untilUs: Infinity });
      // A node that was stopping or stopped still is when a freeze ends, and for the same reason.
      const hasThawed = journal.text(why) === 'unfreeze';
      if (!hasThawed && now !== 'frozen') history.stops.leave(timeUs);
      for (const outage of history.outages.lasting())
        if (hasThawed ? outage.how === 'frozen' : now === 'running') outage.untilUs = timeUs;
    });
    journal.on(tablesAwaited, ({ node, peers }) => {
      const boot = getNode(node).states.latest;
      const lastPeers = journal.text(peers).split(' ').filter(Boolean);
      if (boot?.state !== 'booting') return;
      boot.tableWait = { peers: [...new Set([...(boot.tableWait?.peers ?? []), ...lastPeers])], lastPeers };
    });
    journal.on(records.bootFailed, ({ timeUs, node, reason }) => {
      const history = getNode(node);
      const text = journal.text(reason);
      history.bootFailure = text;
      history.firstBootFailure ??= { node: history.name, timeUs, text };
    });
    journal.on(records.bootRefused, ({ node, reason, rule }) => {
      getNode(node).misfit = { reason: journal.text(reason), rule: rules[rule]!.id };
    });
    journal.on(records.waitingForGlobal, ({ node, peer }) => {
      const history = getNode(node);
      // A node that still runs waits to stop (PAR-38). Its boot does not hang.
      if (history.states.latest?.state !== 'running') history.hangsWith = journal.text(peer);
    });
    journal.on(records.nodeStarted, ({ timeUs, node }) => {
      const history = getNode(node);
      history.startedUs = timeUs;
      history.lastingPartitions.clear();
      for (const peer of this.all) peer.lastingPartitions.delete(history.name);
      history.hangsWith = null;
      history.bootFailure = null;
      history.misfit = null;
    });
  }

  private watchClusters(): void {
    const { journal, log } = this;
    const getNode = (name: number): NodeHistory => this.get(journal.text(name));
    journal.on(records.partitionDetected, ({ timeUs, node, peer, because }) => {
      const history = getNode(node);
      const partition = log.add('partition', timeUs, node, because);
      history.partition = partition;
      getOrInsert(history.lastingPartitions, journal.text(peer), () => partition);
    });
    journal.on(records.rabbitUp, ({ node, peer }) => {
      if (node !== peer) for (const each of [node, peer]) getNode(each).hasHadPeer = true;
    });
    journal.on(records.partialPartitionDetected, ({ timeUs, node }) => {
      getNode(node).partialPartitionUs = timeUs;
    });
    journal.on(records.forcedBoot, ({ timeUs, node, because }) => {
      log.add('forced_boot', timeUs, node, because);
    });
    journal.on(records.memberForgotten, ({ timeUs, node, rule, because }) => {
      getNode(node).forgotten = log.add('forgotten', timeUs, node, because, rule);
    });
    journal.on(records.metadataOutOfReach, ({ node, because }) => {
      getNode(node).cutOffBy = because;
    });
    journal.on(records.metadataOverruled, ({ timeUs, node, because }) => {
      getNode(node).overruled = log.add('overruled', timeUs, node, because, K_19.index);
    });
    journal.on(records.confirmsUnguarded, ({ timeUs, node }) =>
      getNode(node).confirmsUnguardedUs.push(timeUs),
    );
    journal.on(records.confirmsReleased, ({ timeUs, node }) => getNode(node).confirmsReleasedUs.push(timeUs));
  }
}
