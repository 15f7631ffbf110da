/** Describes keys for the reference: the type, such as `node or a list`, and the default as it would be written. */
import * as z from 'zod';
import { formatTime } from '../units.ts';

export function getDescription(schema: z.core.$ZodType): string | undefined {
  return z.globalRegistry.get(schema)?.description;
}

export function formatType(schema: z.core.$ZodType): string {
  const title = getTitle(schema);
  if (title !== undefined) return title;
  const { def } = schema._zod;
  switch (def.type) {
    case 'optional':
    case 'default':
    case 'nullable':
      return formatType((def as z.core.$ZodOptionalDef).innerType);
    case 'pipe':
      return formatType((def as z.core.$ZodPipeDef).in);
    case 'boolean':
      return 'boolean';
    case 'literal':
      return (def as z.core.$ZodLiteralDef<z.core.util.Literal>).values
        .map((value) => `\`${value}\``)
        .join(', ');
    case 'enum':
      return Object.keys((def as z.core.$ZodEnumDef).entries)
        .map((value) => `\`${value}\``)
        .join(', ');
    case 'array':
      return `list of ${pluraliseSeveral(formatType((def as z.core.$ZodArrayDef).element))}`;
    case 'record':
      return describeMap(formatType((def as z.core.$ZodRecordDef).valueType));
    case 'tuple':
      return `[${(def as z.core.$ZodTupleDef).items.map(formatType).join(', ')}]`;
    case 'union':
      return joinBranches((def as z.core.$ZodUnionDef).options.map(formatType));
    case 'object':
      return 'map';
    case 'string':
      return 'text';
    case 'number':
      return 'number';
    default:
      return 'any value';
  }
}

/** In `map of A or B`, a reader cannot tell whether B is an alternative to the map or to its values. */
function describeMap(value: string): string {
  return / or |, /.test(value) ? `map; each value is ${value}` : `map of ${pluraliseSeveral(value)}`;
}

/** Joins the types of a union without duplicates. One value or a list of the same type becomes `... or a list`. */
function joinBranches(texts: readonly string[]): string {
  const [first = '', ...others] = new Set(texts);
  return [
    first,
    ...others.map((text) => (text === `list of ${pluraliseSeveral(first)}` ? 'a list' : text)),
  ].join(' or ');
}

/** Plural of a type's name. Literal values stay as they are. */
function pluraliseSeveral(text: string): string {
  return text === 'text' ? 'strings' : text.replace(/^(list|map)(?= of)|^[a-z]+$/, '$&s');
}

/** Returns the default as text; undefined if there is none, or if it needs no mention, such as an empty list. */
export function formatDefault(schema: z.core.$ZodType): string | number | boolean | undefined {
  const described = z.globalRegistry.get(schema)?.['default'];
  if (described !== undefined) return described as string;
  const { def } = schema._zod;
  if (def.type !== 'default') return undefined;
  const { defaultValue, innerType } = def as z.core.$ZodDefaultDef;
  return asWritten(defaultValue, getTitle(innerType));
}

function getTitle(schema: z.core.$ZodType): string | undefined {
  return z.globalRegistry.get(schema)?.title;
}

function asWritten(value: unknown, title: string | undefined): string | number | boolean | undefined {
  if (value === null) return 'never';
  if (Array.isArray(value)) return value.length === 1 ? asWritten(value[0], title) : undefined;
  if (typeof value === 'object' && 'us' in value) return asWritten(value.us, 'time');
  if (typeof value === 'string' || typeof value === 'boolean') return value;
  if (typeof value !== 'number') return undefined;
  if (title === 'time') return value === 0 ? '0s' : formatTime(value);
  if (title === 'size') return `${value}B`;
  return title === 'share' ? `${value * 100}%` : value;
}
