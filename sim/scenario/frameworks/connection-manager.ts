/** What NestJS and @golevelup/nestjs-rabbitmq share: amqp-connection-manager, and amqplib's queue options. */
import * as z from 'zod';
import type { Data } from '../text/document.ts';
import {
  amount,
  collectArguments,
  type ConnectionParts,
  key,
  type KeyValues,
  MILLISECOND_US,
  noteQueueLimit,
  queueArguments,
  queueFlag,
  seconds,
  text,
  unset,
  whole,
  yesNo,
} from './framework.ts';
import { SECOND_US } from '../../time.ts';

export const queueKeys = {
  'queueOptions.durable': queueFlag('durable'),
  'queueOptions.autoDelete': queueFlag('auto_delete'),
  'queueOptions.exclusive': queueFlag('exclusive'),
  'queueOptions.deadLetterExchange': unset(text),
  'queueOptions.deadLetterRoutingKey': unset(text),
  'queueOptions.messageTtl': unset(amount, noteQueueLimit('x-message-ttl')),
  'queueOptions.maxLength': unset(amount, noteQueueLimit('x-max-length')),
  'queueOptions.expires': unset(amount, noteQueueLimit('x-expires')),
  'queueOptions.maxPriority': unset(whole(0, 255)),
  'queueOptions.arguments': queueArguments,
};

/** Of the broker's addresses, only a heartbeat timeout in the query is read. It takes precedence over the option. */
export const addresses = unset(
  z.unknown().transform((given) => {
    const digits = /[?&]heartbeat=(\d{1,5})\b/.exec(JSON.stringify(given))?.[1];
    return digits === undefined ? undefined : Number(digits) * SECOND_US;
  }),
);
export const heartbeat = key(seconds, 5, { decides: ['heartbeat'], fix: { of: 'both', values: [5, 60] } });
export const reconnectTime = unset(seconds, { decides: ['reconnect'], fix: { of: 'both', values: [1] } });
export const persistent = key(yesNo, false, {
  decides: ['persistent'],
  fix: { of: 'publisher', values: [true] },
});
export const enableShutdownHooks = key(yesNo, false, {
  decides: ['shutdown'],
  fix: { of: 'consumer', values: [true] },
});

export function declareQueue(values: KeyValues<typeof queueKeys>): ConnectionParts['declares'] {
  const given = collectArguments({
    'x-dead-letter-exchange': values['queueOptions.deadLetterExchange'],
    'x-dead-letter-routing-key': values['queueOptions.deadLetterRoutingKey'],
    'x-message-ttl': values['queueOptions.messageTtl'],
    'x-max-length': values['queueOptions.maxLength'],
    'x-expires': values['queueOptions.expires'],
    'x-max-priority': values['queueOptions.maxPriority'],
  });
  return {
    durable: values['queueOptions.durable'],
    autoDelete: values['queueOptions.autoDelete'],
    exclusive: values['queueOptions.exclusive'],
    arguments: { ...values['queueOptions.arguments'], ...given },
  };
}

/** The connection manager reconnects after one heartbeat timeout, unless it is told otherwise. */
export function planConnection(
  heartbeatUs: number,
  reconnectUs: number | undefined,
  heartbeatInUrlUs: number | undefined,
): ConnectionParts {
  return {
    heartbeatUs: heartbeatInUrlUs ?? heartbeatUs,
    reconnectUs: Math.max(reconnectUs ?? (heartbeatUs || 5 * SECOND_US), MILLISECOND_US),
  };
}

/** Both always publish on a confirm channel, and try their addresses in turn. */
export const listCodeNeeds = () => ({ confirms: {}, nextNode: {} });

export function writeOption(name: string, value: Data): string {
  if (name === 'enableShutdownHooks')
    return `${value === false ? '// Remove ' : ''}app.enableShutdownHooks();`;
  if (name === 'version') return `npm install @nestjs/microservices@${JSON.stringify(value)}`;
  const [outer, inner] = name.split('.');
  const isBehavior = /errorBehavior$/i.test(name) && typeof value === 'string';
  const written = isBehavior ? `MessageHandlerErrorBehavior.${value}` : JSON.stringify(value);
  return inner === undefined ? `${name}: ${written}` : `${outer}: { ${inner}: ${written} }`;
}
