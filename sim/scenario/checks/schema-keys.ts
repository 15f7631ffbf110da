/** Finds keys of the language in its schema. Lists and names of objects do not count as steps of a path. */
import type { z } from 'zod';
import type { Path } from '../text/document.ts';

/** A key, and the keys that lead to its map: `rate` is within `workloads`, `publish`. */
interface KeyPlace {
  readonly within: readonly string[];
  readonly key: string;
}

/** Maximum depth of the walk. Expectations contain expectations, so deeper levels only repeat keys. */
const deepest = 4;

/** Places of all keys of the language. */
export function listAllKeys(schema: z.ZodType): readonly KeyPlace[] {
  const found: KeyPlace[] = [];
  const walk = (each: z.core.$ZodType, within: readonly string[]): void => {
    for (const one of unwrap(each)) {
      const inner = getElementSchema(one);
      if (inner) walk(inner, within);
      for (const [key, value] of Object.entries(getShape(one))) {
        found.push({ within, key });
        if (within.length < deepest) walk(value, [...within, key]);
      }
    }
  };
  walk(schema, []);
  return found;
}

/** Keys that lead to the map at a path of the data, and the keys of this map in all branches of a union. */
export function findKeys(
  schema: z.ZodType,
  path: Path,
): { readonly within: readonly string[]; readonly keys: readonly string[] } {
  const { within, schemas } = findSchemas(schema, path);
  return { within, keys: [...new Set(schemas.flatMap((each) => Object.keys(getShape(each))))] };
}

/** Schemas of the values that a path of the data may have. */
export function findSchemas(
  schema: z.ZodType,
  path: Path,
): { readonly within: readonly string[]; readonly schemas: readonly z.core.$ZodType[] } {
  const within: string[] = [];
  let schemas = unwrap(schema);
  for (const step of path) {
    const shapes = schemas.map(getShape).filter((shape) => Object.hasOwn(shape, step));
    const elements = schemas.flatMap((each) => getElementSchema(each) ?? []);
    if (shapes.length > 0) within.push(String(step));
    schemas = [...shapes.map((shape) => shape[step]!), ...elements].flatMap(unwrap);
  }
  return { within, schemas };
}

export function getShape({ _zod: { def } }: z.core.$ZodType): Readonly<Record<string, z.core.$ZodType>> {
  return def.type === 'object' ? (def as z.core.$ZodObjectDef).shape : {};
}

/** Schema of the elements of a list, or of the values in a map whose keys are names. */
export function getElementSchema({ _zod: { def } }: z.core.$ZodType): z.core.$ZodType | undefined {
  if (def.type === 'array') return (def as z.core.$ZodArrayDef).element;
  return def.type === 'record' ? (def as z.core.$ZodRecordDef).valueType : undefined;
}

/** Removes the optional, default and transform wrappers of a schema. A union becomes its branches. */
export function unwrap(schema: z.core.$ZodType): readonly z.core.$ZodType[] {
  const { def } = schema._zod;
  if (def.type === 'union') return (def as z.core.$ZodUnionDef).options.flatMap(unwrap);
  if (def.type === 'pipe') return unwrap((def as z.core.$ZodPipeDef).in);
  if (def.type === 'optional' || def.type === 'default' || def.type === 'nullable')
    return unwrap((def as z.core.$ZodOptionalDef).innerType);
  return [schema];
}
