/** Reads the options of NestJS's RabbitMQ transport, and the handlers of @golevelup/nestjs-rabbitmq. */
import { getFrameworkSettings } from '../../../../scenario/frameworks/framework-settings.ts';
import type { Application, AppQueue, QueueName, Stated } from '../../application-facts.ts';
import { addArgumentOptions, type FieldSet, readFields, readTable } from '../arguments.ts';
import type { Codebase } from '../codebase.ts';
import { exempt } from '../exemptions.ts';
import type { Construction, Expression } from '../expressions.ts';
import { CLIENT_LIBRARIES } from '../libraries.ts';
import { toQueueName } from '../names.ts';
import type { SourceFile } from '../source-file.ts';
import { type FrameworkReader, NO_APPLICATION, type SettingLine, stateSetting } from './settings.ts';

const nestjs = getFrameworkSettings('nestjs');
const golevelup = getFrameworkSettings('golevelup');
const amqplib = CLIENT_LIBRARIES.find(({ name }) => name === 'amqplib')!;
const SERVER = /\b(?:createMicroservice|connectMicroservice)\b/;
const CLIENT = /\b(?:ClientsModule|ClientProxyFactory|Client)\b/;
/** Sockets and event emitters have a method of the same name. */
const EMITS_EVENTS = /\bClient(?:Proxy|RMQ)\b[^]*\.emit\s*[(<]/;
const ACKNOWLEDGE = 'and call context.getChannelRef().ack(context.getMessage()) in each handler';
const UNKNOWN_ROLE =
  'Cannot tell whether these NestJS options configure a server or a client. Not checked: their noAck, prefetchCount and persistent.';

const UNUSED_MODULE = 'This NestJS module was left out, because no other file uses it.';

function readOptions(source: SourceFile, expression: Expression | undefined): FieldSet {
  return readFields(source, expression, () => true);
}

function listLines(source: SourceFile, { fields }: FieldSet, prefix = ''): readonly SettingLine[] {
  return [...fields].flatMap(([key, written]) => {
    if (key === 'queueOptions') return listLines(source, readOptions(source, written), `${key}.`);
    const value = source.resolve(written);
    return {
      name: prefix + key,
      value: value.kind === 'literal' ? value.value : undefined,
      location: source.locate(written),
    };
  });
}

function readQueueName(source: SourceFile, { fields }: FieldSet): QueueName {
  const written = fields.get('queue');
  const value = written && source.resolve(written);
  return value?.kind === 'literal'
    ? { text: String(value.value), isLiteral: true }
    : toQueueName(source, written);
}

/**
 * The same options configure a server or a client. A file that creates both decides by the last call that begins
 * before them, and one that creates neither does not show it.
 */
function findRole({ constructions }: SourceFile, options: Construction): 'server' | 'client' | undefined {
  const describe = ({ name, receiver }: Construction): string =>
    `${receiver?.kind === 'name' ? receiver.path : ''}.${name}`;
  const users = constructions.flatMap((call) => {
    if (SERVER.test(describe(call))) return { role: 'server' as const, offset: call.offset };
    return CLIENT.test(describe(call)) ? { role: 'client' as const, offset: call.offset } : [];
  });
  const hasOneRole = users.every(({ role }) => role === users[0]!.role);
  return users.findLast(({ offset }) => hasOneRole || offset < options.offset)?.role;
}

/** A module takes effect only if another file uses its class. */
function isUnusedModule(
  { file, identifiers, constructions, typeNames }: SourceFile,
  codebase: Codebase,
): boolean {
  if (
    !constructions.some(({ name }) => name === 'Module') ||
    typeNames.size === 0 ||
    identifiers.has('NestFactory')
  )
    return false;
  const isApplication = codebase.mentions(/\bNestFactory\b/, (other) => codebase.sharesModule(other, file));
  const names = [...typeNames].filter((name) => /^\w+$/.test(name));
  return isApplication && codebase.findUsers(names, nestjsReader.grammars).every((user) => user === file);
}

function readTransport(source: SourceFile, transport: Construction, codebase: Codebase): Application {
  const options = readOptions(source, transport.fields.get('options'));
  const lines = listLines(source, options);
  const location = source.locate(transport.fields.get('transport')!);
  const role = findRole(source, transport);
  const state = <Value>(
    key: string,
    safe: boolean | number,
    interpret: (value: unknown) => Value,
    hasDefault: boolean,
  ): Stated<Value> | null => {
    const defaultAt = hasDefault && !options.isOpen ? location : null;
    return stateSetting(nestjs, lines, { key, safe, interpret, defaultAt })[0] ?? null;
  };
  const name = readQueueName(source, options);
  // NestJS passes these options on to amqplib.
  const declared = readOptions(source, options.fields.get('queueOptions'));
  const table = addArgumentOptions(readOptions(source, declared.fields.get('arguments')), declared, amqplib);
  const stateFlag = (key: 'durable' | 'autoDelete', usual: boolean): Stated<boolean> | null =>
    declared.fields.has(key) || declared.isOpen || options.isOpen
      ? state(`queueOptions.${key}`, usual, Boolean, false)
      : {
          value: usual,
          location,
          evidence: `Nothing sets queueOptions.${key}, which is ${usual} by default.`,
          advice: nestjs.write(`queueOptions.${key}`, usual),
        };
  const queue: AppQueue = {
    name,
    location,
    durable: stateFlag('durable', true),
    autoDelete: stateFlag('autoDelete', false),
    ...readTable(source, { ...table, isOpen: table.isOpen || options.isOpen }),
  };
  const client = { name: source.file, location, queue: name };
  const noAck = state('noAck', false, Boolean, true);
  const autoAck = noAck && { ...noAck, advice: `${noAck.advice} // ${ACKNOWLEDGE}` };
  // Only events are at risk: a caller of `send` notices a lost request.
  const token = transport.fields.get('name');
  // A client that has a name is injected by it.
  const injected = token?.kind === 'literal' ? String(token.value) : '';
  const publishes =
    role === 'client' &&
    codebase.files.some(
      ({ file, text }) =>
        EMITS_EVENTS.test(text) && text.includes(injected) && codebase.sharesModule(file, source.file),
    );
  const persistent = state('persistent', true, Boolean, publishes && !codebase.mentions(/RmqRecord/));
  const isDeclared = state('noAssert', false, Boolean, true)?.value === false && name.text !== '';
  return {
    unread: role === undefined ? [{ reason: UNKNOWN_ROLE, location }] : [],
    exempt:
      role === 'client' && !publishes
        ? [
            exempt(
              'this NestJS client, because no call of emit was found, and a caller of send notices a lost request',
              location,
            ),
          ]
        : [],
    queues:
      isDeclared && state('queueOptions.exclusive', false, Boolean, false)?.value !== true ? [queue] : [],
    publishers: publishes ? [{ ...client, confirms: null, persistent }] : [],
    consumers:
      role === 'server' ? [{ ...client, autoAck, prefetch: state('prefetchCount', 10, Number, true) }] : [],
  };
}

export const nestjsReader: FrameworkReader = {
  client: 'nestjs',
  grammars: ['typescript', 'tsx'],
  marker: /\bTransport\.RMQ\b|@Module\(/,
  read: (codebase) =>
    codebase.parsed.flatMap((source) =>
      source.constructions
        .filter(({ fields }) => {
          const transport = fields.get('transport');
          return transport?.kind === 'name' && transport.path.endsWith('Transport.RMQ');
        })
        .map((transport) =>
          isUnusedModule(source, codebase)
            ? { ...NO_APPLICATION, unread: [{ reason: UNUSED_MODULE, location: source.locate(transport) }] }
            : readTransport(source, transport, codebase),
        ),
    ),
};

export const golevelupReader: FrameworkReader = {
  client: 'golevelup',
  grammars: ['typescript', 'tsx'],
  marker: /@golevelup\/nestjs-rabbitmq/,
  read: (codebase) =>
    codebase.parsed
      .filter(({ imports }) => imports.some((text) => golevelupReader.marker.test(text)))
      .flatMap((source) =>
        source.constructions
          .filter(({ name }) => name === 'RabbitSubscribe')
          .map((handler) => {
            const location = source.locate(handler);
            const [requeuesFailures = null] = stateSetting(golevelup, [], {
              key: 'errorBehavior',
              safe: 'NACK',
              interpret: (behaviour) => behaviour === 'REQUEUE',
              defaultAt: codebase.mentions(/errorBehavior|errorHandler|ExceptionFilter/i) ? null : location,
            });
            return {
              ...NO_APPLICATION,
              consumers: [{ name: source.file, location, queue: null, requeuesFailures }],
            };
          }),
      ),
};
