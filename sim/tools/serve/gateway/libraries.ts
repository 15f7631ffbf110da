/** The libraries of real clients. */

/** The name of a client's library in package registries, by the product that the client calls itself. */
export function identifyLibrary({ product, version, platform }: Readonly<Record<string, unknown>>): {
  readonly name: string;
  readonly version: string;
} {
  const given = typeof product === 'string' ? product : '';
  const name = LIBRARIES.find(([pattern]) => pattern.test(`${given} ${String(platform)}`))?.[1] ?? given;
  return { name, version: typeof version === 'string' ? version : '' };
}

const LIBRARIES: readonly (readonly [pattern: RegExp, name: string])[] = [
  [/^Pika/, 'pika'],
  [/^Bunny/, 'bunny'],
  [/ golang$/, 'amqp091-go'],
  [/^AMQPLib/, 'php-amqplib'],
  [/^py-amqp/, 'py-amqp'],
  [/^RabbitMQ .*Java/, 'RabbitMQ Java client'],
  [/^RabbitMQ .*\.NET/, 'RabbitMQ .NET client'],
];
