/**
 * Reads log lines that are JSON: those of RabbitMQ itself (`log.file.formatter = json`), and those in which Docker,
 * journald and log stores wrap the lines of others.
 */
import { decodeLeniently } from '../../../scenario/files/decode-text.ts';
import { parseLevel, type LogLevel } from './entry.ts';
import { type Stamp, parseStamp } from './stamps.ts';

export interface JsonLine {
  /** The message, or a whole line of RabbitMQ's plain text. */
  readonly text: string;
  readonly stamp: Stamp | null;
  /** The host or pod that the line names; empty if there is none. */
  readonly host: string;
  readonly program: string;
  readonly level: LogLevel | null;
  /** The Erlang process; empty if the line names none. */
  readonly pid: string;
}

type JsonLogFields = Readonly<Record<string, unknown>>;

const textKeys = ['msg', 'message', 'MESSAGE', 'log', 'textPayload', 'line', 'body', '_raw'];
const timeKeys = ['time', 'timestamp', '@timestamp', 'ts', 't', '__REALTIME_TIMESTAMP', '_time'];
/** Where hosts and pods stand, the most exact first. */
const hostPaths = [
  ['kubernetes', 'pod', 'name'],
  ['kubernetes', 'pod_name'],
  ['labels', 'pod'],
  ['resource', 'labels', 'pod_name'],
  ['pod'],
  ['pod_name'],
  ['_HOSTNAME'],
  ['hostname'],
  ['host', 'name'],
  ['host', 'hostname'],
  ['host'],
  ['container_name'],
  ['source'],
];

const opening = /^[\s[,]{0,2}\{\s?"/;

/** Reads a line that may be JSON; null if it is no object with a message. */
export function parseJsonLine(line: string): JsonLine | null {
  // Erlang's tuples begin with a bracket, too, and crash reports are full of them.
  if (!opening.test(line)) return null;
  const from = line.indexOf('{');
  const to = line.lastIndexOf('}');
  let data: unknown;
  try {
    data = JSON.parse(line.slice(from, to + 1));
  } catch {
    return null;
  }
  if (!isMap(data)) return null;
  // Elasticsearch puts the fields of an entry into `_source`.
  const fields = isMap(data['_source']) ? data['_source'] : data;
  const text = textKeys.map((key) => readText(fields[key])).find((value) => typeof value === 'string');
  if (typeof text !== 'string') return null;
  const times = timeKeys.map((key) => stampIn(fields[key]));
  const host = hostPaths.map((path) => readPath(fields, path)).find((value) => typeof value === 'string');
  return {
    text: text.replace(/\n$/, ''),
    stamp: times.find((each) => each !== null) ?? null,
    host: typeof host === 'string' ? host : '',
    program: readText(fields['SYSLOG_IDENTIFIER']) ?? '',
    level: parseLevel(readText(fields['level']) ?? ''),
    pid: readText(fields['pid']) ?? '',
  };
}

/** A text with control characters, such as colours, is an array of bytes in journald's JSON. */
function readText(value: unknown): string | undefined {
  if (Array.isArray(value) && value.every((byte) => typeof byte === 'number'))
    return decodeLeniently(Uint8Array.from(value));
  return typeof value === 'string' ? value : undefined;
}

function isMap(value: unknown): value is JsonLogFields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function readPath(fields: JsonLogFields, path: readonly string[]): unknown {
  let value: unknown = fields;
  for (const key of path) value = isMap(value) ? value[key] : undefined;
  return value;
}

function stampIn(value: unknown): Stamp | null {
  if (typeof value === 'string' || typeof value === 'number') return parseStamp(String(value));
  return null;
}
