// A NestJS microservice with default options: `send FIRST LAST` emits jobs, and `work` processes them.
const { setTimeout: sleep } = require('node:timers/promises');
const { Controller } = require('@nestjs/common');
const { NestFactory } = require('@nestjs/core');
const { ClientProxyFactory, EventPattern, Transport } = require('@nestjs/microservices');
const { lastValueFrom } = require('rxjs');

const transport = { transport: Transport.RMQ, options: { urls: [process.env.AMQP_URL], queue: 'jobs' } };

async function send(first, last) {
  const client = ClientProxyFactory.create(transport);
  for (let number = first; number <= last; number += 1)
    await lastValueFrom(client.emit('job', number), { defaultValue: null });
  await Promise.resolve(client.close());
}

class Jobs {
  async handle(number) {
    process.stdout.write(`start ${number}\n`);
    if (number === 7) throw new Error('poison');
    await sleep(number > 10 && process.env.HOLD ? 3_600_000 : 50);
    process.stdout.write(`done ${number}\n`);
  }
}

async function work() {
  // Decorators are plain functions, so this file needs no compiler.
  EventPattern('job')(Jobs.prototype, 'handle', Object.getOwnPropertyDescriptor(Jobs.prototype, 'handle'));
  Controller()(Jobs);
  const root = { module: function Application() {}, controllers: [Jobs] };
  const application = await NestFactory.createMicroservice(root, {
    ...transport,
    logger: ['fatal'],
    abortOnError: false,
  });
  await application.listen();
}

const [mode, first, last] = process.argv.slice(2);
void (mode === 'send' ? send(Number(first), Number(last)) : work());
