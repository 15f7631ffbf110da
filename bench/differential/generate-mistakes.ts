/** Adds invalid and unusual requests to a program, by copying some of its steps and altering the copies. */
import type { FieldValue } from '../../sim/rabbitmq/broker/amqp/basic-message.ts';
import type { ProgramDice } from './draw.ts';
import { isTable, NEVER_MS, type Program, type ProgramStep } from './program.ts';

/** Values by the path of a field. Undefined removes the field. */
type Alterations = Readonly<Record<string, readonly (FieldValue | undefined)[]>>;

const TOGGLE = [true, undefined];
const MISSING = ['@missing'];
const OTHER_CONNECTION = ['b1'];
const WRONG_NUMBERS = [-2, '4'];
const WRONG_WORDS = ['nonsense', 4];
const WRONG_TAGS: Alterations = { deliveryTag: [0, 500] };

/** Some of these values are valid for one queue type or version only. */
const QUEUE_ARGUMENTS: Alterations = {
  'x-queue-type': WRONG_WORDS,
  'x-queue-mode': ['nonsense', 'lazy', 'default'],
  'x-queue-version': [1, 2, 4],
  'x-queue-leader-locator': ['nonsense', 'balanced'],
  'x-quorum-initial-group-size': [0, 1, 3],
  'x-expires': [...WRONG_NUMBERS, 0, NEVER_MS],
  'x-message-ttl': [...WRONG_NUMBERS, 0.5, 2 ** 42],
  'x-max-length': [...WRONG_NUMBERS, 4],
  'x-max-length-bytes': [...WRONG_NUMBERS, 400],
  'x-max-in-memory-length': [-2, 4],
  'x-max-priority': [...WRONG_NUMBERS, 0, 4, 255, 256],
  'x-max-age': [...WRONG_WORDS, '1D'],
  'x-overflow': [...WRONG_WORDS, 'drop-head', 'reject-publish-dlx'],
  'x-delivery-limit': [...WRONG_NUMBERS, -1, 4],
  'x-dead-letter-exchange': [...MISSING, 4],
  'x-dead-letter-routing-key': ['eu', 4],
  'x-dead-letter-strategy': ['nonsense', 'at-most-once', 'at-least-once'],
  'x-single-active-consumer': [...WRONG_WORDS, true, false],
  'x-stream-max-segment-size-bytes': [-2, 400_000],
  'x-team': ['billing', 4],
};

const ALTERATIONS: { readonly [Name in ProgramStep['do']]?: Alterations } = {
  'queue.declare': {
    on: OTHER_CONNECTION,
    durable: TOGGLE,
    exclusive: TOGGLE,
    autoDelete: TOGGLE,
    passive: [true],
  },
  'queue.bind': {
    on: OTHER_CONNECTION,
    queue: MISSING,
    exchange: [...MISSING, ''],
    routingKey: ['eu'],
    'arguments/x-match': WRONG_WORDS,
  },
  'queue.purge': { on: OTHER_CONNECTION, queue: MISSING },
  'queue.delete': { on: OTHER_CONNECTION, queue: MISSING },
  'exchange.declare': {
    exchange: [''],
    exchangeType: ['pigeonhole', 'topic'],
    durable: TOGGLE,
    'arguments/alternate-exchange': [...MISSING, 4],
  },
  'exchange.bind': { source: [...MISSING, ''], destination: [...MISSING, ''] },
  'exchange.delete': { exchange: [...MISSING, ''] },
  'basic.publish': {
    exchange: MISSING,
    routingKey: MISSING,
    immediate: [true],
    'properties/expiration': ['-2', '0.5', '', 'nonsense'],
    'properties/user_id': ['guest', 'stranger'],
    'properties/headers/CC': ['eu'],
    'properties/headers/x-death': ['nonsense'],
    'properties/headers/x-delivery-count': [4],
  },
  'basic.consume': {
    on: OTHER_CONNECTION,
    queue: MISSING,
    consumerTag: ['k0'],
    noAck: [true],
    'arguments/x-priority': ['nonsense'],
    'arguments/x-stream-offset': ['nonsense', 'first'],
  },
  'basic.qos': { prefetchCount: [0], global: [true] },
  'basic.get': { on: OTHER_CONNECTION, queue: MISSING },
  'basic.cancel': { consumerTag: ['nonsense'] },
  'basic.ack': WRONG_TAGS,
  'basic.nack': WRONG_TAGS,
  'basic.reject': WRONG_TAGS,
  'basic.recover': { requeue: [undefined] },
  'confirm.select': { do: ['tx.select', 'tx.commit', 'tx.rollback'] },
  'tx.commit': { do: ['confirm.select'], on: OTHER_CONNECTION },
};

export function addMistakes(dice: ProgramDice, program: Program): Program {
  const steps = [...program];
  for (let mistakes = dice.between(2, 5); mistakes > 0; mistakes -= 1) {
    const candidates = program.filter((step) => step.do in ALTERATIONS);
    // Declarations have by far the most ways to be wrong.
    const original = dice.pick(
      dice.chance(0.4) ? candidates.filter((step) => step.do === 'queue.declare') : candidates,
    );
    const index = steps.indexOf(original);
    const once = alter(dice, original);
    const copy = once.do === original.do && dice.chance(0.15) ? alter(dice, once) : once;
    // Before its original, a declaration is validated. After it, the two are compared.
    steps.splice(dice.chance(0.5) ? index : dice.between(index + 1, steps.length), 0, copy);
  }
  return steps;
}

function alter(dice: ProgramDice, step: ProgramStep): ProgramStep {
  if (step.do === 'queue.declare' && dice.chance(0.75)) {
    const present = Object.keys(step.arguments ?? {});
    if (present.length > 0 && dice.chance(0.2))
      return setField(step, ['arguments', dice.pick(present)], undefined);
    const [name, values] = dice.pick(Object.entries(QUEUE_ARGUMENTS));
    return setField(step, ['arguments', name], dice.pick(values));
  }
  const [path, values] = dice.pick(Object.entries(ALTERATIONS[step.do]!));
  const copy = setField(step, path.split('/'), dice.pick(values));
  // Traces tell messages apart by their bodies.
  if (copy.do === 'basic.publish') return { ...copy, body: `${copy.body}-${dice.integer(1_000)}` };
  return path === 'deliveryTag' ? setField(copy, ['position'], undefined) : copy;
}

function setField<Table>(table: Table, [key = '', ...rest]: readonly string[], value: unknown): Table {
  const inner = isTable(table) ? table[key] : undefined;
  return { ...table, [key]: rest.length === 0 ? value : setField(inner, rest, value) };
}
