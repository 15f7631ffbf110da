/** The scripts of the clients and operators in a program. Actors share channels, so they get in each other's way. */
import type { FieldTable } from '../../sim/rabbitmq/broker/amqp/basic-message.ts';
import { compact, type ProgramDice } from './draw.ts';
import type { PlannedQueue, ProgramTopology } from './generate-topology.ts';
import { NEVER_MS, type Program, type ProgramStep } from './program.ts';

/** Yields a turn at a time: one step, or several that no other actor interrupts. */
export type ProgramActor = Generator<ProgramStep | Program, void>;

const OWNER_CHANNELS = ['a1', 'a2'];
const ALL_CHANNELS = [...OWNER_CHANNELS, 'b1'];
const OPERATOR_POLICY_KEYS = new Set(['max-length', 'max-length-bytes', 'message-ttl', 'delivery-limit']);

export function castActors(dice: ProgramDice, topology: ProgramTopology): readonly ProgramActor[] {
  const scripts = new ActorScripts(dice, topology);
  const cast = (isPresent: boolean, actor: ProgramActor): readonly ProgramActor[] =>
    isPresent ? [actor] : [];
  return [
    ...cast(topology.has('policies'), scripts.changePolicies()),
    topology.has('transactions') ? scripts.transact() : scripts.produce(),
    ...cast(dice.chance(0.4), scripts.produce()),
    ...dice.repeat(2, 3, () => (dice.chance(0.65) ? scripts.subscribe() : scripts.poll())),
    ...cast(dice.chance(0.6), scripts.maintainQueues()),
    ...cast(topology.has('routing') || dice.chance(0.2), scripts.rewire()),
    ...cast(topology.has('shovel'), scripts.runShovel()),
    ...cast(topology.has('restart'), scripts.restartNode()),
  ];
}

class ActorScripts {
  private consumerCount = 0;

  constructor(
    private readonly dice: ProgramDice,
    private readonly topology: ProgramTopology,
  ) {}

  *produce(): ProgramActor {
    const { dice, topology } = this;
    const on = dice.pick(ALL_CHANNELS);
    if (dice.chance(topology.has('transactions') ? 0.2 : 0.75)) yield { do: 'confirm.select', on };
    yield* dice.repeat(3, 5, () => dice.repeat(1, 3, () => topology.drawPublish(on)));
  }

  /** Its transactions also cover what other actors publish and settle on its channel. */
  *transact(): ProgramActor {
    const { dice, topology } = this;
    const on = dice.pick(ALL_CHANNELS);
    yield { do: 'tx.select', on };
    for (let rounds = dice.between(3, 4); rounds > 0; rounds -= 1) {
      yield dice.repeat(1, 3, () => (dice.chance(0.8) ? topology.drawPublish(on) : this.drawSettlement(on)));
      yield { do: dice.chance(0.8) ? 'tx.commit' : 'tx.rollback', on };
    }
  }

  *subscribe(): ProgramActor {
    const { dice } = this;
    const queue = this.topology.pickQueue();
    const on = this.pickChannel(queue);
    const isStream = queue.type === 'stream';
    for (let sessions = dice.pick([1, 1, 2]); sessions > 0; sessions -= 1) {
      const consumerTag = `k${this.consumerCount}`;
      this.consumerCount += 1;
      const table = {
        'x-priority': dice.maybe(0.25, dice.between(-1, 2)),
        'x-stream-offset': dice.maybe(isStream ? 0.8 : 0, dice.pick(['first', 'first', 'last', 'next', 1])),
      };
      const prefetch: Program = [{ do: 'basic.qos', on, prefetchCount: dice.between(1, 3) }];
      yield [
        ...(isStream || dice.chance(0.6) ? prefetch : []),
        {
          do: 'basic.consume',
          on,
          queue: queue.name,
          consumerTag,
          ...dice.flags({ noAck: isStream ? 0 : 0.15, exclusive: 0.05 }),
          arguments: compact(table) as FieldTable,
        },
      ];
      yield* dice.repeat(1, 3, () => this.drawSettlement(on));
      if (dice.chance(0.2))
        yield { do: 'basic.qos', on, prefetchCount: dice.integer(4), global: dice.flag(0.5) };
      if (dice.chance(0.35)) yield { do: 'basic.cancel', on, consumerTag };
      yield* this.leave(on);
    }
  }

  *poll(): ProgramActor {
    const { dice } = this;
    const queue = this.topology.pickQueue();
    const on = this.pickChannel(queue);
    for (let rounds = dice.between(2, 4); rounds > 0; rounds -= 1) {
      yield { do: 'basic.get', on, queue: queue.name, noAck: dice.flag(0.15) };
      if (dice.chance(0.6)) yield this.drawSettlement(on);
    }
    yield* this.leave(on);
  }

  *maintainQueues(): ProgramActor {
    const { dice, topology } = this;
    for (let chores = dice.between(1, 2); chores > 0; chores -= 1) {
      const queue = topology.pickQueue();
      const on = this.pickChannel(queue);
      const chore = dice.pick(['purge', 'purge', 'declare', 'replace']);
      if (chore === 'purge') yield { do: 'queue.purge', on, queue: queue.name };
      if (chore === 'replace')
        yield { do: 'queue.delete', on, queue: queue.name, ...dice.flags({ ifUnused: 0.25, ifEmpty: 0.25 }) };
      if (chore !== 'purge')
        yield { ...(dice.chance(0.7) ? queue : topology.drawQueue(queue.name)).declaration, on };
    }
  }

  *rewire(): ProgramActor {
    const { dice, topology } = this;
    for (let changes = dice.between(1, 3); changes > 0; changes -= 1) {
      const on = dice.pick(ALL_CHANNELS);
      const binding = dice.pick(topology.bindings);
      const exchange = dice.pick(topology.exchanges).exchange!;
      yield dice.weighted<ProgramStep>([
        [3, { ...topology.drawBinding(), on }],
        [
          3,
          binding.do === 'queue.bind'
            ? { ...binding, do: 'queue.unbind' }
            : { ...binding, do: 'exchange.unbind' },
        ],
        [1, { do: 'exchange.delete', on, exchange, ifUnused: dice.flag(0.4) }],
        [1, { ...topology.drawExchange(exchange), on }],
      ]);
    }
  }

  /** Each of the four policies keeps its priority, because the order of equal priorities is undefined. */
  *changePolicies(): ProgramActor {
    const { dice, topology } = this;
    const inForce = new Set<string>();
    for (let changes = dice.between(3, 5); changes > 0; changes -= 1) {
      const kind = dice.chance(0.3) ? 'operator_policy' : 'policy';
      const priority = dice.integer(2);
      const name = `@${kind}${priority}`;
      if (inForce.has(name) && dice.chance(0.6)) {
        inForce.delete(name);
        yield { do: `clear_${kind}`, name };
        continue;
      }
      const queue = topology.pickQueue();
      const settings = Object.entries(topology.drawSettings(queue.type, 0.7)).filter(
        ([key]) => kind === 'policy' || OPERATOR_POLICY_KEYS.has(key),
      );
      const definition = Object.fromEntries(
        settings.length > 0 ? settings : [['max-length', dice.between(1, 3)]],
      );
      inForce.add(name);
      yield {
        do: `set_${kind}`,
        name,
        pattern: dice.chance(0.25) ? '^@q' : `^${queue.name}`,
        definition,
        priority,
      };
    }
  }

  *runShovel(): ProgramActor {
    const { dice, topology } = this;
    const name = '@shovel';
    for (let runs = dice.between(1, 2); runs > 0; runs -= 1) {
      const definition = {
        'src-uri': 'amqp://',
        'dest-uri': 'amqp://',
        'src-queue': topology.queues[0]!.name,
        'dest-queue': topology.queues[1]!.name,
        'ack-mode': dice.pick(['on-confirm', 'on-confirm', 'on-publish', 'no-ack']),
        'src-prefetch-count': dice.pick([1, 2, 1_000]),
        // A shovel that fails stays down for the rest of the program.
        'reconnect-delay': NEVER_MS / 1_000,
      };
      yield { do: 'set_shovel', name, definition };
      yield* this.wait();
      if (runs > 1) yield { do: 'clear_shovel', name };
    }
  }

  /** Clients leave first, because a node that stops closes their connections in no fixed order. */
  *restartNode(): ProgramActor {
    yield* this.wait();
    yield [{ do: 'disconnect', on: 'b1' }, { do: 'disconnect', on: 'a1' }, { do: 'restart' }];
  }

  private *wait(): ProgramActor {
    yield* this.dice.repeat(2, 5, () => []);
  }

  private *leave(on: string): ProgramActor {
    const { dice } = this;
    if (dice.chance(0.4))
      yield {
        do: dice.pick([
          'channel.close',
          'channel.close',
          'channel.close',
          'connection.close',
          'disconnect',
        ] as const),
        on,
      };
  }

  private drawSettlement(on: string): ProgramStep {
    const { dice } = this;
    const delivery = { on, position: dice.integer(4) };
    return dice.weighted<ProgramStep>([
      [2, { do: 'basic.ack', ...delivery, multiple: dice.flag(0.3) }],
      [4, { do: 'basic.nack', ...delivery, ...dice.flags({ multiple: 0.4, requeue: 0.55 }) }],
      [3, { do: 'basic.reject', ...delivery, requeue: dice.flag(0.5) }],
      [1, { do: 'basic.recover', on, requeue: true }],
    ]);
  }

  private pickChannel({ declaration }: PlannedQueue): string {
    return this.dice.pick(declaration.exclusive === true ? OWNER_CHANNELS : ALL_CHANNELS);
  }
}
