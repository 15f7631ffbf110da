/** Collects the events of log files, file by file, and merges them into one history of the cluster. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { Activity } from './activity.ts';
import { MINUTE_MS, toWallClock } from './calendar.ts';
import { estimateClockShifts } from './clocks.ts';
import type { LogListener, LogSource } from './entry.ts';
import { LogLines, type LogMessage } from './log-lines.ts';
import { type SourceEvent, SourceLog } from './source-log.ts';
import { SourceParts } from './source-parts.ts';
import { identifySourceNodes } from './source-nodes.ts';
import { findDataOwner, type LogEvent, findWriter, listNamedNodes } from './table.ts';

export interface TimedEvent extends LogEvent {
  /** Milliseconds since 1970. */
  readonly atMs: number;
  /** The full name of the node that wrote the line. */
  readonly node: string;
  /** The number of the Erlang process that wrote the line, as far as the line says. */
  readonly process: number | null;
  readonly file: string;
  readonly line: number;
  /** The latest moment of the event, if its node may have noted it late. `atMs` is then the earliest one. */
  readonly notedMs?: number;
}

export interface NodeLog {
  readonly name: string;
  readonly activity: Activity;
  /** When it accepted client connections. */
  readonly accepts: Activity;
  readonly firstMs: number;
  readonly lastMs: number;
  /** The first accepted client connection; Infinity without one. */
  readonly firstClientMs: number;
  /** The number of clients that were connected at a moment, as far as the log shows them. */
  readonly clientsAt: (ms: number) => number;
}

export interface Logs {
  /** The events of all nodes in the order of time. */
  readonly events: readonly TimedEvent[];
  /** The nodes with a log, by their full names. */
  readonly nodes: ReadonlyMap<string, NodeLog>;
  /** The full names of all nodes, also of those without a log. */
  readonly members: readonly string[];
  /** The files of the nodes that nothing names, by the names that were made up for them. */
  readonly unnamed: ReadonlyMap<string, string>;
  /** The nodes that are called after a file or a container, and that a line can mention by another name. */
  readonly provisional: readonly string[];
  /** Minutes by which the clocks of the logs are ahead of UTC; null if no log says. */
  readonly offsetMinutes: number | null;
  /** Remarks on the files, for the reader of the answer. */
  readonly remarks: readonly string[];
  readonly getOrigin: (source: LogSource) => LogOrigin;
}

export interface LogOrigin {
  /** The full name of the node; null if neither the lines, their prefix nor the file name it. */
  readonly node: string | null;
  /** What to add to the times of its entries to put them on the clock of the events. */
  readonly shiftMs: number;
}

export interface LogBookOptions {
  /** Chooses a part of the logs. `zoneMinutes`: as `offsetMinutes` of a stamp, or 0 if the line does not say. */
  readonly isWanted: (atMs: number, zoneMinutes: number) => boolean;
  /** Minutes by which the clock of a log is ahead of UTC if its lines do not say. */
  readonly assumedOffsetMinutes: number | null;
  /** Most events that are kept. */
  readonly eventsMax: number;
  /** Receives every wanted entry, and every entry without a date. */
  readonly listener?: LogListener | undefined;
}

export class TooManyEvents extends Error {}

/** Connections open and close all the time. They are only counted. */
const counted: ReadonlyMap<string, number> = new Map([
  ['client_accepted', 1],
  ['client_closed', -1],
]);

export class LogBook {
  private readonly sources: SourceLog[] = [];
  private readonly readers = new Map<string, LogLines>();
  private readonly unread: { readonly name: string; readonly isEmpty: boolean }[] = [];
  private readonly fileRemarks = new Set<string>();
  private kept = 0;
  /** The times of the first and the last line, including lines that are not wanted. */
  readonly span = { fromMs: Infinity, toMs: -Infinity };

  constructor(private readonly options: LogBookOptions) {}

  /** Returns the reader for the lines of a file. Call its `end` after the last line. */
  file(name: string, modifiedMs = 0): LogLines {
    const own = new Map<string, SourceParts>();
    const divide = (prefix: string): SourceParts =>
      new SourceParts(
        (isFirst) => {
          this.sources.push(new SourceLog(name, isFirst ? prefix : `${prefix}\n+${this.sources.length}`));
          return this.sources.at(-1)!;
        },
        (log, message, events) => this.add(log, message, events),
      );
    const reader = new LogLines(
      { name, modifiedMs },
      (message) => getOrInsert(own, message.source, () => divide(message.source)).add(message),
      () => own.forEach((parts) => parts.end()),
    );
    this.readers.set(name, reader);
    return reader;
  }

  private add(log: SourceLog, message: LogMessage, events: readonly LogEvent[]): void {
    const { atMs: written, offsetMinutes, text, process, line, level, program, isForeign } = message;
    const zoneMinutes = offsetMinutes ?? this.options.assumedOffsetMinutes ?? 0;
    const atMs = written === null || offsetMinutes !== null ? written : written - zoneMinutes * MINUTE_MS;
    const isWanted = atMs === null || this.options.isWanted(atMs, zoneMinutes);
    const entry = { source: log, line, atMs, level, text, program, isForeign, events };
    const isKnown = isWanted && this.options.listener?.(entry) === true;

    log.isRecognised ||=
      isKnown || events.length > 0 || (message.isBroker && (atMs !== null || level !== null));
    if (atMs !== null && (!isForeign || isKnown || events.length > 0)) {
      log.offsetMinutes = offsetMinutes ?? log.offsetMinutes;
      if (offsetMinutes !== null) log.offsets.add(offsetMinutes);
      this.span.fromMs = Math.min(this.span.fromMs, atMs);
      this.span.toMs = Math.max(this.span.toMs, atMs);
    }
    log.entries += 1;
    log.firstLine = Math.min(log.firstLine, line);
    log.lastLine = Math.max(log.lastLine, line);
    log.hasDatedLines ||= atMs !== null && !isForeign;
    if (atMs !== null && !isForeign && isWanted) {
      log.activity.add(atMs);
      log.firstMs = Math.min(log.firstMs, atMs);
      log.lastMs = Math.max(log.lastMs, atMs);
    }
    const owner = log.writers.size === 0 && !isForeign ? findDataOwner(text) : null;
    // The directory can be configured, so any line that names the writer outranks it.
    if (owner !== null) log.writers.set(owner, 0);
    const writer = isForeign
      ? null
      : (events.find(({ event }) => event === 'writer')?.peer ?? findWriter(text, log.previousText));
    log.previousText = text;
    if (writer !== null) log.writers.set(writer, (log.writers.get(writer) ?? 0) + 1);
    if (atMs === null || !isWanted) return;
    for (const event of events)
      if (event.event !== 'writer') this.keep(log, { ...event, atMs, process, line });
  }

  private keep(log: SourceLog, event: SourceEvent): void {
    const change = counted.get(event.event);
    if (change !== undefined) {
      if (change > 0) log.firstClientMs = Math.min(log.firstClientMs, event.atMs);
      if (change > 0) log.accepts.add(event.atMs);
      const minute = Math.floor(event.atMs / MINUTE_MS);
      log.clients.set(minute, (log.clients.get(minute) ?? 0) + change);
      return;
    }
    this.kept += 1;
    if (this.kept > this.options.eventsMax) throw new TooManyEvents();
    log.events.push(event);
  }

  /** True if some file is a log of RabbitMQ. */
  get hasMessages(): boolean {
    return this.sources.some((log) => log.isRecognised);
  }

  /** Minutes by which the clocks of the logs are ahead of UTC; null if no log says. */
  get offsetMinutes(): number | null {
    const zoned = this.sources.find((log) => log.isRecognised && log.offsetMinutes !== null);
    return this.options.assumedOffsetMinutes ?? zoned?.offsetMinutes ?? null;
  }

  /** True if no file has any text. */
  get isEmpty(): boolean {
    return !this.hasMessages && this.fileRemarks.size === 0 && this.unread.every(({ isEmpty }) => isEmpty);
  }

  /** Notes a file that is not a log of RabbitMQ. `isEmpty`: it has blank lines at most. */
  noLog(name: string, isEmpty: boolean): void {
    this.unread.push({ name, isEmpty });
  }

  /** Notes something about a file that the reader of the answer should know. */
  remark(text: string): void {
    this.fileRemarks.add(text);
  }

  isLog(name: string): boolean {
    return this.sources.some(({ file, isRecognised }) => file === name && isRecognised);
  }

  close(): Logs {
    const sources = this.sources.filter((log) => log.isRecognised);
    const named = identifySourceNodes(sources);
    const byNode = new Map<string, SourceLog[]>();
    for (const [log, { name }] of named) if (log.hasDatedLines) getOrInsert(byNode, name, () => []).push(log);
    // A host's own log only adds to the log of its node.
    for (const [log, { name }] of named) if (!log.hasDatedLines) byNode.get(name)?.push(log);
    const zoneShift = (log: SourceLog): number => this.shiftToCommonZone(log);
    const events = [...byNode].flatMap(([node, logs]) =>
      mergeEvents(logs, zoneShift).map((event) => ({ ...event, node })),
    );
    const { reference, shifts } = estimateClockShifts(events, (node, ms) =>
      byNode.get(node)!.some((log) => log.firstMs + zoneShift(log) < ms && ms < log.lastMs + zoneShift(log)),
    );
    const shifted = events
      .map((event) => ({ ...event, atMs: event.atMs + (shifts.get(event.node) ?? 0) }))
      .toSorted((a, b) => a.atMs - b.atMs);
    const members = new Set([...byNode.keys(), ...shifted.flatMap(listNamedNodes)]);
    const origins = new Map<LogSource, LogOrigin>(
      [...named].map(([log, { name, isNamed }]) => [
        log,
        { node: isNamed ? name : null, shiftMs: (shifts.get(name) ?? 0) + zoneShift(log) },
      ]),
    );
    const skews = [...shifts].map(([node, shiftMs]) => `${node} is ${shiftText(shiftMs)}`);
    return {
      events: shifted,
      nodes: new Map(
        [...byNode].map(([name, logs]) => [
          name,
          buildNodeLog(name, logs, (log) => (shifts.get(name) ?? 0) + zoneShift(log)),
        ]),
      ),
      members: [...members].filter((name) => !name.startsWith('rabbitmqcli')).toSorted(),
      unnamed: new Map(
        [...byNode].flatMap(([name, logs]) =>
          logs.some((log) => named.get(log)?.isNamed) ? [] : [[name, logs[0]!.file] as const],
        ),
      ),
      provisional: [...named.values()].flatMap(({ name, isProvisional }) =>
        isProvisional === true && byNode.has(name) ? [name] : [],
      ),
      offsetMinutes: this.offsetMinutes,
      remarks: [
        ...this.remarksOnFiles(),
        ...(skews.length > 0
          ? [`The clock of ${skews.join(', and that of ')}. All times are on the clock of ${reference}`]
          : []),
        ...this.remarksOnTimes(sources.filter((log) => log.hasDatedLines)),
      ],
      getOrigin: (source) => origins.get(source) ?? { node: null, shiftMs: 0 },
    };
  }

  /** Lines without a zone were read as UTC. Beside lines with one, they are taken to be on the same wall clock. */
  private shiftToCommonZone({ offsetMinutes }: SourceLog): number {
    if (offsetMinutes !== null || this.options.assumedOffsetMinutes !== null) return 0;
    return 0 - (this.offsetMinutes ?? 0) * MINUTE_MS;
  }

  private remarksOnFiles(): readonly string[] {
    const names = (wanted: boolean): readonly string[] =>
      this.unread.flatMap(({ name, isEmpty }) => (isEmpty === wanted ? [name] : []));
    return [
      ...this.fileRemarks,
      ...remarkOnFiles(names(true), (files) => `Skipped ${files}: empty`),
      ...remarkOnFiles(names(false), (files) => `Skipped ${files}: not a RabbitMQ log`),
    ];
  }

  private remarksOnTimes(dated: readonly SourceLog[]): readonly string[] {
    const listFiles = (logs: readonly SourceLog[]): readonly string[] => [
      ...new Set(logs.map(({ file }) => file)),
    ];
    const withoutZone = dated.filter(
      (log) => (log.offsetMinutes ?? this.options.assumedOffsetMinutes) === null,
    );
    const shown = this.offsetMinutes ?? 0;
    const converted = dated.filter(({ offsets }) => [...offsets].some((each) => each !== shown));
    const otherZones = [...new Set(converted.flatMap(({ offsets }) => [...offsets]))].filter(
      (each) => each !== shown,
    );
    const some = this.offsetMinutes === null ? 'The timestamps' : 'Some timestamps';
    return [
      ...remarkOnFiles(
        listFiles(converted),
        (files) =>
          `All times are shown in ${formatZone(shown)}. Lines of ${files} were converted from ${otherZones.map(formatZone).join(' and ')}`,
      ),
      ...remarkOnFiles(
        listFiles(dated).filter((file) => this.readers.get(file)?.isYearAssumed),
        (files) => `The timestamps in ${files} have no year, so it was taken from the date of the file`,
      ),
      ...remarkOnFiles(
        listFiles(withoutZone),
        (files) =>
          `${some} in ${files} have no time zone. They are shown as written, and taken to be in ${formatZone(shown)}. Use --zone to change that`,
      ),
    ];
  }
}

/** One remark on some files; none without files. */
function remarkOnFiles(names: readonly string[], text: (files: string) => string): readonly string[] {
  return names.length === 0 ? [] : [text(abbreviateList(names))];
}

/** The events of one node. Copies of a log, and parts that overlap, have the same events again: each counts once. */
function mergeEvents(
  logs: readonly SourceLog[],
  shiftMs: (log: SourceLog) => number,
): readonly Omit<TimedEvent, 'node'>[] {
  const place = (log: SourceLog) =>
    log.events.map((event) => ({ ...event, atMs: event.atMs + shiftMs(log), file: log.file }));
  if (logs.length === 1) return place(logs[0]!);
  const known = new Set<string>();
  return logs.flatMap((log) => {
    const its = place(log).map((event) => ({ event, key: JSON.stringify({ ...event, file: '', line: 0 }) }));
    const added = its.filter(({ key }) => !known.has(key));
    for (const { key } of added) known.add(key);
    return added.map(({ event }) => event);
  });
}

function formatZone(offsetMinutes: number): string {
  if (offsetMinutes === 0) return 'UTC';
  const { time } = toWallClock(Math.abs(offsetMinutes) * MINUTE_MS);
  return `UTC${offsetMinutes < 0 ? '-' : '+'}${time.slice(0, 5)}`;
}

function abbreviateList(names: readonly string[]): string {
  return names.length <= 3
    ? names.join(', ')
    : `${names.slice(0, 2).join(', ')} and ${names.length - 2} more`;
}

function shiftText(shiftMs: number): string {
  const seconds = Math.abs(shiftMs) / 1_000;
  const amount = seconds < 90 ? `${Math.round(seconds)} s` : `${Math.round(seconds / 60)} min`;
  return `${amount} ${shiftMs > 0 ? 'behind' : 'ahead'}`;
}

function buildNodeLog(
  name: string,
  logs: readonly SourceLog[],
  shiftMs: (log: SourceLog) => number,
): NodeLog {
  const activity = new Activity();
  const accepts = new Activity();
  const clients = new Map<number, number>();
  for (const log of logs) {
    activity.addAll(log.activity, shiftMs(log));
    accepts.addAll(log.accepts, shiftMs(log));
    for (const [minute, change] of log.clients) {
      const ms = minute * MINUTE_MS + shiftMs(log);
      clients.set(ms, (clients.get(ms) ?? 0) + change);
    }
  }
  const minutes = [...clients.keys()].toSorted((a, b) => a - b);
  return {
    name,
    activity,
    accepts,
    firstMs: Math.min(...logs.map((log) => log.firstMs + shiftMs(log))),
    lastMs: Math.max(...logs.map((log) => log.lastMs + shiftMs(log))),
    firstClientMs: Math.min(...logs.map((log) => log.firstClientMs + shiftMs(log))),
    clientsAt: (ms) => {
      let now = 0;
      // Connections that are older than the log only show when they close.
      let before = 0;
      for (const minuteMs of minutes) {
        if (minuteMs > ms) break;
        now += clients.get(minuteMs) ?? 0;
        before = Math.max(before, -now);
      }
      return now + before;
    },
  };
}
