// amqplib in an application that reconnects 1 s after an error or a cancel. `async` chooses concurrent handlers.
const { setTimeout: sleep } = require('node:timers/promises');
const { promisify } = require('node:util');
const { connect } = require('amqplib');
const {
  handle,
  handleSynchronously,
  publishInTurns,
  report,
  settings,
  waitForStart,
} = require('./driver.cjs');

const note = (error) => report(`note ${error.message}`);

async function stayConnected(use) {
  for (; ; await sleep(1_000))
    try {
      const connection = await connect(settings.url);
      const closed = new Promise((resolve) => connection.on('error', note).on('close', resolve));
      await use(connection).catch(() => connection.close());
      await closed;
    } catch (error) {
      note(error);
    }
}

function runPublisher() {
  let channel;
  const publish = (text) => {
    const words = ['work', Buffer.from(text), { persistent: true }];
    return settings.confirms
      ? promisify(channel.sendToQueue).apply(channel, words)
      : channel.sendToQueue(...words);
  };
  return stayConnected(async (connection) => {
    const isFirst = channel === undefined;
    channel = await (settings.confirms ? connection.createConfirmChannel() : connection.createChannel());
    if (isFirst) void publishInTurns(publish);
  });
}

async function subscribe(connection) {
  const channel = await connection.createChannel();
  const acknowledge = (message) => {
    try {
      if (!settings.isAutoAck) channel.ack(message);
    } catch (error) {
      note(error);
    }
  };
  const receive = async (message) => {
    if (message === null) return connection.close();
    if (process.argv[2] === 'async') await handle(message.content);
    else handleSynchronously(message.content);
    acknowledge(message);
  };
  channel.on('error', note);
  if (!settings.isAutoAck) await channel.prefetch(settings.prefetch);
  await channel.consume('work', receive, { noAck: settings.isAutoAck });
}

void (settings.isPublisher ? runPublisher() : waitForStart().then(() => stayConnected(subscribe)));
