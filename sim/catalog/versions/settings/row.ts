/** What a row of the table of broker settings says. */
import type { BrokerDefaults, MqttSettings } from '../defaults.ts';
import type { BrokerVersion, LimitReading, Version } from '../version.ts';
import type { ConfValue, ValueFormat } from './formats.ts';

export type SettingFields = Omit<BrokerDefaults, 'unmodelled'>;

/** Where the model holds a setting. `inField` makes the usual one. */
export interface SettingStorage {
  /** The fields that a value changes; for an invalid one, what was expected. */
  readonly read: (
    written: ConfValue,
    below: SettingFields,
    bareUnit?: LimitReading['bareUnit'],
  ) => Partial<SettingFields> | string;
  /** The value for a real broker's file. Undefined: no line. */
  readonly write: (config: SettingFields) => ConfValue | undefined;
  readonly field?: keyof SettingFields;
  readonly defaultIn?: (series: BrokerVersion) => unknown;
}

export interface SettingFix {
  /**
   * `default`: only RabbitMQ's default. `higher`: also higher values. `both`: also lower ones. `custom`: the values
   * depend on the scenario, and the compiler asks for them in `core/scenario/settings/conf-keys.ts`.
   */
  readonly tries: 'default' | 'higher' | 'both' | 'custom';
  /** Follows the advice after a comma. It may differ for `higher`, `lower`, `removed` and `from_zero`. */
  readonly reason: string | Readonly<Record<string, string> & { any: string }>;
  /** `limit`: somebody chose it, so no run proves it wrong. `room`: more only holds more, which a leak uses up too. */
  readonly purpose?: 'limit' | 'room';
}

export interface BrokerSetting extends SettingStorage {
  /** Absent: `rabbitmq.conf`. */
  readonly file?: 'advanced.config';
  /** The first release with the key, such as `4.1`; up to 3.10, with its patch number. Absent: all take it. */
  readonly since?: string;
  /**
   * The values of its field before 3.10, or in the early patch releases of a later series, the oldest first. Where the
   * key is missing, they say how the broker acts.
   */
  readonly formerDefaults?: readonly { readonly before: string; readonly value: number | null }[];
  /** False where a real broker of this version gets no line, although it has the key. */
  readonly isWritten?: (version: Version, config: SettingFields) => boolean;
  /** What the search for fixes may do with it. `never`: it describes the application. */
  readonly fix: SettingFix | 'never';
  /** A large cluster is reduced to a few queues and clients, which is wrong if the setting counts or compares them. */
  readonly preventsGrouping:
    | false
    | { readonly because: SettingObstacle; readonly when: (config: SettingFields) => boolean };
}

type FieldDefault<Value> = Value | ((series: BrokerVersion) => Value);

/** A setting with a field of its own. Unless the field is optional, it needs a default. */
export function inField<Field extends keyof SettingFields>(
  field: Field,
  format: NoInfer<ValueFormat<Exclude<SettingFields[Field], undefined>>>,
  ...[initial]: undefined extends SettingFields[Field]
    ? [initial?: FieldDefault<SettingFields[Field]>]
    : [initial: FieldDefault<SettingFields[Field]>]
): SettingStorage & { readonly field: Field } {
  return {
    ...storeWith<unknown>(
      format,
      (config) => config[field],
      (value) => ({ [field]: value }),
    ),
    field,
    defaultIn: (series) => (typeof initial === 'function' ? initial(series) : initial),
  };
}

export function inMqtt<Field extends keyof MqttSettings>(
  field: Field,
  format: NoInfer<ValueFormat<MqttSettings[Field]>>,
): SettingStorage {
  return storeWith<unknown>(
    format,
    ({ mqtt }) => mqtt?.[field],
    (value, { mqtt }) => ({ mqtt: { ...mqtt, [field]: value } }),
  );
}

/** A setting that shares a field with others. */
export function storeWith<Value>(
  format: ValueFormat<Value>,
  get: (config: SettingFields) => Value | undefined,
  set: (value: Value, below: SettingFields) => Partial<SettingFields>,
): SettingStorage {
  return {
    read: (written, below, bareUnit) => {
      const found = format.read(written, bareUnit);
      if (found === null) return format.expected;
      return found.value === undefined ? {} : set(found.value, below);
    },
    write: (config) => {
      const value = get(config);
      return value === undefined ? undefined : format.write(value);
    },
  };
}

/** How a setting makes the number of queues or clients matter. */
export type SettingObstacle = 'placedLeaders' | 'limitedCount' | 'sharedResources';
