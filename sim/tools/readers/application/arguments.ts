/** Finds out what a call passes, through variables, option objects and builders. */
import type { AppQueue } from '../application-facts.ts';
import type { Construction, Expression } from './expressions.ts';
import { type ClientLibrary, type Meaning, SPELLINGS } from './libraries.ts';
import type { SourceFile } from './source-file.ts';

/** Named values. If it is open, an absent one may still be set somewhere. */
export interface FieldSet {
  readonly fields: ReadonlyMap<string, Expression>;
  readonly isOpen: boolean;
}

const NO_FIELDS: FieldSet = { fields: new Map(), isOpen: false };
const ANY_FIELDS: FieldSet = { fields: new Map(), isOpen: true };

/** Constructions that hold nothing but what they are given. */
const CONTAINERS =
  /^(?:|dict|Table|Publishing|BasicProperties|CreateBasicProperties|Builder|(?:Linked)?HashMap|Dictionary)$/;
/** Java's maps from keys and values in turn, or from entries. */
const MAP_FACTORIES = /\b(?:(?:Immutable)?Map\.(?:of|ofEntries|entry)|Collections\.(?:singleton|empty)Map)$/;

export function findField({ fields }: FieldSet, meaning: Meaning): Expression | undefined {
  const spellings: readonly string[] = SPELLINGS[meaning];
  return [...fields].findLast(([key]) => spellings.includes(key.toLowerCase().replaceAll('_', '')))?.[1];
}

export function mergeFields(first: FieldSet, second: FieldSet): FieldSet {
  return { fields: new Map([...first.fields, ...second.fields]), isOpen: first.isOpen || second.isOpen };
}

/** Gives the positional arguments their names. */
export function nameArguments({ positional, fields, isOpen }: Construction, parameters: string): FieldSet {
  const named = parameters
    .split(' ')
    .flatMap((name, nth) => (positional[nth] ? [[name, positional[nth]] as const] : []));
  return { fields: new Map([...named, ...fields]), isOpen };
}

/** The fields of an object, a map or a builder. `isHarmless` is true for a call that cannot change its arguments. */
export function readFields(
  source: SourceFile,
  expression: Expression | undefined,
  isHarmless: (call: Construction) => boolean,
): FieldSet {
  if (expression === undefined) return NO_FIELDS;
  const value = source.resolve(expression);
  const own = readValue(source, value, isHarmless);
  if (expression.kind !== 'name') return own;
  const members = source.findMembers(expression.path, expression.offset);
  const escapes = !source.findUses(expression, 'argument').every(isHarmless);
  const changes = source.findUses(expression, 'receiver').map((each) => readChange(source, each));
  return [{ fields: members, isOpen: escapes || members.has('*') }, ...changes].reduce(mergeFields, own);
}

function readValue(
  source: SourceFile,
  value: Expression,
  isHarmless: (call: Construction) => boolean,
): FieldSet {
  if (value.kind === 'literal') return value.value === null ? NO_FIELDS : ANY_FIELDS;
  if (value.kind !== 'construction') return ANY_FIELDS;
  const { name, receiver, positional, fields, isOpen } = value;
  if (CONTAINERS.test(name)) {
    const copied = positional.map((each) =>
      each.kind === 'construction' && name.endsWith('HashMap')
        ? readValue(source, each, isHarmless)
        : ANY_FIELDS,
    );
    return [...copied, { fields, isOpen }].reduce(mergeFields);
  }
  if (receiver?.kind === 'name' && MAP_FACTORIES.test(`${receiver.path}.${name}`))
    return positional
      .map((each, nth) => {
        if (name === 'ofEntries')
          return each.kind === 'construction' ? readValue(source, each, isHarmless) : ANY_FIELDS;
        return nth % 2 === 0
          ? readChange(source, { ...value, positional: positional.slice(nth) })
          : NO_FIELDS;
      })
      .reduce(mergeFields, NO_FIELDS);
  // A builder's variable is left alone, because its calls are those that lead here.
  if (receiver?.kind !== 'construction') return ANY_FIELDS;
  return mergeFields(readFields(source, receiver, isHarmless), readChange(source, value));
}

/** `put("key", value)` and `deliveryMode(2)` each set one field. */
function readChange(source: SourceFile, { name, positional }: Construction): FieldSet {
  const [first, second] = positional;
  if (first === undefined) return name === 'build' ? NO_FIELDS : ANY_FIELDS;
  if (second === undefined)
    return { fields: new Map([[name, first]]), isOpen: /^(?:update|putAll)$/.test(name) };
  const key = source.resolve(first);
  return key.kind === 'literal'
    ? { fields: new Map([[String(key.value), second]]), isOpen: false }
    : ANY_FIELDS;
}

/** The `arguments` of a declaration, with those that a library derives from options such as `messageTtl`. */
export function addArgumentOptions(
  table: FieldSet,
  given: FieldSet,
  { argumentOptions = {} }: ClientLibrary,
): FieldSet {
  const options = Object.entries(argumentOptions).flatMap(([option, key]) => {
    const value = given.fields.get(option);
    return value === undefined ? [] : [[key, value] as const];
  });
  return mergeFields(table, { fields: new Map(options), isOpen: given.isOpen });
}

/** The type of a queue may be literal, although another of its arguments is not. */
export function readTable(
  source: SourceFile,
  { fields, isOpen }: FieldSet,
): Pick<AppQueue, 'arguments' | 'type'> {
  const entries = [...fields].flatMap(([key, expression]) => {
    const value = source.resolve(expression);
    return key.startsWith('x-') && value.kind === 'literal' ? [[key, value.value] as const] : [];
  });
  const table = Object.fromEntries(entries);
  if (!isOpen && entries.length === fields.size) return { arguments: table };
  const type = table['x-queue-type'];
  return { arguments: null, ...(typeof type === 'string' && { type }) };
}
