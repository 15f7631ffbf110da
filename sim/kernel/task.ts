/**
 * Work with waits, written from top to bottom. A process of the simulation cannot wait, so each wait is a function that
 * takes the rest of the work as a callback. A task yields these functions one after the other:
 *
 *     const answer = yield* wait<Answer>((goOn) => this.ask(question, goOn));
 *
 * The next line runs where the callback is called. If nobody calls the callback, the task ends there.
 */

export type Task<Result = void> = Generator<Suspension<unknown>, Result, unknown>;

type Suspension<Value> = (goOn: (value: Value) => void) => void;

/** Waits until the callback is called. Returns the callback's value. */
export function* wait<Value = void>(begin: Suspension<Value>): Task<Value> {
  return (yield begin) as Value;
}

/** Runs a task. Calls `done` with its result. */
export function perform<Result>(task: Task<Result>, done: (result: Result) => void = () => {}): void {
  const goOn = (value: unknown): void => {
    const next = task.next(value);
    if (next.done === true) done(next.value);
    else next.value(goOn);
  };
  goOn(undefined);
}
