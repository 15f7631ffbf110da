/**
 * A program on a host of its own: its folder, its start in the host's network namespace, and signals to its process.
 */
import { spawn } from 'node:child_process';
import { closeSync, openSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type { NodeAddress } from './addresses.ts';
import { findProcess, signal } from './network.ts';

export abstract class HostProcess {
  /** True when the last started process, or the script that starts it, has ended. */
  hasEnded = false;

  constructor(readonly address: NodeAddress) {}

  get name(): string {
    return this.address.name;
  }

  /** Arguments of `ip` that run the program. */
  protected abstract startWords(): readonly string[];
  /** Whether a command line is that of the program, and not of another process on the host. */
  protected abstract isProgram(words: readonly string[]): boolean;

  /** Environment of the program. Undefined: that of this process. */
  protected get environment(): NodeJS.ProcessEnv | undefined {
    return undefined;
  }

  /** Starts the program without waiting for it. */
  start(): void {
    const output = openSync(this.at('output.log'), 'a');
    const child = spawn('ip', this.startWords(), {
      env: this.environment,
      detached: true,
      stdio: ['ignore', output, output],
    });
    if (child.pid !== undefined) passOnPriority(child.pid);
    this.hasEnded = false;
    child.on('error', () => {});
    child.on('exit', () => {
      this.hasEnded = true;
    });
    child.unref();
    closeSync(output);
  }

  /** Id of the program's process; null if it does not run. */
  processId(): number | null {
    return findProcess(this.address.namespace, (words) => this.isProgram(words));
  }

  /** Gives the running program the present priority of this process. On Linux, each thread has its own. */
  inheritPriority(): void {
    const id = this.processId();
    if (id === null) return;
    passOnPriority(id);
    for (const thread of readdirSync(`/proc/${id}/task`)) os.setPriority(Number(thread), os.getPriority());
  }

  /** Sends a signal to the process, if it runs. */
  signal(name: NodeJS.Signals): void {
    const id = this.processId();
    if (id !== null) signal(id, name);
  }

  /** Output of the program, for starts that fail before there is a log. */
  output(): string {
    return readFileSync(this.at('output.log'), 'utf8');
  }

  protected at(...names: string[]): string {
    return path.join(this.address.folder, ...names);
  }
}

/**
 * A detached child has a session of its own. With autogroups, Linux shares the processors between sessions first, so
 * the priority that the child inherits has no effect until its session has it too.
 */
export function passOnPriority(childId: number): void {
  try {
    writeFileSync(`/proc/${childId}/autogroup`, `${os.getPriority()}`);
  } catch {
    // This kernel has no autogroups, or the child has ended.
  }
}
