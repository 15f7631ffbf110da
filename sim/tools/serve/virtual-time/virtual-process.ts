/**
 * An application on virtual time that ends as a process does: after an error that nobody catches, after `process.exit`,
 * or when it has nothing to wait for. Its sockets, servers and timers end with it, and the cluster goes on.
 */
import { AsyncLocalStorage, AsyncResource } from 'node:async_hooks';
import { EventEmitter } from 'node:events';

/** Something that keeps a process alive: a socket, a server or a timer. */
interface Handle {
  /** Ends the handle without notifying the application. */
  release(): void;
  /** False for a timer after `unref`. */
  readonly isAwaited: boolean;
}

const processes = new AsyncLocalStorage<VirtualProcess | undefined>();

/** The process of the calling code, if it has one of its own. */
export function findCallingProcess(): VirtualProcess | undefined {
  return processes.getStore();
}

/** Thrown by `process.exit`, so that the code behind it does not run. */
class Exited extends Error {}

export class VirtualProcess {
  isOver = false;
  /** The listeners that the application has given to `process`. */
  readonly events = new EventEmitter();
  private readonly handles = new Set<Handle>();
  /** The context of the code that starts the application, and hears of its end. */
  private readonly starter = new AsyncResource('virtual process');

  /** True while the modules of a program are loaded. Time does not advance until the program asks for something. */
  isLoading: boolean;

  /**
   * `ended` is called once, with `exit code 1` or the error. A program is loaded from its file, and ends when it has
   * nothing to wait for. A function of a test does neither.
   */
  constructor(
    readonly kind: 'program' | 'function',
    private readonly ended: (how: string, exitCode: number) => void,
  ) {
    this.isLoading = kind === 'program';
  }

  /** Starts the application. An error at its start ends the process. */
  start(application: () => unknown): void {
    processes.run(this, () => {
      (async () => application())().catch((error: unknown) => this.fails(error));
    });
  }

  /** Returns a function that removes the handle. */
  holds(handle: Handle): () => void {
    this.isLoading = false;
    if (this.isOver) handle.release();
    else this.handles.add(handle);
    return () => this.handles.delete(handle);
  }

  /** True for a program to which nothing can happen any more: Node.js would end it. */
  get isAtItsEnd(): boolean {
    return (
      this.kind === 'program' &&
      !this.isOver &&
      !this.isLoading &&
      ![...this.handles].some(({ isAwaited }) => isAwaited)
    );
  }

  /** An error or a rejection that nobody has caught. `event` is the one with which Node.js reports it. */
  fails(error: unknown, event: 'uncaughtException' | 'unhandledRejection' = 'uncaughtException'): void {
    if (error instanceof Exited || this.isOver) return;
    try {
      if (processes.run(this, () => this.events.emit(event, error, event))) return;
    } catch (another) {
      if (another instanceof Exited) return;
    }
    this.end(error instanceof Error ? `${error.name}: ${error.message}` : String(error));
  }

  exit(code: number): never {
    this.end(`exit code ${code}`, code);
    throw new Exited();
  }

  end(how: string, exitCode = 1): void {
    if (this.isOver) return;
    this.isOver = true;
    this.isLoading = false;
    for (const handle of this.handles) handle.release();
    this.handles.clear();
    this.starter.runInAsyncScope(this.ended, undefined, how, exitCode);
  }
}

/**
 * The context in which an application has asked for something. What it has asked for happens only while its process
 * lives.
 */
export class ApplicationContext {
  readonly process = findCallingProcess();
  private readonly resource: AsyncResource;

  constructor(name: string) {
    this.resource = new AsyncResource(name);
  }

  run(action: () => void): void {
    if (this.process === undefined) {
      this.resource.runInAsyncScope(action);
      return;
    }
    if (this.process.isOver) return;
    try {
      this.resource.runInAsyncScope(action);
    } catch (error) {
      this.process.fails(error);
    }
  }
}
