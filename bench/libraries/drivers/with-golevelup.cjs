// The connection of @golevelup/nestjs-rabbitmq, which its module creates and its decorators subscribe through.
const { AmqpConnection } = require('@golevelup/nestjs-rabbitmq');
const { handle, publishInTurns, settings, waitForStart } = require('./driver.cjs');

const connection = new AmqpConnection({ uri: settings.url, prefetchCount: settings.prefetch });

async function runPublisher() {
  await connection.init();
  await publishInTurns((text) => connection.publish('', 'work', text));
}

async function runConsumer() {
  await waitForStart();
  await connection.init();
  await connection.createSubscriber(handle, { queue: 'work' }, 'handle');
}

void (settings.isPublisher ? runPublisher() : runConsumer());
