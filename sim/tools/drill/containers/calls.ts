/** Runs a sequence of calls to the container engine: in the background, or synchronously while the process exits. */
import { spawn, sync as spawnSync } from 'cross-spawn';
import { OWN_GROUP } from '../process-tree.ts';

/** Yields commands, and gets the standard output of each, or null if it failed. */
export type Calls<Result> = Generator<readonly string[], Result, string | null>;

const TIMEOUT_MS = 20_000;

/** In a group of its own, a call survives a second Ctrl-C. */
const OPTIONS = { ...OWN_GROUP, timeout: TIMEOUT_MS, killSignal: 'SIGKILL' } as const;

export async function runCalls<Result>(calls: Calls<Result>, env: NodeJS.ProcessEnv): Promise<Result> {
  let step = calls.next(null);
  while (step.done !== true) step = calls.next(await captureOutput(step.value, env));
  return step.value;
}

export function runCallsSync<Result>(calls: Calls<Result>, env: NodeJS.ProcessEnv): Result {
  let step = calls.next(null);
  while (step.done !== true) {
    const [name = '', ...words] = step.value;
    const { status, stdout } = spawnSync(name, words, { ...OPTIONS, env, encoding: 'utf8' });
    step = calls.next(status === 0 ? stdout : null);
  }
  return step.value;
}

function captureOutput(
  [name = '', ...words]: readonly string[],
  env: NodeJS.ProcessEnv,
): Promise<string | null> {
  return new Promise((resolve) => {
    const child = spawn(name, words, { ...OPTIONS, env, stdio: ['ignore', 'pipe', 'ignore'] });
    let output = '';
    child.stdout.setEncoding('utf8').on('data', (text: string) => (output += text));
    child.once('error', () => resolve(null));
    child.once('close', (code) => resolve(code === 0 ? output : null));
    // After a timeout, a plugin of the engine may still hold the pipe.
    child.once('exit', (code) => code === 0 || child.stdout.destroy());
  });
}

export function splitOutput(output: string): readonly string[] {
  return output.split(/\s+/).filter((line) => line !== '');
}
