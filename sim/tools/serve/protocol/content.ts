/**
 * The content of a message: its properties and its body. The engine knows only the few properties that brokers use.
 * The other properties travel with the message as the bytes that the publisher sent (`content`), through replicas,
 * dead letters and shovels. Consumers get the same bytes, except for the properties that a broker has changed.
 */
import type {
  BasicMessage,
  BasicProperties,
  OpaqueContent,
} from '../../../rabbitmq/broker/amqp/basic-message.ts';
import type { FieldTable, FieldValue } from '../../../scenario/model.ts';
import { FieldReader, FieldWriter, sliceTable } from './fields.ts';

/** The properties in their order on the wire. The first one has the highest flag. */
const PROPERTIES = [
  ['contentType', 'shortstr'],
  ['contentEncoding', 'shortstr'],
  ['headers', 'table'],
  ['deliveryMode', 'octet'],
  ['priority', 'octet'],
  ['correlationId', 'shortstr'],
  ['replyTo', 'shortstr'],
  ['expiration', 'shortstr'],
  ['messageId', 'shortstr'],
  ['timestamp', 'longlong'],
  ['type', 'shortstr'],
  ['userId', 'shortstr'],
  ['appId', 'shortstr'],
  ['clusterId', 'shortstr'],
] as const;
type PropertyName = (typeof PROPERTIES)[number][0];

const FIRST_FLAG = 0x8000;
const PERSISTENT = 2;

/** Properties by name, each with its bytes. */
type PropertyBytes = { readonly [Name in PropertyName]?: Buffer };

export interface ContentHeader {
  readonly bodyBytes: number;
  /** The properties that the broker uses. */
  readonly broker: Omit<BasicProperties, 'content'>;
  readonly messageId: string | undefined;
  readonly userId: string | undefined;
  readonly expiration: string | undefined;
  /** The flags and the properties, as they were sent. */
  readonly properties: Buffer;
}

export function readContentHeader(payload: Buffer): ContentHeader {
  const reader = new FieldReader(payload, 4);
  const bodyBytes = reader.longlong();
  const from = reader.at;
  const flags = reader.short();
  const given: Record<string, unknown> = {};
  let flag = FIRST_FLAG;
  for (const [name, type] of PROPERTIES) {
    if ((flags & flag) !== 0) given[name] = reader[type]();
    flag >>= 1;
  }
  const { headers, deliveryMode, priority, correlationId, replyTo, expiration, messageId, userId } =
    given as {
      readonly headers?: FieldTable;
      readonly deliveryMode?: number;
      readonly priority?: number;
      readonly correlationId?: string;
      readonly replyTo?: string;
      readonly expiration?: string;
      readonly messageId?: string;
      readonly userId?: string;
    };
  return {
    bodyBytes,
    broker: {
      persistent: deliveryMode === PERSISTENT,
      ...(headers !== undefined && { headers }),
      ...(priority !== undefined && { priority }),
      ...(expiration !== undefined && { expirationMs: Number(expiration) }),
      ...(correlationId !== undefined && { correlationId }),
      ...(replyTo !== undefined && { replyTo }),
    },
    messageId,
    userId,
    expiration,
    properties: payload.subarray(from),
  };
}

/** The body and the original properties of a message from a real client. Brokers carry them without looking at them. */
export class ClientContent implements OpaqueContent {
  readonly properties: Buffer;
  readonly messageId: string | undefined;
  private readonly given: Omit<BasicProperties, 'content'>;

  constructor(
    { properties, broker, messageId }: ContentHeader,
    readonly body: Buffer,
    readonly complaint?: string,
  ) {
    this.properties = properties;
    this.messageId = messageId;
    this.given = broker;
  }

  measureProperties({ properties, flow }: BasicMessage): number {
    // A shovel publishes the headers that its source has added. Those of a dead letter are only annotations.
    if (flow && !this.isAsPublished(properties)) {
      const writer = new FieldWriter();
      this.write(writer, properties, 0);
      return writer.length;
    }
    if (this.given.headers?.['BCC'] === undefined) return this.properties.length;
    return this.properties.length - sliceTable(sliceProperties(this.properties).headers!).get('BCC')!.length;
  }

  /** The properties as they were published, by the names of the HTTP API. */
  named(): NamedProperties {
    return toNamedProperties(this);
  }

  private isAsPublished(now: BasicProperties): boolean {
    const { given } = this;
    return (
      now.headers === given.headers &&
      now.replyTo === given.replyTo &&
      now.expirationMs === given.expirationMs &&
      now.persistent === given.persistent &&
      now.statesDeliveryMode !== true
    );
  }

  /** Writes the flags and the present properties. `now` has the values that the broker may have changed. */
  write(writer: FieldWriter, now: BasicProperties, epochSeconds: number): void {
    if (this.isAsPublished(now)) return writer.raw(this.properties);
    const { given } = this;
    const sent = sliceProperties(this.properties);
    writeProperties(writer, sent, {
      headers:
        now.headers === given.headers
          ? undefined
          : () => writeHeaders(writer, now.headers, given.headers, sent.headers, epochSeconds),
      replyTo: now.replyTo === given.replyTo ? undefined : () => writer.shortstr(now.replyTo ?? ''),
      expiration: now.expirationMs === given.expirationMs ? undefined : null,
      deliveryMode:
        now.persistent === given.persistent && now.statesDeliveryMode !== true
          ? undefined
          : () => writer.octet(now.persistent ? PERSISTENT : 1),
    });
  }
}

function sliceProperties(bytes: Buffer): PropertyBytes {
  const reader = new FieldReader(bytes);
  const flags = reader.short();
  const slices: { [Name in PropertyName]?: Buffer } = {};
  let flag = FIRST_FLAG;
  for (const [name, type] of PROPERTIES) {
    if ((flags & flag) !== 0) {
      const from = reader.at;
      reader[type]();
      slices[name] = bytes.subarray(from, reader.at);
    }
    flag >>= 1;
  }
  return slices;
}

/** Changes of properties. Null removes a property, and undefined keeps the one that was sent. */
type PropertyChanges = { readonly [Name in PropertyName]?: (() => void) | null | undefined };

function writeProperties(writer: FieldWriter, sent: PropertyBytes, changes: PropertyChanges): void {
  let flags = 0;
  let flag = FIRST_FLAG;
  for (const [name] of PROPERTIES) {
    const change = changes[name];
    if (change === undefined ? sent[name] !== undefined : change !== null) flags |= flag;
    flag >>= 1;
  }
  writer.short(flags);
  for (const [name] of PROPERTIES) {
    const change = changes[name];
    const bytes = sent[name];
    if (change) change();
    else if (change === undefined && bytes !== undefined) writer.raw(bytes);
  }
}

/** Writes the headers. A header that the broker has not changed keeps its type. */
function writeHeaders(
  writer: FieldWriter,
  headers: FieldTable = {},
  given: FieldTable = {},
  sent: Buffer | undefined,
  epochSeconds: number,
): void {
  const slices = sent === undefined ? undefined : sliceTable(sent);
  writer.nested(() => {
    for (const [key, value] of Object.entries(headers)) {
      const bytes = given[key] === value ? slices?.get(key) : undefined;
      if (bytes !== undefined) writer.raw(bytes);
      else if (key === 'x-death') writeDeaths(writer, key, value, epochSeconds);
      else writer.entry(key, value);
    }
  });
}

/** Writes the deaths of a message (`x-death`). Times of the engine become times of the client's clock. */
function writeDeaths(writer: FieldWriter, key: string, deaths: FieldValue, epochSeconds: number): void {
  if (!Array.isArray(deaths)) return writer.entry(key, deaths);
  writer.list(key, deaths as readonly FieldValue[], (death) => {
    for (const [name, value] of Object.entries(death as FieldTable))
      if (name === 'time' && typeof value === 'number') writer.timestamp(name, epochSeconds + value);
      else writer.entry(name, value);
  });
}

/** Writes the properties of a message from a simulated client. The message id is the message's name in the results. */
export function writeSimulated(
  writer: FieldWriter,
  { persistent, headers, priority, expirationMs, correlationId, replyTo }: BasicProperties,
  messageId: string,
  epochSeconds: number,
): void {
  writeProperties(
    writer,
    {},
    {
      headers: headers && (() => writeHeaders(writer, headers, {}, undefined, epochSeconds)),
      deliveryMode: () => writer.octet(persistent ? PERSISTENT : 1),
      priority: priority === undefined ? undefined : () => writer.octet(priority),
      correlationId: correlationId === undefined ? undefined : () => writer.shortstr(correlationId),
      replyTo: replyTo === undefined ? undefined : () => writer.shortstr(replyTo),
      expiration: expirationMs === undefined ? undefined : () => writer.shortstr(String(expirationMs)),
      messageId: () => writer.shortstr(messageId),
    },
  );
}

/** Properties with the names of RabbitMQ's HTTP API, such as `content_type`. */
export type NamedProperties = Readonly<Record<string, FieldValue>>;

function toApiName(name: PropertyName): string {
  return name.replaceAll(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
}

/** The properties of a message, by the names of the HTTP API. */
export function toNamedProperties({ properties }: Pick<ContentHeader, 'properties'>): NamedProperties {
  const reader = new FieldReader(properties);
  const flags = reader.short();
  const named: Record<string, FieldValue> = {};
  let flag = FIRST_FLAG;
  for (const [name, type] of PROPERTIES) {
    if ((flags & flag) !== 0) named[toApiName(name)] = reader[type]();
    flag >>= 1;
  }
  return named;
}

const TYPES_IN_JSON = { shortstr: 'string', octet: 'number', longlong: 'number', table: 'object' } as const;

/** The name of a property whose value has the wrong type. Null: all values are right. Unknown names are ignored. */
export function findWrongProperty(given: NamedProperties): string | null {
  const wrong = PROPERTIES.find(([name, type]) => {
    const value = given[toApiName(name)];
    return value !== undefined && typeof value !== TYPES_IN_JSON[type];
  });
  return wrong === undefined ? null : toApiName(wrong[0]);
}

/** Writes the flags and the properties. The values have to be right. */
export function writeNamed(writer: FieldWriter, given: NamedProperties): void {
  const changes = PROPERTIES.flatMap(([name, type]) => {
    const value = given[toApiName(name)];
    return value === undefined ? [] : [[name, () => writer[type](value as never)] as const];
  });
  writeProperties(writer, {}, Object.fromEntries(changes));
}
