/** Reads the queues that Spring AMQP declares: `new Queue(...)`, the chain of a `QueueBuilder`, and `@Queue`. */
import type { AppQueue, Stated } from '../../application-facts.ts';
import { type FieldSet, mergeFields, readFields, readTable } from '../arguments.ts';
import type { Construction, Expression } from '../expressions.ts';
import { toQueueName } from '../names.ts';
import type { SourceFile } from '../source-file.ts';
import type { SpringNames } from './spring-names.ts';
import { readSpringBindings } from './spring-routes.ts';

/** A flag is an expression, or a value that the form of the declaration implies. */
type Flag = Expression | boolean;

interface SpringDeclaration extends Pick<AppQueue, 'arguments' | 'type'> {
  readonly name: Expression | undefined;
  readonly durable: Flag;
  readonly exclusive: Flag;
  readonly autoDelete: Flag;
  readonly advice: string;
}

/** The methods of `QueueBuilder` that set an argument to their parameter. */
const BUILDER_ARGUMENTS: ReadonlyMap<string, string> = new Map([
  ['ttl', 'x-message-ttl'],
  ['expires', 'x-expires'],
  ['maxLength', 'x-max-length'],
  ['maxLengthBytes', 'x-max-length-bytes'],
  ['maxPriority', 'x-max-priority'],
  ['deadLetterExchange', 'x-dead-letter-exchange'],
  ['deadLetterRoutingKey', 'x-dead-letter-routing-key'],
  ['deliveryLimit', 'x-delivery-limit'],
]);
const ANY_ARGUMENTS: FieldSet = { fields: new Map(), isOpen: true };

export function readSpringQueues(source: SourceFile, names: SpringNames): readonly AppQueue[] {
  const bindings = readSpringBindings(source, names);
  return source.constructions.flatMap((call) => {
    const declaration = readDeclaration(source, call);
    if (declaration === null) return [];
    return describeQueue(source, call, declaration).map((queue) => ({
      ...queue,
      name: { ...queue.name, configured: names.read(source, declaration.name) ?? queue.name.configured },
      bindings: bindings.filter((binding) => binding.declaration?.offset === call.offset),
    }));
  });
}

function readDeclaration(source: SourceFile, call: Construction): SpringDeclaration | null {
  const { name, receiver, positional, fields } = call;
  if (receiver?.kind === 'name' && receiver.path === 'QueueBuilder') return readBuilder(source, call);
  if (name !== 'Queue' || receiver !== null) return null;
  if (fields.size > 0)
    return {
      name: fields.get('value') ?? fields.get('name'),
      durable: fields.get('durable') ?? true,
      exclusive: fields.get('exclusive') ?? false,
      autoDelete: fields.get('autoDelete') ?? false,
      arguments: fields.has('arguments') ? null : {},
      advice: 'set durable = "true" and autoDelete = "false" in @Queue',
    };
  const [queue, durable = true, exclusive = false, autoDelete = false, table] = positional;
  const isChangedLater = source.identifiers.has('addArgument');
  return {
    name: queue,
    durable,
    exclusive,
    autoDelete,
    ...readTable(source, isChangedLater ? ANY_ARGUMENTS : readArguments(source, table)),
    advice: 'declare it with new Queue(name, true, false, false, arguments)',
  };
}

function readBuilder(source: SourceFile, first: Construction): SpringDeclaration {
  // The calls of a chain all begin where its first one does.
  const chain = source.constructions.filter((call) => call.offset === first.offset && call !== first);
  const has = (method: string): boolean => chain.some(({ name }) => name === method);
  const start: FieldSet = { fields: new Map(), isOpen: !has('build') };
  return {
    name: first.positional[0],
    durable: first.name === 'durable',
    exclusive: has('exclusive'),
    autoDelete: has('autoDelete'),
    ...readTable(source, chain.map((call) => readStep(source, call)).reduce(mergeFields, start)),
    advice: 'declare it with QueueBuilder.durable(name), and without autoDelete()',
  };
}

function readStep(source: SourceFile, { name, positional, line, offset, endOffset }: Construction): FieldSet {
  const [first, second] = positional;
  const set = (key: string, value: Expression): FieldSet => ({
    fields: new Map([[key, value]]),
    isOpen: false,
  });
  if (['build', 'exclusive', 'autoDelete'].includes(name)) return { fields: new Map(), isOpen: false };
  if (name === 'quorum' || name === 'stream')
    return set('x-queue-type', { kind: 'literal', value: name, line, offset, endOffset });
  if (first === undefined) return ANY_ARGUMENTS;
  if (name === 'withArguments') return readArguments(source, first);
  const key = source.resolve(first);
  if (name === 'withArgument' && second !== undefined && key.kind === 'literal')
    return set(String(key.value), second);
  return BUILDER_ARGUMENTS.has(name) ? set(BUILDER_ARGUMENTS.get(name)!, first) : ANY_ARGUMENTS;
}

function readArguments(source: SourceFile, table: Expression | undefined): FieldSet {
  return readFields(source, table, ({ name }) => name === 'Queue' || name === 'withArguments');
}

function describeQueue(
  source: SourceFile,
  call: Construction,
  declaration: SpringDeclaration,
): readonly AppQueue[] {
  const state = (what: 'durable' | 'exclusive' | 'autoDelete'): Stated<boolean> | null => {
    const flag = declaration[what];
    const written = typeof flag === 'boolean' ? null : source.resolve(flag);
    // An annotation spells its flags as strings.
    const text = String(written?.kind === 'literal' ? written.value : flag === true);
    if ((written !== null && written.kind !== 'literal') || !/^(?:true|false)$/.test(text)) return null;
    return {
      value: text === 'true',
      location: source.locate(written ?? call),
      evidence: `This declaration makes ${what} ${text}.`,
      advice: declaration.advice,
    };
  };
  if (declaration.name === undefined || state('exclusive')?.value === true) return [];
  const name = source.resolve(declaration.name);
  if (name.kind === 'literal' && name.value === '') return [];
  return [
    {
      name:
        name.kind === 'literal'
          ? { text: String(name.value), isLiteral: !/[$#]\{/.test(String(name.value)) }
          : toQueueName(source, declaration.name),
      location: source.locate(call),
      durable: state('durable'),
      autoDelete: state('autoDelete'),
      arguments: declaration.arguments,
      type: declaration.type,
      mayBeExclusive: state('exclusive') === null,
    },
  ];
}
