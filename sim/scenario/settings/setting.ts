/**
 * What each key of a scenario declares about itself, so that the search for fixes needs no knowledge of it. Wrap the
 * finished schema of a key in `fact`, `setting` or `settingsTable`. A map of keys that declare themselves needs
 * nothing.
 */
import type { z } from 'zod';
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { Data, DataMap } from '../text/document.ts';
import type { Scenario } from '../model.ts';

/** As a value of a setting or of `--set`: removes the key. */
export const UNSET = '!unset';

/** The surroundings of one occurrence of a setting. All data is as the scenario writes it. */
export interface SettingContext {
  readonly scenario: Scenario;
  /** What the workload used up on some node in the run. */
  readonly shortages: readonly ('memory' | 'disk')[];
  /** True if a subscriber would get different messages with one ID, once all services pass their IDs on. */
  readonly wouldShareIds: () => boolean;
  readonly key: string;
  /** Undefined if the scenario leaves the key out. */
  readonly value: Data | undefined;
  /** The map that has the key. */
  readonly siblings: DataMap;
  /** The workload, queue, policy or other list entry around the key; the whole scenario if there is none. */
  readonly entry: DataMap;
}

/** Where a person makes a change in the real world. `clients` is the code or configuration of an application. */
export type SettingPlace =
  | 'rabbitmq.conf'
  | 'advanced.config'
  | 'haproxy.cfg'
  | 'manifest'
  | 'values.yaml'
  | 'compose.yaml'
  | 'policy'
  | 'queue'
  | 'parameter'
  | 'clients'
  | 'shell';

export interface SettingEntry {
  /** The setting's path for `--set`. */
  readonly path: string;
  readonly entryName: string;
}

export interface FileLine {
  readonly file: string;
  readonly text: string;
}

export type SettingText =
  | string
  | Readonly<Record<string, string>>
  | ((context: SettingContext) => string | undefined);

export interface Setting {
  readonly owner: 'operator' | 'developer';
  /**
   * `low`: a line of configuration. `medium`: new code, or a restart of the cluster. `high`: hardware or a migration.
   */
  readonly cost: 'low' | 'medium' | 'high';
  readonly place: SettingPlace;
  /** True if no option provides this, so that a developer has to write it. */
  readonly isCode?: true;
  /** The file within the place, such as `application.yml`. */
  readonly file?: string;
  /**
   * The values to try, the most promising first. If absent, they follow from the type: the other values of an enum or
   * a boolean, and the default. List them where some values are never good advice, or to have an absent key tried.
   */
  readonly values?: readonly Data[] | ((context: SettingContext) => readonly Data[]);
  /** The direction in which a present number, time or size is also varied. Both, unless `values` is given. */
  readonly scale?: 'up' | 'down' | 'both';
  /**
   * The values that RabbitMQ's guides recommend, as the scenario writes them. A value outside the range is suspected
   * as a mistake, and no value is scaled beyond it.
   */
  readonly recommended?: { readonly min?: number | string; readonly max?: number | string };
  /** The value beyond which scaling up is no sensible advice. Unlike `recommended`, it judges no written value. */
  readonly ceiling?: (context: SettingContext) => number | string;
  /** The unit of a plain number, which advice also states in words: `7200000 (2 h)`. */
  readonly unit?: 'ms' | 'bytes';
  /** The value that applies without the key, where the schema does not say it. */
  readonly default?: Data;
  /** Values that sibling keys must have for this one to work. They become part of the change. */
  readonly needs?: DataMap | ((context: SettingContext) => DataMap);
  /** For a framework's key: the general keys in whose place it decides, by which recipes know it. */
  readonly standsFor?: readonly string[];
  /** For a framework's key: its usual spelling, whichever the scenario uses. */
  readonly frameworkKey?: string;
  /** False where the setting has no meaning, such as a key of quorum queues on a classic queue. */
  readonly applies?: (context: SettingContext) => boolean;
  /**
   * The change as an instruction in lower case, or one for each value with `*` for the others. `{name}` is the entry,
   * `{key}` the key and `{value}` the new value. `{one|several}` depends on the number of entries. By default:
   * `set KEY of {name} to {value}`. `{aConfirm}` and `{confirmed}` are those words in the client's protocol.
   */
  readonly advice?: SettingText;
  /** The change as a noun, for the values at which `KEY: VALUE` says too little. */
  readonly label?: Readonly<Record<string, string>>;
  /** A drawback that a run does not show, as a clause, or one for each value with `*` for the others. */
  readonly drawback?: string | Readonly<Record<string, string>>;
  /** False where the setting does not have that drawback. */
  readonly drawbackApplies?: (context: SettingContext) => boolean;
  /** For a protective timeout or bound: the drawback of raising a sound value, which only hides a fault. */
  readonly drawbackIfRaised?: string;
  /** The line for the real world. By default `KEY = VALUE` in `rabbitmq.conf`, and `KEY: VALUE` elsewhere. */
  readonly write?: (value: Data, context: SettingContext, entry: SettingEntry) => string;
  /** For a general key of clients: its line in the configuration of their framework, if they have one. */
  readonly writeForFramework?: (value: Data, context: SettingContext) => FileLine | undefined;
}

/** A key that nobody can change, because it describes the workload, the failure or the experiment. */
export const FACT = { owner: 'nobody' } as const;

/** The declarations of the keys of a free-form map, such as queue arguments or a framework's settings. */
export type SettingsByKey = Readonly<Record<string, Setting | typeof FACT>>;

export type KeyDeclaration =
  | Setting
  | typeof FACT
  | { readonly keys: (context: SettingContext) => SettingsByKey };

const declarations = new WeakMap<z.core.$ZodType, KeyDeclaration>();

export function findDeclaration(schema: z.core.$ZodType): KeyDeclaration | undefined {
  return declarations.get(schema);
}

function declare<Schema extends z.core.$ZodType>(schema: Schema, declaration: KeyDeclaration): Schema {
  if ((declarations.get(schema) ?? declaration) !== declaration)
    throw new Error('two keys share a schema, but not its declaration: give one its own with describe()');
  declarations.set(schema, declaration);
  return schema;
}

/** Declares that nobody can change this key, or anything in it. */
export function fact<Schema extends z.core.$ZodType>(schema: Schema): Schema {
  return declare(schema, FACT);
}

/** Declares a key that an operator or a developer can change. */
export function setting<Schema extends z.core.$ZodType>(schema: Schema, declaration: Setting): Schema {
  return declare(schema, declaration);
}

/** Declares the keys of a free-form map. They may depend on its siblings, as a framework's depend on `client`. */
export function settingsTable<Schema extends z.core.$ZodType>(
  schema: Schema,
  keys: SettingsByKey | ((context: SettingContext) => SettingsByKey),
): Schema {
  return declare(schema, { keys: typeof keys === 'function' ? keys : () => keys });
}

/** The usual owners, places and costs, to spread into a declaration. */
export const IN_CLIENT = { owner: 'developer', place: 'clients', cost: 'low' } as const;
export const IN_CLIENT_CODE = { owner: 'developer', place: 'clients', cost: 'medium', isCode: true } as const;
export const IN_DECLARATION = { owner: 'developer', place: 'queue', cost: 'medium' } as const;
export const IN_POLICY = { owner: 'operator', place: 'policy', cost: 'low' } as const;
export const IN_PARAMETER = { owner: 'operator', place: 'parameter', cost: 'low' } as const;
export const IN_CONF = { owner: 'operator', place: 'rabbitmq.conf', cost: 'medium' } as const;
export const IN_ADVANCED_CONFIG = { owner: 'operator', place: 'advanced.config', cost: 'medium' } as const;
export const IN_HAPROXY = { owner: 'operator', place: 'haproxy.cfg', cost: 'low' } as const;
export const IN_MANIFEST = { owner: 'operator', place: 'manifest', cost: 'low' } as const;

export function hasTwoNodeCluster({ nodes }: Scenario): boolean {
  return [...groupBy(nodes, ({ cluster }) => cluster).values()].some(({ length }) => length === 2);
}

/** What the keys that choose a queue's type have in common. */
export const TO_QUORUM = {
  cost: 'high',
  values: ['quorum'],
  advice: '{make|convert} {name} {a quorum queue|to quorum queues}',
  drawback: 'on two nodes, a quorum queue is unavailable while either is down',
  drawbackApplies: ({ scenario }) => hasTwoNodeCluster(scenario),
} as const satisfies Partial<Setting>;
