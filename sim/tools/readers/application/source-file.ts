/** A parsed file of source code: its imports, its calls, and the values of its variables where they are certain. */
import type { Node } from 'web-tree-sitter';
import type { FindingLocation } from '../../../analysis/result/finding.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { blankComments } from '../comments.ts';
import {
  type Construction,
  CONSTRUCTIONS,
  type Expression,
  listChildren,
  toExpression,
} from './expressions.ts';
import type { Grammar } from './grammars.ts';

type NameExpression = Expression & { readonly kind: 'name' };
type SourceRange = readonly [start: number, end: number];

interface VariableBinding {
  /** Null for a declaration without a value. */
  readonly value: Expression | null;
  readonly offset: number;
  /** The function that declares the variable; null for an assignment to one that is declared elsewhere. */
  readonly scope: SourceRange | null;
  /** The branch or loop outside which the value is not certain. */
  readonly branch: SourceRange;
}

export interface Assignment {
  readonly path: string;
  readonly value: Expression;
}

export interface ForeignConstants {
  /** The literal that another file gives to a name which `user` does not define; null if that is not certain. */
  find(user: SourceFile, qualifiedName: string): Expression | null;
  /** The value of the environment variable that the expression, or the constant that it names, reads. */
  findConfigured(user: SourceFile, written: Expression): string | undefined;
}

const WHOLE_FILE: SourceRange = [0, Infinity];
const FUNCTIONS =
  /^(?:(?:arrow_)?function\w*|(?:method|constructor)_(?:declaration|definition)|lambda\w*|func_literal|local_function_statement)$/;
const BRANCHES =
  /^(?:if_statement|(?:else|elif|catch|except)_clause|\w*switch_\w+|(?:for\w*|enhanced_for|while|match)_statement)$/;
const IMPORTS = ['import_statement', 'import_from_statement', 'import_declaration', 'using_directive'];
const TYPES = ['class_declaration', 'class_definition', 'interface_declaration', 'struct_declaration'];
const NAMED_FUNCTIONS = [
  'function_declaration',
  'function_definition',
  'method_declaration',
  'method_definition',
];
const DECLARATIONS = [
  'variable_declarator',
  'public_field_definition',
  'const_spec',
  'var_spec',
  'short_var_declaration',
  'resource',
];
const ASSIGNMENTS = [
  'assignment',
  'assignment_expression',
  'assignment_statement',
  'augmented_assignment',
  'augmented_assignment_expression',
];
/** Everything in these is bound to a value that the file does not show. */
const INPUTS = [
  'formal_parameters',
  'parameters',
  'parameter_list',
  'lambda_parameters',
  'inferred_parameters',
  'as_pattern_target',
];
const LOOPS = [
  'for_in_statement',
  'for_statement',
  'enhanced_for_statement',
  'foreach_statement',
  'range_clause',
  'arrow_function',
];
const IDENTIFIERS = [
  'identifier',
  'property_identifier',
  'field_identifier',
  'type_identifier',
  'shorthand_property_identifier_pattern',
];
/** Ends a chain of variables that refer to each other. */
const HOPS_MAX = 8;

function covers([start, end]: SourceRange, offset: number): boolean {
  return start <= offset && offset < end;
}

export class SourceFile {
  /** The text of each import, without comments. */
  readonly imports: string[] = [];
  readonly constructions: readonly Construction[];
  readonly assignments: Assignment[] = [];
  readonly identifiers: ReadonlySet<string>;
  readonly typeNames: ReadonlySet<string>;
  /** The functions, methods and variables that the file defines. */
  readonly definedNames: ReadonlySet<string>;
  /** The first line that the grammar could not parse; null if there is none. */
  readonly errorLine: number | null;
  private readonly bindings = new Map<string, VariableBinding[]>();
  private readonly catchingMethods: readonly SourceRange[];
  private readonly namedFunctions: readonly (readonly [name: string, range: SourceRange])[];
  /** Where the function around each call begins, by the end of that call. */
  private readonly functionStarts = new Map<number, number>();
  private readonly uses = new Map<string, Construction[]>();

  constructor(
    readonly file: string,
    readonly text: string,
    private readonly grammar: Grammar,
    root: Node,
    private readonly constants: ForeignConstants,
  ) {
    this.errorLine = root.hasError ? (root.descendantsOfType('ERROR')[0]?.startPosition.row ?? 0) + 1 : null;
    this.identifiers = new Set(root.descendantsOfType(IDENTIFIERS).map(({ text }) => text));
    const listNames = (types: string[]): readonly string[] =>
      root.descendantsOfType(types).map((node) => node.childForFieldName('name')?.text ?? '');
    this.typeNames = new Set(listNames(TYPES));
    this.namedFunctions = root
      .descendantsOfType([...NAMED_FUNCTIONS, 'variable_declarator'])
      .filter((node) => FUNCTIONS.test((node.childForFieldName('value') ?? node).type))
      .map((node) => [node.childForFieldName('name')?.text ?? '', [node.startIndex, node.endIndex]]);
    this.catchingMethods = root
      .descendantsOfType('catch_clause')
      .filter(swallowsEverything)
      .map((clause) => findAround(clause, FUNCTIONS));
    const calls = root.descendantsOfType(CONSTRUCTIONS);
    this.constructions = calls
      .map((node) => toExpression(node))
      .filter((expression) => expression.kind === 'construction');
    for (const call of calls) this.functionStarts.set(call.endIndex, findAround(call, FUNCTIONS)[0]);
    for (const call of this.constructions)
      for (const used of [call.receiver, ...call.positional, ...call.fields.values()])
        if (used?.kind === 'name')
          getOrInsert(
            this.uses,
            `${used === call.receiver ? 'receiver' : 'argument'} ${used.path}`,
            () => [],
          ).push(call);
    this.imports.push(...root.descendantsOfType(IMPORTS).map(({ text }) => blankComments(file, text)));
    for (const {
      name,
      positional: [first],
    } of this.constructions)
      if ((name === 'require' || name === 'import') && first?.kind === 'literal')
        this.imports.push(String(first.value));
    for (const node of root.descendantsOfType(DECLARATIONS)) this.bindValues(node, true);
    for (const node of root.descendantsOfType(ASSIGNMENTS))
      if (node.parent?.type !== 'initializer_expression') this.bindValues(node, false);
    for (const node of root.descendantsOfType(INPUTS)) this.bindUnknown(node);
    for (const node of root.descendantsOfType(LOOPS))
      this.bindUnknown(
        node.childForFieldName('left') ??
          node.childForFieldName('name') ??
          node.childForFieldName('parameter'),
      );
    const variables = this.assignments.map(({ path }) => path.split('.').at(-1)!);
    this.definedNames = new Set([...listNames(NAMED_FUNCTIONS), ...variables]);
  }

  locate({ line }: Expression): FindingLocation {
    return { file: this.file, line };
  }

  /** The name of the innermost function around a call that has one. */
  findFunctionName({ offset }: Construction): string | undefined {
    return this.namedFunctions.findLast(([name, range]) => name !== '' && covers(range, offset))?.[0];
  }

  /** True if both calls are in one function, in this order. */
  precedes(first: Construction, second: Construction): boolean {
    const [one, other] = [first, second].map((call) => this.functionStarts.get(call.endOffset));
    return one === other && first.endOffset <= second.offset;
  }

  /** The calls of a variable's methods, or those that get it as an argument. */
  findUses({ path, offset }: NameExpression, role: 'receiver' | 'argument'): readonly Construction[] {
    const scope = this.findScope(path, offset);
    return (this.uses.get(`${role} ${path}`) ?? []).filter(
      (call) => this.findScope(path, call.offset) === scope,
    );
  }

  /** Equal for two uses of one variable. Only a name that the file does not bind means the same in other files. */
  identify(expression: Expression): string {
    if (expression.kind !== 'name')
      return `${this.file} ${this.text.slice(expression.offset, expression.endOffset)}`;
    const path = this.simplify(expression.path);
    const [root = ''] = path.split('.');
    if (root !== 'this' && !this.bindings.has(root)) return path;
    const isField = /^(?:this|self)\./.test(expression.path);
    return `${this.file} ${isField ? 0 : this.findScope(root, expression.offset)} ${path}`;
  }

  /** True if the Java method around this place, such as its annotation, has a `catch` that ends every exception. */
  catchesAll(offset: number): boolean {
    return this.catchingMethods.some((method) => method !== WHOLE_FILE && covers(method, offset));
  }

  /** Follows variables that get exactly one value. Returns the last name if the value is not certain. */
  resolve(expression: Expression, hops = 0): Expression {
    if (expression.kind !== 'name' || hops === HOPS_MAX) return expression;
    const values = this.findBindings(expression.path, expression.offset).filter(
      ({ value }) => value !== null,
    );
    const [only, another] = values;
    if (only === undefined) {
      const member = this.resolveMember(expression, hops);
      const constant = member === expression ? this.constants.find(this, expression.path) : null;
      // A constant takes effect where it is used.
      return constant === null
        ? member
        : { ...constant, line: expression.line, offset: expression.offset, endOffset: expression.endOffset };
    }
    const isCertain =
      another === undefined && covers(only.branch, expression.offset) && only.value!.kind !== 'opaque';
    return isCertain ? this.resolve(only.value!, hops + 1) : expression;
  }

  /** What the repository's environment, or else a default, gives to an expression that reads a variable. */
  findConfigured(expression: Expression): string | undefined {
    const last = this.resolve(expression);
    const bindings = last.kind === 'name' ? this.findBindings(last.path, last.offset) : [];
    const [written = last, another] = bindings.flatMap(({ value }) => value ?? []);
    return another === undefined ? this.constants.findConfigured(this, written) : undefined;
  }

  /** What the file assigns to the members of a variable. A value that is not certain at `offset` is opaque. */
  findMembers(path: string, offset: number): ReadonlyMap<string, Expression> {
    const scope = this.findScope(path, offset);
    const members = new Map<string, Expression>();
    for (const [member, bindings] of this.bindings) {
      if (!member.startsWith(`${path}.`)) continue;
      const [first, another] = bindings.filter((each) => this.findScope(path, each.offset) === scope);
      if (!first?.value) continue;
      const isCertain = another === undefined && covers(first.branch, offset);
      members.set(
        member.slice(path.length + 1),
        isCertain ? first.value : { ...first.value, kind: 'opaque' },
      );
    }
    return members;
  }

  private resolveMember(expression: NameExpression, hops: number): Expression {
    const dot = expression.path.lastIndexOf('.');
    if (dot < 0) return expression;
    const owner = this.resolve({ ...expression, path: expression.path.slice(0, dot) }, hops + 1);
    const value =
      owner.kind === 'construction' && owner.name === ''
        ? owner.fields.get(expression.path.slice(dot + 1))
        : undefined;
    return value === undefined ? expression : this.resolve(value, hops + 1);
  }

  /** Where the innermost function begins that declares the variable; 0 for the file. */
  private findScope(path: string, offset: number): number {
    const scopes = (this.bindings.get(this.simplify(path)) ?? []).flatMap(({ scope }) =>
      scope !== null && covers(scope, offset) && !path.startsWith('this.') ? [scope[0]] : [],
    );
    return Math.max(0, ...scopes);
  }

  private findBindings(path: string, offset: number): readonly VariableBinding[] {
    const wanted = this.findScope(path, offset);
    return (this.bindings.get(this.simplify(path)) ?? []).filter(
      ({ scope, offset: at }) => (scope?.[0] ?? this.findScope(path, at)) === wanted,
    );
  }

  /** A field is the same variable with and without `this`. */
  private simplify(path: string): string {
    return path.replace(/^this\.(?=\w+$)/, '');
  }

  private bindValues(node: Node, isDeclaration: boolean): void {
    const unpack = (part: Node | null | undefined): readonly Node[] =>
      part?.type === 'expression_list' ? listChildren(part) : [part ?? []].flat();
    const targets = [...unpack(node.childForFieldName('left')), ...node.childrenForFieldName('name')];
    // C# gives the value of a declarator no field name.
    const unnamed = this.grammar === 'csharp' ? listChildren(node)[1] : undefined;
    const values = unpack(node.childForFieldName('right') ?? node.childForFieldName('value') ?? unnamed);
    const isCompound =
      node.type.startsWith('augmented') || !/^:?=$/.test(node.childForFieldName('operator')?.text ?? '=');
    for (const [nth, target] of targets.entries()) {
      const name = toExpression(target);
      if (name.kind !== 'name') {
        if (target.type.includes('pattern')) this.bindUnknown(target);
        continue;
      }
      const written = values[nth] && toExpression(values[nth]);
      const value =
        isCompound || (written === undefined && values.length > 0)
          ? ({ ...name, kind: 'opaque' } as const)
          : (written ?? null);
      // Python declares a variable by assigning to it.
      const isLocal = !name.path.includes('.') && (isDeclaration || this.grammar === 'python');
      const outer = name.path.startsWith('this.') ? WHOLE_FILE : null;
      const scope = isLocal ? findAround(node, FUNCTIONS) : outer;
      this.bind(name.path, { value, offset: name.offset, scope, branch: findBranch(node) });
      if (value !== null) this.assignments.push({ path: name.path, value });
    }
  }

  private bindUnknown(node: Node | null): void {
    for (const name of node?.descendantsOfType(IDENTIFIERS) ?? []) {
      // A default value mentions a variable without binding it.
      if (name.parent?.childForFieldName('value')?.id === name.id) continue;
      const value = {
        kind: 'opaque',
        line: name.startPosition.row + 1,
        offset: name.startIndex,
        endOffset: name.endIndex,
      } as const;
      this.bind(name.text, {
        value,
        offset: value.offset,
        scope: findAround(name, FUNCTIONS),
        branch: WHOLE_FILE,
      });
    }
  }

  private bind(path: string, binding: VariableBinding): void {
    getOrInsert(this.bindings, this.simplify(path), () => []).push(binding);
  }
}

function swallowsEverything(clause: Node): boolean {
  const types = clause.descendantsOfType('catch_type')[0]?.text ?? '';
  return (
    /\b(?:Exception|RuntimeException|Throwable)\b/.test(types) &&
    clause.descendantsOfType('throw_statement').length === 0
  );
}

function findAround(node: Node, type: RegExp): SourceRange {
  let around = node.parent;
  while (around !== null && !type.test(around.type)) around = around.parent;
  return around === null ? WHOLE_FILE : [around.startIndex, around.endIndex];
}

/** The block of a conditional statement, so that the `else` branch does not count as part of it. */
function findBranch(node: Node): SourceRange {
  let block = node;
  while (block.parent !== null && !BRANCHES.test(block.parent.type)) block = block.parent;
  return block.parent === null ? WHOLE_FILE : [block.startIndex, block.endIndex];
}
