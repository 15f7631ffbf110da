/** Prepares the text of a log entry for matching, and finds the subjects that it names. */
import { findTlsError, type LoggedReason } from '../logs/exit-reasons.ts';
import { spelledErrors } from './catalog/error-codes.ts';
import { nodeNames } from './catalog/patterns.ts';
import { findPlugin } from './catalog/plugin-modules.ts';
import type { ContextKind, Signature, LogSubjectKind } from './signature.ts';

export type Subject = readonly [kind: LogSubjectKind, value: string];

/** Erlang wraps terms anywhere, so entries are matched as these lines joined by blanks. */
export function splitLines(text: string): readonly string[] {
  return text
    .split('\n')
    .map((line) => line.trim().replaceAll(/\s{2,}|\t/g, ' '))
    .map((line) => (line.includes('\\"') && !line.includes('<<"') ? line.replaceAll('\\"', '"') : line))
    .map((line) => (/, line: \d+\]/.test(line) ? translateElixir(line) : line))
    .filter((line) => line !== '');
}

/** The CLI tools print a stack trace in Elixir's syntax. */
function translateElixir(line: string): string {
  return line
    .replaceAll(
      /(?<=[{[]|, ):(?:(\w+)|"([^"]*)")/g,
      (_, bare?: string, quoted?: string) => bare ?? `'${quoted}'`,
    )
    .replaceAll(/\[file: \S+, line: (\d+)\]/g, '[{line,$1}]');
}

/** Errors of the file system and of resource limits. Network errors come and go, and rule out no cause. */
const errorCode = /\b(e(?:acces|perm|rofs|nospc|dquot|io|stale|mfile|nfile|nomem|noent|isdir|notdir|busy))\b/;
const errorMessage = new RegExp(
  Object.keys(spelledErrors)
    .filter((each) => errorCode.test(spelledErrors[each]!))
    .join('|'),
  'i',
);

export function extractErrorCode(text: string): string | undefined {
  return errorCode.exec(text)?.[1] ?? spelledErrors[errorMessage.exec(text)?.[0].toLowerCase() ?? ''];
}

const contexts: Readonly<Record<Exclude<ContextKind, 'function' | 'reason'>, RegExp>> = {
  queue: /[Qq]ueue '([^']*)' in vhost|(?:'%2F_|\b__(?=\S+_\d{19}\b))([^']+?)(?:'|_\d{19})| name %2F_(\S+)/,
  // The ID of a stream is its vhost, its name and a timestamp. Only the default vhost separates them unambiguously.
  stream: /(?<![\w-])(?!__)([\w-]+)_\d{19}\b/,
  exchange: /exchange '([^']*)' in vhost/,
  vhost: /(?:vhost|virtual host):? (?:'([^']*)'|<<"([^"]*)">>)/,
  // Users and queues can have such names, too, as Celery's do.
  peer: /(?<=(?:^|[\s,{[(])['"`]?)(?<!(?:[Uu]ser|[Qq]ueue|exchange|vhost):? ')([\w.-]+@[\w.-]*\w)/,
  link: /^Shovel '([^']*)'/,
  group: /^(RabbitMQ metadata store|rabbit_stream_coordinator)/,
  user: /[Uu]ser:? '([^']*)'/,
  client: /[ ("<](?:([\d.]+)|\[([\da-f:.]+)\]):\d+ -> /,
  // Stack frames have slashes too: '-boot/0-fun-0-', "src/rabbit.erl".
  file: /["'](?:[A-Za-z]:|\.{1,2})?(?:\/[^"' ]*)?\/([\w@.-]+)(?<!\.[eh]rl)\/?["']/,
};

export const METADATA_STORE = 'the metadata store (Khepri)';

const groups: Readonly<Record<string, string>> = {
  'RabbitMQ metadata store': METADATA_STORE,
  rabbit_stream_coordinator: 'the stream coordinator',
};

export const otpModule =
  /^(?:erlang|lists|maps|ets|dets|dict|gb_\w+|file|os|gen\w*|proc_lib|supervisor2?|application\w*|timer|init|mnesia|erpc|rpc|queue|proplists|binary|string|unicode|io|io_lib|re|sets|array|base64|crypto|Elixir\.(?:Enum|Map|Keyword|Kernel|GenServer))(?::|$)/;

/** The innermost function that is not part of Erlang's own libraries. An anonymous one is named after its parent. */
function findOwnFrame({ frames }: LoggedReason): string | undefined {
  return frames.find((frame) => !otpModule.test(frame))?.replace(/:'?-(\w+\/\d+)-.*/, ':$1');
}

const valueCharactersMax = 255;
/** Peer discovery connects from temporary nodes, such as `rabbit-2034-10178@mq1`. */
const discoverySuffix = /-\d+-\d+(?=@)/;

export function extractContext(kind: keyof typeof contexts, text: string): string | undefined {
  const match = contexts[kind].exec(text);
  const value = match?.[1] ?? match?.[2] ?? match?.[3];
  if (kind === 'vhost') return value ?? (/[' ]%2F_|\b__\S+_\d{19}\b/.test(text) ? '/' : undefined);
  return kind === 'group' ? groups[value ?? ''] : value;
}

/** A group name can end with a digit, so that two branches of a pattern can capture the same kind. */
export function readSubjects(
  signature: Signature,
  captured: Readonly<Record<string, string | undefined>>,
  text: string,
  reason: LoggedReason | null,
): readonly Subject[] {
  const subjects: Subject[] = [];
  const tlsError = signature.explainsReason === true ? findTlsError(text) : undefined;
  for (const [name, value] of Object.entries(captured)) {
    if (value === undefined || name === 'node') continue;
    if (name === 'peer')
      for (const [peer] of value.matchAll(nodeNames))
        subjects.push(['peer', peer.replace(discoverySuffix, '')]);
    else if (name === 'reason' && tlsError !== undefined) subjects.push([name, tlsError]);
    else if (name === 'reason' && value.includes(' '))
      subjects.push([name, value.toLowerCase().replaceAll(' ', '_')]);
    else subjects.push([name.replace(/\d$/, '') as LogSubjectKind, value.slice(0, valueCharactersMax)]);
  }
  for (const kind of signature.context ?? []) {
    const value = captured[kind] === undefined ? readContext(kind, text, reason) : undefined;
    if (value !== undefined) subjects.push([kind, value.slice(0, valueCharactersMax)]);
  }
  // A problem with advice of its own needs no more, unless a plugin is involved.
  const isTelling =
    signature.context?.includes('function') === true || findPlugin(reason?.frames ?? []) !== undefined;
  const traced = reason !== null && isTelling ? describeTrace(reason) : [];
  return [...subjects, ...traced.filter(([kind]) => !subjects.some(([other]) => other === kind))];
}

/** What an error says about the code that failed. */
export function describeTrace(reason: LoggedReason): readonly Subject[] {
  const subjects = { function: findOwnFrame(reason), plugin: findPlugin(reason.frames), term: reason.term };
  return Object.entries(subjects).filter((each): each is [Subject[0], string] => typeof each[1] === 'string');
}

function readContext(kind: ContextKind, text: string, reason: LoggedReason | null): string | undefined {
  if (kind === 'reason') return reason?.error ?? undefined;
  if (kind === 'function') return reason === null ? undefined : findOwnFrame(reason);
  return extractContext(kind, text);
}

/** V8 keeps the whole chunk of a file alive for as long as a slice of it exists. */
export const detachText = (text: string): string => [...text].join('');
