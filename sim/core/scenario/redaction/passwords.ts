/**
 * Finds the passwords in a scenario's values, and in the texts that quote them. It goes by position and never by value,
 * because a password may equal the name of a user or a queue.
 */

/** Returns what takes the place of a password. */
export type Substitute = (password: string) => string;

const MASK = '***';

const SECRET_NAME = String.raw`(?:(?<![a-z])pass|pass(?:word|wd|phrase)(?:_hash)?|secret(?:_key)?|token|cookie)`;
const SECRET_KEY = new RegExp(`${SECRET_NAME}$`, 'i');

/** Below these keys, users choose the names, and the values affect the run. */
const USER_NAMED = /(?:^|\.)(?:(?:expect|headers|arguments|intended_loss)\.|other_clusters\.[^.]+$)/;

/** True if the value at this dotted path is a password as a whole. */
export function isSecretPath(path: string): boolean {
  return SECRET_KEY.test(path) && !USER_NAMED.test(path) && !isVariedCookie(path);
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
  return /pass|secret|token|cookie|_user|:\/\/|curl|stats\s+auth/i.test(text);
}

/** A word for a shell. The timeline may have cut it off inside its quotes. */
const WORD = String.raw`(?:'[^'\n]*['…]|"(?:[^"\\\n]|\\.)*["…]|\\.|[^\s'"\\])+`;

/** Up to the last `@`, because passwords are often pasted without escaping. */
const IN_URI = /(:\/\/[^\s:/"]{0,200}:)((?:(?!:\/\/)[^\s"]){1,1000}(?=@)|(?!\d+\b)[^\s"@]{1,200}(?=…))/g;

/** Each matches what introduces a password, and then the password. */
const NOTATIONS = [
  String.raw`(\bstats[ \t]+auth[ \t]+[^\s:]{1,200}:)([^\s"']+)`,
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

/** For a piece of YAML that cannot be parsed, such as a comment. */
export function maskYamlFragment(text: string, substitute: Substitute = () => MASK): string {
  return replaceMatches(replacePasswords(text, substitute), IN_YAML, substitute);
}

export function hasPasswords(text: string): boolean {
  return maskYamlFragment(text, (password) => (/^(?:""|'')$/.test(password) ? password : MASK)) !== text;
}

/** For a quoted line of a file. Its columns stay where they are. */
export function maskExcerpt(line: string): string {
  return maskYamlFragment(line, (password) => '*'.repeat(password.length));
}

/** For the value at a dotted path of a scenario. */
export function maskSetting<Value>(path: string, value: Value): Value {
  if (typeof value === 'string') return (isSecretPath(path) ? MASK : maskPasswords(value)) as Value;
  if (typeof value === 'number' && isSecretPath(path)) return MASK as Value;
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((each: unknown) => maskSetting(path, each)) as Value;
  const entries = Object.entries(value).map(([key, each]) => [key, maskSetting(`${path}.${key}`, each)]);
  return Object.fromEntries(entries) as Value;
}
