// A NestJS microservice and its client, with a durable queue and otherwise default options.
const { Controller } = require('@nestjs/common');
const { NestFactory } = require('@nestjs/core');
const { ClientProxyFactory, Ctx, EventPattern, Payload, Transport } = require('@nestjs/microservices');
const { lastValueFrom } = require('rxjs');
const { handle, publishInTurns, report, settings, waitForStart } = require('./driver.cjs');

const options = { urls: [settings.url], queue: 'work', queueOptions: { durable: true } };

async function runPublisher() {
  const client = ClientProxyFactory.create({ transport: Transport.RMQ, options });
  await client.connect();
  await publishInTurns((text) => lastValueFrom(client.emit('job', text), { defaultValue: null }));
}

class Jobs {
  async receive(text, context) {
    await handle(text);
    try {
      if (!settings.isAutoAck) context.getChannelRef().ack(context.getMessage());
    } catch (error) {
      report(`note ${error.message}`);
    }
  }
}

async function runConsumer() {
  EventPattern('job')(Jobs.prototype, 'receive', Object.getOwnPropertyDescriptor(Jobs.prototype, 'receive'));
  Payload()(Jobs.prototype, 'receive', 0);
  Ctx()(Jobs.prototype, 'receive', 1);
  Controller()(Jobs);
  const acks = settings.isAutoAck ? {} : { noAck: false, prefetchCount: settings.prefetch };
  const application = await NestFactory.createMicroservice(
    { module: function Application() {}, controllers: [Jobs] },
    { transport: Transport.RMQ, options: { ...options, ...acks }, logger: ['error'] },
  );
  await waitForStart();
  await application.listen();
}

void (settings.isPublisher ? runPublisher() : runConsumer());
