/** Renders the templates of a Helm chart, and remembers the template line behind each piece of the result. */
import { type Data, isDataMap, toList } from '../../../scenario/text/document.ts';
import { callFunction, readField, isTrue, printValue } from './template-functions.ts';
import {
  type Nodes,
  type Operand,
  parseTemplate,
  type Pipeline,
  TemplateError,
  UnsetValueError,
} from './template-syntax.ts';

export interface Rendered {
  readonly text: string;
  readonly line: number;
  /** False for the result of an action, whose lines all come from the same line of the template. */
  readonly isLiteral: boolean;
}

/** The value of `.` and the variables. An inner block shares the cells of outer variables. */
interface TemplateScope {
  readonly dot: Data;
  readonly variables: Map<string, { value: Data }>;
}

/** Bounds on the work for one chart, so that loops and recursion end. */
const stepsMax = 200_000;
const charactersMax = 8_000_000;
const includesMax = 30;

export class Renderer {
  private steps = 0;
  private characters = 0;
  private includes = 0;

  /** `templates` are the defined templates and the files, by name. `readFile` returns a file of the chart. */
  constructor(
    private readonly templates: ReadonlyMap<string, Nodes>,
    private readonly readFile: (name: string) => string,
  ) {}

  /** Throws TemplateError. */
  render(nodes: Nodes, dot: Data): readonly Rendered[] {
    if (this.includes === includesMax) throw new TemplateError('its templates include each other too deeply');
    const output: Rendered[] = [];
    this.includes++;
    try {
      this.run(nodes, { dot, variables: new Map([['$', { value: dot }]]) }, output);
    } finally {
      this.includes--;
    }
    return output;
  }

  private run(nodes: Nodes, scope: TemplateScope, output: Rendered[]): void {
    this.spend('');
    for (const node of nodes) {
      if (node.kind === 'text')
        output.push({ text: this.spend(node.text), line: node.line, isLiteral: true });
      else if (node.kind === 'action') {
        const value = this.assigned(node.pipeline, scope);
        if (node.pipeline.variables.length === 0)
          output.push({ text: this.spend(printValue(value)), line: node.line, isLiteral: false });
      } else {
        const inner = { dot: scope.dot, variables: new Map(scope.variables) };
        const value = this.assigned(node.pipeline, inner);
        if (!isTrue(value)) this.run(node.otherwise, inner, output);
        else if (node.kind !== 'range')
          this.run(node.body, node.kind === 'with' ? { ...inner, dot: value } : inner, output);
        else
          for (const entry of listEntries(value)) {
            for (const [at, name] of node.pipeline.variables.toReversed().entries())
              inner.variables.set(name, { value: entry[1 - at] ?? null });
            this.run(node.body, { ...inner, dot: entry[1] }, output);
          }
      }
    }
  }

  private spend<Value extends Data>(value: Value): Value {
    if (typeof value === 'string') this.characters += value.length;
    if (++this.steps > stepsMax || this.characters > charactersMax)
      throw new TemplateError('its output is too large');
    return value;
  }

  private assigned(pipeline: Pipeline, scope: TemplateScope): Data {
    const value = this.evaluatePipeline(pipeline, scope);
    for (const name of pipeline.variables) {
      const cell = pipeline.declares ? undefined : scope.variables.get(name);
      if (cell === undefined) scope.variables.set(name, { value });
      else cell.value = value;
    }
    return value;
  }

  private evaluatePipeline({ commands }: Pipeline, scope: TemplateScope): Data {
    const [result = null] = commands.reduce<readonly Data[]>(
      (piped, command) => [this.spend(this.command(command, piped, scope))],
      [],
    );
    return result;
  }

  private command(
    [head, ...operands]: readonly Operand[],
    piped: readonly Data[],
    scope: TemplateScope,
  ): Data {
    if (head === undefined) throw new TemplateError('an action is empty');
    if (head.kind === 'function' && (head.name === 'and' || head.name === 'or')) {
      let value: Data = null;
      for (const operand of operands) {
        value = this.operand(operand, scope);
        if (isTrue(value) === (head.name === 'or')) return value;
      }
      return piped[0] ?? value;
    }
    const args = [...operands.map((operand) => this.operand(operand, scope)), ...piped];
    const [first = null, second = null] = args;
    if (head.kind === 'path' && head.fields.slice(-2).join('.') === 'Files.Get')
      return this.readFile(printValue(first));
    if (head.kind !== 'function') {
      if (args.length > 0) throw new TemplateError('it calls a method');
      return this.operand(head, scope);
    }
    if (!['include', 'template', 'tpl'].includes(head.name)) return callFunction(head.name, args);
    const nodes =
      head.name === 'tpl' ? parseTemplate(printValue(first)).nodes : this.templates.get(printValue(first));
    if (nodes === undefined) throw new TemplateError('it includes a template of another chart');
    return this.render(nodes, second)
      .map(({ text }) => text)
      .join('');
  }

  private operand(operand: Operand, scope: TemplateScope): Data {
    if (operand.kind === 'literal') return operand.value;
    if (operand.kind === 'function') return callFunction(operand.name, []);
    const { base, fields } = operand;
    if (fields.includes('Capabilities') || fields.includes('Files'))
      throw new TemplateError('it needs more than its values');
    if (typeof base !== 'string') return fields.reduce(readField, this.evaluatePipeline(base, scope));
    const start = base === '.' ? scope.dot : (scope.variables.get(base)?.value ?? null);
    return fields.reduce((value, field) => {
      if (value === null)
        throw new UnsetValueError(
          `it needs ${base === '.' ? '' : base}.${fields.join('.')}, which is not set`,
        );
      return readField(value, field);
    }, start);
  }
}

function listEntries(value: Data): readonly (readonly [key: Data, value: Data])[] {
  if (isDataMap(value)) return Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1));
  return [...toList(value).entries()];
}
