/**
 * Checks Raft's promises in every run: at most one leader in each term (election safety), a leader that has every
 * committed entry (leader completeness), and the same entry at the same index on all members (state machine safety).
 * `following` checks log matching. The checks see all members at once, which no process can. They also tell which
 * member applies an entry first, so that the journal records each entry once.
 */
import { fail, invariant } from '../../kernel/invariant.ts';
import { NO_RECORD, type RecordNumber } from '../../kernel/record-values.ts';
import type { LogEntry } from './raft-messages.ts';
import type { RaftLog } from './raft-log.ts';

/** Number of latest entries that are kept to check slower members, and number of terms whose leaders are kept. */
const WINDOW = 4096;
const TERMS_KEPT = 256;

class Committed {
  readonly leaders = new Map<number, string>();
  readonly logs = new Map<string, RaftLog>();
  readonly window: (LogEntry | undefined)[] = [];
  last: LogEntry | undefined;
  /** Term and log of the leader that was elected last. */
  leader: { readonly term: number; readonly log: RaftLog } | undefined;
  /** True if a member has lost its disk or a change of members. Raft then promises nothing, so nothing is checked. */
  isUnchecked = false;
  /** The first call of `stopChecks` that named a step of `chaos`. Only used for journal records. */
  readonly stopOfChecks = { because: NO_RECORD };
}

export class RaftSafety {
  private clusters = 0;
  private readonly byCluster: (Committed | undefined)[] = [];

  /** A number for a new group. */
  newCluster(): number {
    this.clusters += 1;
    return this.clusters;
  }

  /**
   * Notes the log with which a member starts. Members that do not know of its removal may still count on its old log.
   */
  started(node: string, log: RaftLog): void {
    const { logs } = this.cluster(log.cluster);
    if (logs.has(node) && logs.get(node) !== log) this.stopChecks(log.cluster);
    logs.set(node, log);
  }

  /** Checks a newly elected leader. Returns true if it is the group's first leader. */
  elected(group: string, log: RaftLog, node: string): boolean {
    const committed = this.cluster(log.cluster);
    const { leaders, last, isUnchecked } = committed;
    const isFirst = leaders.size === 0;
    const other = leaders.get(log.term) ?? node;
    invariant(
      isUnchecked || other === node,
      `election safety: ${other} and ${node} both lead ${group} in term ${log.term}`,
    );
    leaders.set(log.term, node);
    if (log.term > (committed.leader?.term ?? -1)) committed.leader = { term: log.term, log };
    if (leaders.size > TERMS_KEPT) leaders.delete(leaders.keys().next().value!);
    invariant(
      isUnchecked ||
        last === undefined ||
        // A late vote can still make a leader of an earlier term, which then learns of the later one.
        last.term >= log.term ||
        last.index <= (log.snapshot?.index ?? 0) ||
        log.entry(last.index) === last,
      `leader completeness: ${node} leads ${group} without entry ${last?.index} of term ${last?.term}, which was committed`,
    );
    return isFirst;
  }

  /** Checks an entry that a member applies. Returns true if no member has applied it before. */
  applied(group: string, cluster: number, node: string, entry: LogEntry): boolean {
    const committed = this.cluster(cluster);
    const { window, isUnchecked } = committed;
    const lastIndex = committed.last?.index ?? 0;
    const { index } = entry;
    if (index <= lastIndex) {
      if (window[index % WINDOW] === entry) return false;
      if (!isUnchecked) {
        if (index <= lastIndex - WINDOW) return false;
        fail(`state machine safety: ${node} applies another entry ${index} of ${group} than the one before`);
      }
    } else if (!isUnchecked && index !== lastIndex + 1)
      fail(`${node} applies entry ${index} of ${group} before ${lastIndex + 1}`);
    committed.last = entry;
    window[index % WINDOW] = entry;
    return true;
  }

  /** True if this entry is not committed. False also for an entry that is too old to tell. */
  isUncommitted(cluster: number, entry: LogEntry): boolean {
    const { window, last } = this.cluster(cluster);
    return entry.index > (last?.index ?? 0) - WINDOW && window[entry.index % WINDOW] !== entry;
  }

  /** True if the leader of this term has this entry. Then all entries before it are the same, too. */
  leaderHas(cluster: number, term: number, index: number, entryTerm: number | undefined): boolean {
    const { leader } = this.cluster(cluster);
    return leader?.term === term && entryTerm !== undefined && leader.log.termAt(index) === entryTerm;
  }

  /** Checks that a member removes no applied entries when it removes those after `index`. */
  givesUp(group: string, cluster: number, node: string, index: number, lastApplied: number): void {
    invariant(
      index >= lastApplied || this.cluster(cluster).isUnchecked,
      `${node} is to give up entries of ${group} from ${index + 1} on, but has applied them up to ${lastApplied}`,
    );
  }

  /**
   * Stops the checks for a group in which a member began with an empty disk, or without a change of the members that is
   * in its log. Contradictions are then possible, and are not errors of the simulator. Before the first committed entry
   * the checks go on, unless `forGood` is set.
   */
  stopChecks(cluster: number, { forGood = false, because = NO_RECORD } = {}): void {
    const committed = this.cluster(cluster);
    committed.stopOfChecks.because ||= because;
    if (forGood || committed.last !== undefined) committed.isUnchecked = true;
  }

  /** True if Raft's promises no longer hold for this group. */
  isUnchecked(cluster: number): boolean {
    return this.cluster(cluster).isUnchecked;
  }

  /** The event after which Raft's promises no longer hold for this group. */
  stopOfChecks(cluster: number): { readonly because: RecordNumber } {
    return this.cluster(cluster).stopOfChecks;
  }

  private cluster(number: number): Committed {
    return (this.byCluster[number] ??= new Committed());
  }
}
