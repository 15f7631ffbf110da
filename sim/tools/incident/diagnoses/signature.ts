/** What the catalog is made of. A signature identifies the messages of one problem, and explains it. */
import type { Severity } from '../../../analysis/result/finding.ts';
import type { LogEventName } from '../logs/table.ts';
import type { IncidentKind } from '../faults/summary.ts';

/** What a log entry can name. A pattern captures a subject with a named group of the same name. */
export type LogSubjectKind =
  | 'peer'
  | 'queue'
  | 'exchange'
  | 'vhost'
  | 'user'
  | 'client'
  | 'link'
  | 'stream'
  | 'upstream'
  | 'group'
  | 'process'
  | 'port'
  | 'host'
  | 'file'
  | 'setting'
  | 'amount'
  | 'timeout_ms'
  | 'duration_ms'
  | 'free_bytes'
  | 'used_bytes'
  | 'limit_bytes'
  | 'function'
  | 'plugin'
  | 'term'
  | 'error'
  | 'module'
  | 'reason';

/** Log lines that show that a problem is over. A `restart` counts once the startup that it begins is complete. */
export type Recovery =
  | 'restart'
  | 'startup'
  | 'memory_alarm_cleared'
  | 'disk_alarm_cleared'
  | 'boot_ended'
  | 'peer_up'
  | 'autoheal_finished'
  | 'metadata_synced'
  | 'leader_elected'
  | 'vhost_started'
  | 'link_connected'
  | 'maintenance_ended';

/** The subjects of a diagnosis, as phrases. Each has a neutral form for logs that do not name it. */
export interface DiagnosisFacts {
  /** `mq1 and mq2`, or `the node`. */
  readonly node: string;
  /** `mq3`, or `another node`. */
  readonly peer: string;
  /** `queue "orders" in vhost "shop"`, or `a queue`. */
  readonly queue: string;
  readonly exchange: string;
  /** Whichever of the two the log names, or both. */
  readonly queueOrExchange: string;
  readonly vhost: string;
  /** The queue, or else the Raft group, that a message of Ra is about. */
  readonly member: string;
  /** `shovel "to-dr"`, or `a shovel`. */
  readonly shovel: string;
  /** `--vhost shop`, for a command. It has a placeholder unless the log names exactly one vhost. */
  readonly vhostOption: string;
  /** `--vhost shop orders` */
  readonly queueOperands: string;
  readonly user: string;
  /** ` from 10.2.7.40`, or empty. */
  readonly from: string;
  /** ` 3 times`, or empty for a single occurrence. */
  readonly times: string;
  readonly count: number;
  /** The values as a list in a sentence, or `otherwise`. */
  readonly value: (kind: LogSubjectKind, otherwise: string) => string;
  /** The same, with each value in quotes. */
  readonly quoted: (kind: LogSubjectKind, otherwise: string) => string;
  /** The values in parentheses after a space, or empty. */
  readonly aside: (kind: LogSubjectKind, prefix?: string, suffix?: string) => string;
  /** A command or a setting, or its equivalent in the release that wrote the log. */
  readonly term: (name: string) => string;
  /** What that release lacks of these rows of `additions.ts`, in parentheses after a space, or empty. */
  readonly needs: (...names: readonly string[]) => string;
  /** The numeric values, in ascending order. */
  readonly numbers: (kind: LogSubjectKind) => readonly number[];
  /** The first value, for use in a command. */
  readonly first: (kind: LogSubjectKind, placeholder: string) => string;
}

export type ContextKind =
  | 'queue'
  | 'exchange'
  | 'vhost'
  | 'user'
  | 'client'
  | 'peer'
  | 'link'
  | 'stream'
  | 'group'
  | 'file'
  | 'function'
  | 'reason';

export type Prose = string | ((facts: DiagnosisFacts) => string);

/** A part of a broker. `catalog/components.ts` lists them. */
export interface BrokerComponent {
  readonly label: string;
  /** A step that only looks, whatever went wrong. */
  readonly check: Prose;
  /** Whose connections its errors are about. Those of a `remote` server say nothing about this node's clients. */
  readonly talksTo?: 'clients' | 'remote';
  readonly crash?: {
    /** Matches a clue of a crash report: a module, a registered name, or the tag of a state record after `#`. */
    readonly clue?: RegExp;
    readonly process: Prose;
    /** What the crash means for messages, and whether the process restarts by itself. */
    readonly effect: string;
    readonly severity: Severity;
    /** The kind in `--json`, if it is not `process_crashed`. */
    readonly kind?: string;
  };
}

export interface Signature {
  /** The stable name in `--json`. */
  readonly kind: string;
  /** Distinguishes signatures of the same kind. */
  readonly variant?: string;
  /** The part that writes the message. With one, the error in its arguments is explained too. */
  readonly component?: BrokerComponent;
  readonly label: string;
  readonly severity: Severity;
  /**
   * Each matches only where a message or an error term begins (see `clauses.ts`), in the entry on one line. A group
   * called `node` names the affected node where that is not the writer.
   */
  readonly formats?: readonly RegExp[];
  /** Messages that the table of the timeline has read already. */
  readonly events?: readonly LogEventName[];
  /**
   * Formats that show only which step failed, such as stack frames. They make the problem a suspicion, and do not
   * count in an entry with an error code of the operating system, unless it is one of `codes`.
   */
  readonly hints?: readonly RegExp[];
  /** What the hints show to have failed: `reading the Raft write-ahead log`. */
  readonly step?: string;
  readonly codes?: readonly string[];
  /** The context without which an entry does not support the cause. */
  readonly onlyIf?: RegExp;
  /** The context in which another signature applies. */
  readonly unless?: RegExp;
  /** Subjects to take from anywhere in the entry, where RabbitMQ writes them in its usual form. */
  readonly context?: readonly ContextKind[];
  /** What happened on a running node. Absent if the problem only occurs at startup. */
  readonly summary?: Prose;
  /** Completes "mq1 failed to start: …". Absent if the problem cannot prevent a startup. */
  readonly bootFailure?: Prose;
  /** What the message means, whatever caused it. */
  readonly meaning?: Prose;
  /** What usually causes it. The log does not show this, so it is always presented as a possibility. */
  readonly cause?: Prose;
  readonly fix: Prose;
  readonly prevention?: Prose;
  /** The kinds that this problem leads to. */
  readonly explains?: readonly string[];
  /** The kinds that describe the same event in more general terms, and are dropped beside this one. */
  readonly refines?: readonly string[];
  /** The problem lasts until one of these lines. Without them, the log cannot show whether it is over. */
  readonly endsWith?: readonly Recovery[];
  /** The lines of `endsWith` also count in the log of the peer that the problem names. */
  readonly endsOnPeer?: true;
  /** Fewer occurrences in a row are routine on a healthy node, unless the log has little else. */
  readonly minCount?: number;
  /** It stays minor below `minCount` even in an excerpt with little else, where it is still the headline. */
  readonly isCommon?: true;
  /** A healthy node writes these lines too, so they only count if no recovery follows. */
  readonly onlyIfUnresolved?: true;
  /** The reconstruction reports this as a fault, if the lines are dated. */
  readonly reconstructed?: true;
  /** The headline of a reconstructed outage has these lines, so it counts only without one. */
  readonly onlyWithoutOutage?: true;
  /** Counts only if no other signature matches the entry. */
  readonly isFallback?: true;
  /** Counts only if the logs show no other problem and no error. */
  readonly isLastResort?: true;
  /** It stands for crash reports, which follow from any critical problem at the same time. */
  readonly isCrash?: true;
  /** Its reason says what went wrong, and replaces the guess at the cause. */
  readonly explainsReason?: true;
  /** Only a hint matched. */
  readonly isSuspicion?: true;
  /** It is about this node's clients, so the same error on an outgoing connection is something else. */
  readonly isAboutClients?: true;
  /** The host ran out of something, which counts in the arguments of any message. */
  readonly isLimitOfHost?: true;
  /** The kernel or a service manager writes these lines, not RabbitMQ. */
  readonly isFromHost?: true;
  /** A node outage or a network partition has this effect, too. */
  readonly followsOutage?: true;
  /** Kinds of reconstructed incidents for which this diagnosis is the better account. */
  readonly supersedes?: readonly IncidentKind[];
}
