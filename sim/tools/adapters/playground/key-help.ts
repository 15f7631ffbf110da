/** The scenario language at a place in a text: the keys and values that are valid there, and their meaning. */
import type * as z from 'zod';
import type { Path } from '../../../scenario/text/document.ts';
import { findSchemas, getShape, unwrap } from '../../../scenario/checks/schema-keys.ts';
import { scenario } from '../../../scenario/schema/scenario.ts';
import { formatType, getDescription } from '../../../scenario/generators/type-text.ts';

interface KeyHelp {
  readonly label: string;
  /** The type of its value, such as `node or a list`. */
  readonly type: string;
  /** Its description in the reference; empty if it has none. */
  readonly words: string;
}

/** The keys that the map at a path may have. */
export function listKeysAt(path: Path): readonly KeyHelp[] {
  const found = new Map<string, KeyHelp>();
  for (const map of findSchemas(scenario, path).schemas)
    for (const [key, value] of Object.entries(getShape(map)))
      if (!found.has(key)) found.set(key, toKeyHelp(key, value));
  return [...found.values()];
}

/** The values that are valid at a path, if the language has a fixed list of them. */
export function listValuesAt(path: Path): readonly string[] {
  return findSchemas(scenario, path).schemas.flatMap((each) => {
    const { def } = each._zod;
    if (def.type === 'boolean') return ['true', 'false'];
    if (def.type === 'enum') return Object.keys((def as z.core.$ZodEnumDef).entries);
    return def.type === 'literal'
      ? (def as z.core.$ZodLiteralDef<z.core.util.Literal>).values.map(String)
      : [];
  });
}

/** The meaning of the last key of a path. Undefined if the language has no such key there. */
export function explainKey(path: Path): KeyHelp | undefined {
  const key = path.at(-1);
  return typeof key === 'string'
    ? listKeysAt(path.slice(0, -1)).find(({ label }) => label === key)
    : undefined;
}

function toKeyHelp(label: string, value: z.core.$ZodType): KeyHelp {
  const described = getDescription(value) ?? unwrap(value).map(getDescription).find(Boolean);
  return { label, type: formatType(value).replaceAll('`', ''), words: described ?? '' };
}
