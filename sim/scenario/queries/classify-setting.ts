/** Says what a scenario does with a key of RabbitMQ's configuration files. */
import { advancedSettings, modelledSettings } from '../build/config.ts';
import { findUnmodelledKey, suggestOtherPlace } from '../settings/rabbitmq-conf.ts';
import { describeAllowedValues } from '../settings/value-kind.ts';

/** Where a key belongs, and whether the model reads it. */
export type SettingClass =
  /** A key of `rabbitmq.conf` that the model reads from `config`. */
  | { readonly kind: 'modelled' }
  /** A key of `rabbitmq.conf` that a scenario has at its top level. */
  | { readonly kind: 'top-level' }
  /** A key that only `advanced.config` has. */
  | { readonly kind: 'advanced' }
  /** A key of `rabbitmq.conf` that has no effect on the model. */
  | {
      readonly kind: 'unmodelled';
      /** RabbitMQ takes any string, so the value may be a secret. */
      readonly isFreeText: boolean;
      readonly accepts: (value: string) => boolean;
    }
  | { readonly kind: 'unknown' };

/** The class of a key, whichever version of RabbitMQ has it. */
export function classifySetting(key: string): SettingClass {
  if (modelledSettings.includes(key)) return { kind: 'modelled' };
  if (advancedSettings.includes(key)) return { kind: 'advanced' };
  if (suggestOtherPlace(key) !== undefined) return { kind: 'top-level' };
  const valueKind = findUnmodelledKey(key)?.kind;
  if (valueKind === undefined) return { kind: 'unknown' };
  return {
    kind: 'unmodelled',
    isFreeText: valueKind === 'text',
    accepts: (value) => describeAllowedValues(valueKind, value) === null,
  };
}
