/** Reads the part of the logs that a request asks for. */
import { UsageError } from '../../../inputs/usage-error.ts';
import { formatMoment } from '../logs/calendar.ts';
import type { LogListener } from '../logs/entry.ts';
import { LogBook, type Logs, TooManyEvents } from '../logs/log-book.ts';
import { type TimeWindow, listWindows, toUtcMs } from './time-windows.ts';
import { readLog } from '../logs/read-log.ts';
import type { ReadInputs } from './request.ts';

const eventsMax = 1_000_000;

/** An incident can begin so long before the time for which a reader asks. */
const aroundMs = 3_600_000;

export async function readLogs(
  { files, part, offsetMinutes }: ReadInputs,
  listener?: LogListener,
): Promise<LogWindows> {
  const { from, to } = part;
  const book = new LogBook({
    isWanted: (atMs, zoneMinutes) =>
      (from?.hasDate !== true || atMs >= toUtcMs(from, zoneMinutes) - aroundMs) &&
      (to?.hasDate !== true || atMs <= toUtcMs(to, zoneMinutes) + aroundMs),
    assumedOffsetMinutes: offsetMinutes,
    eventsMax,
    listener,
  });
  try {
    for (const file of files) await readLog(file, book);
  } catch (error) {
    if (!(error instanceof TooManyEvents)) throw error;
    throw new UsageError(
      `these logs have more than ${eventsMax} events`,
      'choose a part of them with --from and --to, both with a date',
    );
  }
  const [only] = files.length === 1 ? [files[0] === '-' ? 'standard input' : files[0]] : [];
  if (book.isEmpty)
    throw new UsageError(only === undefined ? 'all these files are empty' : `${only} is empty`);
  if (!book.hasMessages)
    throw new UsageError(
      only === undefined
        ? 'none of these files looks like a RabbitMQ log'
        : `${only} does not look like a RabbitMQ log`,
      'look in /var/log/rabbitmq, or use journalctl, docker logs or kubectl logs',
    );
  const isUndated = book.span.fromMs > book.span.toMs;
  const windows = isUndated
    ? [{ fromMs: -Infinity, toMs: Infinity }]
    : listWindows(part, book.span, book.offsetMinutes ?? 0);
  if (windows.length > 0) return { logs: book.close(), windows };
  const clock = (ms: number): string => formatMoment(ms, book.offsetMinutes ?? 0);
  throw new UsageError(
    'these logs have no line between --from and --to',
    `they have lines from ${clock(book.span.fromMs)} to ${clock(book.span.toMs)}`,
  );
}

interface LogWindows {
  readonly logs: Logs;
  /** The time windows that are asked for, as `listWindows` finds them. */
  readonly windows: readonly TimeWindow[];
}
