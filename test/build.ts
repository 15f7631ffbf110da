/** Runs before the tests that start the built program: builds it, if the sources have changed. */
import path from 'node:path';
import { spawnSync } from '../bench/shared/processes.ts';

export const program = path.resolve(import.meta.dirname, '../dist/program/main.cjs');

export default function setup(): void {
  const { status, error } = spawnSync('npm', ['run', '--silent', 'build:changed'], { stdio: 'inherit' });
  if (status !== 0) throw new Error('the build failed', { cause: error });
}
