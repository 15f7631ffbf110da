// amqp-connection-manager with its defaults.
const { connect } = require('amqp-connection-manager');
const { handle, publishInTurns, report, settings, waitForStart } = require('./driver.cjs');

async function runPublisher() {
  const channel = connect([settings.url]).createChannel({ confirm: settings.confirms });
  await channel.waitForConnect();
  await publishInTurns((text) => channel.sendToQueue('work', Buffer.from(text), { persistent: true }));
}

async function runConsumer() {
  await waitForStart();
  const channel = connect([settings.url]).createChannel({ setup: (opened) => opened.assertQueue('work') });
  channel.on('error', (error) => report(`note ${error.message}`));
  const receive = async (message) => {
    await handle(message.content);
    if (!settings.isAutoAck) channel.ack(message);
  };
  const options = settings.isAutoAck ? { noAck: true } : { prefetch: settings.prefetch };
  await channel.consume('work', receive, options);
}

void (settings.isPublisher ? runPublisher() : runConsumer());
