/**
 * Promise: events run in the total order (time, priority, insertion), and cancelled events never run. The model is a
 * plain array that is searched from the start each time.
 */
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';

import { Priority, Simulation } from '../../sim/kernel/virtual-clock.ts';

interface ModelEvent {
  label: number;
  timeUs: number;
  priority: number;
  sequence: number;
}

/** The specification of a simulation: slow, but easy to check by reading. */
class Model {
  nowUs = 0;
  pending: ModelEvent[] = [];
  private sequence = 0;

  schedule(label: number, delayUs: number, priority: number): void {
    this.pending.push({ label, timeUs: this.nowUs + delayUs, priority, sequence: this.sequence++ });
  }

  cancel(label: number): boolean {
    const before = this.pending.length;
    this.pending = this.pending.filter((event) => event.label !== label);
    return this.pending.length < before;
  }

  take(untilUs: number): ModelEvent | undefined {
    let first: ModelEvent | undefined;
    for (const event of this.pending) {
      if (first === undefined || isBefore(event, first)) first = event;
    }
    if (first === undefined || first.timeUs > untilUs) return undefined;
    this.pending = this.pending.filter((event) => event !== first);
    this.nowUs = first.timeUs;
    return first;
  }
}

function isBefore(x: ModelEvent, y: ModelEvent): boolean {
  if (x.timeUs !== y.timeUs) return x.timeUs < y.timeUs;
  if (x.priority !== y.priority) return x.priority < y.priority;
  return x.sequence < y.sequence;
}

type Action =
  | { kind: 'schedule'; delayUs: number; priority: number; copies: number }
  | { kind: 'cancel'; which: number };

type Step = Action | { kind: 'run'; forUs: number; maxEvents: number };

const HOUR_US = 3_600_000_000;
/** The handle of posted events, which cannot be cancelled. */
const NO_HANDLE = 0;

const delayUs = fc.oneof(
  { weight: 3, arbitrary: fc.constant(0) },
  { weight: 3, arbitrary: fc.integer({ min: 0, max: 5 }) },
  { weight: 2, arbitrary: fc.integer({ min: 0, max: 3000 }) },
  { weight: 2, arbitrary: fc.integer({ min: 0, max: 5_000_000 }) },
  { weight: 1, arbitrary: fc.integer({ min: 0, max: 48 * HOUR_US }) },
  { weight: 1, arbitrary: fc.constantFrom(1023, 1024, 1025, 1_048_575, 1_048_576, 1_073_741_824) },
);

const action: fc.Arbitrary<Action> = fc.oneof(
  {
    weight: 3,
    arbitrary: fc.record({
      kind: fc.constant('schedule' as const),
      delayUs,
      priority: fc.integer({ min: 0, max: 3 }),
      copies: fc.oneof({ weight: 5, arbitrary: fc.constant(1) }, fc.integer({ min: 2, max: 40 })),
    }),
  },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant('cancel' as const), which: fc.nat(1000) }) },
);

const step: fc.Arbitrary<Step> = fc.oneof(
  { weight: 4, arbitrary: action },
  {
    weight: 1,
    arbitrary: fc.record({
      kind: fc.constant('run' as const),
      forUs: delayUs,
      maxEvents: fc.constantFrom(1, 3, 20, 1_000_000),
    }),
  },
);

/**
 * Plays the steps on the simulation and on the model. Each event that runs plays the next few of `reactions` on both.
 */
function play(steps: readonly Step[], reactions: readonly Action[]): { real: string[]; expected: string[] } {
  const simulation = new Simulation({ seed: 'order' });
  const model = new Model();
  const real: string[] = [];
  const expected: string[] = [];
  const handles: number[] = [];
  let nextReaction = 0;

  const act = (taken: Action): void => {
    if (taken.kind === 'schedule') {
      for (let copy = 0; copy < taken.copies; copy += 1) {
        const label = handles.length;
        model.schedule(label, taken.delayUs, taken.priority);
        if (label % 7 === 0) {
          handles.push(simulation.after(taken.delayUs, taken.priority, () => arrive(label, -label)));
        } else if (label % 3 === 0) {
          simulation.post(taken.delayUs, taken.priority, operation, label, -label);
          handles.push(NO_HANDLE);
        } else handles.push(simulation.schedule(taken.delayUs, taken.priority, operation, label, -label));
      }
    } else if (handles.length > 0) {
      const label = taken.which % handles.length;
      real.push(`cancel ${label}: ${simulation.cancel(handles[label] as number)}`);
      expected.push(`cancel ${label}: ${handles[label] !== NO_HANDLE && model.cancel(label)}`);
    }
  };
  const arrive = (label: number, negative: number): void => {
    real.push(`${simulation.nowUs}: ${label} ${negative}`);
    const event = model.take(Infinity) as ModelEvent;
    expected.push(`${event.timeUs}: ${event.label} ${-event.label}`);
    for (let i = 0; i < 2 && nextReaction < reactions.length; i += 1)
      act(reactions[nextReaction++] as Action);
  };
  const operation = simulation.operation(arrive);

  for (const taken of steps) {
    if (taken.kind !== 'run') {
      act(taken);
      continue;
    }
    const untilUs = simulation.nowUs + taken.forUs;
    const before = simulation.eventsExecuted;
    const outcome = simulation.run({ untilUs, maxEvents: taken.maxEvents });
    if (outcome === 'events') {
      expect(simulation.eventsExecuted - before).toBe(taken.maxEvents);
    } else {
      expect(outcome).toBe(model.pending.length === 0 ? 'drained' : 'time');
      model.nowUs = untilUs;
      real.push(`${simulation.nowUs}: nothing due`);
      expected.push(`${untilUs}: ${model.take(untilUs) === undefined ? 'nothing due' : 'something left'}`);
    }
  }
  simulation.run({ untilUs: Infinity, maxEvents: Infinity });
  real.push(`left: 0`);
  expected.push(`left: ${model.pending.length}`);
  return { real, expected };
}

describe('events run in the order of time, priority and insertion', () => {
  test('events run in the order of a sorted array, for any mix of scheduling, cancelling and running', () => {
    fc.assert(
      fc.property(
        fc.array(step, { maxLength: 60 }),
        fc.array(action, { maxLength: 120 }),
        (steps, reactions) => {
          const { real, expected } = play(steps, reactions);
          expect(real).toEqual(expected);
        },
      ),
      { numRuns: 400 },
    );
  });

  test('an event scheduled for now overtakes waiting events with a larger priority number', () => {
    const simulation = new Simulation({ seed: 's' });
    const order: string[] = [];
    simulation.after(5, 3, () => {
      order.push('process 1');
      simulation.after(0, 3, () => order.push('process 3'));
      simulation.after(0, 1, () => order.push('network'));
    });
    simulation.after(5, 3, () => order.push('process 2'));
    simulation.run({ untilUs: 5, maxEvents: Infinity });
    expect(order).toEqual(['process 1', 'network', 'process 2', 'process 3']);
  });

  test('a thousand tasks of runSoon that start each other keep their order', () => {
    const simulation = new Simulation({ seed: 's' });
    const order: number[] = [];
    const task = {
      run(label: number): void {
        order.push(label);
        if (label < 2_000) simulation.runSoon(task, label + 1_000);
      },
    };
    simulation.after(5, Priority.world, () => {
      for (let label = 0; label < 1_000; label += 1) simulation.runSoon(task, label);
    });
    simulation.run({ untilUs: 5, maxEvents: Infinity });
    expect(order).toEqual(Array.from({ length: 3_000 }, (_, label) => label));
  });

  test('a task of runSoon keeps its place among events of the same moment', () => {
    const simulation = new Simulation({ seed: 's' });
    const order: string[] = [];
    const task = { run: (label: number) => order.push(`task ${label}`) };
    const event = (name: string, priority: number): void => {
      simulation.after(0, priority, () => order.push(name));
    };
    simulation.runSoon(task, 1);
    event('first event', Priority.process);
    simulation.after(0, Priority.world, () => {
      simulation.runSoon(task, 2);
      simulation.runSoon(task, 3);
      event('second event', Priority.process);
      simulation.runSoon(task, 4);
      event('network', Priority.network);
    });
    simulation.run({ untilUs: 0, maxEvents: Infinity });
    expect(order).toEqual(['network', 'task 1', 'first event', 'task 2', 'task 3', 'second event', 'task 4']);
  });
});

test('an event past the end of time never runs', () => {
  const simulation = new Simulation({ seed: 'end' });
  const ran: string[] = [];
  simulation.after(2 ** 52, 0, () => ran.push('later'));
  simulation.after(HOUR_US, 0, () => ran.push('in an hour'));
  simulation.run({ untilUs: 100_000 * HOUR_US, maxEvents: Infinity });
  expect(ran).toEqual(['in an hour']);
});
