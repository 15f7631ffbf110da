/** `amqp`: a new client sends one method. Names in it are not checked, because a step may test what is missing. */
import * as z from 'zod';
import type { AmqpCall, AmqpMethod } from '../../rabbitmq/broker/amqp/amqp-call.ts';
import { checkExchangeArguments, checkQueueArguments } from '../checks/arguments.ts';
import type { Checker } from '../checks/checker.ts';
import { toCamelCase } from '../text/camel-case.ts';
import { fieldTable, name, shortText, size, time } from '../values/values.ts';
import { defineVerb } from './verb.ts';
import { TOOK_EFFECT, toFailed, toUnfinished } from '../../world/records/step-report.ts';
import { REPLY_SUCCESS } from '../../rabbitmq/broker/amqp/methods.ts';
import type { ChaosRow } from './row-model.ts';
import type { ChaosAction } from './actions.ts';
import { PLAIN_STEP } from './traits.ts';

const table = fieldTable.default({});
const flag = z.boolean().default(false);
const routing = { routing_key: shortText.default(''), arguments: table };

const queueBinding = z.strictObject({ queue: name, exchange: name, ...routing });
const exchangeBinding = z.strictObject({ destination: name, source: name, ...routing });

const schema = z.strictObject({
  'queue.declare': z
    .strictObject({
      queue: name,
      passive: flag,
      durable: flag,
      exclusive: flag,
      auto_delete: flag,
      arguments: table,
    })
    .optional()
    .describe('declares a queue'),
  'queue.delete': z
    .strictObject({ queue: name, if_unused: flag, if_empty: flag })
    .optional()
    .describe('deletes a queue'),
  'queue.bind': queueBinding.optional().describe('binds a queue to an exchange'),
  'queue.unbind': queueBinding.optional().describe('removes a queue binding'),
  'queue.purge': z.strictObject({ queue: name }).optional().describe('purges a queue'),
  'exchange.declare': z
    .strictObject({
      exchange: name,
      type: name.default('direct'),
      passive: flag,
      durable: flag,
      auto_delete: flag,
      internal: flag,
      arguments: table,
    })
    .optional()
    .describe('declares an exchange'),
  'exchange.bind': exchangeBinding.optional().describe('binds an exchange to another exchange'),
  'exchange.unbind': exchangeBinding.optional().describe('removes an exchange-to-exchange binding'),
  'exchange.delete': z
    .strictObject({ exchange: name, if_unused: flag })
    .optional()
    .describe('deletes an exchange'),
  'basic.publish': z
    .strictObject({
      exchange: shortText.default(''),
      routing_key: shortText.default(''),
      mandatory: flag,
      persistent: z.boolean().default(true),
      headers: table,
      priority: z.int().min(0).max(255).optional(),
      expiration: time.optional(),
      body: size.default(100),
      transaction: z.enum(['commit', 'rollback']).optional(),
    })
    .optional()
    .describe('publishes one message, in its own transaction if `transaction` is set'),
  'tx.select': z.strictObject({}).optional().describe('puts the channel in transaction mode'),
  'tx.commit': z
    .strictObject({})
    .optional()
    .describe('commits an empty transaction; fails without an earlier `tx.select` via the same node'),
  'tx.rollback': z
    .strictObject({})
    .optional()
    .describe('rolls back an empty transaction, on the same condition'),
  'basic.get': z
    .strictObject({ queue: name, no_ack: z.boolean().default(true) })
    .optional()
    .describe('fetches one message'),
});

export const amqp = defineVerb('amqp', {
  traits: PLAIN_STEP,
  example: { value: '{ queue.purge: { queue: QUEUE } }', words: 'purge declare delete queue exchange' },
  schema: schema.describe('connects a client and sends one AMQP method; accepts `via` and `vhost`'),
  takes: ['via', 'vhost'],
  kind: 'harmless',
  purpose: ({ call }: ChaosAction<'amqp'>) => ('passive' in call && call.passive ? 'query' : 'change'),
  notOnRealCluster: null,
  check(written, { row, at, beside, firstNode }) {
    const { via = firstNode, vhost } = beside;
    row.in('via').known(via, 'node');
    if (vhost !== undefined) row.in('vhost').known(vhost, 'vhost');
    const [method, second] = Object.keys(written) as AmqpMethod[];
    if (method === undefined) at.problem('expected an AMQP method, such as queue.declare');
    if (second !== undefined)
      at.in(second).key.problem(`a step sends only one method, and this one already has ${method}`);
    if (method === undefined || second !== undefined) return undefined;
    const call = checkCall(method, written, at.in(method));
    return { via, ...(vhost !== undefined && vhost !== '/' && { vhost }), call };
  },
  describe: ({ call, via }) => ({
    began: `${callText(call)} via ${via}`,
    lane: call.method,
    past: `A client sent ${callText(call)} to ${via}`,
  }),
  begin({ call, via, vhost }, target, step) {
    step.report(toUnfinished('the broker had not replied by the end of the run'));
    target.ask(call, via, vhost, (code, text) => {
      const error = code === 0 || text.includes(String(code)) ? text : `${code} ${text}`;
      step.report({
        ...(code === REPLY_SUCCESS ? TOOK_EFFECT : toFailed(error.replace(/\.$/, ''))),
        output: text,
        events: [{ event: 'amqp_reply', fields: { method: call.method, node: via, code, text } }],
      });
    });
  },
});

/** Each step has a channel of its own. That of `tx.commit` and `tx.rollback` inherits an earlier `tx.select`. */
export function linkTransactions(checker: Checker, rows: readonly ChaosRow[]): readonly ChaosRow[] {
  const precedes = (a: ChaosRow, b: ChaosRow): boolean =>
    a.when.kind === 'at' && b.when.kind === 'at' && a.when.atUs !== b.when.atUs
      ? a.when.atUs < b.when.atUs
      : a.index < b.index;
  return rows.map((row) => {
    const { action } = row;
    if (action.verb !== 'amqp') return row;
    const { method } = action.call;
    if (method !== 'tx.commit' && method !== 'tx.rollback') return row;
    const findEarlier = (matches: (call: AmqpCall) => boolean): ChaosRow | undefined =>
      rows
        .filter((each) => precedes(each, row))
        .findLast(
          ({ action: other }) =>
            other.verb === 'amqp' &&
            other.via === action.via &&
            other.vhost === action.vhost &&
            matches(other.call),
        );
    const select = findEarlier((call) => call.method === 'tx.select');
    if (select === undefined) return row;
    const publish = findEarlier((call) => call.method === 'basic.publish' && call.transaction === undefined);
    if (publish !== undefined && precedes(select, publish))
      checker
        .in('chaos', publish.index, 'amqp')
        .warn(
          `this message is published on a channel of its own, so the later ${method} does not cover it`,
          `add "transaction: ${method.slice('tx.'.length)}" to basic.publish`,
        );
    return { ...row, action: { ...action, call: { method, isSelected: true } } };
  });
}

function checkCall(method: AmqpMethod, written: z.output<typeof schema>, at: Checker): AmqpCall {
  const given = written[method]!;
  if (method === 'queue.declare' && 'arguments' in given)
    checkQueueArguments(at.in('arguments'), given.arguments);
  if (method === 'exchange.declare' && 'type' in given)
    checkExchangeArguments(at.in('arguments'), given.arguments);
  if ('routing_key' in given && 'exchange' in given)
    at.in('exchange').uses(`predeclared exchange ${given.exchange}`);
  if ('source' in given) at.in('source').uses(`predeclared exchange ${given.source}`);
  if (method !== 'basic.publish') return { method, ...toCamelCase(given) } as AmqpCall;
  const { expiration, priority, transaction, body, ...publish } = written[method]!;
  return {
    method: 'basic.publish',
    ...toCamelCase(publish),
    priority: priority ?? null,
    expirationUs: expiration ?? null,
    bodyBytes: body,
    ...(transaction !== undefined && { transaction }),
  };
}

function callText(call: AmqpCall): string {
  switch (call.method) {
    case 'queue.bind':
    case 'queue.unbind':
      return `${call.method} ${call.queue} ${call.exchange} ${call.routingKey}`.trimEnd();
    case 'exchange.bind':
    case 'exchange.unbind':
      return `${call.method} ${call.destination} ${call.source} ${call.routingKey}`.trimEnd();
    case 'exchange.declare':
    case 'exchange.delete':
      return `${call.method} ${call.exchange}`;
    case 'tx.select':
    case 'tx.commit':
    case 'tx.rollback':
      return call.method;
    case 'basic.publish':
      return `${call.method} ${call.exchange === '' ? '' : `${call.exchange} `}${call.routingKey}`;
    default:
      return `${call.method} ${call.queue}`;
  }
}
