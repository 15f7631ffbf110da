/** Queues, exchanges, bindings and messages. The plugin's AMQP client makes the changes. */
import { toResourceName } from '../../../world/records/resource-name.ts';
import type { FieldTable, FieldValue } from '../../../scenario/model.ts';
import { toNamedProperties, type NamedProperties, findWrongProperty } from '../protocol/content.ts';
import type { GivenFields, MethodName } from '../protocol/methods.ts';
import { type HttpResponse, badRequest, created, noContent, notFound, ok, put } from './answers.ts';
import { buildChannelDetails, buildConsumerRows, listShownConnections } from './client-rows.ts';
import { AmqpRefusal, type GotMessage } from './plugin-client.ts';
import type { Asked, Body } from './request.ts';
import type { RouteHandler, HttpRoute } from './routes.ts';
import { toBindingRow, toExchangeRow, toPropertiesKey, toQueueRow, type ApiObject } from './rows.ts';
import { respondWithList, respondWithRow } from './listing.ts';

/** The name of the default exchange in addresses. Its real name is empty. */
const DEFAULT_EXCHANGE = 'amq.default';

function readExchange(asked: Asked, word: string): string {
  const name = asked.word(word);
  return name === DEFAULT_EXCHANGE ? '' : name;
}

// --- queues -------------------------------------------------------------------------------------------------------

const getQueues: RouteHandler = async (asked) => {
  const rows = (await asked.questions.list('queues', await asked.vhosts())).map((queue) => {
    const name = toResourceName(queue.vhost, queue.name);
    return {
      ...toQueueRow(queue),
      ...asked.reading.contents(name, queue.messages ?? 0, queue.type !== 'classic'),
      ...asked.reading.messageStats(`queue ${name}`),
    };
  });
  return asked.rows('queue', rows);
};

async function hasQueue({ questions, words }: Asked): Promise<boolean> {
  const found = await questions.ask('queues', words['vhost']!);
  return found.some(({ name }) => name === words['queue']);
}

const declareQueue: RouteHandler = async (asked) => {
  const body = asked.body();
  const wasThere = await hasQueue(asked);
  const on = body.text('node');
  if (on !== '' && !asked.cluster.scenario.nodes.some(({ name }) => on === `rabbit@${name}`))
    return badRequest(`Node ${on} could not be contacted`);
  await asked.amqp((client) =>
    client.call('queue.declare', {
      queue: asked.word('queue'),
      durable: body.flag('durable'),
      autoDelete: body.flag('auto_delete'),
      arguments: body.table('arguments'),
    }),
  );
  return put(wasThere);
};

const deleteQueue: RouteHandler = async (asked) => {
  if (!(await hasQueue(asked))) return notFound;
  const { query } = asked;
  const ifUnused = query.get('if-unused') === 'true';
  const ifEmpty = query.get('if-empty') === 'true';
  await asked.amqp((client) =>
    client.call('queue.delete', { queue: asked.word('queue'), ifUnused, ifEmpty }),
  );
  return noContent;
};

const purgeQueue: RouteHandler = async (asked) => {
  if (!(await hasQueue(asked))) return notFound;
  await asked.amqp((client) => client.call('queue.purge', { queue: asked.word('queue') }));
  return noContent;
};

const actOnQueue: RouteHandler = async (asked) => {
  const action = asked.body('action').text('action');
  if (action !== 'sync' && action !== 'cancel_sync') return badRequest(`unknown action: ${action}`);
  const queue = asked.word('queue');
  await asked.questions.ask('syncQueue', asked.word('vhost'), { queue, cancels: action === 'cancel_sync' });
  return noContent;
};

const getConsumers: RouteHandler = async (asked) => {
  const vhosts = new Set(await asked.vhosts());
  const shown = listShownConnections(asked).filter(({ vhost }) => vhosts.has(vhost));
  return respondWithList(shown.flatMap(buildConsumerRows), asked.query);
};

// --- messages -----------------------------------------------------------------------------------------------------

const ACK_MODES = ['ack_requeue_true', 'ack_requeue_false', 'reject_requeue_true', 'reject_requeue_false'];

const getMessages: RouteHandler = async (asked) => {
  const body = asked.body('count', 'ackmode', 'encoding');
  const mode = body.text('ackmode');
  const encoding = body.text('encoding');
  const count = body.count('count');
  const truncate = body.count('truncate', Infinity);
  if (!ACK_MODES.includes(mode)) return badRequest(`ackmode should be one of ${ACK_MODES.join(', ')}`);
  if (encoding !== 'auto' && encoding !== 'base64') return badRequest(`unsupported encoding: ${encoding}`);
  return asked.amqp(async (client) => {
    const got: GotMessage[] = [];
    // The messages are settled together at the end. Otherwise the next one would be the one that was just returned.
    while (got.length < count) {
      const message = await client.get(asked.word('queue'), false);
      if (message === null) break;
      got.push(message);
    }
    const last = got.at(-1)?.method.deliveryTag;
    if (last !== undefined) {
      if (mode === 'ack_requeue_false') client.cast('basic.ack', { deliveryTag: last, multiple: true });
      else
        client.cast('basic.nack', {
          deliveryTag: last,
          multiple: true,
          requeue: mode.endsWith('requeue_true'),
        });
      // The answer to a later method shows that the node has settled the messages.
      await client.call('basic.qos', {});
    }
    return ok(got.map((message) => toMessageRow(message, encoding, truncate)));
  });
};

function toMessageRow({ method, header, body }: GotMessage, encoding: string, truncate: number): ApiObject {
  const properties = toNamedProperties(header);
  const shown = body.subarray(0, truncate);
  const text = shown.toString();
  const isText = encoding === 'auto' && Buffer.from(text).equals(shown);
  return {
    payload_bytes: body.length,
    redelivered: method.redelivered,
    exchange: method.exchange,
    routing_key: method.routingKey,
    message_count: method.messageCount,
    // RabbitMQ writes an empty list where there are no properties.
    properties: Object.keys(properties).length === 0 ? [] : properties,
    payload: isText ? text : shown.toString('base64'),
    payload_encoding: isText ? 'string' : 'base64',
  };
}

const publish: RouteHandler = async (asked) => {
  const body = asked.body('routing_key', 'properties', 'payload', 'payload_encoding');
  const encoding = body.text('payload_encoding');
  if (encoding !== 'string' && encoding !== 'base64') return badRequest(`unsupported encoding: ${encoding}`);
  const properties = readProperties(body);
  const wrong = findWrongProperty(properties);
  if (wrong !== null) return badRequest(`the property ${wrong} has the wrong type`);
  const payload = Buffer.from(body.text('payload'), encoding === 'string' ? 'utf8' : 'base64');
  const exchange = readExchange(asked, 'exchange');
  try {
    const routed = await asked.amqp((client) =>
      client.publish(exchange, body.text('routing_key'), properties, payload),
    );
    return ok({ routed });
  } catch (error) {
    // For other requests, a missing object has the status 404.
    if (error instanceof AmqpRefusal) return badRequest(`${error.code} ${error.message}`);
    throw error;
  }
};

function readProperties(body: Body): NamedProperties {
  return Object.fromEntries(
    Object.entries(body.table('properties')).filter(
      (entry): entry is [string, FieldValue] => entry[1] !== null,
    ),
  );
}

// --- exchanges ----------------------------------------------------------------------------------------------------

const getExchanges: RouteHandler = async (asked) => {
  const all = await asked.questions.list('exchanges', await asked.vhosts());
  const buildRow = (exchange: (typeof all)[number]): ApiObject => ({
    ...toExchangeRow(exchange),
    ...asked.reading.messageStats(`exchange ${exchange.name}`),
  });
  if (asked.words['exchange'] === undefined) return respondWithList(all.map(buildRow), asked.query);
  const name = toResourceName(asked.word('vhost'), readExchange(asked, 'exchange'));
  const found = all.find((exchange) => exchange.name === name);
  if (found === undefined) return notFound;
  const incoming = listShownConnections(asked).flatMap((connection) =>
    connection.channels.flatMap((channel) => {
      const counts = channel.exchanges.get(name);
      if (counts === undefined) return [];
      return [
        { channel_details: buildChannelDetails(connection, channel), stats: { publish: counts.published } },
      ];
    }),
  );
  return respondWithRow({ ...buildRow(found), incoming }, asked.query);
};

async function hasExchange({ questions, words }: Asked): Promise<boolean> {
  const rows = (await questions.ask('exchanges', words['vhost']!)).map(toExchangeRow);
  return rows.some(({ name }) => name === words['exchange']);
}

const declareExchange: RouteHandler = async (asked) => {
  const body = asked.body();
  const wasThere = await hasExchange(asked);
  await asked.amqp((client) =>
    client.call('exchange.declare', {
      exchange: asked.word('exchange'),
      exchangeType: body.text('type', 'direct'),
      durable: body.flag('durable'),
      autoDelete: body.flag('auto_delete'),
      internal: body.flag('internal'),
      arguments: body.table('arguments'),
    }),
  );
  return put(wasThere);
};

const deleteExchange: RouteHandler = async (asked) => {
  if (!(await hasExchange(asked))) return notFound;
  const ifUnused = asked.query.get('if-unused') === 'true';
  await asked.amqp((client) =>
    client.call('exchange.delete', { exchange: asked.word('exchange'), ifUnused }),
  );
  return noContent;
};

// --- bindings -----------------------------------------------------------------------------------------------------

/** The bindings that fit the words of the path: those of a queue, an exchange, or between two objects. */
async function listBindings(asked: Asked): Promise<readonly ApiObject[]> {
  const rows = (await asked.questions.list('bindings', await asked.vhosts())).map(toBindingRow);
  const { source, destination, kind, queue, key } = asked.words;
  const fits = (wanted: string | undefined, found: unknown): boolean =>
    wanted === undefined || (wanted === DEFAULT_EXCHANGE ? '' : wanted) === found;
  const type = queue === undefined ? kind && (kind === 'q' ? 'queue' : 'exchange') : 'queue';
  return rows.filter(
    (row) =>
      fits(source, row['source']) &&
      fits(queue ?? destination, row['destination']) &&
      fits(type, row['destination_type']) &&
      (key === undefined || isNamed(row, key)),
  );
}

/** True if the binding has this name in an address. Some clients encode the name once, others twice. */
function isNamed({ properties_key: key }: ApiObject, written: string): boolean {
  return key === written || decodeURIComponent(String(key).replaceAll('+', ' ')) === written;
}

const getBindings: RouteHandler = async (asked) => respondWithList(await listBindings(asked), asked.query);

const getBinding: RouteHandler = async (asked) => {
  const [found] = await listBindings(asked);
  return found === undefined ? notFound : respondWithRow(found, asked.query);
};

const bind: RouteHandler = async (asked) => {
  const body = asked.body();
  const routingKey = body.text('routing_key');
  const args = body.table('arguments');
  await changeBinding(asked, 'bind', routingKey, args);
  const key = toPropertiesKey(routingKey, args);
  return {
    ...created,
    location: `${encodeURIComponent(asked.word('destination'))}/${encodeURIComponent(key)}`,
  };
};

const unbind: RouteHandler = async (asked) => {
  const [found] = await listBindings(asked);
  if (found === undefined) return notFound;
  await changeBinding(asked, 'unbind', String(found['routing_key']), found['arguments'] as FieldTable);
  return noContent;
};

function changeBinding(
  asked: Asked,
  change: 'bind' | 'unbind',
  routingKey: string,
  args: FieldTable,
): Promise<unknown> {
  const source = readExchange(asked, 'source');
  const destination = asked.word('destination');
  const common = { routingKey, arguments: args };
  const call = <Name extends MethodName>(name: Name, fields: GivenFields<Name>): Promise<unknown> =>
    asked.amqp((client) => client.call(name, fields));
  return asked.word('kind') === 'q'
    ? call(`queue.${change}`, { queue: destination, exchange: source, ...common })
    : call(`exchange.${change}`, { destination, source, ...common });
}

/** Bindings of an exchange, as their source or as their destination. */
const getExchangeBindings =
  (end: 'source' | 'destination'): RouteHandler =>
  async (asked): Promise<HttpResponse> => {
    const exchange = readExchange(asked, 'exchange');
    const rows = (await asked.questions.list('bindings', await asked.vhosts())).map(toBindingRow);
    const isWanted = (row: ApiObject): boolean =>
      row[end] === exchange && (end === 'source' || row['destination_type'] === 'exchange');
    return respondWithList(rows.filter(isWanted), asked.query);
  };

export const topologyRoutes: readonly HttpRoute[] = [
  ['GET', 'queues/detailed', 'management', getQueues],
  ['GET', 'queues/:vhost?/:queue?', 'management', getQueues],
  ['PUT', 'queues/:vhost/:queue', 'management', declareQueue],
  ['DELETE', 'queues/:vhost/:queue', 'management', deleteQueue],
  ['DELETE', 'queues/:vhost/:queue/contents', 'management', purgeQueue],
  ['POST', 'queues/:vhost/:queue/get', 'management', getMessages],
  ['POST', 'queues/:vhost/:queue/actions', 'administrator', actOnQueue],
  ['GET', 'queues/:vhost/:queue/bindings', 'management', getBindings],
  ['GET', 'consumers/:vhost?', 'management', getConsumers],
  ['GET', 'exchanges/:vhost?/:exchange?', 'management', getExchanges],
  ['PUT', 'exchanges/:vhost/:exchange', 'management', declareExchange],
  ['DELETE', 'exchanges/:vhost/:exchange', 'management', deleteExchange],
  ['POST', 'exchanges/:vhost/:exchange/publish', 'management', publish],
  ['GET', 'exchanges/:vhost/:exchange/bindings/source', 'management', getExchangeBindings('source')],
  [
    'GET',
    'exchanges/:vhost/:exchange/bindings/destination',
    'management',
    getExchangeBindings('destination'),
  ],
  ['GET', 'bindings/:vhost?', 'management', getBindings],
  ['GET', 'bindings/:vhost/e/:source/:kind/:destination', 'management', getBindings],
  ['POST', 'bindings/:vhost/e/:source/:kind/:destination', 'management', bind],
  ['GET', 'bindings/:vhost/e/:source/:kind/:destination/:key', 'management', getBinding],
  ['DELETE', 'bindings/:vhost/e/:source/:kind/:destination/:key', 'management', unbind],
];
