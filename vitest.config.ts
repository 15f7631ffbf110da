// `npm test` runs the short projects, which need no build, browser or broker. `npm run test:long` runs all others, and
// `npx vitest run NAME` finds a file in any of them. No retries: a test that passes the second time has told us
// something.
import path from 'node:path';
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config';

type Project = NonNullable<TestProjectInlineConfiguration['test']> & { readonly include: string[] };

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
  // Keeps transformed sources on disk, so that a single test file takes 5 s of processor time instead of 20.
  experimental: { fsModuleCache: true },
  // For tests that hang, also on a busy machine.
  testTimeout: 300_000,
  hookTimeout: 300_000,
};

const rootPattern = import.meta.dirname.replaceAll('\\', '/').replaceAll(/[^\w/]/g, '\\$&');
const pageScripts = 'test/page-script.ts';
const build = 'test/long/build.ts';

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

/** A file belongs to the first project that includes it. */
const projects: readonly Project[] = [
  // The tests of these two projects keep up with the clocks of real clients and brokers, and mostly wait.
  {
    name: 'real-time:program',
    ...last,
    include: ['test/long/{real*,differential*,frameworks,drill-*,client-examples,go-clients}.test.ts'],
    globalSetup: [build],
    // The examples of clients wait longest, so all of them run at once.
    maxConcurrency: 12,
  },
  {
    name: 'real-time:sources',
    ...last,
    include: [
      'test/app/cli/tools/drill.test.ts',
      'test/tools/conform/clients.test.ts',
      'test/tools/live/drill/{drill,mqtt}.test.ts',
      'test/tools/live/serve/{control,features,rehearse}.test.ts',
      'test/tools/live/serve/mqtt/{clients,packets}.test.ts',
    ],
    globalSetup: [pageScripts],
    ...sharedWorkers,
  },
  {
    name: 'long:browser',
    ...afterSimulations,
    include: ['test/**/*-in-browser.test.ts', 'test/promises/{accessible-pages,report-sizes}.test.ts'],
    globalSetup: [pageScripts],
    ...sharedWorkers,
  },
  {
    name: 'long:fuzz',
    include: [
      'test/long/{conservation,history}.test.ts',
      'test/promises/mutated-files.test.ts',
      'test/app/cli/tools/{export-cluster,export-jepsen,init}.test.ts',
      'test/app/cli/read-words.test.ts',
      'test/core/experiments/pool.test.ts',
      'test/tools/live/serve/mqtt/fuzz.test.ts',
      'test/tools/review/audit/invariants.test.ts',
    ],
    globalSetup: [pageScripts],
    ...sharedWorkers,
  },
  {
    name: 'long:scenarios',
    include: [
      'test/bundled/*.test.ts',
      'test/long/{causes,conformance,logs,races,real-libraries}.test.ts',
      'test/app/cli/tools/{export,export-trace,export-vega-lite,init-publishes}.test.ts',
      'test/app/cli/gallery.test.ts',
      'test/core/analysis/causes/witnesses.test.ts',
      'test/tools/incident/diagnoses/catalog.test.ts',
      'test/tools/review/readers/project/deployments.test.ts',
      'test/promises/differential/corpus.test.ts',
      'test/core/scenario/frameworks/recorded.test.ts',
      'test/tools/incident/logs/read-back.test.ts',
      'test/promises/real-resources.test.ts',
      'test/tools/review/rules/pods/reports.test.ts',
    ],
    globalSetup: [pageScripts],
    ...sharedWorkers,
  },
  {
    // Searches for fixes and failures, and other tests that simulate for many seconds.
    name: 'long:searches',
    include: [
      'test/long/{dangerous-lengths,planted,remedies,upgrades}.test.ts',
      'test/core/analysis/answer/{reported-problems,shortages}.test.ts',
      'test/core/analysis/stalls/after-a-partition.test.ts',
      'test/app/api/features.test.ts',
      'test/checker/{check,hard-cases}.test.ts',
      'test/app/cli/tools/{alerts*,incident,incident-explanations,play,upgrade}.test.ts',
      'test/app/cli/{compare,find}.test.ts',
      'test/app/cli/testing/{flows,reporters,shards,survives,workers}.test.ts',
      'test/core/engine/fast-forward.test.ts',
      'test/tools/review/alerts/{many,real}-alerts.test.ts',
      'test/tools/review/audit/{checks,examine,planted-mistakes}.test.ts',
      'test/tools/review/capacity/{capacity,merged-queues}.test.ts',
      'test/core/features/find/{after-restarts,broken,cluster-remedies,groups,search}.test.ts',
      'test/core/adapters/broker/served-advice.test.ts',
      'test/tools/live/serve/{derived-scenario,virtual-time}.test.ts',
      'test/tools/review/upgrade/{mistakes,price,printed-commands,strategies}.test.ts',
      'test/core/fixes/{advice,applications,large-runs,settling,standard-setup}.test.ts',
      'docs/examples/order-service.test.ts',
    ],
    globalSetup: [pageScripts],
    ...sharedWorkers,
  },
  {
    name: 'long:documentation',
    include: ['test/long/documentation-*.test.ts'],
    globalSetup: [build],
    ...sharedWorkers,
  },
  { name: 'long:program', include: ['test/long/**/*.test.ts'], globalSetup: [build] },
  // `vi.mock` would replace a module for the other files of a shared worker, too.
  { name: 'short:isolated', include: ['test/promises/next-version.test.ts'] },
  {
    name: 'short',
    include: ['test/**/*.test.ts', 'docs/examples/**/*.test.ts'],
    globalSetup: [pageScripts],
    ...sharedWorkers,
  },
];

export default defineConfig({
  test: {
    ...common,
    reporters: ['default'],
    // Each further worker has to load and optimise the engine again.
    maxWorkers: 2,
    globalSetup: ['test/temporary-folder.ts'],
    // With `extends`, projects would repeat the global setup and ignore `--maxWorkers`.
    projects: projects.map((project, index) => ({
      test: {
        ...common,
        ...project,
        exclude: ['**/node_modules/**', ...projects.slice(0, index).flatMap(({ include }) => include)],
      },
    })),
  },
});
