/** Facts about a broker's container that are the same on every platform. */
import { createHash } from 'node:crypto';
import { type Data, readField, toMap } from '../../../scenario/text/document.ts';
import type { FindingLocation } from '../../../analysis/result/finding.ts';
import type { ConfSetting } from '../cluster/conf-file.ts';
import type { DefinitionsSource } from '../cluster/definition-sources.ts';
import type { Variable } from '../kubernetes/manifests/variables.ts';
import { importKeys } from './container.ts';
import type { Broker } from './project.ts';
import { toLocation } from './project-files.ts';

type Variables = ReadonlyMap<string, Variable>;

/** Variables that only the container of a broker has. */
export const brokerVariable =
  /^RABBITMQ_(?:ERLANG_COOKIE|ERL_COOKIE|NODE_?NAME|NODE_TYPE|USE_LONGNAME|CONFIG_FILE|ADVANCED_CONFIG_FILE|SERVER_\w*ARGS|MNESIA_.*)$/;

/** The names and places of the variables that are known to have a value. */
export function listVariablePlaces(variables: Variables): Broker['variables'] {
  const set = [...variables].filter(([name, { value }]) => name.startsWith('RABBITMQ_') && Boolean(value));
  return new Map(set.map(([name, { place }]): [string, FindingLocation] => [name, toLocation(place)]));
}

/** Arguments of the Erlang VM count only if they name a limit or another file of settings, or cannot be seen. */
export function findMemoryVariable(variables: Variables): string | null {
  const maySetLimit = ([name, { value }]: readonly [string, Variable]): boolean =>
    /^RABBITMQ_SERVER_\w*ARGS$/.test(name)
      ? value === null || /total_memory_available|vm_memory_high_watermark\W+absolute|-config\b/.test(value)
      : /^RABBITMQ_\w*MEMORY/.test(name) && value !== '';
  return [...variables].find(maySetLimit)?.[0] ?? null;
}

function restrictsLogin({ key, value }: ConfSetting): boolean {
  return (
    (key.startsWith('loopback_users') && !['false', 'none'].includes(value)) ||
    /^(?:auth_backends|auth_mechanisms|listeners\.tcp$)/.test(key) ||
    key === 'rabbit'
  );
}

/** True if the broker imports an administrator `guest` with the default password, and no setting keeps it out. */
export function importsGuest(
  definitions: readonly DefinitionsSource[],
  settings: readonly ConfSetting[],
): boolean {
  if (!settings.some(({ key }) => importKeys.includes(key)) || settings.some(restrictsLogin)) return false;
  return definitions.some(({ text }) => {
    const users = readUsers(text);
    return Array.isArray(users) && users.some(isDefaultAdministrator);
  });
}

/** Null for JSON that only the lenient reader accepts. */
function readUsers(text: string): Data | undefined {
  try {
    return readField(JSON.parse(text) as Data, 'users');
  } catch {
    return null;
  }
}

const SALT_BYTES = 4;

/** A password hash is the salt, followed by the digest of the salt and the password. */
function isDefaultAdministrator(user: Data): boolean {
  const { name, tags = '', password, password_hash: hash } = toMap(user);
  if (name !== 'guest' || !JSON.stringify(tags).includes('administrator')) return false;
  if (typeof hash !== 'string') return password === 'guest';
  const bytes = Buffer.from(hash, 'base64');
  const [salt, digest] = [bytes.subarray(0, SALT_BYTES), bytes.subarray(SALT_BYTES)];
  return ['sha256', 'sha512'].some((algorithm) =>
    createHash(algorithm).update(salt).update('guest').digest().equals(digest),
  );
}

/** True if the official image, with this configuration, lets `guest` log in remotely with the default password. */
export function admitsGuest(variables: Variables, settings: readonly ConfSetting[]): boolean {
  const isGuest = (name: string): boolean =>
    [undefined, '', 'guest'].includes(variables.get(name)?.value as string);
  const isOtherwise = ({ key, value }: ConfSetting): boolean =>
    importKeys.includes(key) ||
    (/^default_(?:user|pass)$/.test(key) && value !== 'guest') ||
    restrictsLogin({ key, value });
  return (
    isGuest('RABBITMQ_DEFAULT_USER') &&
    isGuest('RABBITMQ_DEFAULT_PASS') &&
    ![...variables].some(
      ([name, { value }]) => /^RABBITMQ_DEFAULT_\w+_FILE$/.test(name) || value?.includes('loopback_users'),
    ) &&
    !settings.some(isOtherwise)
  );
}
