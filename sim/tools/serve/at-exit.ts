/** Clean-up that must also happen when the process exits early or is ended by a signal. */
import process from 'node:process';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

const pending = new Set<{ readonly cleanUp: () => void }>();

/**
 * Calls the synchronous `cleanUp` if the process ends before the returned function is called. The latest clean-up
 * runs first.
 */
export function runAtExit(cleanUp: () => void): () => void {
  const entry = { cleanUp };
  if (pending.size === 0) {
    process.on('exit', cleanUpAll);
    // First in line, because a `once` listener is no longer counted after it has run.
    for (const signal of SIGNALS) process.prependListener(signal, onSignal);
  }
  pending.add(entry);
  return () => {
    if (pending.delete(entry) && pending.size === 0) stopListening();
  };
}

/** Node.js runs no 'exit' handler for a signal that nobody handles. Any other listener decides for itself. */
function onSignal(signal: NodeJS.Signals): void {
  if (process.listenerCount(signal) > 1) return stepAside(signal);
  cleanUpAll();
  // Windows cannot raise SIGHUP.
  process.kill(process.pid, process.platform === 'win32' ? 'SIGTERM' : signal);
}

/**
 * Some listeners, such as that of the signal-exit package, raise the signal again only if they are the last one. So
 * this one hides while they run, and is back as soon as one of them unregisters, in time for that second signal.
 */
function stepAside(signal: NodeJS.Signals): void {
  const comeBack = (): void => {
    process.off('removeListener', onRemoved);
    if (pending.size > 0 && !process.listeners(signal).includes(onSignal))
      process.prependListener(signal, onSignal);
  };
  const onRemoved = (event: string | symbol): void => {
    if (event === signal) comeBack();
  };
  process.off(signal, onSignal).on('removeListener', onRemoved);
  process.nextTick(comeBack);
}

function cleanUpAll(): void {
  for (const { cleanUp } of [...pending].toReversed()) {
    try {
      cleanUp();
    } catch {
      // One failure must not prevent the remaining clean-up.
    }
  }
  pending.clear();
  stopListening();
}

function stopListening(): void {
  process.off('exit', cleanUpAll);
  for (const signal of SIGNALS) process.off(signal, onSignal);
}
