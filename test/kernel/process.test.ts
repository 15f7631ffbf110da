// A process takes one message at a time, the highest priority first, and spends time on each message. It stops while
// it is suspended.
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { HIGHEST_PRIORITY, Mailbox } from '../../sim/kernel/mailbox.ts';
import { Process } from '../../sim/kernel/process.ts';
import { Simulation } from '../../sim/kernel/virtual-clock.ts';
import { Scheduler, type ProcessHost, type Thawable } from '../../sim/kernel/process-execution.ts';

interface Letter {
  readonly name: string;
  readonly priority?: number;
  readonly costUs?: number;
}

class TestHost implements ProcessHost {
  runnable = true;
  private readonly deferred: Thawable[] = [];

  defer(process: Thawable): void {
    this.deferred.push(process);
  }

  thaw(): void {
    this.runnable = true;
    for (const process of this.deferred.splice(0)) process.thaw();
  }
}

class Reader extends Process<Letter> {
  readonly log: string[] = [];
  on: (letter: Letter) => void = () => {};

  protected override getPriority(letter: Letter): number {
    return letter.priority ?? 0;
  }

  protected override costUs(letter: Letter): number {
    return letter.costUs ?? 0;
  }

  protected handle(letter: Letter): void {
    this.log.push(`${this.execution.scheduler.simulation.nowUs} ${letter.name}`);
    this.on(letter);
  }

  protected override onIdle(): void {
    this.log.push(`${this.execution.scheduler.simulation.nowUs} idle`);
  }

  get names(): string[] {
    return this.log.map((line) => line.slice(line.indexOf(' ') + 1)).filter((name) => name !== 'idle');
  }

  stand(): void {
    this.suspend();
  }

  go(): void {
    this.resume();
  }

  end(): void {
    this.retire();
  }
}

function scene() {
  const simulation = new Simulation({ seed: 'process' });
  const host = new TestHost();
  const reader = new Reader(new Scheduler(simulation), host, 'reader');
  const at = (timeUs: number, action: () => void): void => {
    simulation.after(timeUs, 0, action);
  };
  const run = (untilUs = 1_000): void => {
    simulation.run({ untilUs, maxEvents: 10_000 });
  };
  return { simulation, host, reader, at, run };
}

describe('a mailbox', () => {
  test('a mailbox gives the highest priority first, and the oldest message within a priority', () => {
    const priority = fc.integer({ min: 0, max: HIGHEST_PRIORITY });
    // A step of null takes a message out of the mailbox.
    fc.assert(
      fc.property(fc.array(fc.option(priority)), (steps) => {
        const mailbox = new Mailbox<{ priority: number; index: number }>();
        const model: { priority: number; index: number }[] = [];
        steps.forEach((step, index) => {
          if (step !== null) {
            mailbox.push({ priority: step, index }, step);
            model.push({ priority: step, index });
            model.sort((a, b) => b.priority - a.priority || a.index - b.index);
          } else expect(mailbox.shift()).toEqual(model.shift());
          expect(mailbox.length).toBe(model.length);
        });
      }),
    );
  });
});

describe('a process', () => {
  test('a process takes waiting messages by priority', () => {
    const { reader, run } = scene();
    reader.deliver({ name: 'first', costUs: 10 });
    reader.deliver({ name: 'low', costUs: 10 });
    reader.deliver({ name: 'high', priority: 7 });
    run();
    expect(reader.names).toEqual(['high', 'first', 'low']);
  });

  test('a process is busy for the cost of each message, and later messages wait', () => {
    const { reader, at, run } = scene();
    at(0, () => reader.deliver({ name: 'a', costUs: 100 }));
    at(10, () => reader.deliver({ name: 'b', costUs: 100 }));
    at(20, () => reader.deliver({ name: 'c', priority: 5, costUs: 100 }));
    run();
    expect(reader.log).toEqual(['0 a', '0 idle', '100 c', '200 b', '200 idle']);
  });

  test('a busy or suspended process takes an urgent message at once, and then its mailbox', () => {
    const { reader, at, run } = scene();
    reader.on = ({ name }) => {
      if (name === 'asks') reader.stand();
    };
    at(0, () => {
      reader.deliver({ name: 'asks', costUs: 50 });
      reader.deliver({ name: 'waits' });
    });
    at(20, () =>
      reader.deliverUrgent(() => {
        reader.log.push('20 answer');
        reader.go();
      }),
    );
    run();
    expect(reader.log).toEqual(['0 asks', '20 answer', '50 waits', '50 idle']);
  });

  test('a suspended process becomes idle only after it resumes with an empty mailbox', () => {
    const { reader, at, run } = scene();
    reader.on = () => reader.stand();
    at(0, () => reader.deliver({ name: 'asks' }));
    at(30, () => reader.deliverUrgent(() => reader.go()));
    run();
    expect(reader.log).toEqual(['0 asks', '30 idle']);
  });

  test('a process handles a message to itself after the messages of other processes at the same instant', () => {
    const { simulation, host, reader, run } = scene();
    const other = new Reader(reader.execution.scheduler, host, 'other');
    const order: string[] = [];
    reader.on = ({ name }) => {
      order.push(name);
      if (name === 'one') reader.deliver({ name: 'two' });
    };
    other.on = ({ name }) => order.push(name);
    reader.deliver({ name: 'one' });
    other.deliver({ name: 'other' });
    run();
    expect(order).toEqual(['one', 'other', 'two']);
    expect(simulation.nowUs).toBe(1_000);
  });

  test('a halted process handles nothing, not even urgent messages, until its halt ends', () => {
    const { reader, at, run } = scene();
    at(0, () => reader.halt());
    at(1, () => reader.deliver({ name: 'letter' }));
    at(2, () => reader.deliverUrgent(() => reader.log.push('urgent')));
    at(90, () => reader.unhalt());
    run(50);
    expect(reader.log).toEqual([]);
    run(100);
    expect(reader.log).toEqual(['urgent', '90 letter', '90 idle']);
  });

  test('a process on a frozen host handles its messages after the thaw, urgent messages first', () => {
    const { host, reader, at, run } = scene();
    at(0, () => (host.runnable = false));
    at(1, () => reader.deliver({ name: 'a' }));
    at(2, () => reader.deliver({ name: 'b', priority: 3 }));
    at(3, () => reader.deliverUrgent(() => reader.log.push('urgent')));
    at(70, () => host.thaw());
    run();
    expect(reader.log).toEqual(['urgent', '70 b', '70 a', '70 idle']);
  });

  test('a process that has ended takes no more messages', () => {
    const { reader, at, run } = scene();
    reader.on = () => reader.end();
    at(0, () => {
      reader.deliver({ name: 'last' });
      reader.deliver({ name: 'never' });
    });
    at(5, () => {
      reader.deliver({ name: 'late' });
      reader.deliverUrgent(() => reader.log.push('late'));
    });
    run();
    expect(reader.log).toEqual(['0 last']);
  });

  test('a process handles every message exactly once, for any mix of costs, pauses and priorities', () => {
    const step = fc.oneof(
      fc.record({ do: fc.constant('send' as const), priority: fc.nat(9), costUs: fc.nat(30) }),
      fc.record({ do: fc.constantFrom('stand', 'go', 'halt', 'unhalt', 'freeze', 'thaw', 'urgent') }),
    );
    fc.assert(
      fc.property(fc.array(fc.tuple(fc.nat(20), step), { maxLength: 60 }), (steps) => {
        const { host, reader, at, run } = scene();
        let timeUs = 0;
        let sent = 0;
        let urgent = 0;
        for (const [delayUs, action] of steps) {
          timeUs += delayUs;
          at(timeUs, () => {
            if (action.do === 'send') reader.deliver({ name: String(sent++), ...(action as object) });
            else if (action.do === 'stand') reader.stand();
            else if (action.do === 'go') reader.go();
            else if (action.do === 'halt') reader.halt();
            else if (action.do === 'unhalt') reader.unhalt();
            else if (action.do === 'freeze') host.runnable = false;
            else if (action.do === 'thaw') host.thaw();
            else reader.deliverUrgent(() => urgent++);
          });
        }
        at(timeUs + 1, () => {
          host.thaw();
          reader.unhalt();
          reader.go();
        });
        run(timeUs + 5_000);
        expect(reader.names.map(Number).toSorted((a, b) => a - b)).toEqual(
          Array.from({ length: sent }, (_, index) => index),
        );
        expect(urgent).toBe(steps.filter(([, action]) => action.do === 'urgent').length);
      }),
    );
  });
});
