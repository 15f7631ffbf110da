/** The options with which the library reads scenarios. */
import type { FieldValue } from '../scenario/model.ts';
import type { Override } from '../scenario/settings/overrides.ts';
import { survivalScopes } from '../scenario/results.ts';
import { UsageError } from './usage-error.ts';

export interface LoadOptions {
  /**
   * Values to change before the scenario is read, by path: `{ net_ticktime: '60s', 'queues.ha.orders.durable': false
   * }`. A text is read as YAML, like the value of `--set`. A list of pairs is applied in order, so one path can be set
   * twice.
   */
  readonly set?: { readonly [path: string]: FieldValue } | readonly Override[];
  /** Accepts settings of RabbitMQ that Watership does not model yet. They have no effect. */
  readonly allowUnmodelled?: boolean;
  /** For `rehearse`: `expect` and `after` may name real clients by their connections. */
  readonly realClients?: boolean;
}

export const loadOptionTypes = { set: 'object', allowUnmodelled: 'boolean', realClients: 'boolean' } as const;

/** The options with which the request of a feature changes its scenarios. */
export type SetOptions = Pick<LoadOptions, 'set' | 'allowUnmodelled'>;

/** Converts the options of a request into those of the scenario loader. */
export function toReaderOptions({ set = {}, allowUnmodelled = false, realClients = false }: LoadOptions): {
  readonly overrides: readonly Override[];
  readonly allowUnmodelled: boolean;
  readonly realClients: boolean;
} {
  const overrides = isList(set) ? set : Object.entries(set).map(toOverride);
  return { overrides, allowUnmodelled, realClients };
}

/** `--strict` is an override like any other, so the commands that rerun a failure carry it. */
export function applyStrict<Load extends { readonly overrides: readonly Override[] }>(
  load: Load,
  isStrict: boolean,
): Load {
  return isStrict ? { ...load, overrides: [...load.overrides, ['expect.strict', 'true']] } : load;
}

/** `--survives` adds to what the file expects. Throws UsageError. */
export function applySurvives<Load extends { readonly overrides: readonly Override[] }>(
  load: Load,
  given: string | readonly string[] | null | undefined,
): Load {
  if (given === null || given === undefined) return load;
  const scopes = String(given).split(',');
  const unknown = scopes.find((scope) => !survivalScopes.some((each) => each === scope));
  if (unknown !== undefined)
    throw new UsageError(`survives must be ${survivalScopes.join(' or ')}, not "${unknown}"`);
  const added = scopes.map((scope): Override => ['expect.survives.+', scope]);
  return { ...load, overrides: [...load.overrides, ...added] };
}

function isList(set: NonNullable<LoadOptions['set']>): set is readonly Override[] {
  return Array.isArray(set);
}

function toOverride([path, value]: readonly [string, FieldValue]): Override {
  return [path, typeof value === 'string' ? value : JSON.stringify(value)];
}
