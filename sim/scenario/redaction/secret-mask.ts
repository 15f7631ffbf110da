/**
 * Masks passwords in text that comes from the user's application, such as its log. Free text has no fields to copy
 * selectively, so this goes by the values that the application was given and by the usual notations.
 */

import { isSecretName } from '../text/secret-name.ts';

const MASK = '***';

/** From the user name to the last `@`, because passwords are often pasted into URLs without escaping. */
const URL_PASSWORD = /(:\/\/[^\s:/"]*:)([^\s"]+)@/g;

/** `password=x`, `"password": "x"`, `?token=x`. */
const ASSIGNMENT = /(?<![\w.-])([\w.-]+)(["']?(?:=>?|: ?| => | = ))(?=("[^"\n]*"|'[^'\n]*'|[^\s&,;"']+))/g;

/** Shorter values, and these, occur in ordinary text too often to be masked wherever they appear. */
const SECRET_LENGTH_MIN = 4;
const COMMON_VALUE = /^(?:guest|true|false|none|null)$/i;

/** Masks the password of each URL in a text, and keeps the user name. */
export function maskUrlPasswords(text: string): string {
  // A list of URLs has a password in each.
  return text
    .split(/(?=,[a-z][\w+]*:\/\/)/i)
    .map((part) => part.replaceAll(URL_PASSWORD, `$1${MASK}@`))
    .join('');
}

/** Returns a function that masks the secrets of this command line and environment, and whatever looks like one. */
export function createSecretMask(
  words: readonly string[],
  environment: Readonly<Record<string, string | undefined>>,
): (text: string) => string {
  const variables = Object.entries(environment).filter(([name]) => !/^(?:OLD)?PWD$/.test(name));
  const secrets = [
    ...variables.flatMap(([name, value = '']) => (isSecretName(name) ? [value] : findSecrets(value))),
    ...words.flatMap(findSecrets),
    ...findOptionSecrets(words),
    // A word may be a whole line for a shell.
    ...words.flatMap((word) =>
      findOptionSecrets((word.match(/"[^"]*"|'[^']*'|\S+/g) ?? []).map(unquoteWord)),
    ),
  ]
    .flatMap((secret) => [secret, tryDecode(secret), ...secret.split('\n')])
    .filter((secret) => secret.length >= SECRET_LENGTH_MIN && !COMMON_VALUE.test(secret))
    .toSorted((a, b) => b.length - a.length);
  return (text) =>
    maskAssignments(maskUrlPasswords(secrets.reduce((rest, secret) => rest.replaceAll(secret, MASK), text)));
}

function findSecretAssignments(text: string): readonly { readonly at: number; readonly value: string }[] {
  return [...text.matchAll(ASSIGNMENT)]
    .filter(([, name = '']) => isSecretName(name) && !/(?:Error|Exception)$/.test(name))
    .map((match) => ({ at: match.index + match[0].length, value: match[3]! }));
}

function maskAssignments(text: string): string {
  return findSecretAssignments(text).reduceRight(
    (rest, { at, value }) => rest.slice(0, at) + MASK + rest.slice(at + value.length),
    text,
  );
}

function findSecrets(text: string): readonly string[] {
  return [
    ...text
      .split(/,(?=[a-z][\w+]*:\/\/)/i)
      .flatMap((part) => [...part.matchAll(URL_PASSWORD)].map(([, , value]) => value!)),
    ...findSecretAssignments(text).map(({ value }) => unquoteWord(value)),
  ];
}

/** `--password X`, `--password=X`, `--user name:X`, and `-p X` unless it is a port. */
function findOptionSecrets(words: readonly string[]): readonly string[] {
  return words.flatMap((word, at) => {
    const [, name = '', value = words[at + 1] ?? ''] = /^(-[\w.-]+)(?:=(.*))?$/s.exec(word) ?? [];
    if (name === '-u' || name === '--user') return /:(.*)/s.exec(value)?.[1] ?? [];
    const isSecret = isSecretName(name) || (name === '-p' && !/^[\d:.]+$/.test(value));
    return isSecret && !value.startsWith('--') ? [value] : [];
  });
}

function unquoteWord(word: string): string {
  return word.replace(/^(["'])(.*)\1$/s, '$2');
}

function tryDecode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
