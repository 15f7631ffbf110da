// `npm test` runs the short projects, which need no build, browser or broker. `npm run test:long` runs all others, and
// `npx vitest run NAME` finds a file in any of them. No retries: a test that passes the second time has told us
// something.
import { availableParallelism, totalmem } from 'node:os';
import path from 'node:path';
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config';

type Project = NonNullable<TestProjectInlineConfiguration['test']>;

const common = {
  // The examples import the package by its name, as they would elsewhere; here that is these sources.
  alias: {
    'watership/vitest': path.resolve(import.meta.dirname, 'sim/app/api/vitest.ts'),
    watership: path.resolve(import.meta.dirname, 'sim/app/api/index.ts'),
  },
  pool: 'forks',
  // With the options of test/tune-v8.ts, these save a fifth of the processor time of simulations.
  execArgv: ['--min-semi-space-size=32', '--max-semi-space-size=64', '--single-threaded-gc'],
  setupFiles: ['test/tune-v8.ts'],
  // The programs that tests start must neither use nor fill the user's cache.
  env: { WATERSHIP_CACHE: 'off' },
  retry: 0,
  expect: { requireAssertions: true },
  // Keeps transformed sources on disk, so that a single test file takes 5 s of processor time instead of 20.
  experimental: { fsModuleCache: true },
  // For tests that hang. Beside real brokers on a slow machine, a test of one minute can take eight.
  testTimeout: 900_000,
  hookTimeout: 900_000,
};

const rootPattern = import.meta.dirname.replaceAll('\\', '/').replaceAll(/[^\w/]/g, '\\$&');
const pageScripts = 'test/page-script.ts';
const build = 'test/build.ts';

/**
 * A worker keeps the loaded and optimised engine for all its files, because a new one needs 10 s to reach full speed.
 * Node imports the sources itself: Vitest turns every imported name into a getter, which makes a run 40 % slower.
 */
const sharedWorkers = {
  isolate: false,
  setupFiles: [...common.setupFiles, 'test/begin-file.ts'],
  execArgv: [...common.execArgv, `--import=${new URL('test/native/register.js', import.meta.url).href}`],
  server: { deps: { external: [new RegExp(`^${rootPattern}/(?:sim|reports)/`)] } },
};

/** Groups run one after another, so tests with time limits of their own do not run beside simulations. */
const afterSimulations = { sequence: { groupOrder: 1 } };
const last = { sequence: { groupOrder: 2 } };

const fromSources = { globalSetup: [pageScripts], ...sharedWorkers };
const fromBuild = { globalSetup: [build] };

/** The project of each suffix: `NAME.search.test.ts` and `NAME.search.push.test.ts` belong to `long:searches`. */
const projectsBySuffix: Readonly<Record<string, Project>> = {
  // `vi.mock` would replace a module for the other files of a shared worker, too.
  isolated: { name: 'long:isolated' },
  scenarios: { name: 'long:scenarios', ...fromSources },
  recorded: { name: 'long:recordings', ...fromSources },
  search: { name: 'long:searches', ...fromSources },
  fuzz: { name: 'long:fuzz', ...fromSources },
  browser: { name: 'long:browser', ...fromSources, ...afterSimulations },
  manual: { name: 'long:documentation', ...fromBuild, ...sharedWorkers },
  program: { name: 'long:program', ...fromBuild },
  // The tests of these two projects keep up with the clocks of real clients and brokers, and mostly wait.
  clients: { name: 'real-time:sources', ...fromSources, ...last },
  // The examples of clients wait longest, so all of them run at once.
  real: { name: 'real-time:program', ...fromBuild, ...last, maxConcurrency: 12 },
};

const listPatterns = (suffix: string): string[] => [`test/**/*.${suffix}{,.push}.test.ts`];

const projects: readonly Project[] = [
  {
    name: 'short',
    ...fromSources,
    include: ['test/**/*.test.ts'],
    exclude: ['**/node_modules/**', ...Object.keys(projectsBySuffix).flatMap(listPatterns)],
  },
  // Readers copy the manual's example tests, so their names have no suffix.
  { name: 'short:examples', ...fromSources, include: ['docs/examples/**/*.test.ts'] },
  ...Object.entries(projectsBySuffix).map(([suffix, project]) => ({
    ...project,
    include: listPatterns(suffix),
  })),
];

/** Each further worker has to load and optimise the engine again, so more than these gain little. */
const WORKERS = { least: 2, most: 8, bytesEach: 3 * 2 ** 30 };

export default defineConfig({
  test: {
    ...common,
    reporters: ['default'],
    maxWorkers: Math.max(
      WORKERS.least,
      Math.min(WORKERS.most, availableParallelism(), Math.floor(totalmem() / WORKERS.bytesEach)),
    ),
    globalSetup: ['test/temporary-folder.ts'],
    // With `extends`, projects would repeat the global setup and ignore `--maxWorkers`.
    projects: projects.map((project) => ({ test: { ...common, ...project } })),
  },
});
