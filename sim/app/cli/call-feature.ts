/** Calls a feature of the library for a command: with a progress line, Ctrl-C and `--jobs`. */
import type { FeatureHost } from '../../runner/host.ts';
import type { FeatureOptions } from '../../runner/runner.ts';
import type { CommandContext } from './command.ts';
import { Interrupted } from '../shared/errors.ts';
import type { OutputOptions } from './presenter.ts';
import { ProgressDisplay } from './progress.ts';
import type { Terminal } from './terminal.ts';
import { rulesHook } from '../shared/rules-hook.ts';

export function createHost({ terminal, loadEngine, workers }: CommandContext): FeatureHost {
  return {
    loadEngine,
    workers,
    nowMs: () => terminal.nowMs(),
    pause: () => terminal.breathe(),
    interruptibly: terminal.interruptibly,
  };
}

/**
 * A terminal that erases the progress line before each output, for commands that print while their feature runs. Pass
 * the `clearProgress` of `callFeature` to `onStart`.
 */
export function clearProgressOnOutput(terminal: Terminal) {
  let clearProgress = (): void => undefined;
  const clearing = (stream: 'out' | 'err') => (text: string) => {
    clearProgress();
    terminal[stream](text);
  };
  return {
    terminal: { ...terminal, out: clearing('out'), err: clearing('err') },
    onStart: (clear: () => void): void => void (clearProgress = clear),
  };
}

interface CallOptions extends Pick<OutputOptions, 'jobs' | 'showsProgress'> {
  /** Says how a long run of the scenario with this name could be faster. */
  readonly findSpeedHint?: (scenario: string) => string | undefined;
}

/** `call` must use `clearProgress` before it prints anything. Rejects with Interrupted, too. */
export async function callFeature<Result>(
  call: (options: FeatureOptions, clearProgress: () => void) => Promise<Result>,
  { jobs, showsProgress, findSpeedHint }: CallOptions,
  context: CommandContext,
): Promise<Result> {
  const { terminal } = context;
  const controller = new AbortController();
  let running: { readonly line: ProgressDisplay; readonly release: () => void } | undefined;
  const options: FeatureOptions = {
    ...rulesHook,
    jobs,
    host: createHost(context),
    signal: context.signal ? AbortSignal.any([controller.signal, context.signal]) : controller.signal,
    onProgress: (progress) => {
      // Before the first experiment there is nothing to clean up, and Ctrl-C must also end a read of standard input.
      running ??= {
        line: new ProgressDisplay(terminal, !showsProgress),
        release: terminal.onInterrupt((signal) => controller.abort(new Interrupted(signal))),
      };
      running.line.show(
        progress,
        progress.running === null ? undefined : findSpeedHint?.(progress.running.name),
      );
    },
  };
  try {
    return await call(options, () => running?.line.clear());
  } finally {
    running?.line.end();
    running?.release();
  }
}
