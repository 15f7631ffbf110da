/**
 * Runs tests of the project against a mutated engine. Vitest puts the mutant's line in when it loads the file
 * (test/mutants/vitest.config.ts). Nothing on the disk changes, so mutants can run side by side.
 */
import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process, { execPath } from 'node:process';
import type { Mutant } from './table.ts';

/** The time limit of a test run. A mutant that makes a run endless counts as noticed. */
const patienceMs = 240_000;

/** Tests that are left out when all tests run: mutants cannot make them fail, or they take too long. */
const notAsked = [
  'test/**/*.{program,real}{,.push}.test.ts',
  'test/reports/report.browser.test.ts',
  'test/repository/lint-rules.test.ts',
  'test/catalog/rules/**',
  'test/app/cli/**',
];

/** The selected tests: files, and parts of the full names of tests. If both lists are empty, all tests run. */
export interface Selection {
  readonly files: readonly string[];
  readonly names: readonly string[];
}

export interface MutantOutcome {
  /** Full names of tests that failed, with their files. */
  readonly failed: readonly string[];
  /** Full names of tests that passed. */
  readonly passed: readonly string[];
  /** True if the tests did not end within four minutes. */
  readonly hung: boolean;
  /** Files that could not be loaded at all. Such a mutant is a broken file and proves nothing. */
  readonly unloaded: readonly string[];
}

interface Report {
  readonly testResults: readonly {
    readonly name: string;
    readonly status: string;
    readonly assertionResults: readonly { readonly fullName: string; readonly status: string }[];
  }[];
}

/**
 * Runs the selected tests with this mutant in the engine, or with the engine unchanged if `mutant` is null. Stops at
 * the first failure.
 */
export async function runTests(mutant: Mutant | null, { files, names }: Selection): Promise<MutantOutcome> {
  const folder = mkdtempSync(path.join(tmpdir(), 'watership-mutant-'));
  const report = path.join(folder, 'report.json');
  const pattern = names.map(escaped).join('|');
  const command = [
    'node_modules/vitest/vitest.mjs',
    'run',
    '--config=test/mutants/vitest.config.ts',
    '--reporter=json',
    `--outputFile=${report}`,
    ...(mutant === null ? [] : ['--bail=1']),
    ...(pattern === '' ? notAsked.map((file) => `--exclude=${file}`) : [`--testNamePattern=${pattern}`]),
    ...files,
  ];
  try {
    const hung = await finished(command, mutant);
    return hung
      ? { failed: [], passed: [], unloaded: [], hung }
      : readOutcome(JSON.parse(readFileSync(report, 'utf8')) as Report);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Waits for vitest to end. Returns true if vitest had to be killed. */
async function finished(command: readonly string[], mutant: Mutant | null): Promise<boolean> {
  const env: NodeJS.ProcessEnv = { ...process.env, CI: 'true', NO_COLOR: '1' };
  // A vitest test may call this function. The variables of the outer vitest must not reach the inner one.
  for (const name of Object.keys(env)) if (name.startsWith('VITEST')) delete env[name];
  if (mutant !== null) env['WATERSHIP_MUTANT'] = mutant.name;
  return new Promise((resolve) => {
    const child = execFile(
      execPath,
      command,
      { env, timeout: patienceMs, killSignal: 'SIGKILL', maxBuffer: 100_000_000 },
      () => resolve(child.signalCode === 'SIGKILL'),
    );
  });
}

function readOutcome({ testResults }: Report): MutantOutcome {
  const tests = testResults.flatMap(({ name: file, assertionResults }) =>
    assertionResults.map(({ status, fullName }) => ({
      status,
      name: `${path.relative(process.cwd(), file)}: ${fullName}`,
    })),
  );
  const named = (status: string): string[] =>
    tests.filter((test) => test.status === status).map(({ name }) => name);
  const unloaded = testResults.filter(
    ({ status, assertionResults }) => status === 'failed' && assertionResults.length === 0,
  );
  return {
    failed: named('failed'),
    passed: named('passed'),
    unloaded: unloaded.map(({ name }) => path.relative(process.cwd(), name)),
    hung: false,
  };
}

function escaped(text: string): string {
  return text.replace(/[.*+?^${}()|[\]\\]/g, String.raw`\$&`);
}
