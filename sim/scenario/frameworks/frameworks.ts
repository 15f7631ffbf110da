/** The frameworks that `client` can name, and the reading of their `settings`. */
import { type Data, type DataMap, isDataMap, toMap } from '../text/document.ts';
import {
  FACT,
  type FileLine,
  IN_CLIENT,
  type Setting,
  type SettingContext,
  type SettingsByKey,
} from '../settings/setting.ts';
import { celery } from './celery.ts';
import {
  type CodeNeed,
  DECLARED_TYPE,
  type FrameworkKey,
  type FrameworkRole,
  type Framework,
  noteQueueLimit,
  noteQueueType,
} from './framework.ts';
import { golevelup } from './golevelup.ts';
import { massTransit } from './masstransit.ts';
import { nestjs } from './nestjs.ts';
import { springBoot } from './spring.ts';
import { springCloudStream } from './spring-cloud-stream.ts';
import { symfony } from './symfony.ts';
import { readSettings, readValues, type SettingsReading } from './written-settings.ts';

export const FRAMEWORKS = {
  'spring-boot': springBoot,
  'spring-cloud-stream': springCloudStream,
  celery,
  masstransit: massTransit,
  nestjs,
  golevelup,
  symfony,
} as const;

export type FrameworkName = keyof typeof FRAMEWORKS;

export const frameworkNames = Object.keys(FRAMEWORKS) as [FrameworkName, ...FrameworkName[]];

export function isFrameworkName(client: unknown): client is FrameworkName {
  return typeof client === 'string' && Object.hasOwn(FRAMEWORKS, client);
}

export function findFramework(client: unknown): Framework | undefined {
  return isFrameworkName(client) ? FRAMEWORKS[client] : undefined;
}

/** The keys of a client that decide how its settings are read, before or after validation. */
export interface FrameworkClient {
  readonly client?: unknown;
  readonly settings?: DataMap[string] | undefined;
  readonly queue?: unknown;
  readonly exchange?: unknown;
  readonly routing_key?: unknown;
}

export interface ConfiguredFramework extends SettingsReading {
  readonly framework: Framework;
  readonly role: FrameworkRole;
  readonly values: Record<string, unknown>;
}

/** Undefined if the client is a plain library. Mistakes in the settings are left to the builder. */
export function configureFramework(given: FrameworkClient): ConfiguredFramework | undefined {
  const { client, settings = {}, queue, exchange, routing_key: routingKeys } = given;
  const framework = findFramework(client);
  if (framework === undefined) return undefined;
  const role = queue === undefined ? 'publisher' : 'consumer';
  const targets = [queue, exchange, routingKeys].flat().filter((each) => typeof each === 'string');
  const reading = readSettings(framework, isDataMap(settings) ? settings : {}, { role, targets });
  return { ...reading, framework, role, values: readValues(framework, reading.written) };
}

/** How the search for fixes may change the settings of a client, by the keys as the scenario spells them. */
export function declareSettings({ siblings }: SettingContext): SettingsByKey {
  const configured = configureFramework(siblings);
  if (configured === undefined) return {};
  const { framework, role, values } = configured;
  const rename = (key: string): string => framework.rename?.(key, values) ?? key;
  const spell = (key: string): string => spellKey(configured, key);
  const ofKeys = Object.entries(framework.keys).map(([key, declared]) => {
    const { decides = [], default: usual, fix = returnToDefault(declared) } = declared;
    if (fix === undefined || (fix.of !== role && fix.of !== 'both')) return [spell(key), FACT];
    const { of: _role, needs, ...own } = fix;
    const setting: Setting = {
      ...IN_CLIENT,
      file: framework.findFile(key),
      standsFor: decides,
      frameworkKey: key,
      advice: `set ${rename(key)} of {name} to {value}`,
      write: (value) => framework.write(rename(key), toOwnUnit(declared, value), role),
      ...(usual !== undefined && { default: usual }),
      ...(typeof usual === 'boolean' && { values: [true, false] }),
      ...(needs && {
        needs: Object.fromEntries(Object.entries(needs).map(([each, to]) => [spell(each), to])),
      }),
      ...own,
    };
    return [spell(key), setting];
  });
  const ofArguments = listArgumentKeys(configured).map(({ key, argument, spelling, decides, fix }) => {
    const { of: _role, ...own } = fix;
    const setting: Setting = {
      ...IN_CLIENT,
      file: framework.findFile(key),
      standsFor: decides,
      frameworkKey: key,
      advice: `let {name} declare ${argument}: {value}`,
      write: (value) => framework.write(key, { [argument]: value }, role),
      ...own,
    };
    return [spelling, setting];
  });
  return Object.fromEntries([...ofKeys, ...ofArguments]);
}

function returnToDefault({ decides, default: usual }: FrameworkKey): FrameworkKey['fix'] {
  return decides === undefined || usual === undefined ? undefined : { of: 'both', values: [usual] };
}

interface ArgumentKey extends Required<Pick<FrameworkKey, 'decides' | 'fix'>> {
  /** The key of the table. */
  readonly key: string;
  readonly argument: string;
  /** The path of the argument within `settings`. */
  readonly spelling: string;
  readonly value: Data | undefined;
}

/** The limits in a client's table of queue arguments. The queue's type is there too, unless it has a key of its own. */
export function listArgumentKeys({ framework, written }: ConfiguredFramework): readonly ArgumentKey[] {
  const keys = Object.entries(framework.keys);
  const [key] = keys.find(([, { holdsArguments }]) => holdsArguments) ?? [];
  if (key === undefined) return [];
  const entries = written
    .filter((each) => each.key === key)
    .flatMap(({ path, name, value: table }) =>
      Object.entries(toMap(table)).map(([argument, value]) => {
        const spelling = [...path, ...(name.startsWith(`${key}.`) ? [] : [argument])].join('.');
        return { key, argument, spelling, value };
      }),
    );
  const limits = entries
    .filter(({ argument }) => QUEUE_LIMITS.test(argument))
    .map((entry) => ({ ...entry, ...noteQueueLimit(entry.argument) }));
  if (keys.some(([, { decides }]) => decides?.includes(DECLARED_TYPE))) return limits;
  const table = entries[0]?.spelling.slice(0, -entries[0].argument.length) ?? `${key}.`;
  const argument = 'x-queue-type';
  const type = entries.findLast((each) => each.argument === argument);
  return [
    ...limits,
    { key, argument, spelling: table + argument, value: undefined, ...type, ...noteQueueType('quorum') },
  ];
}

const QUEUE_LIMITS = /^x-(?:max-length(?:-bytes)?|message-ttl|expires|delivery-limit|consumer-timeout)$/;

/** What precedes a framework's key among the keys of its client. */
export const SETTINGS_PREFIX = 'settings.';

/** The settings that a client lacks for this need, by their paths. Undefined if no framework decides it. */
export function findFrameworkNeeds({ siblings }: SettingContext, need: CodeNeed): DataMap | undefined {
  const configured = configureFramework(siblings);
  const lacking = configured?.framework.listCodeNeeds?.(configured.values)[need];
  return (
    lacking &&
    Object.fromEntries(
      Object.entries(lacking).map(([key, value]) => [SETTINGS_PREFIX + spellKey(configured, key), value]),
    )
  );
}

/** The line with which the client's framework gets these addresses. Undefined for a plain library. */
export function writeFrameworkAddresses(client: unknown, hosts: readonly string[]): FileLine | undefined {
  const framework = findFramework(client);
  return framework && { file: framework.findFile(''), text: framework.writeAddresses(hosts) };
}

function spellKey({ framework, written, values }: ConfiguredFramework, key: string): string {
  return (
    written.findLast((each) => each.key === key)?.path.join('.') ?? framework.rename?.(key, values) ?? key
  );
}

/** A scenario may give any time a unit. A framework takes a plain number, unless its own default has a unit. */
function toOwnUnit({ type, default: usual }: FrameworkKey, value: Data): Data {
  if (typeof value !== 'string' || typeof usual === 'string') return value;
  const [us, unitUs] = [value, 1].map((each) => type.safeParse(each).data);
  return typeof us === 'number' && typeof unitUs === 'number' ? us / unitUs : value;
}

/** False for a general key that the client's framework has a setting for, unless the scenario sets it. */
export function isLeftToCode({ key, value, siblings }: SettingContext): boolean {
  const framework = findFramework(siblings['client']);
  return framework === undefined || value !== undefined || framework.leavesToCode.includes(key);
}
