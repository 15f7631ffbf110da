/** The arithmetic of retries, and the copies that carry a failed job to a delay queue or an error queue. */
import type { RandomStream } from '../kernel/random.ts';
import { type BasicMessage, type FieldTable, isTable } from '../rabbitmq/broker/amqp/basic-message.ts';
import { DELAY_HEADER } from '../rabbitmq/broker/routing/delayed-exchange.ts';
import { DELAYED_MESSAGE, DELAYED_TYPE } from '../rabbitmq/broker/routing/exchange.ts';
import type { Attempt, Publication } from './handler.ts';
import { DUE, readNumber, removeJobHeaders, RETRIES } from './job-headers.ts';
import type { ClientTopology, ErrorTarget, RetryPolicy } from './workload-options.ts';
import { SECOND_US } from '../time.ts';

const MILLISECOND_US = 1_000;
/** Unlimited retries would let a growing delay overflow the clock. */
const DELAY_MAX_US = 30 * 86_400 * SECOND_US;

/** The number of the attempt that a delivery is, as far as its headers tell the application. */
export function countAttempts(policy: RetryPolicy | undefined, message: BasicMessage): number {
  if (policy?.countsDeaths !== true) return 1 + readNumber(message, RETRIES);
  const deaths = message.properties.headers?.['x-death'];
  const [latest] = Array.isArray(deaths) ? (deaths as readonly FieldTable[]) : [];
  return 1 + (isTable(latest) ? Number(latest['count'] ?? 0) : 0);
}

/** The delay after the attempt with this number has failed, without its jitter. */
export function computeRetryDelayUs(policy: RetryPolicy, attempt: number): number {
  const { delaysUs, multiplier, maxDelayUs } = policy;
  const limitUs = maxDelayUs ?? DELAY_MAX_US;
  let delayUs = delaysUs[Math.min(attempt, delaysUs.length) - 1]!;
  const steps = multiplier > 1 && delayUs > 0 ? attempt - delaysUs.length : 0;
  for (let step = 0; step < steps && delayUs < limitUs; step += 1) delayUs *= multiplier;
  return Math.min(delayUs, limitUs);
}

/** The delay after the attempt with this number has failed. */
export function drawDelayUs(policy: RetryPolicy, attempt: number, random: RandomStream): number {
  const { maxDelayUs, jitter } = policy;
  const limitUs = maxDelayUs ?? DELAY_MAX_US;
  let delayUs = computeRetryDelayUs(policy, attempt);
  if (jitter === 'full') {
    const stepUs = delayUs % SECOND_US === 0 ? SECOND_US : MILLISECOND_US;
    return random.integer(Math.floor(delayUs / stepUs) + 1) * stepUs;
  }
  if (jitter > 0) delayUs *= 1 + jitter * (2 * random.next() - 1);
  return Math.round(Math.min(delayUs, limitUs) / MILLISECOND_US) * MILLISECOND_US;
}

/** The copy that comes back to the consumer after `delayUs`. */
export function createRetryCopy(
  policy: RetryPolicy,
  { message, queue }: Attempt,
  delayUs: number,
  nowUs: number,
): Publication {
  const counted = { [RETRIES]: readNumber(message, RETRIES) + 1 };
  if (policy.queue !== undefined) return createCopy(message, '', policy.queue, counted);
  if (policy.mode === 'countdown')
    return createCopy(message, '', queue, { ...counted, [DUE]: nowUs + delayUs });
  if (delayUs === 0) return createCopy(message, '', queue, counted);
  if (policy.mode === 'delayed_exchange')
    return createCopy(message, nameDelayedExchange(queue), '', {
      ...counted,
      [DELAY_HEADER]: delayUs / MILLISECOND_US,
    });
  const { queue: name, ...queueDeclaration } = planDelayQueue(policy, delayUs, '', queue);
  return { ...createCopy(message, '', name, counted), queueDeclaration };
}

/** The queue that passes its messages on to an exchange after `delayUs`. */
export function planDelayQueue(
  { delayQueueType, delayQueueLingerUs }: Pick<RetryPolicy, 'delayQueueType' | 'delayQueueLingerUs'>,
  delayUs: number,
  exchange: string,
  routingKey: string,
  purpose: 'delay' | 'countdown' = 'delay',
): ClientTopology['queues'][number] {
  const delayMs = Math.round(delayUs / MILLISECOND_US);
  const table = {
    ...(delayQueueType !== undefined && { 'x-queue-type': delayQueueType }),
    'x-message-ttl': delayMs,
    ...(delayQueueLingerUs !== undefined && { 'x-expires': delayMs + delayQueueLingerUs / MILLISECOND_US }),
    'x-dead-letter-exchange': exchange,
    'x-dead-letter-routing-key': routingKey,
  };
  const queue = [exchange, routingKey, purpose, delayMs].filter((part) => part !== '').join('.');
  return { queue, durable: true, exclusive: false, autoDelete: false, arguments: table };
}

function nameDelayedExchange(queue: string): string {
  return `${queue}_delay`;
}

/** The exchanges through which the mode `delayed_exchange` sends messages back to these queues. */
export function planDelayedExchanges(queues: readonly string[]): ClientTopology {
  const kind = { exchangeType: DELAYED_MESSAGE, arguments: { [DELAYED_TYPE]: 'fanout' } };
  return {
    exchanges: queues.map((queue) => ({ exchange: nameDelayedExchange(queue), ...kind })),
    queues: [],
    bindings: queues.map((queue) => ({
      queue,
      exchange: nameDelayedExchange(queue),
      routingKey: '',
      arguments: {},
    })),
  };
}

export function createErrorCopy(target: ErrorTarget, message: BasicMessage): Publication {
  const { exchange, routingKey, queueDeclaration } = target;
  return { ...createCopy(message, exchange, routingKey, {}), queueDeclaration };
}

function createCopy(
  { properties, bodyBytes }: BasicMessage,
  exchange: string,
  routingKey: string,
  added: FieldTable,
): Publication {
  const { expirationMs: _expired, ...kept } = properties;
  return {
    role: 'copy',
    exchange,
    routingKeys: [routingKey],
    properties: { ...kept, headers: { ...removeJobHeaders(properties.headers), ...added } },
    mandatory: false,
    bodyBytes,
  };
}
