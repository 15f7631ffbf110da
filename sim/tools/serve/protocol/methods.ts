/** The methods of AMQP 0-9-1 and of RabbitMQ's extensions, each with its numbers and its fields in order. */
import type { FieldTable } from '../../../scenario/model.ts';
import { FieldReader, type FieldWriter, ProtocolError } from './fields.ts';

interface WireFieldTypes {
  readonly octet: number;
  readonly short: number;
  readonly long: number;
  readonly longlong: number;
  readonly shortstr: string;
  readonly longstr: string;
  readonly table: FieldTable;
  /** Neighbouring bits share an octet. */
  readonly bit: boolean;
}

/** Several fields of one type. */
function all<Type extends keyof WireFieldTypes, Name extends string>(type: Type, ...names: readonly Name[]) {
  return Object.fromEntries(names.map((name) => [name, type])) as { readonly [Field in Name]: Type };
}

const close = { replyCode: 'short', replyText: 'shortstr', classId: 'short', methodId: 'short' } as const;
const tuning = { channelMax: 'short', frameMax: 'long', heartbeat: 'short' } as const;
const ticket = { ticket: 'short' } as const;
const lasting = { nowait: 'bit', arguments: 'table' } as const;
const exchangeBinding = { ...ticket, ...all('shortstr', 'destination', 'source', 'routingKey'), ...lasting };
const queueBinding = { ...ticket, ...all('shortstr', 'queue', 'exchange', 'routingKey') };
const delivery = {
  deliveryTag: 'longlong',
  redelivered: 'bit',
  ...all('shortstr', 'exchange', 'routingKey'),
} as const;

const METHODS = {
  'connection.start': [
    [10, 10],
    {
      ...all('octet', 'versionMajor', 'versionMinor'),
      serverProperties: 'table',
      ...all('longstr', 'mechanisms', 'locales'),
    },
  ],
  'connection.start-ok': [
    [10, 11],
    { clientProperties: 'table', mechanism: 'shortstr', response: 'longstr', locale: 'shortstr' },
  ],
  'connection.secure': [[10, 20], { challenge: 'longstr' }],
  'connection.secure-ok': [[10, 21], { response: 'longstr' }],
  'connection.tune': [[10, 30], tuning],
  'connection.tune-ok': [[10, 31], tuning],
  'connection.open': [[10, 40], { ...all('shortstr', 'virtualHost', 'capabilities'), insist: 'bit' }],
  'connection.open-ok': [[10, 41], { knownHosts: 'shortstr' }],
  'connection.close': [[10, 50], close],
  'connection.close-ok': [[10, 51], {}],
  'connection.blocked': [[10, 60], { reason: 'shortstr' }],
  'connection.unblocked': [[10, 61], {}],
  'connection.update-secret': [[10, 70], { newSecret: 'longstr', reason: 'shortstr' }],
  'connection.update-secret-ok': [[10, 71], {}],
  'channel.open': [[20, 10], { outOfBand: 'shortstr' }],
  'channel.open-ok': [[20, 11], { channelId: 'longstr' }],
  'channel.flow': [[20, 20], { active: 'bit' }],
  'channel.flow-ok': [[20, 21], { active: 'bit' }],
  'channel.close': [[20, 40], close],
  'channel.close-ok': [[20, 41], {}],
  'access.request': [
    [30, 10],
    { realm: 'shortstr', ...all('bit', 'exclusive', 'passive', 'active', 'write', 'read') },
  ],
  'access.request-ok': [[30, 11], ticket],
  'exchange.declare': [
    [40, 10],
    {
      ...ticket,
      ...all('shortstr', 'exchange', 'exchangeType'),
      ...all('bit', 'passive', 'durable', 'autoDelete', 'internal'),
      ...lasting,
    },
  ],
  'exchange.declare-ok': [[40, 11], {}],
  'exchange.delete': [[40, 20], { ...ticket, exchange: 'shortstr', ...all('bit', 'ifUnused', 'nowait') }],
  'exchange.delete-ok': [[40, 21], {}],
  'exchange.bind': [[40, 30], exchangeBinding],
  'exchange.bind-ok': [[40, 31], {}],
  'exchange.unbind': [[40, 40], exchangeBinding],
  'exchange.unbind-ok': [[40, 51], {}],
  'queue.declare': [
    [50, 10],
    {
      ...ticket,
      queue: 'shortstr',
      ...all('bit', 'passive', 'durable', 'exclusive', 'autoDelete'),
      ...lasting,
    },
  ],
  'queue.declare-ok': [[50, 11], { queue: 'shortstr', ...all('long', 'messageCount', 'consumerCount') }],
  'queue.bind': [[50, 20], { ...queueBinding, ...lasting }],
  'queue.bind-ok': [[50, 21], {}],
  'queue.purge': [[50, 30], { ...ticket, queue: 'shortstr', nowait: 'bit' }],
  'queue.purge-ok': [[50, 31], { messageCount: 'long' }],
  'queue.delete': [
    [50, 40],
    { ...ticket, queue: 'shortstr', ...all('bit', 'ifUnused', 'ifEmpty', 'nowait') },
  ],
  'queue.delete-ok': [[50, 41], { messageCount: 'long' }],
  'queue.unbind': [[50, 50], { ...queueBinding, arguments: 'table' }],
  'queue.unbind-ok': [[50, 51], {}],
  'basic.qos': [[60, 10], { prefetchSize: 'long', prefetchCount: 'short', global: 'bit' }],
  'basic.qos-ok': [[60, 11], {}],
  'basic.consume': [
    [60, 20],
    {
      ...ticket,
      ...all('shortstr', 'queue', 'consumerTag'),
      ...all('bit', 'noLocal', 'noAck', 'exclusive'),
      ...lasting,
    },
  ],
  'basic.consume-ok': [[60, 21], { consumerTag: 'shortstr' }],
  'basic.cancel': [[60, 30], { consumerTag: 'shortstr', nowait: 'bit' }],
  'basic.cancel-ok': [[60, 31], { consumerTag: 'shortstr' }],
  'basic.publish': [
    [60, 40],
    { ...ticket, ...all('shortstr', 'exchange', 'routingKey'), ...all('bit', 'mandatory', 'immediate') },
  ],
  'basic.return': [
    [60, 50],
    { replyCode: 'short', ...all('shortstr', 'replyText', 'exchange', 'routingKey') },
  ],
  'basic.deliver': [[60, 60], { consumerTag: 'shortstr', ...delivery }],
  'basic.get': [[60, 70], { ...ticket, queue: 'shortstr', noAck: 'bit' }],
  'basic.get-ok': [[60, 71], { ...delivery, messageCount: 'long' }],
  'basic.get-empty': [[60, 72], { clusterId: 'shortstr' }],
  'basic.ack': [[60, 80], { deliveryTag: 'longlong', multiple: 'bit' }],
  'basic.reject': [[60, 90], { deliveryTag: 'longlong', requeue: 'bit' }],
  'basic.recover-async': [[60, 100], { requeue: 'bit' }],
  'basic.recover': [[60, 110], { requeue: 'bit' }],
  'basic.recover-ok': [[60, 111], {}],
  'basic.nack': [[60, 120], { deliveryTag: 'longlong', ...all('bit', 'multiple', 'requeue') }],
  'confirm.select': [[85, 10], { nowait: 'bit' }],
  'confirm.select-ok': [[85, 11], {}],
  'tx.select': [[90, 10], {}],
  'tx.select-ok': [[90, 11], {}],
  'tx.commit': [[90, 20], {}],
  'tx.commit-ok': [[90, 21], {}],
  'tx.rollback': [[90, 30], {}],
  'tx.rollback-ok': [[90, 31], {}],
} as const satisfies Record<
  string,
  readonly [readonly [number, number], Readonly<Record<string, keyof WireFieldTypes>>]
>;

export type MethodName = keyof typeof METHODS;

type FieldsOf<Name extends MethodName> = {
  readonly [Field in keyof (typeof METHODS)[Name][1]]: WireFieldTypes[(typeof METHODS)[Name][1][Field] &
    keyof WireFieldTypes];
};

/** A method with its fields, by the name of the method. */
export type WireMethod = {
  readonly [Name in MethodName]: { readonly type: Name } & FieldsOf<Name>;
}[MethodName];

/** The fields for writing a method. Missing fields are written as 0, false or empty. */
export type GivenFields<Name extends MethodName> = Partial<FieldsOf<Name>>;

interface MethodLayout {
  readonly name: MethodName;
  readonly id: number;
  readonly fields: readonly (readonly [string, keyof WireFieldTypes])[];
}

const layouts = new Map<string, MethodLayout>();
const layoutsById = new Map<number, MethodLayout>();
for (const [name, [[classId, methodId], fields]] of Object.entries(METHODS)) {
  const id = classId * 65_536 + methodId;
  const layout = { name: name as MethodName, id, fields: Object.entries(fields) };
  layouts.set(name, layout);
  layoutsById.set(id, layout);
}

export function isMethodName(name: string | undefined): name is MethodName {
  return layouts.has(name ?? '');
}

/** The class and method numbers, with which an error names the method that caused it. */
export function getMethodIds(name: MethodName): { readonly classId: number; readonly methodId: number } {
  const [[classId, methodId]] = METHODS[name];
  return { classId, methodId };
}

/** Reads a method. Throws ProtocolError if the bytes are not a valid method. */
export function readMethod(payload: Buffer): WireMethod {
  const reader = new FieldReader(payload);
  const id = reader.long();
  const layout = layoutsById.get(id);
  if (layout === undefined) throw new ProtocolError(540, `there is no method ${id >>> 16}, ${id & 0xffff}`);
  const method: Record<string, unknown> = { type: layout.name };
  let bits = 0;
  let mask = 256;
  for (const [field, type] of layout.fields) {
    if (type === 'bit') {
      if (mask === 256) {
        bits = reader.octet();
        mask = 1;
      }
      method[field] = (bits & mask) !== 0;
      mask *= 2;
    } else {
      mask = 256;
      method[field] = type === 'table' ? reader.tableOfMethod() : reader[type]();
    }
  }
  return method as unknown as WireMethod;
}

const NOTHING = { octet: 0, short: 0, long: 0, longlong: 0, shortstr: '', longstr: '', table: {} } as const;

export function writeMethod<Name extends MethodName>(
  writer: FieldWriter,
  name: Name,
  given: GivenFields<Name>,
): void {
  const { id, fields } = layouts.get(name)!;
  const values = given as Readonly<Record<string, unknown>>;
  writer.long(id);
  let bits = 0;
  let mask = 1;
  for (const [field, type] of fields) {
    if (type === 'bit') {
      if (values[field] === true) bits += mask;
      mask *= 2;
      continue;
    }
    if (mask > 1) writer.octet(bits);
    bits = 0;
    mask = 1;
    writer[type]((values[field] ?? NOTHING[type]) as never);
  }
  if (mask > 1) writer.octet(bits);
}
