/**
 * Records that explain other records. Code that blocks, closes, drops or delays something says why, where it happens:
 *
 * - Its record has a `because`: the number of the record that caused it. `addCause` adds further ones.
 * - `cite` names the settings that it read.
 * - A delay is a `Wait`: a span with a kind and a cause.
 *
 * `sim/analysis/causes/chain` follows these links back, and finds each setting in the scenario by its key.
 */
import type { CitableSetting } from '../../catalog/rules/repairs.ts';
import type { Journal } from '../../kernel/journal.ts';
import { NO_RECORD, type RecordNumber } from '../../kernel/record-values.ts';
import { record, takes } from './record.ts';

/**
 * What has a setting, or waits. A `client` is one instance of a `workload`, such as `shop.2`. A `link` is a shovel or a
 * federation link. `host` is the sending end of a TCP connection. A `network_link` is named by its two hosts.
 */
export type SubjectKind =
  | 'workload'
  | 'client'
  | 'queue'
  | 'exchange'
  | 'node'
  | 'link'
  | 'proxy'
  | 'host'
  | 'network_link';

/** A setting's effective value. Null means `never`, and `{ us }` is a duration. */
export type SettingValue =
  | string
  | number
  | boolean
  | null
  | readonly string[]
  | { readonly us: number | null };

/** Settings by their keys in a scenario, such as `reconnect`, `x-message-ttl` or `cluster_partition_handling`. */
export type CitedSettings = { readonly [Key in CitableSetting]?: SettingValue | undefined };

/** The record `explains` follows from this setting. `value` is written as in a scenario. */
export const settingRead = record(
  'setting_read',
  'explains scope subject key value',
  takes<{ scope: SubjectKind; subject: string }>(),
);
/** The record `explains` has another cause besides its own `because`. */
export const causeAdded = record('cause_added', 'explains because');
/** The `watchdog` of a client has ended the connection that it has just lost. Announced. */
export const watchdogFired = record('watchdog_fired', 'workload client');
/** The next `publish_repeated` is due to the `confirm_timeout` of its publisher. Announced. */
export const confirmTimedOut = record('confirm_timed_out', 'workload');
/** What a subject waits for. With `no_`, it waits for good. */
export type RecordedWaitKind =
  | 'process_restart'
  | 'stopped'
  | 'frozen'
  | 'server'
  | 'reconnect'
  | 'no_reconnect'
  | 'reopen'
  | 'no_reopen'
  | 'no_resubscribe'
  | 'missing_queue'
  | 'abandoned'
  | 'lost_confirm'
  | 'retry'
  | 'batch'
  | 'prefetch'
  | 'blocked'
  | 'slow_link'
  | 'silence'
  | 'registration'
  | 'transfer'
  | 'snapshot'
  | 'deletion'
  | 'session'
  | 'metadata'
  | 'connect_unread'
  | 'puback'
  | 'credit'
  | 'restart'
  | 'no_restart';
/** A client begins one of these when it loses its channel, even if its connection goes on. */
export const CHANNEL_LOSS_WAITS: ReadonlySet<string> = new Set<RecordedWaitKind>([
  'reopen',
  'no_reopen',
  'process_restart',
  'stopped',
]);
/** The subject waits. `on` is the node, queue or peer that it waits for, or empty. */
export const waitBegan = record(
  'wait_began',
  'scope subject kind on because',
  takes<{ scope: SubjectKind; subject: string; kind: RecordedWaitKind; on: string }>(),
);
export const waitEnded = record('wait_ended', 'explains');
/**
 * How a silence ends. `resumed`: a retransmission got through. `timed_out`: the owner's heartbeats or ticks gave the
 * connection up. `left`: the owner closed it for another reason, or died. `closed`: the other side closed or reset it.
 * `tcp_timeout`: the kernel stopped retransmitting.
 */
export type SilenceEnd = 'resumed' | 'timed_out' | 'left' | 'closed' | 'tcp_timeout';
/** Precedes the `wait_ended` of a silence. `because` is the reason that the other side had for closing. Announced. */
export const silenceEnded = record(
  'silence_ended',
  'explains ending because',
  takes<{ ending: SilenceEnd }>(),
);

/** Names the settings that led to a record, the decisive one first. Skips undefined values. Returns `explains`. */
export function cite(
  journal: Journal,
  explains: RecordNumber,
  scope: SubjectKind,
  subject: string,
  settings: CitedSettings,
): RecordNumber {
  for (const [key, value] of Object.entries(settings))
    if (value !== undefined)
      journal.record(settingRead, { explains, scope, subject, key, value: formatValue(value) });
  return explains;
}

export function addCause(journal: Journal, explains: RecordNumber, because: RecordNumber): void {
  if (because !== NO_RECORD) journal.record(causeAdded, { explains, because });
}

function formatValue(value: SettingValue): string {
  if (value === null) return 'never';
  if (typeof value !== 'object') return String(value);
  if (!('us' in value)) return `[${value.join(', ')}]`;
  if (value.us === null) return 'never';
  return value.us % 1_000_000 === 0 ? `${value.us / 1_000_000}s` : `${value.us / 1_000}ms`;
}

/** The waits of one subject, one at a time. Waits that can overlap need an instance each. */
export class Wait {
  /** The kind of the present wait; null if there is none. */
  kind: RecordedWaitKind | null = null;
  /** The record with which the present wait began; `NO_RECORD` if there is none. */
  record = NO_RECORD;

  constructor(
    private readonly journal: Journal,
    private readonly scope: SubjectKind,
    private readonly subject: string,
  ) {}

  /** Ends the present wait and begins another. Returns its record, for `cite` and as a `because`. */
  begin(kind: RecordedWaitKind, because: RecordNumber, on = ''): RecordNumber {
    this.end();
    this.kind = kind;
    this.record = this.journal.record(waitBegan, {
      scope: this.scope,
      subject: this.subject,
      kind,
      on,
      because,
    });
    return this.record;
  }

  end(): void {
    if (this.kind === null) return;
    this.journal.record(waitEnded, { explains: this.record });
    this.kind = null;
    this.record = NO_RECORD;
  }
}
