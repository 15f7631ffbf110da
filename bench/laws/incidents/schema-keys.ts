/** The keys of the scenario language, and values for them, from its JSON Schema. */
import { readFileSync } from 'node:fs';

interface KeySchema {
  readonly $ref?: string;
  readonly allOf?: readonly KeySchema[];
  readonly anyOf?: readonly KeySchema[];
  readonly oneOf?: readonly KeySchema[];
  readonly items?: KeySchema;
  readonly properties?: Readonly<Record<string, KeySchema>>;
  readonly required?: readonly string[];
  readonly definitions?: Readonly<Record<string, KeySchema>>;
  readonly type?: string | readonly string[];
  readonly enum?: readonly unknown[];
  readonly const?: unknown;
  readonly pattern?: string;
}

const root = JSON.parse(readFileSync('scenarios/scenario.schema.json', 'utf8')) as KeySchema;

/** A key takes those that its pattern accepts. */
const QUANTITIES = ['2s', '5s', '20s', '10%', '30%', '16kB', '256kbit'];
const INTEGERS = [1, 3, 10];

/** The forms that a value can have. A list stands for its entries. */
function listForms(schema: KeySchema): readonly KeySchema[] {
  const { $ref, allOf = [], anyOf = [], oneOf = [], items } = schema;
  if ($ref !== undefined) return listForms(root.definitions![$ref.split('/').at(-1)!]!);
  return [schema, ...[...allOf, ...anyOf, ...oneOf, ...(items ? [items] : [])].flatMap(listForms)];
}

function findForms(path: string): readonly KeySchema[] {
  return path
    .split('.')
    .filter((key) => key !== '')
    .reduce(
      (forms, key) => forms.flatMap(({ properties }) => properties?.[key] ?? []).flatMap(listForms),
      listForms(root),
    );
}

/** The keys of the map at a path such as `workloads.publish`. The empty path is the top level. */
export function listSchemaKeys(path: string): readonly string[] {
  return [...new Set(findForms(path).flatMap(({ properties = {} }) => Object.keys(properties)))];
}

/** Values that the type of the key allows; none for a name or free text. */
export function listSchemaValues(path: string): readonly unknown[] {
  return [...new Set(findForms(path).flatMap((form) => listFormValues(form, path)))];
}

function listFormValues(form: KeySchema, path: string): readonly unknown[] {
  const { pattern, properties, required = [] } = form;
  const types = [form.type].flat();
  if (form.enum !== undefined) return form.enum;
  if (form.const !== undefined) return [form.const];
  if (types.includes('boolean')) return [true, false];
  if (types.includes('integer')) return INTEGERS;
  if (properties !== undefined) {
    const keys = required.length > 0 ? required : Object.keys(properties).slice(0, 1);
    const entries = keys.map((key) => [key, listSchemaValues(`${path}.${key}`)[1]] as const);
    return entries.some(([, value]) => value === undefined) ? [] : [Object.fromEntries(entries)];
  }
  const accepts = (text: string): boolean => pattern !== undefined && new RegExp(pattern, 'u').test(text);
  return accepts('name') ? [] : QUANTITIES.filter(accepts);
}
