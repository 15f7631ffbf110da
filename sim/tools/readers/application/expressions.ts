/** Converts the expressions of five languages into one small form: literals, names and constructions. */
import type { Node } from 'web-tree-sitter';

interface SourcePosition {
  readonly line: number;
  readonly offset: number;
  readonly endOffset: number;
}

/** A call, a `new` expression, an annotation, or a literal object or map, whose name is empty. */
export interface Construction extends SourcePosition {
  readonly kind: 'construction';
  readonly name: string;
  readonly receiver: Expression | null;
  readonly positional: readonly Expression[];
  /** Named arguments, properties and entries. */
  readonly fields: ReadonlyMap<string, Expression>;
  /** True if a spread or a computed key may add to them. */
  readonly isOpen: boolean;
}

export type Expression =
  | Construction
  | (SourcePosition & { readonly kind: 'literal'; readonly value: string | number | boolean | null })
  /** A variable or a chain of members, such as `this.options.queue`. Python's `self` is spelt `this`. */
  | (SourcePosition & { readonly kind: 'name'; readonly path: string })
  | (SourcePosition & { readonly kind: 'opaque' });

export const CONSTRUCTIONS = [
  'call_expression',
  'call',
  'method_invocation',
  'invocation_expression',
  'new_expression',
  'object_creation_expression',
  'implicit_object_creation_expression',
  'composite_literal',
  'annotation',
  'marker_annotation',
  'object',
  'dictionary',
];

const STRINGS = /^(?:string|template_string|(?:interpreted_|raw_|verbatim_)?string_literal)$/;
const NUMBERS = /^(?:number|integer|(?:decimal_)?integer_literal|int_literal)$/;
const NAMES = /^(?:this|(?:\w+_)?identifier)$/;
const MEMBERS =
  /^(?:member_expression|attribute|field_access|member_access_expression|selector_expression|conditional_access_expression)$/;
const SUBSCRIPTS = /^(?:subscript_expression|subscript|element_access_expression|index_expression)$/;
const WRAPPERS =
  /^(?:parenthesized_expression|await|await_expression|as_expression|satisfies_expression|non_null_expression|literal_element)$/;
const SPREADS = /^(?:spread_element|list_splat|dictionary_splat|variadic_argument)$/;
const CONVERSIONS = /^u?int(?:8|16|32|64)?$/;
/** Deeper nesting is generated code, and would exhaust the stack. */
const DEPTH_MAX = 40;

export function listChildren(node: Node | null): readonly Node[] {
  return node?.namedChildren.filter((child) => !child.type.endsWith('comment')) ?? [];
}

export function toExpression(node: Node, depth = 0): Expression {
  const { type } = node;
  const place = { line: node.startPosition.row + 1, offset: node.startIndex, endOffset: node.endIndex };
  const opaque = { kind: 'opaque', ...place } as const;
  if (depth > DEPTH_MAX) return opaque;
  const value = readLiteral(node);
  if (value !== undefined) return { kind: 'literal', value, ...place };
  if (NAMES.test(type)) return { kind: 'name', path: node.text === 'self' ? 'this' : node.text, ...place };
  const children = listChildren(node);
  const inner = (child: Node | undefined): Expression => (child ? toExpression(child, depth + 1) : opaque);
  if (WRAPPERS.test(type) || (type === 'postfix_unary_expression' && node.text.endsWith('!')))
    return inner(children[0]);
  if (
    type === 'cast_expression' ||
    type === 'argument' ||
    (type === 'unary_expression' && /^[&*]/.test(node.text))
  )
    return inner(children.at(-1));
  if (CONSTRUCTIONS.includes(type)) {
    // In a chain of calls, each is on the line of its own name.
    const callee = node.childForFieldName('function') ?? node.childForFieldName('name');
    const line = (callee?.endPosition ?? node.startPosition).row + 1;
    const construction = { ...readConstruction(node, depth + 1), ...place, line };
    return CONVERSIONS.test(construction.name) ? (construction.positional[0] ?? opaque) : construction;
  }
  const member = splitMember(node, depth);
  if (member === null) return opaque;
  const { owner, name } = member;
  if (owner.kind === 'name') return { kind: 'name', path: `${owner.path}.${name}`, ...place };
  // A property of a result, such as `QueueDeclare().QueueName`, is like a call without arguments.
  return {
    kind: 'construction',
    name,
    receiver: owner,
    positional: [],
    fields: new Map(),
    isOpen: true,
    ...place,
  };
}

function readLiteral(node: Node): string | number | boolean | null | undefined {
  const { type } = node;
  if (/^(?:true|false|boolean_literal)$/.test(type)) return node.text.toLowerCase() === 'true';
  if (/^(?:null|none|nil|null_literal|undefined)$/.test(type)) return null;
  if (NUMBERS.test(type)) {
    const number = Number(node.text.replaceAll(/[_lLuU]/g, ''));
    return Number.isFinite(number) ? number : undefined;
  }
  if (!STRINGS.test(type)) return undefined;
  const parts = listChildren(node).filter((child) => !/^string_(?:start|end)$/.test(child.type));
  if (type === 'verbatim_string_literal' || parts.some((part) => !/(?:fragment|content)$/.test(part.type)))
    return undefined;
  return parts.map(({ text }) => text).join('');
}

/** `a.b` and `a["b"]`; null for anything else. */
function splitMember(
  node: Node,
  depth: number,
): { readonly owner: Expression; readonly name: string } | null {
  const isMember = MEMBERS.test(node.type);
  if (!isMember && !SUBSCRIPTS.test(node.type)) return null;
  // C# does not count `this` among the named nodes.
  const owner = toExpression(node.firstChild!, depth + 1);
  const last = listChildren(node).at(-1)!;
  if (isMember) return { owner, name: simplifyName(last.text) };
  const key = readLiteral(
    last.type === 'bracketed_argument_list' ? (last.firstNamedChild?.lastNamedChild ?? last) : last,
  );
  return { owner, name: typeof key === 'string' ? key : '*' };
}

/** Without qualifiers and type arguments. */
function simplifyName(text: string): string {
  return text.split('<')[0]!.split('.').at(-1)!.trim();
}

function readConstruction(node: Node, depth: number): Omit<Construction, keyof SourcePosition> {
  const field = (name: string): Node | null => node.childForFieldName(name);
  const callee = field('function') ?? field('constructor') ?? field('name') ?? field('type');
  const member = callee && splitMember(callee, depth);
  const owner = field('object');
  const isLiteral = node.type === 'object' || node.type === 'dictionary';
  const lists = isLiteral
    ? [node]
    : listChildren(node).filter(
        ({ type }) =>
          /argument_list$|^arguments$|^initializer_expression$|^literal_value$/.test(type) &&
          type !== 'type_argument_list',
      );
  const positional: Expression[] = [];
  const fields = new Map<string, Expression>();
  // An anonymous Java class can fill a map in its initialiser.
  let isOpen = listChildren(node).some(({ type }) => type === 'class_body');
  for (const item of lists.flatMap(listChildren)) {
    const entry = splitEntry(item);
    if (SPREADS.test(item.type) || entry?.key === null) {
      isOpen = true;
      // In an object, a spread overrides what precedes it.
      if (isLiteral) fields.clear();
    } else if (entry === null) {
      // In C#, named arguments may precede positional ones, if they stand in their own positions.
      if (item.type === 'argument') {
        positional.push(...fields.values());
        fields.clear();
      }
      positional.push(toExpression(item, depth));
    } else fields.set(entry.key, toExpression(entry.value, depth));
  }
  return {
    kind: 'construction',
    name: member?.name ?? simplifyName(callee?.text ?? ''),
    receiver: member?.owner ?? (owner && toExpression(owner, depth)),
    positional,
    fields,
    isOpen,
  };
}

/** Null for a positional argument. The key is null if it is computed. */
function splitEntry(item: Node): { readonly key: string | null; readonly value: Node } | null {
  if (item.type === 'shorthand_property_identifier') return { key: item.text, value: item };
  const isEntry =
    /^(?:pair|keyword_argument|element_value_pair|keyed_element|assignment_expression|initializer_expression)$/.test(
      item.type,
    );
  if (!isEntry && !(item.type === 'argument' && item.childForFieldName('name') !== null)) return null;
  const children = listChildren(item);
  let key = children[0];
  if (key === undefined) return null;
  while (/^(?:literal_element|element_binding_expression|argument)$/.test(key.type) && key.firstNamedChild)
    key = key.firstNamedChild;
  const literal = readLiteral(key);
  // In a map, unlike in an object or a list of arguments, a bare name is a variable.
  const isMapKey =
    item.type === 'initializer_expression' ||
    item.parent?.type === 'dictionary' ||
    children[0]!.type === 'element_binding_expression';
  const name = NAMES.test(key.type) && !isMapKey ? key.text : null;
  return { key: typeof literal === 'string' ? literal : name, value: children.at(-1)! };
}
