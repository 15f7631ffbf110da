/**
 * Minimal programs on which the simulator once diverged, with their real traces. Tests replay them without a broker.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { type Program, type ProgramTrace, serialize } from './program.ts';

const CORPUS_FILE = 'test/recordings/differential/corpus.jsonl';

export interface CorpusEntry {
  /** Starts with the ID of the rule that the program shows. */
  readonly name: string;
  readonly program: Program;
  /** Real traces. A key lists the versions that had this trace, separated by spaces. */
  readonly traces: Readonly<Record<string, ProgramTrace>>;
}

export function readCorpus(): readonly CorpusEntry[] {
  const lines = existsSync(CORPUS_FILE) ? readFileSync(CORPUS_FILE, 'utf8').split('\n') : [];
  return lines.filter(Boolean).map((line) => JSON.parse(line) as CorpusEntry);
}

/** Adds a program with its traces by version, or replaces the one of this name. */
export function addToCorpus(name: string, program: Program, byVersion: CorpusEntry['traces']): void {
  const versions = Object.keys(byVersion);
  const listAlike = (trace: ProgramTrace): string =>
    versions.filter((version) => serialize(byVersion[version]) === serialize(trace)).join(' ');
  const traces = Object.fromEntries(Object.values(byVersion).map((trace) => [listAlike(trace), trace]));
  const entries = [...readCorpus().filter((entry) => entry.name !== name), { name, program, traces }];
  writeFileSync(CORPUS_FILE, entries.map((entry) => `${JSON.stringify(entry)}\n`).join(''));
}
