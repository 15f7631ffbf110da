/**
 * Random experiments with RabbitMQ 4.3: quorum queues with priorities and deadlines, streams, classic queues with a
 * single copy, and operators' steps for them. They extend the experiments of `random-scenario.ts`.
 */
import fc from 'fast-check';
import { randomScenario, tenths, type RandomScenario } from './random-scenario.ts';

/** The target of dead letters: one of the queues (perhaps in a circle), all bound queues, or none. */
const deadLetters = fc.oneof(
  fc.constant({}),
  fc.constantFrom('everywhere', 'missing').map((exchange) => ({ 'x-dead-letter-exchange': exchange })),
  fc
    .constantFrom('ha.a', 'ha.b', 'plain', 'nowhere')
    .map((key) => ({ 'x-dead-letter-exchange': '', 'x-dead-letter-routing-key': key })),
);

function typed(type: string, args: fc.Arbitrary<object>): fc.Arbitrary<object> {
  return fc.tuple(args, deadLetters).map(([own, letters]) => ({ 'x-queue-type': type, ...letters, ...own }));
}

const classic = typed(
  'classic',
  fc.record(
    {
      'x-message-ttl': fc.constantFrom(0, 300, 2_000, 15_000),
      'x-max-length': fc.constantFrom(3, 50),
      'x-overflow': fc.constantFrom('drop-head', 'reject-publish', 'reject-publish-dlx'),
      'x-max-priority': fc.constantFrom(1, 4),
      'x-single-active-consumer': fc.boolean(),
    },
    { requiredKeys: [] },
  ),
);

const quorum = typed(
  'quorum',
  fc.record(
    {
      'x-message-ttl': fc.constantFrom(300, 2_000, 15_000),
      'x-max-length': fc.constantFrom(3, 50),
      'x-overflow': fc.constantFrom('drop-head', 'reject-publish'),
      'x-single-active-consumer': fc.boolean(),
      'x-delivery-limit': fc.constantFrom(-1, 0, 4),
      'x-dead-letter-strategy': fc.constantFrom('at-most-once', 'at-least-once'),
      'x-delayed-retry-type': fc.constantFrom('all', 'failed', 'returned'),
      'x-delayed-retry-min': fc.constantFrom(500, 5_000),
      'x-quorum-initial-group-size': fc.constantFrom(1, 3),
    },
    { requiredKeys: [] },
  ),
);

const stream = fc
  .record({ 'x-max-length-bytes': fc.constantFrom(20_000, 1_000_000) }, { requiredKeys: [] })
  .map((args) => ({ 'x-queue-type': 'stream', ...args }));

/** The arguments of a queue, with its type. */
export const queueArguments43 = fc.oneof(
  { weight: 2, arbitrary: classic },
  { weight: 3, arbitrary: quorum },
  stream,
);

export function stepOf43(nodes: readonly string[]): fc.Arbitrary<object> {
  const node = fc.constantFrom(...nodes);
  const queue = fc.constantFrom('ha.a', 'ha.b', 'plain');
  return fc.oneof(
    fc.record({ at: tenths(1, 25), stop_member: fc.record({ queue, on: node }) }),
    fc.record({
      at: tenths(1, 25),
      'rabbitmq-queues': fc
        .tuple(queue, node)
        .map(([name, to]) => `transfer_leadership ${name} rabbit@${to} --vhost /`),
      on: node,
    }),
    fc.record({ at: tenths(1, 20), 'rabbitmq-upgrade': fc.constantFrom('drain', 'revive'), on: node }),
    fc.record({
      at: tenths(1, 25),
      rabbitmqctl: fc.constantFrom(
        'list_queues name messages',
        'add_vhost other',
        `set_policy again "^ha[.]" '{"max-length":20}' --priority 5`,
      ),
      on: node,
    }),
  );
}

/**
 * The step with a durable queue. Some steps declare a queue to test whether a node answers, and 4.3 refuses transient
 * queues that are not exclusive.
 */
function durable(step: object): object {
  return 'amqp' in step && JSON.stringify(step).includes('"asked-')
    ? { ...step, amqp: { 'queue.declare': { ...Object.values(step.amqp as object)[0], durable: true } } }
    : step;
}

/** The random scenarios, as data. */
export const randomScenario43: fc.Arbitrary<RandomScenario> = randomScenario.chain((base) => {
  const { nodes } = base;
  return fc
    .record({
      types: fc.array(queueArguments43, { minLength: 3, maxLength: 3 }),
      own: fc.array(stepOf43(nodes), { maxLength: 3 }),
    })
    .map(({ types: drawn, own }) => ({
      ...base,
      rabbitmq: '4.3',
      config: {},
      policies: [],
      queues: (base['queues'] as object[]).map((queue, index) => ({
        ...queue,
        durable: true,
        arguments: drawn[index],
      })),
      chaos: [
        ...own,
        ...base.chaos.map(durable),
        ...nodes.map((on) => ({ at: '70s', 'rabbitmq-upgrade': 'revive', on })),
      ],
    }));
});
