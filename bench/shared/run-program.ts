import spawn from 'cross-spawn';

/** Runs a program and shows its output. On Windows, this finds batch files such as `npm`. Throws if it fails. */
export function runProgram(name: string, words: readonly string[], cwd?: string): void {
  const { status, error } = spawn.sync(name, words, { cwd, stdio: 'inherit' });
  if (status !== 0) throw new Error(`"${[name, ...words].join(' ')}" failed`, { cause: error });
}
