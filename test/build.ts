/** Runs before the tests that start the built program: builds it, if the sources have changed. */
import path from 'node:path';
import { execFileSync } from './processes.ts';

export const program = path.resolve(import.meta.dirname, '../dist/program/main.cjs');

export default function setup(): void {
  execFileSync('npm', ['run', '--silent', 'build:changed'], { stdio: 'inherit' });
}
