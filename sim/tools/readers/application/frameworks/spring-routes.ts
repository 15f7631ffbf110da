/** Reads how Spring AMQP connects templates, exchanges, queues and listeners. */
import type { AppBinding, AppPublisher } from '../../application-facts.ts';
import { createBinding } from '../bindings.ts';
import type { Construction, Expression } from '../expressions.ts';
import { describeName } from '../names.ts';
import type { SourceFile } from '../source-file.ts';
import type { SpringNames } from './spring-names.ts';

/** The head of a method that begins by returning a value. */
const BEAN_METHOD = /\b(\w+)\s*\([^()]*\)\s*\{\s*return\s+/g;

type SpringBinding = AppBinding & { readonly declaration: Expression | undefined };

const isQueue = ({ name, receiver }: Construction): boolean =>
  receiver === null ? /^(?:Anonymous)?Queue$/.test(name) : describeName(receiver) === 'QueueBuilder';
const isExchange = ({ name, receiver }: Construction): boolean =>
  receiver === null ? /^[A-Z]\w+Exchange$/.test(name) : describeName(receiver) === 'ExchangeBuilder';

/** Those of `BindingBuilder` and `@QueueBinding`, each with the call that declares its queue in the same file. */
export function readSpringBindings(source: SourceFile, names: SpringNames): readonly SpringBinding[] {
  return source.constructions.flatMap((call) => {
    if (call.name === 'QueueBinding') return readAnnotation(source, call, names);
    const isChain = call.name === 'bind' && describeName(call.receiver ?? undefined) === 'BindingBuilder';
    return isChain ? readChain(source, call, names) : [];
  });
}

function readChain(source: SourceFile, first: Construction, names: SpringNames): readonly SpringBinding[] {
  const findArgument = (method: string): Expression | undefined =>
    source.constructions.find(({ name, offset }) => offset === first.offset && name === method)
      ?.positional[0];
  const declaration = findBean(source, findArgument('bind'), isQueue);
  const exchange = findBean(source, findArgument('to'), isExchange);
  return createBinding(
    names.read(source, exchange?.positional[0]),
    exchange?.name.replace(/Exchange$/, ''),
    names.read(source, findArgument('with')),
  ).map((binding) => ({ ...binding, declaration }));
}

/** Spring injects the bean with the parameter's name, or the only one of its type. */
function findBean(
  source: SourceFile,
  reference: Expression | undefined,
  isOfType: (call: Construction) => boolean,
): Construction | undefined {
  if (reference === undefined) return undefined;
  const value = source.resolve(reference);
  const isInjected = value.kind === 'name';
  if (isInjected && source.identifiers.has('Qualifier')) return undefined;
  const method = [...source.text.matchAll(BEAN_METHOD)].find(([, name]) => name === describeName(value));
  const start = method === undefined ? value.offset : method.index + method[0].length;
  const beans = source.constructions.filter(isOfType);
  const only = isInjected && method === undefined && beans.length === 1 ? beans[0] : undefined;
  return beans.find(({ offset }) => offset === start) ?? only;
}

function findAttribute(annotation: Expression | undefined, name: string): Expression | undefined {
  return annotation?.kind === 'construction' ? annotation.fields.get(name) : undefined;
}

/** Of `@Queue` or `@Exchange`. */
function findName(annotation: Expression | undefined): Expression | undefined {
  if (annotation?.kind !== 'construction') return undefined;
  return annotation.fields.get('value') ?? annotation.fields.get('name') ?? annotation.positional[0];
}

function readAnnotation(
  source: SourceFile,
  { fields }: Construction,
  names: SpringNames,
): readonly SpringBinding[] {
  const exchange = fields.get('exchange');
  const type = findAttribute(exchange, 'type');
  return createBinding(
    names.read(source, findName(exchange)),
    type === undefined ? 'direct' : (names.read(source, type) ?? describeName(type)),
    names.read(source, fields.get('key')),
  ).map((binding) => ({ ...binding, declaration: fields.get('value') }));
}

/** Undefined for a list of queues. */
export function readListenerQueue(
  source: SourceFile,
  { fields }: Construction,
  names: SpringNames,
): string | undefined {
  const declaration = fields.get('queuesToDeclare') ?? findAttribute(fields.get('bindings'), 'value');
  return names.read(source, fields.get('queues') ?? findName(declaration));
}

/** A call that names no exchange uses that of its template, which is not read. */
export function readSendAddress(
  source: SourceFile,
  { positional }: Construction,
  names: SpringNames,
): Pick<AppPublisher, 'exchange' | 'routingKey'> {
  const [exchange, key, message] = positional;
  return message === undefined
    ? {}
    : { exchange: names.read(source, exchange), routingKey: names.read(source, key) };
}
