/**
 * What a framework is to the simulator: a table of its own settings with their defaults, and two functions that turn
 * their values into the general parts of a consumer and a publisher. `MESSAGE_HANDLING` says what it does with
 * messages, and the parts only say where a setting changes that.
 */
import * as z from 'zod';
import type { LibraryName } from '../../clients/library.ts';
import type {
  ApplicationOptions,
  ConsumeOptions,
  ProcessOptions,
  PublishOptions,
  QueueDeclaration,
} from '../../clients/workload-options.ts';
import type { Data, DataMap } from '../text/document.ts';
import type { FieldTable } from '../model-parts.ts';
import { fieldTable, formatValue, time } from '../values/values.ts';
import { type Setting, TO_QUORUM } from '../settings/setting.ts';
import { SECOND_US } from '../../time.ts';

export const MILLISECOND_US = 1_000;

export interface FrameworkKey<Value = unknown> {
  /** Converts a written value to the engine's units. */
  readonly type: z.ZodType<Value>;
  /** As the framework's users write it. Undefined: the key is not set. */
  readonly default: Data | undefined;
  /** The general keys that this one stands for, as in `declare.auto_delete`. Explanations name it in their place. */
  readonly decides?: readonly string[];
  /**
   * How advice may change it. Without this, a key that explanations name can only return to its default. Any other key
   * describes the application, and is never advice.
   */
  readonly fix?: Partial<Setting> & { readonly of: FrameworkRole | 'both' };
  /** True for a table of the arguments with which the client declares its queue. */
  readonly holdsArguments?: true;
  /** True if only the default is modelled. Any other value gets a caveat. */
  readonly onlyDefault?: true;
  /** Words that the framework accepts, too, with `*` for any text. They get a caveat, and the default stands in. */
  readonly unmodelledWords?: readonly string[];
}

export type FrameworkRole = 'consumer' | 'publisher';

/** What a publisher's own code needs from its framework: confirms, or a new connection to the next node. */
export type CodeNeed = 'confirms' | 'nextNode';

/** Where one file configures several clients, as the bindings of Spring Cloud Stream do. */
export interface SectionRule {
  readonly noun: string;
  /** Captures the name of the section in a pasted key. */
  readonly pattern: RegExp;
  /** The key of the table that names the client's section. */
  readonly selector?: string;
  /** Which clients a section can be for. By default any, and above all one whose queue has the section's name. */
  readonly describe?: (
    name: string,
    findValue: (key: string) => Data | undefined,
  ) => { readonly serves?: FrameworkRole | 'nobody' | undefined; readonly target?: string | undefined };
}

type FrameworkKeys = Readonly<Record<string, FrameworkKey>>;

export type KeyValues<Table extends FrameworkKeys> = {
  readonly [Key in keyof Table]: Table[Key] extends FrameworkKey<infer Value> ? Value : never;
};

export type Optional<Fields> = { readonly [Key in keyof Fields]?: Fields[Key] | undefined };

export type ConnectionParts = Optional<
  ProcessOptions & {
    reconnectUs: number | null;
    heartbeatUs: number;
    /** Replaces the framework's usual library. */
    library: LibraryName;
    /** How the client's queues differ from durable ones without arguments. Absent: it does not declare them. */
    declares: Optional<QueueDeclaration>;
  }
>;

export type ConsumerParts = ConnectionParts &
  Optional<
    ApplicationOptions &
      Pick<
        ConsumeOptions,
        'prefetch' | 'globalPrefetch' | 'ack' | 'requeue' | 'nacks' | 'leavesUnanswered' | 'resubscribe'
      > & {
        /** A queue for messages whose attempts are used up, which is declared on first use. */
        errorQueue: string;
      }
  >;

export type PublisherParts = ConnectionParts &
  Optional<
    Pick<
      PublishOptions,
      | 'confirms'
      | 'persistent'
      | 'mandatory'
      | 'republishUnconfirmed'
      | 'republishPatienceUs'
      | 'maxInFlight'
      | 'confirmTimeoutUs'
      | 'topology'
      | 'sendRetry'
      | 'closesWhenIdle'
      | 'exchange'
    > & {
      /** The type of the queue in which a message with a countdown waits. Absent: a consumer holds it. */
      delayQueueType: string;
    }
  >;

/** What the rest of the scenario says about a client's first queue and its broker. */
export interface FrameworkContext {
  readonly queue: string;
  /** How the scenario lists the queue under `queues`; undefined if it does not. */
  readonly listed: QueueDeclaration | undefined;
  /** The scenario's exchanges in the client's virtual host, with their types. */
  readonly exchanges: ReadonlyMap<string, string>;
  readonly refusesTransientQueues: boolean;
}

export interface Framework<Table extends FrameworkKeys = FrameworkKeys> {
  /** The name and the modelled version. */
  readonly title: string;
  /** False if the model follows the framework's source code, and was never compared with a run of it. */
  readonly wasRun: boolean;
  readonly library: LibraryName;
  readonly keys: Table;
  /** Replacements that reduce a pasted key to its form in `keys`. */
  readonly shortenings: readonly (readonly [pattern: RegExp, replacement: string])[];
  /** Matches the framework's keys in a file that it shares with others. Beside such a key, foreign ones are ignored. */
  readonly namespace?: RegExp;
  readonly sections?: readonly SectionRule[];
  /**
   * Keys that do not affect messages, such as credentials, or that the scenario's own keys replace, such as addresses.
   * Each covers everything below it, and `*` stands for any text. One caveat names those that a client has.
   */
  readonly irrelevant: readonly string[];
  /** Keys that can affect messages, and everything below them. They get a caveat even if `irrelevant` covers them. */
  readonly unmodelled: readonly string[];
  /** The general keys that the framework leaves to the application's code. */
  readonly leavesToCode: readonly string[];
  /** The settings that such code relies on, as far as these values lack them. */
  listCodeNeeds?(values: KeyValues<NoInfer<Table>>): Readonly<Record<CodeNeed, DataMap>>;
  /** Where its users keep a setting. */
  findFile(key: string): string;
  /** The name that a key has under these values, if that is another than in `keys`. */
  rename?(key: string, values: KeyValues<NoInfer<Table>>): string;
  /** A setting in the framework's own syntax. */
  write(key: string, value: Data, role?: FrameworkRole): string;
  /** The line that lets a client fail over between these hosts. */
  writeAddresses(hosts: readonly string[]): string;
  planConsumer(values: KeyValues<NoInfer<Table>>, context: FrameworkContext): ConsumerParts;
  planPublisher(values: KeyValues<NoInfer<Table>>, context: FrameworkContext): PublisherParts;
}

export function defineFramework<Table extends FrameworkKeys>(framework: Framework<Table>): Framework {
  return framework;
}

type KeyNotes = Pick<FrameworkKey, 'decides' | 'fix' | 'unmodelledWords'>;

/** A key with a default. */
export function key<Value>(type: z.ZodType<Value>, usual: Data, notes: KeyNotes = {}): FrameworkKey<Value> {
  return { type, default: usual, ...notes };
}

/** A key that is not set by default. */
export function unset<Value>(type: z.ZodType<Value>, notes: KeyNotes = {}): FrameworkKey<Value | undefined> {
  return { type, default: undefined, ...notes };
}

/** A switch of which only the default is modelled. */
export function onlyDefault(usual: boolean): FrameworkKey<boolean> {
  return { type: yesNo, default: usual, onlyDefault: true };
}

/** The keys in a text, separated by white space. */
export function listKeys(keys: string): readonly string[] {
  return keys.trim().split(/\s+/);
}

/** Leaves out the queue arguments that are not set. */
export function collectArguments(
  given: Readonly<Record<string, FieldTable[string] | undefined>>,
): FieldTable {
  return Object.fromEntries(
    Object.entries(given).flatMap(([name, value]) => (value === undefined ? [] : [[name, value]])),
  );
}

/** A publisher's retries after a failed connection. `count` is null if there is no limit. */
export function planSendRetry(
  count: number | null,
  findDelayUs: (retry: number) => number,
): PublishOptions['sendRetry'] {
  const delaysUs = Array.from({ length: count ?? 2 }, (_, retry) => findDelayUs(retry));
  const intervalUs = delaysUs.find((us) => us > 0);
  if (intervalUs === undefined) return undefined;
  return { intervalUs, patienceUs: count === null ? null : delaysUs.reduce((sum, us) => sum + us) };
}

export const yesNo = z.boolean();
export const text = z.string().max(255);
export const texts = z.union([text.transform((one) => [one]), z.array(text)]);
export const whole = (least: number, most = 65_535) => z.int().min(least).max(most);
export const amount = whole(0, 0xffff_ffff);
export const exchangeType = word('direct', 'topic', 'fanout', 'headers');
export const factor = z.number().min(1).max(1_000);

/** A flag of the queue that the client declares. Advice only changes a written one, to the value that keeps it. */
export function queueFlag(flag: 'durable' | 'auto_delete' | 'exclusive'): FrameworkKey<boolean | undefined> {
  return unset(yesNo, {
    decides: [`declare.${flag}`],
    fix: {
      of: 'both',
      cost: 'medium',
      values: ({ value }) => (value === undefined ? [] : [flag === 'durable']),
    },
  });
}

/** The notes of a key that sets a numeric argument of the declared queue, such as `x-max-length`. */
export function noteQueueLimit(argument: string): Required<Pick<KeyNotes, 'decides' | 'fix'>> {
  return {
    decides: [`declare.arguments.${argument}`],
    fix: { of: 'both', cost: 'medium', values: [], scale: 'up' },
  };
}

/** The general key for the type of a declared queue. */
export const DECLARED_TYPE = 'declare.type';

/** The notes of a key that makes the declared queue a quorum queue, if it has this value. */
export function noteQueueType(quorum: Data): Required<Pick<KeyNotes, 'decides' | 'fix'>> {
  return {
    decides: [DECLARED_TYPE],
    fix: {
      ...TO_QUORUM,
      of: 'both',
      values: [quorum],
      advice: 'let {name} declare {a quorum queue|quorum queues}',
      label: { '*': 'a quorum queue' },
    },
  };
}

export const queueArguments: FrameworkKey<FieldTable | undefined> = {
  ...unset(fieldTable),
  holdsArguments: true,
};

const plainTime = (unitUs: number) =>
  z
    .number()
    .min(0)
    .max((365 * 86_400 * SECOND_US) / unitUs)
    .transform((units) => Math.round(units * unitUs));

/** A number of seconds, or a time with a unit. */
export const seconds = z.union([plainTime(SECOND_US), time]);
/** A number of milliseconds, or a time with a unit. */
export const milliseconds = z.union([plainTime(MILLISECOND_US), time]);

/** One of these words, in any case and with any qualifier, as in `MessageHandlerErrorBehavior.NACK`. */
export function word<const Word extends string>(...words: readonly Word[]): z.ZodType<Word> {
  const find = (given: unknown): Word | undefined =>
    words.find((each) => `.${String(given)}`.toLowerCase().endsWith(`.${each.toLowerCase()}`));
  return z
    .unknown()
    .refine((given) => find(given) !== undefined, {
      error: ({ input }) => `${formatValue(input)} is not one of ${words.join(', ')}`,
    })
    .transform((given) => find(given)!);
}

/** A version such as `11.2.12`, as the newest of the modelled versions, in ascending order, that is not after it. */
export function release<const Version extends string>(...modelled: readonly Version[]): z.ZodType<Version> {
  const split = (version: string): number[] => version.split('.').map(Number);
  const [last] = split(modelled.at(-1)!);
  const find = (given: unknown): Version | undefined => {
    const [major = NaN, minor = 0] = split(String(given).replace(/^[v^~]|\.[x*]$/g, ''));
    return modelled.findLast((each) => {
      const [ownMajor = 0, ownMinor = 0] = split(each);
      return major <= last! && (major - ownMajor || minor - ownMinor) >= 0;
    });
  };
  return z
    .unknown()
    .refine((given) => find(given) !== undefined, {
      error: ({ input }) =>
        `version ${formatValue(input)} is not modelled: use one from ${modelled[0]} to ${last}.x`,
    })
    .transform((given) => find(given)!);
}

/** As a list in Python or TypeScript. */
export function formatUrls(hosts: readonly string[]): string {
  return `[${hosts.map((host) => `'amqp://USER:PASSWORD@${host}'`).join(', ')}]`;
}

export function formatPlain(value: Data): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}
