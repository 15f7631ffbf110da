/** The queues, exchanges and bindings of a program, and the messages and settings that suit them. */
import type { NamedProperties } from '../../sim/tools/serve/protocol/content.ts';
import type { FieldTable } from '../../sim/rabbitmq/broker/amqp/basic-message.ts';
import { compact, type ProgramDice } from './draw.ts';
import { NEVER_MS, type Program, type StepNamed } from './program.ts';

/** A TTL is over within its step or never, so that the speed of the machine does not matter. */
const TTLS_MS = [0, 3, NEVER_MS];
/** Long enough for the automatic acknowledgements of a busy node. */
const SHORT_TIMEOUT_MS = 250;
const BYTE_LIMITS = [0, 6, 20];
/** No program fills this. Where a segment ends depends on the encoded size of messages, which the model estimates. */
const SEGMENT_BYTES = 100_000;
const OWNER = 'a1';
const WORDS = ['eu', 'us'];
const HASHING = 'x-consistent-hash';

/** The probability of each theme. A program has only a few, so that they meet each other within its few steps. */
const THEMES = {
  limits: 0.5,
  expiry: 0.3,
  deadLetters: 0.65,
  poison: 0.45,
  priorities: 0.3,
  singleActive: 0.25,
  routing: 0.35,
  copies: 0.25,
  transactions: 0.2,
  policies: 0.3,
  shovel: 0.1,
  timeouts: 0.07,
  restart: 0.12,
};
type ProgramTheme = keyof typeof THEMES;

export interface PlannedQueue {
  readonly name: string;
  readonly type: 'classic' | 'quorum' | 'stream';
  readonly declaration: StepNamed<'queue.declare'>;
}

type BindingStep = StepNamed<'queue.bind' | 'exchange.bind'>;

export class ProgramTopology {
  readonly exchanges: readonly StepNamed<'exchange.declare'>[];
  /** Most traffic goes to the first queue, and most dead letters to the last. */
  readonly queues: readonly PlannedQueue[];
  readonly bindings: readonly BindingStep[];
  private readonly themes: ReadonlySet<string>;
  private readonly queueNames: readonly string[];
  private readonly exchangeNames: readonly string[];
  private messageCount = 0;

  constructor(private readonly dice: ProgramDice) {
    this.themes = new Set(
      Object.entries(THEMES).flatMap(([name, share]) => (dice.chance(share) ? name : [])),
    );
    this.queueNames = dice.repeat(2, 3, (index) => `@q${index}`);
    this.exchangeNames = this.has('routing') ? dice.repeat(2, 3, (index) => `@x${index}`) : ['@x0'];
    this.exchanges = this.exchangeNames.map((name) => this.drawExchange(name));
    this.queues = this.queueNames.map((name) => this.drawQueue(name));
    this.bindings = this.exchanges.flatMap((source) => dice.repeat(1, 2, () => this.drawBinding(source)));
  }

  has(theme: ProgramTheme): boolean {
    return this.themes.has(theme);
  }

  listDeclarations(): Program {
    return [...this.exchanges, ...this.queues.map(({ declaration }) => declaration), ...this.bindings];
  }

  pickQueue(): PlannedQueue {
    return this.dice.pick([this.queues[0]!, this.queues[0]!, ...this.queues]);
  }

  drawExchange(exchange: string): StepNamed<'exchange.declare'> {
    const { dice } = this;
    const hasAlternate = this.has('routing') && dice.chance(0.3);
    return {
      do: 'exchange.declare',
      on: OWNER,
      exchange,
      exchangeType: dice.chance(0.05)
        ? HASHING
        : dice.pick(['direct', 'fanout', 'fanout', 'topic', 'headers']),
      ...dice.flags({ durable: 0.7, autoDelete: 0.12, internal: 0.04 }),
      arguments: hasAlternate ? { 'alternate-exchange': dice.pick(this.exchangeNames) } : undefined,
    };
  }

  drawQueue(name: string): PlannedQueue {
    const { dice } = this;
    const isSink = name === this.queueNames.at(-1);
    const type = dice.chance(isSink ? 0.1 : 0.06) ? 'stream' : dice.pick(['classic', 'quorum'] as const);
    // An argument beats a policy, so policies need queues with few arguments.
    const settings = this.drawSettings(type, isSink || this.has('policies') ? 0.25 : 0.8);
    const options = {
      ...settings,
      'queue-type': type === 'classic' ? dice.maybe(0.5, type) : type,
      'max-priority': type === 'classic' && this.has('priorities') ? dice.integer(6) || undefined : undefined,
      'single-active-consumer': dice.flag(type !== 'stream' && this.has('singleActive') ? 0.7 : 0),
    };
    const lifetime =
      type === 'classic' ? dice.flags({ durable: 0.9, exclusive: 0.1, autoDelete: 0.1 }) : { durable: true };
    const table = Object.fromEntries(Object.entries(options).map(([key, value]) => [`x-${key}`, value]));
    return {
      name,
      type,
      declaration: {
        do: 'queue.declare',
        on: OWNER,
        queue: name,
        ...lifetime,
        arguments: compact(table) as FieldTable,
      },
    };
  }

  /** Returns policy keys, which are also queue arguments. Each theme contributes with the probability `share`. */
  drawSettings(type: PlannedQueue['type'], share: number): FieldTable {
    const { dice } = this;
    const applies = (theme: ProgramTheme): boolean => this.has(theme) && dice.chance(share);
    if (type === 'stream')
      return compact({
        ...(applies('limits') && { 'max-length-bytes': dice.pick(BYTE_LIMITS) }),
        ...(applies('expiry') && { 'max-age': dice.pick(['1s', '7D']) }),
        ...(applies('timeouts') && { 'consumer-timeout': SHORT_TIMEOUT_MS }),
        ...dice.maybe(share / 2, { 'stream-max-segment-size-bytes': SEGMENT_BYTES }),
        ...dice.maybe(share / 4, { 'initial-cluster-size': dice.between(1, 3) }),
      });
    return compact({
      ...(applies('limits') && this.drawLengthLimits()),
      ...(applies('expiry') && { 'message-ttl': dice.pick(TTLS_MS) }),
      ...(applies('poison') && type === 'quorum' && { 'delivery-limit': dice.integer(3) }),
      ...(applies('timeouts') && { 'consumer-timeout': SHORT_TIMEOUT_MS }),
      ...(applies('deadLetters') && this.drawDeadLettering(type)),
    });
  }

  drawBinding({ exchange: source, exchangeType } = this.dice.pick(this.exchanges)): BindingStep {
    const { dice } = this;
    const routingKey =
      exchangeType === HASHING
        ? `${dice.between(1, 2)}`
        : this.drawKey(exchangeType === 'topic' ? [...WORDS, '*', '#'] : WORDS);
    const criteria = {
      'x-match': dice.maybe(0.8, `${dice.pick(['all', 'any'])}${dice.pick(['', '-with-x'])}`),
      zone: dice.maybe(0.7, dice.pick([1, 2, null])),
      'x-zone': dice.maybe(0.3, 1),
    };
    const table = exchangeType === 'headers' ? (compact(criteria) as FieldTable) : undefined;
    const common = { on: OWNER, routingKey, arguments: table };
    return this.has('routing') && dice.chance(0.25)
      ? { do: 'exchange.bind', source, destination: dice.pick(this.exchangeNames), ...common }
      : { do: 'queue.bind', exchange: source, queue: dice.pick(this.queueNames), ...common };
  }

  drawPublish(on: string): StepNamed<'basic.publish'> {
    const { dice } = this;
    const exchange = dice.maybe(this.has('routing') ? 0.7 : 0.15, dice.pick(this.exchangeNames));
    const address = (): string => (exchange === undefined ? this.pickQueue().name : this.drawKey(WORDS));
    const headers = compact({
      ...(this.has('routing') && { zone: dice.maybe(0.5, dice.between(1, 2)), 'x-zone': dice.maybe(0.2, 1) }),
      ...(this.has('copies') && { CC: dice.maybe(0.3, [address()]), BCC: dice.maybe(0.3, [address()]) }),
    });
    const properties = {
      delivery_mode: dice.maybe(this.has('restart') ? 0.75 : 0.5, 2),
      priority: dice.maybe(this.has('priorities') ? 0.8 : 0, dice.integer(10)),
      expiration: dice.maybe(this.has('expiry') ? 0.3 : 0, `${dice.pick(TTLS_MS)}`),
      headers: Object.keys(headers).length === 0 ? undefined : headers,
    };
    this.messageCount += 1;
    return {
      do: 'basic.publish',
      on,
      // Bodies differ in size for the sake of byte limits.
      body: `m${this.messageCount}${dice.maybe(0.2, '-and-padding') ?? ''}`,
      exchange,
      routingKey: address(),
      mandatory: dice.flag(0.3),
      properties: properties as NamedProperties,
    };
  }

  /** A routing key or a topic pattern of up to two words. */
  private drawKey(words: readonly string[]): string {
    const wordCount = this.dice.pick([0, 1, 1, 1, 2, 2]);
    return Array.from({ length: wordCount }, () => this.dice.pick(words)).join('.');
  }

  private drawLengthLimits(): object {
    const { dice } = this;
    const hasByteLimit = dice.chance(0.3);
    return {
      'max-length': dice.maybe(hasByteLimit ? 0.4 : 1, dice.integer(4)),
      'max-length-bytes': hasByteLimit ? dice.pick(BYTE_LIMITS) : undefined,
      overflow: dice.pick([undefined, 'drop-head', 'reject-publish', 'reject-publish', 'reject-publish-dlx']),
    };
  }

  private drawDeadLettering(type: PlannedQueue['type']): object {
    const { dice, queueNames } = this;
    const toQueue = dice.chance(0.7) ? queueNames.at(-1) : dice.pick(queueNames);
    const [exchange, key] = dice.chance(0.6)
      ? ['', dice.maybe(0.9, toQueue)]
      : [dice.pick(this.exchangeNames), dice.maybe(0.4, this.drawKey(WORDS))];
    // Without `reject-publish`, a queue falls back to at-most-once.
    const atLeastOnce = {
      'dead-letter-strategy': 'at-least-once',
      overflow: dice.maybe(0.9, 'reject-publish'),
    };
    return {
      'dead-letter-exchange': exchange,
      'dead-letter-routing-key': key,
      ...(type === 'quorum' && dice.maybe(0.35, atLeastOnce)),
    };
  }
}
