/**
 * The engines behind the page. They are workers made of the page's own script. One engine answers changes by the
 * reader, and another one prepares answers to the next questions. A worker cannot be interrupted, only ended: if a
 * dropped question takes too long, its worker is ended, and a warm worker from the reserve takes its place.
 */
import type { EngineReply, EngineRequest } from '../engine/engine.ts';
import type { WorkerQuestion, PlayWorkerReply } from '../engine/serve.ts';

/**
 * The time that a dropped question may still take. An answer within this time comes sooner than that of a new engine.
 */
const GRACE_MS = 500;
/** The same time for an engine that was not warmed up. Another engine would not answer sooner. */
const COLD_GRACE_MS = 3_000;

/** Thrown if the question was dropped before its answer came. */
export class DroppedError extends Error {
  constructor() {
    super('dropped');
    this.name = 'DroppedError';
  }
}

/**
 * The experiment that warms up a new engine. The browser compiles code on its first run, and that takes longer than the
 * run itself.
 */
const WARMING = `name: warming
nodes: [a, b]
queues:
  - { name: q, declare_on: a }
workloads:
  - { name: p, publish: { routing_key: q, via: b, rate: 50/s, stop: 4s, confirms: true } }
  - { name: c, consume: { queue: q, via: b } }
chaos:
  - { at: 2s, kill: a }
  - { at: 3s, start: a }
`;
/** The id of warm-up questions. Nobody waits for their answers. */
const NOBODY = 0;
/**
 * The number of answers after which runs take a quarter of the first one's time: browsers only compile frequently used
 * code well.
 */
const HOT_AFTER = 12;

export class EngineReserve {
  private waiting: Worker | null = null;

  constructor(private readonly url: string) {}

  /** Starts an engine and warms it up for later use, if no engine waits already. */
  fill(): void {
    if (this.waiting !== null) return;
    const worker = new Worker(this.url);
    this.waiting = worker;
    const experiment = { file: 'warming.yaml', text: WARMING, seed: null };
    const question: EngineRequest = { ask: 'run', number: -1, before: null, experiment };
    let answered = 0;
    worker.addEventListener('message', () => {
      answered += 1;
      if (this.waiting === worker && answered < HOT_AFTER) post(worker, { id: NOBODY, question });
    });
    post(worker, { id: NOBODY, question });
  }

  take(): Worker {
    const taken = this.waiting ?? new Worker(this.url);
    this.waiting = null;
    return taken;
  }
}

interface PendingEngineRequest {
  readonly question: EngineRequest;
  readonly resolve: (answer: EngineReply) => void;
  readonly reject: (error: Error) => void;
  /** The timer that ends the engine if a dropped question takes too long. Only set for dropped questions. */
  end?: ReturnType<typeof setTimeout>;
}

export class EngineWorker {
  private worker: Worker;
  private readonly waiting = new Map<number, PendingEngineRequest>();
  private asked = NOBODY;
  private answered = 0;

  /** `onProgress` is called with the virtual time during long runs. */
  constructor(
    private readonly reserve: EngineReserve,
    private readonly onProgress: (us: number) => void = () => undefined,
  ) {
    this.worker = this.begin();
  }

  /** True after the first answer. The first answer takes several times as long as later ones. */
  get isWarm(): boolean {
    return this.answered > 0;
  }

  /** True if the engine has given so many answers that it gets no faster. */
  get isHot(): boolean {
    return this.answered >= HOT_AFTER;
  }

  /** Answers come in the order of the questions. Rejects with DroppedError, or for a defect of the simulator. */
  ask(question: EngineRequest): Promise<EngineReply> {
    this.asked += 1;
    const id = this.asked;
    return new Promise((resolve, reject) => {
      this.waiting.set(id, { question, resolve, reject });
      post(this.worker, { id, question });
    });
  }

  /**
   * Drops all questions so far, except those for files to save. `isLong`: the answers would take long, so the engine is
   * ended at once.
   */
  drop(isLong: boolean): void {
    const graceMs = this.isWarm ? GRACE_MS : COLD_GRACE_MS;
    const dropped = [...this.waiting.values()].filter(({ question }) => question.ask !== 'save');
    for (const each of dropped) each.end ??= setTimeout(() => this.restart(), graceMs);
    if (isLong && dropped.length > 0) this.restart();
  }

  /** Ends the engine and all dropped questions. Questions that are still wanted are asked again. */
  private restart(): void {
    this.worker.terminate();
    this.answered = 0;
    this.worker = this.begin();
    for (const [id, { question, reject, end }] of this.waiting) {
      if (end === undefined) post(this.worker, { id, question });
      else {
        clearTimeout(end);
        this.waiting.delete(id);
        reject(new DroppedError());
      }
    }
  }

  private begin(): Worker {
    const worker = this.reserve.take();
    worker.addEventListener('message', ({ data }: MessageEvent<PlayWorkerReply>) => {
      const waiting = this.waiting.get(data.id);
      if (waiting === undefined) return;
      if ('simulatedUs' in data) return this.onProgress(data.simulatedUs);
      this.waiting.delete(data.id);
      clearTimeout(waiting.end);
      this.answered += 1;
      if ('answer' in data) waiting.resolve(data.answer);
      else waiting.reject(new Error(data.error));
    });
    worker.addEventListener('error', ({ message }) => {
      for (const { reject, end } of this.waiting.values()) {
        clearTimeout(end);
        reject(new Error(message === '' ? 'this browser could not start the simulator' : message));
      }
      this.waiting.clear();
    });
    return worker;
  }
}

function post(worker: Worker, asked: WorkerQuestion): void {
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- workers have none
  worker.postMessage(asked);
}
