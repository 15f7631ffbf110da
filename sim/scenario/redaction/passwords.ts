/**
 * Finds the passwords in a scenario's values, and in the texts that quote them. It goes by position and never by value,
 * because a password may equal the name of a user or a queue.
 */
import { isSecretEntry } from './table-entries.ts';
import { maskValues } from './values.ts';

/** Returns what takes the place of a password. */
export type Substitute = (password: string) => string;

/** Decides whether the value at a dotted path is secret as a whole. */
export type SecretTest = (path: string, value: string | number) => boolean;

const MASK = '***';

const SECRET_NAME =
  String.raw`(?:(?<![a-z])pass|pass(?:word|wd|phrase)(?:_hash)?|pwd|secret|token|cookie|authorization|psk_identity|` +
  String.raw`(?:access|api|private|secret)[-_]?key(?:_id|info)?)`;
/** The settings of TLS and OAuth 2.0 that can hold a key itself, and not only the name of its file. */
const INLINE_KEY = String.raw`(?:ssl|tls|options)\.(?:key|pfx)|signing_keys\..+`;
const SECRET_KEY = new RegExp(`(?:${SECRET_NAME}|${INLINE_KEY})$`, 'i');

/** Below these keys, users choose the names, and the values affect the run. */
const USER_NAMED = /(?:^|\.)(?:(?:expect|headers|arguments|intended_loss)\.|other_clusters\.[^.]+$)/;

/** True if the value at this dotted path is a password as a whole. */
export function isPasswordPath(path: string): boolean {
  return SECRET_KEY.test(path) && !USER_NAMED.test(path) && !isVariedCookie(path);
}

/** Also true for a header or an argument whose name says that it is secret. */
export function isSecretPath(path: string): boolean {
  return isPasswordPath(path) || isSecretEntry(path);
}

/** The one secret that affects a run: nodes connect only if theirs are equal. */
export function isErlangCookie(path: string): boolean {
  return path.endsWith('.cookie') && /(?:^|\.)(?:nodes|other_clusters)\./.test(path);
}

/** The cells of a matrix have references in place of cookies (`cookies.ts`), which must stay distinct. */
function isVariedCookie(path: string): boolean {
  return isErlangCookie(path) && /^\.?matrix\./.test(path);
}

/** A quick test that spares most texts the search. */
export function mayHavePasswords(text: string): boolean {
  return /pass|pwd|secret|token|cookie|auth|psk|(?:access|api|private)[-_]?key|_user|:\/\/|curl/i.test(text);
}

/** A word for a shell. The timeline may have cut it off inside its quotes. */
const WORD = String.raw`(?:'[^'\n]*['…]|"(?:[^"\\\n]|\\.)*["…]|\\.|[^\s'"\\])+`;

/** Up to the last `@`, because passwords are often pasted without escaping. */
const IN_URI = /(:\/\/[^\s:/"]{0,200}:)((?:(?!:\/\/)[^\s"]){1,1000}(?=@)|(?!\d+\b)[^\s"@]{1,200}(?=…))/g;

/** Each matches what introduces a password, and then the password. */
const NOTATIONS = [
  String.raw`(\bstats[ \t]+auth[ \t]+[^\s:]{1,200}:)([^\s"']+)`,
  String.raw`((?:\bhdr[ \t"']{1,9}|\\n)authorization[:\\ \t"']{1,9}(?:basic|bearer)[\\ \t]{1,9})(%\[[^\]\s]+\]|[\w+/=.~-]+)`,
  String.raw`(\bhdr[ \t"']{1,9}[\w-]{0,40}${SECRET_NAME}["']?[ \t]{1,9}["']?)(?!(?:basic|bearer)\b)([^\s"']+)`,
  String.raw`([?&]\w{0,40}${SECRET_NAME}=)([^\s&"']+)`,
  String.raw`(${SECRET_NAME}" ?: ?")((?:[^"\\]|\\.)+)`,
  String.raw`(--[\w-]{0,40}(?<!pre-hashed-)${SECRET_NAME}[ =])(?![-<])(${WORD})`,
  String.raw`(\bcurl [^\n|;&]{0,200}?(?:-[a-z]{0,5}u|--user)[ =]?["']?[^\s:]{1,200}:)([^\s"']+)`,
  String.raw`(${SECRET_NAME}(?:=| = ))((?:(?![&;])${WORD.slice(0, -1)})+)`,
].map((source) => new RegExp(source, 'gi'));

/** Between two words of a command, which a backslash may continue on the next line. */
const GAP = String.raw`(?: |\\\r?\n\t*)+`;
const OPTIONS = String.raw`(?:${GAP}(?:-[ntp]|--(?:node|timeout|vhost|formatter|printer|erlang-cookie)) +\S+|${GAP}-\S+){0,9}`;
const USER_COMMAND = '(?:add_user|change_password|authenticate_user)';
const BEFORE_COMMAND = String.raw`(?:^|\\\r?\n {1,40}|["'=:\t]|rabbitmqctl|(?:^| )-\S{1,40}(?: \S{1,99})?) ?`;
/** Neither a usage such as `<username>`, nor the `on NODE` that follows a command in the timeline, is an argument. */
const IN_COMMAND = new RegExp(
  String.raw`((?:${USER_COMMAND}(?<=${BEFORE_COMMAND}${USER_COMMAND})${OPTIONS}${GAP}(?![-<]|on )${WORD}|\bhash_password)` +
    String.raw`(?:(?<! -- \S{1,200})${OPTIONS})?${GAP})(?!on \S+$)(${WORD})`,
  'gm',
);

/** Replaces the passwords in URIs, command lines, JSON and assignments. */
export function replacePasswords(text: string, substitute: Substitute, inUri = substitute): string {
  if (!mayHavePasswords(text)) return text;
  return [IN_COMMAND, IN_URI, ...NOTATIONS].reduce(
    (rest, notation) => replaceMatches(rest, notation, notation === IN_URI ? inUri : substitute),
    text,
  );
}

const IN_YAML = new RegExp(
  String.raw`(${SECRET_NAME}["']?: +)("(?:[^"\\\n]|\\.)*"|'(?:[^'\n]|'')*'|[^\s{](?:(?!, | ?\}(?:[\s,\]]|$)).)*)`,
  'gi',
);

function replaceMatches(text: string, notation: RegExp, substitute: Substitute): string {
  return text.replaceAll(notation, (_, before: string, password: string) => before + substitute(password));
}

/** For a text that people read, such as a step in the timeline. */
export function maskPasswords(text: string): string {
  return replacePasswords(text, () => MASK);
}

function replaceInYaml(text: string, substitute: Substitute): string {
  return replaceMatches(replacePasswords(text, substitute), IN_YAML, substitute);
}

const FLOW_ITEM = String.raw`"(?:[^"\\\n]|\\.)*"|'[^'\n]*'|[^{}[\]\n"']|(?<=\w)'`;
/** A table of headers in braces, or a list of such tables. The line may end before they are closed. */
const FLOW_HEADERS = new RegExp(
  String.raw`(\bheaders["']?: +)([{[](?:${FLOW_ITEM}|[{[](?:${FLOW_ITEM}){0,2000}[}\]]){0,2000})`,
  'g',
);

/** For a piece of YAML that cannot be parsed, such as a comment. Nothing in it says which headers the run reads. */
export function maskYamlFragment(text: string, substitute: Substitute = () => MASK): string {
  return replaceMatches(replaceInYaml(text, substitute), FLOW_HEADERS, maskValues);
}

export function hasPasswords(text: string): boolean {
  return replaceInYaml(text, (password) => (/^(?:""|'')$/.test(password) ? password : MASK)) !== text;
}

/** For a quoted line of a file. Its columns stay where they are. */
export function maskExcerpt(line: string): string {
  return maskYamlFragment(line, (password) => '*'.repeat(password.length));
}

/** Probes and hooks may have their command as a list of words. */
const COMMAND_PATH = /(?:exec|command|preStop|postStart)$/;
const WORDS_BEFORE_MAX = 12;

/** The path of an item of a list. A word of a command is a password if the words before it say so. */
export function locateItem(path: string, items: readonly unknown[], at: number): string {
  if (at === 0 || !COMMAND_PATH.test(path)) return path;
  const [before, word] = [items.slice(Math.max(0, at - WORDS_BEFORE_MAX), at).join(' '), String(items[at])];
  const isPassword = maskPasswords(`${before} ${word}`) !== `${maskPasswords(before)} ${maskPasswords(word)}`;
  return isPassword ? `${path}.password` : path;
}

/** For the value at a dotted path of a scenario. */
export function maskSetting<Value>(path: string, value: Value, isSecret: SecretTest = isSecretPath): Value {
  if (typeof value === 'string') return (isSecret(path, value) ? MASK : maskPasswords(value)) as Value;
  if (typeof value === 'number' && isSecret(path, value)) return MASK as Value;
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value))
    return value.map((each: unknown, at) =>
      maskSetting(locateItem(path, value, at), each, isSecret),
    ) as Value;
  const entries = Object.entries(value).map(([key, each]) => [
    key,
    maskSetting(`${path}.${key}`, each, isSecret),
  ]);
  return Object.fromEntries(entries) as Value;
}
