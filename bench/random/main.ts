/**
 * `npm run bench -- random [--runs N] [--seed N] [--processes N] [--keep FOLDER] [--quick]` runs N random experiments
 * (bench/random/random-experiment.ts), as many at a time as there are processors. It counts the experiments that
 * break: by an internal error, by a message whose fate has no cause, by a run that does not end, or by an answer that
 * the checker refutes (bench/checker/).
 *
 * FOLDER gets each broken experiment as a small scenario, and `summary.txt` with the list, the smallest first. The
 * same command with the same FOLDER continues an earlier run. Exits with 1 if an experiment broke.
 *
 * `--quick` checks numbers, actors and blame, but neither advice nor pictures, and shrinks nothing. `--protocols` mixes
 * clients of MQTT, STOMP, AMQP 1.0 and AMQP 0-9-1, and `--systems` draws systems of several services.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import path from 'node:path';
import process, { argv, execPath, stdout } from 'node:process';
import { createInterface } from 'node:readline';
import { parseArgs } from 'node:util';
import { stringify } from 'yaml';
import { CHUNK, chooseExperiments, drawChunk, type BrokenLine, type Line } from './chunk.ts';

/**
 * The time limit of an experiment. It leaves room for a busy machine and for shrinking; a longer run is taken for
 * endless.
 */
const patienceMs = 900_000;

/** A line of `progress.jsonl`: the result of a chunk. */
interface Chunk {
  readonly seed: number;
  readonly number: number;
  readonly ends: Readonly<Record<Exclude<Line['kind'], 'broken'>, number>>;
  readonly broken: readonly Broken[];
}

interface Broken {
  readonly way: string;
  readonly file: string;
  readonly bytes: number;
}

const { values } = parseArgs({
  args: argv.slice(2),
  options: {
    runs: { type: 'string', default: '10000' },
    seed: { type: 'string', default: '1' },
    processes: { type: 'string', default: `${availableParallelism()}` },
    quick: { type: 'boolean', default: false },
    protocols: { type: 'boolean', default: false },
    systems: { type: 'boolean', default: false },
    keep: { type: 'string', default: path.join(tmpdir(), 'watership-random') },
  },
});
const seed = Number(values.seed);
const progressFile = path.join(values.keep, 'progress.jsonl');
mkdirSync(values.keep, { recursive: true });
const chunks = existsSync(progressFile)
  ? readFileSync(progressFile, 'utf8')
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as Chunk)
  : [];
const done = new Set(chunks.filter((chunk) => chunk.seed === seed).map(({ number }) => number));
const waiting = Array.from({ length: Math.ceil(Number(values.runs) / CHUNK) }, (_, number) => number).filter(
  (number) => !done.has(number),
);

/** Runs chunks in a worker process. Starts a new process after an experiment that killed the old one. */
async function runChunks(): Promise<void> {
  let worker = new Worker();
  for (let number = waiting.shift(); number !== undefined; number = waiting.shift()) {
    const lines: Line[] = [];
    const broken: Broken[] = [];
    worker.begin(number, 0);
    while (lines.length < CHUNK) {
      const line = await worker.next();
      if (line.kind === 'broken') broken.push(keep(line, number, lines.length));
      lines.push(line);
      if (!worker.hasEnded) continue;
      worker = new Worker();
      worker.begin(number, lines.length);
    }
    const count = (kind: Line['kind']): number => lines.filter((line) => line.kind === kind).length;
    const ends = { whole: count('whole'), 'broken off': count('broken off'), refused: count('refused') };
    chunks.push({ seed, number, ends, broken });
    appendFileSync(progressFile, `${JSON.stringify(chunks.at(-1))}\n`);
    writeFileSync(path.join(values.keep, 'summary.txt'), summary());
  }
  worker.end();
}

/** A worker process (`worker.ts`) and the lines that it answers. */
class Worker {
  hasEnded = false;
  private readonly child = spawn(
    execPath,
    [
      path.join(import.meta.dirname, 'worker.js'),
      ...(['quick', 'protocols', 'systems'] as const).flatMap((flag) => (values[flag] ? `--${flag}` : [])),
    ],
    {
      stdio: ['pipe', 'pipe', 'inherit'],
    },
  );
  private readonly exit = once(this.child, 'exit');
  private readonly lines = createInterface({ input: this.child.stdout })[Symbol.asyncIterator]();

  /** Runs the experiments of a chunk, beginning with number `first`. */
  begin(number: number, first: number): void {
    this.child.stdin.write(`${seed} ${number} ${first}\n`);
  }

  /** Waits for the result of the next experiment. */
  async next(): Promise<Line> {
    const timer = setTimeout(() => this.child.kill('SIGKILL'), patienceMs);
    const { done, value } = await this.lines.next();
    clearTimeout(timer);
    if (done !== true) return JSON.parse(value) as Line;
    this.hasEnded = true;
    const [code, signal] = (await this.exit) as [number | null, string | null];
    const message = `its process ended with ${signal ?? code}`;
    return { kind: 'broken', way: message, message };
  }

  end(): void {
    this.child.stdin.end();
  }
}

/** Writes down an experiment that broke. */
function keep({ way, message, scenario }: BrokenLine, number: number, nth: number): Broken {
  const name = `${seed}-${number}-${nth}`;
  const file = path.join(values.keep, `${name}.yaml`);
  const text = stringify({
    ...(scenario ?? drawChunk(seed, number, nth + 1, chooseExperiments(argv))[nth]),
    name,
    description: `Breaks: ${message}`,
  });
  writeFileSync(file, text);
  return { way, file, bytes: text.length };
}

/**
 * The text of the summary: counts of all results, then the broken experiments. Equal defects stand together, the
 * smallest experiment first.
 */
function summary(): string {
  const count = (kind: keyof Chunk['ends']): number => chunks.reduce((sum, { ends }) => sum + ends[kind], 0);
  const broken = chunks.flatMap((chunk) => chunk.broken).toSorted((a, b) => a.bytes - b.bytes);
  const runs = count('whole') + count('broken off') + broken.length;
  const lines = [
    `${runs} random experiments: ${broken.length} broke, ${count('broken off')} hit a limit`,
    `${count('refused')} more were rejected as invalid`,
  ];
  for (const way of new Set(broken.map((each) => each.way))) {
    const alike = broken.filter((each) => each.way === way);
    lines.push('', `${alike.length} times: ${way}`);
    for (const { file, bytes } of alike) lines.push(`${`${bytes}`.padStart(8)} bytes  ${file}`);
  }
  return `${lines.join('\n')}\n`;
}

await Promise.all(Array.from({ length: Number(values.processes) }, runChunks));
stdout.write(summary());
if (chunks.some(({ broken }) => broken.length > 0)) process.exitCode = 1;
