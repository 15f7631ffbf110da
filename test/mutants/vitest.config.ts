// Runs the project's tests against an engine with one mutant, which WATERSHIP_MUTANT names. Without the variable, the
// engine is unchanged.

import { readFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { defineConfig, mergeConfig } from 'vitest/config';
import { mutated, readMutants } from '../../bench/mutants/table.ts';
import ours from '../../vitest.config.ts';

// All tests run as one project, and nothing is built. Mutants run side by side, so one run could read files that
// another one is writing.
const { projects: _projects, ...test } = ours.test!;

const root = path.resolve(import.meta.dirname, '../..');
const name = process.env['WATERSHIP_MUTANT'];
const mutant = name === undefined ? undefined : readMutants().find((one) => one.name === name);
if (name !== undefined && mutant === undefined) throw new Error(`no mutant is called ${name}`);

const isChanged = (id: string): boolean => path.relative(root, id) === mutant?.file;

export default mergeConfig(
  { ...ours, test },
  defineConfig({
    root,
    plugins:
      mutant === undefined
        ? []
        : [
            {
              name: 'watership-mutant',
              enforce: 'pre',
              load: (id: string) => (isChanged(id) ? mutated(mutant, readFileSync(id, 'utf8')) : null),
              // The cache holds the compiled files for all mutants. Only the changed file is compiled anew.
              configureVitest: ({ experimental_defineCacheKeyGenerator: keyOf }) =>
                keyOf(({ id }) => (isChanged(id) ? false : undefined)),
            },
          ],
    test: {
      include: ['test/**/*.test.ts'],
      maxWorkers: 1,
      testTimeout: 120_000,
      experimental: { fsModuleCache: true },
    },
  }),
);
