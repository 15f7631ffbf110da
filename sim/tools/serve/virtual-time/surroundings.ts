/**
 * Replaces the parts of Node.js that connect a program with the world: timers, sockets, clocks and random numbers. An
 * application on virtual time finds simulated ones, also from modules that were loaded before. All other code in the
 * process finds the real ones, because each replaced function asks for the application that has called it.
 */
import { AsyncLocalStorage, createHook } from 'node:async_hooks';
import { syncBuiltinESMExports } from 'node:module';
import { Server, Socket } from 'node:net';
import process from 'node:process';
import { replace, restoreAll } from './replace.ts';
import { replaceRandom } from './replace-random.ts';
import type { NodeTimer } from './timers.ts';
import type { VirtualCluster } from './virtual-cluster.ts';
import { findCallingProcess, type VirtualProcess } from './virtual-process.ts';

export interface SocketAddress {
  readonly host?: string;
  readonly port?: number | string;
  /** The path of a local socket. */
  readonly path?: string;
}

const applications = new AsyncLocalStorage<VirtualCluster | undefined>();
const surrounded = new Set<VirtualCluster>();

export function runWithin<Result>(surroundings: VirtualCluster, action: () => Result): Result {
  return applications.run(surroundings, action);
}

/** Calls a function as a part of the surroundings. It finds the real timers, sockets and clocks. */
export function runOutside<Result>(action: () => Result): Result {
  return applications.run(undefined, action);
}

export function replaceFor(surroundings: VirtualCluster): void {
  if (surrounded.size === 0) replaceAll();
  surrounded.add(surroundings);
}

/** Starts an application that can end alone. The caller runs on virtual time. */
export function startProcess(started: VirtualProcess, application: () => unknown): void {
  const surroundings = findCallerSurroundings();
  if (surroundings === undefined) throw new Error('virtual time is not active');
  surroundings.start(started, application);
}

/** Restores everything after the last application. */
export function restoreFor(surroundings: VirtualCluster): void {
  if (!surrounded.delete(surroundings) || surrounded.size > 0) return;
  observer.disable();
  process.off('uncaughtExceptionMonitor', noteError);
  restoreAll();
  syncBuiltinESMExports();
}

/** The surroundings of the calling code, if it belongs to an application on virtual time. */
function findCallerSurroundings(): VirtualCluster | undefined {
  const surroundings = applications.getStore();
  return surroundings?.isOpen === true ? surroundings : undefined;
}

const observer = createHook({
  init(asyncId, type, _triggerId, resource) {
    if (type === 'PROMISE') return;
    const surroundings = findCallerSurroundings();
    if (surroundings === undefined) return;
    if (type === 'Timeout') surroundings.startsTimer(resource as NodeTimer);
    else surroundings.begins(asyncId, type, resource);
  },
  before(asyncId) {
    for (const surroundings of surrounded) surroundings.returns(asyncId);
  },
  // Promises need no observation, and Node.js is faster without. Older versions do not know this option.
  ...{ trackPromises: false },
});

/**
 * Ends an application with an error that it did not catch. Afterwards the error takes its usual way in the process. An
 * application with a virtual process of its own ends alone.
 */
function noteError(error: unknown): void {
  if (findCallingProcess() === undefined) findCallerSurroundings()?.fails(error);
}

function replaceAll(): void {
  observer.enable();
  process.on('uncaughtExceptionMonitor', noteError);
  replaceClocks();
  replaceRandom(() => findCallerSurroundings()?.random);
  replaceProcess();
  replace(
    Socket.prototype,
    'connect',
    (real) =>
      function connect(this: Socket, ...args: readonly unknown[]): Socket {
        const surroundings = findCallerSurroundings();
        if (surroundings === undefined) return Reflect.apply(real, this, args) as Socket;
        const { address, listener } = readArguments(args);
        if (listener !== undefined) this.once('connect', listener);
        surroundings.connect(this, address);
        return this;
      },
  );
  replace(
    Server.prototype,
    'listen',
    (real) =>
      function listen(this: Server, ...args: readonly unknown[]): Server {
        const surroundings = findCallerSurroundings();
        if (surroundings === undefined) return Reflect.apply(real, this, args) as Server;
        const [first] = args;
        const hasAddress = typeof first !== 'function' && first !== undefined && first !== null;
        const { address, listener } = readArguments(hasAddress ? args : [0, ...args]);
        if (listener !== undefined) this.once('listening', listener);
        surroundings.servers.listen(this, address);
        return this;
      },
  );
  // The output of the console belongs to the world. Test runners collect it with timers of their own.
  for (const [name, method] of Object.entries(console) as [keyof Console, unknown][])
    if (typeof method === 'function' && name !== 'Console')
      replace(
        console,
        name,
        () =>
          (...args: readonly unknown[]): unknown =>
            runOutside(() => Reflect.apply(method, console, args) as unknown),
      );
  syncBuiltinESMExports();
}

/** Lets an application with a virtual process end that one instead of the real process, and listen to it. */
function replaceProcess(): void {
  replace(process, 'emit', (real) => {
    const emit = (event: string, ...args: readonly unknown[]): boolean => {
      const ends = event === 'uncaughtException' || event === 'unhandledRejection';
      const virtual = ends ? findCallingProcess() : undefined;
      if (virtual === undefined) return Reflect.apply(real, process, [event, ...args]) as boolean;
      virtual.fails(args[0], event as 'uncaughtException');
      return true;
    };
    return emit as typeof process.emit;
  });
  replace(process, 'exit', (real) => (code) => {
    const virtual = findCallingProcess();
    return virtual === undefined
      ? real.call(process, code)
      : virtual.exit(Number(code ?? process.exitCode ?? 0));
  });
  for (const name of ['on', 'once', 'addListener', 'off', 'removeListener'] as const)
    replace(process, name, (real) => {
      const listen = (...args: readonly unknown[]): NodeJS.Process => {
        const events = findCallingProcess()?.events;
        if (events === undefined) Reflect.apply(real, process, args);
        else Reflect.apply(events[name], events, args);
        return process;
      };
      return listen as typeof real;
    });
}

function replaceClocks(): void {
  const { Date: RealDate } = globalThis;
  replace(RealDate, 'now', (real) => () => findCallerSurroundings()?.dateMs() ?? real());
  replace(
    globalThis,
    'Date',
    (real) =>
      new Proxy(real, {
        apply: (target) => new target(target.now()).toString(),
        construct: (target, args, newTarget) =>
          Reflect.construct(target, args.length === 0 ? [target.now()] : args, newTarget) as object,
      }),
  );
  replace(
    performance,
    'now',
    (real) => () => findCallerSurroundings()?.elapsedMs() ?? real.call(performance),
  );
  replace(process, 'uptime', (real) => () => {
    const surroundings = findCallerSurroundings();
    return surroundings === undefined ? real() : surroundings.elapsedMs() / 1_000;
  });
  replace(process, 'hrtime', (real) => {
    const hrtime = (earlier?: readonly [number, number]): [number, number] => {
      const surroundings = findCallerSurroundings();
      if (surroundings === undefined) return real(earlier as [number, number] | undefined);
      const ns = Math.round(surroundings.elapsedMs() * 1_000_000);
      const sinceNs = earlier === undefined ? ns : ns - earlier[0] * 1_000_000_000 - earlier[1];
      return [Math.floor(sinceNs / 1_000_000_000), sinceNs % 1_000_000_000];
    };
    const bigint = (): bigint => {
      const surroundings = findCallerSurroundings();
      return surroundings === undefined
        ? real.bigint()
        : BigInt(Math.round(surroundings.elapsedMs() * 1_000_000));
    };
    return Object.assign(hrtime, { bigint });
  });
}

/** Reads the arguments of `connect` and `listen`, which are options, or a port and a host, or a path. */
function readArguments(args: readonly unknown[]): {
  readonly address: SocketAddress;
  readonly listener: (() => void) | undefined;
} {
  // `net.connect` passes its own arguments on as one list.
  const list = Array.isArray(args[0]) ? (args[0] as readonly unknown[]) : args;
  const [first, second] = list as readonly [SocketAddress | string | number, unknown];
  const listener = list.find((arg) => typeof arg === 'function') as (() => void) | undefined;
  if (typeof first === 'object') return { address: first, listener };
  if (Number.isNaN(Number(first))) return { address: { path: `${first}` }, listener };
  return {
    address: { port: Number(first), ...(typeof second === 'string' && { host: second }) },
    listener,
  };
}
