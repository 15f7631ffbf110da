/** Derives an application's name and client library from its connection. */
import type { DataMap } from '../../../scenario/text/document.ts';
import { readTable, readText } from './snapshot.ts';

export interface IdentifiedLibrary {
  /** Such as `pika 1.2.0`; null if the client reports none. */
  readonly text: string | null;
  /** The value of `client` in a scenario; null if the library has no model. */
  readonly model: string | null;
}

/** Spring names a connection after its factory bean and that object's hash code. */
const SPRING_NAME = /^(?:\w*ConnectionFactory|SpringAMQP)(?:\.publisher)?#[\da-f]+:\d+/i;

/** Matched against the product and the platform. The Java and .NET clients both call their product "RabbitMQ". */
const LIBRARIES: readonly (readonly [pattern: RegExp, name: string, model: string | null])[] = [
  [/^amqplib\|/, 'amqplib', 'amqplib'],
  [/^AMQPLib\|PHP/, 'php-amqplib', null],
  [/^pika\b/i, 'pika', 'pika'],
  [/^aiormq\|/, 'aio-pika', 'aio-pika'],
  [/^bunny\|/i, 'Bunny', 'bunny'],
  [/amqp091|streadway|^AMQP 0\.9\.1 Client\|/i, 'amqp091-go', 'go'],
  [/^RabbitMQ\|Java/, 'Java client', 'java'],
  [/^RabbitMQ\|\.NET/, '.NET client', 'dotnet'],
];

/** 7.0.0 to 7.2.1, which have a model of their own. A build's commit can follow, as in `7.1.2+4d3c2b1`. */
const EARLY_DOTNET_7 = /^7\.(?:[01]\.|2\.[01](?!\d))/;

export function identifyLibrary(connection: DataMap): IdentifiedLibrary {
  const properties = readTable(connection, 'client_properties');
  const product = readText(properties, 'product');
  const identity = `${product ?? ''}|${readText(properties, 'platform') ?? ''}`;
  const [, name = product, model = null] = LIBRARIES.find(([pattern]) => pattern.test(identity)) ?? [];
  if (model === 'java' && SPRING_NAME.test(readGivenName(connection)))
    return { text: 'Spring AMQP', model: 'spring' };
  const version = readText(properties, 'version');
  return {
    text: name && version ? `${name} ${version}` : name,
    model: model === 'dotnet' && EARLY_DOTNET_7.test(version ?? '') ? 'dotnet-7.0' : model,
  };
}

function readGivenName(connection: DataMap): string {
  const properties = connection['client_properties'];
  return readText(connection, 'user_provided_name') ?? readText(properties, 'connection_name') ?? '';
}

/** The connection name, or else the user name. */
export function readInstanceName(connection: DataMap): string {
  const given = readGivenName(connection).trim().slice(0, 200);
  const isGeneric = given === '' || given === 'undefined' || SPRING_NAME.test(given);
  return isGeneric ? (readText(connection, 'user') ?? 'unnamed') : given;
}

/** A UUID, the suffix of a Deployment's pod, a hexadecimal ID, or a number. */
const INSTANCE_SUFFIX =
  /(?:[-_.#:@ /](?:[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|[b-df-hj-np-tv-z\d]{8,10}-[b-df-hj-np-tv-z\d]{5}|(?=[a-f]*\d)[\da-f]{6,})|[-_.#:@ /]?\d+)$/;

/** `billing-7d9f8b6c5-x2x4z` and `billing#2` both become `billing`. */
export function toApplicationName(instance: string): string {
  const shorter = instance.replace(INSTANCE_SUFFIX, '');
  return shorter === instance || shorter === '' ? instance : toApplicationName(shorter);
}
