// Oxlint and the plugin in .oxlint/ check the project's own rules. Each test writes a small source tree that breaks
// one rule, and runs the real oxlint with the real configuration on it. If a rule no longer finds its error, the test
// fails.

import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { spawnSync } from '../../bench/shared/processes.ts';

const ROOT = path.resolve(import.meta.dirname, '../..');

interface Fixture {
  readonly file: string;
  readonly code: string;
  /** A part of the expected message; undefined if the code is allowed. */
  readonly message: string | undefined;
}

const ANALYSIS = 'sim/analysis';
const BROKER = 'sim/rabbitmq/broker';
const QUEUES = 'sim/rabbitmq/queues';

const imports: readonly Fixture[] = [
  importing(BROKER, 'sim/kernel'),
  importing(BROKER, BROKER),
  allowed(`${BROKER}/imports-package.ts`, "import { alea } from 'seedrandom';\nalea();"),
  importing('sim/kernel', 'sim/world/network', 'nothing else'),
  importing(BROKER, QUEUES, 'higher layer'),
  importing('sim/kubernetes', 'sim/scenario', 'higher layer'),
  refused(
    'sim/world/erlang/imports-types.ts',
    "import type { A } from '../raft/a.ts';\nexport const a = {} as A;",
    'higher layer',
  ),
  refused('sim/world/erlang/re-exports.ts', "export { a } from '../raft/a.ts';", 'higher layer'),
  refused('sim/world/erlang/re-exports-all.ts', "export * from '../raft/a.ts';", 'higher layer'),
  refused('sim/world/erlang/lazily.ts', "export const a = await import('../raft/a.ts');", 'higher layer'),
  refused('sim/world/erlang/names-a-type.ts', "export type A = import('../raft/a.ts').A;", 'higher layer'),
  importing('sim/analysis', 'sim/world/records'),
  importing('sim/analysis', `${BROKER}/amqp`),
  importing('sim/analysis', BROKER, 'nothing else'),
  importing(`${ANALYSIS}/facts/jobs`, `${ANALYSIS}/result`),
  importing(`${ANALYSIS}/causes/chain`, `${ANALYSIS}/facts/cluster`),
  importing(`${ANALYSIS}/problems`, `${ANALYSIS}/causes/chain`),
  importing('sim/output/single-run', `${ANALYSIS}/problems`),
  importing(`${ANALYSIS}/result`, `${ANALYSIS}/facts/cluster`, 'higher layer of the analysis'),
  importing(`${ANALYSIS}/facts/cluster`, `${ANALYSIS}/causes/messages`, 'nothing else'),
  importing(`${ANALYSIS}/causes/chain`, `${ANALYSIS}/scorecard`, 'higher layer of the analysis'),
  importing(`${ANALYSIS}/sweep`, `${ANALYSIS}/setup-notes`, 'higher layer of the analysis'),
  importing(`${ANALYSIS}/causes/waits`, `${ANALYSIS}/causes/messages`),
  ...['result', 'facts/jobs', 'causes/messages', 'causes/chain', 'checks'].map((folder) =>
    importing(`${ANALYSIS}/${folder}`, 'sim/output/words', 'nothing else'),
  ),
  importing(`${ANALYSIS}/causes/messages`, `${ANALYSIS}/causes/waits`, 'higher layer of the analysis'),
  importing(`${ANALYSIS}/causes/waits/obstacles`, `${ANALYSIS}/causes/waits`, 'higher layer of the analysis'),
  importing('sim/fixes', `${ANALYSIS}/problems`),
  importing('reports', 'sim/output/single-run', 'types of'),
  importing(`${ANALYSIS}/attic`, `${ANALYSIS}/result`, 'analysis-layers.js'),
  importing(`${ANALYSIS}/causes/attic`, `${ANALYSIS}/result`, 'analysis-layers.js'),
  importing(`${QUEUES}/mirrored`, `${QUEUES}/classic`),
  importing(`${QUEUES}/quorum`, `${QUEUES}/shared`),
  importing(`${QUEUES}/quorum`, `${QUEUES}/classic`, "part 'classic'"),
  importing(`${QUEUES}/shared`, `${QUEUES}/quorum`, "part 'quorum'"),
  allowed(
    'reports/imports-types.ts',
    "import type { A } from '../sim/analysis/a.ts';\nexport const a = {} as A;",
  ),
  importing('reports', 'sim/output/words'),
  importing('reports', 'sim/analysis', 'types of'),
  importing('reports', 'sim/engine', 'nothing else'),
  importing('sim/engine/run', 'reports', 'nothing else'),
  importing('sim/engine', 'sim/commands/find', 'higher layer'),
  importing('sim/commands/novel', 'sim/runs'),
  importing('sim/commands/novel', 'sim/app/cli', 'higher layer'),
  importing('sim/commands/novel', 'sim/commands/run', "part 'run'"),
  importing('sim/tools/drill', 'sim/tools/serve', 'internal to its command'),
  allowed('sim/tools/drill/imports-index.ts', "import { a } from '../serve/index.ts';\na();"),
  importing('sim/app/api', 'sim/app/cli', 'higher layer'),
  importing('sim/app/cli', 'sim/app/api'),
  importing('sim/engine', 'test', 'not shipped'),
  importing('test/kernel', 'sim/engine'),
  importing('test/laws', 'bench/laws'),
  importing('bench/laws', 'sim/commands/test'),
  importing('bench/laws', 'test/laws', 'may not import test/'),
  refused('sim/attic/unknown.ts', 'export const a = 1;', 'no known module'),
  refused('sim/world/attic/unknown.ts', 'export const a = 1;', 'no known module'),
];

const boundary: readonly Fixture[] = [
  importing('sim/kernel', 'sim/tools/review', 'nothing else'),
  importing('sim/commands/run', 'sim/tools/rules', 'higher layer'),
  importing('sim/fixes', 'sim/tools/adapters', 'higher layer'),
  importing('reports', 'sim/tools/serve', 'nothing else'),
  importing('sim/tools/audit', 'sim/scenario'),
  importing('sim/tools/audit', 'sim/tools/adapters'),
  importing('sim/tools/adapters', BROKER),
  importing('sim/tools/serve', `${BROKER}/amqp`),
  importing('sim/tools/serve', BROKER, 'internal to the simulation'),
  importing('sim/tools/readers', 'sim/engine/run', 'internal to the simulation'),
  allowed(
    'sim/tools/serve/types.ts',
    "import type { A } from '../../rabbitmq/broker/a.ts';\nexport const a = {} as A;",
  ),
  importing('sim/tools/serve', 'sim/app/cli', 'higher layer'),
  importing('sim/tools/serve', 'sim/tools/audit', "part 'audit'"),
  importing('sim/tools/incident', 'sim/tools/readers'),
  refused(
    'sim/tools/conform/engine.ts',
    'export const a = (host: Record<string, () => void>) => host.loadEngine;',
    'does not load the engine',
  ),
  importing('sim/app/cli/tools/review', 'sim/tools/audit'),
  importing('sim/app/cli/run', 'sim/tools/audit', 'belongs to a tool'),
  importing('sim/app/cli/run', 'sim/app/cli/tools/review', 'belongs to a tool'),
];

const determinism: readonly Fixture[] = [
  refused('sim/rabbitmq/node/date.ts', 'export const a = new Date();', 'Date'),
  refused('sim/rabbitmq/node/date-now.ts', 'export const a = Date.now();', 'Date'),
  allowed('sim/rabbitmq/node/own-date.ts', 'export function f(Date: number) {\n  return Date;\n}'),
  refused('sim/rabbitmq/node/performance.ts', 'export const a = performance.now();', 'performance'),
  refused('sim/rabbitmq/node/timer.ts', 'setTimeout(() => undefined, 1);', 'setTimeout'),
  refused('sim/rabbitmq/node/interval.ts', 'setInterval(() => undefined, 1);', 'setInterval'),
  refused('sim/rabbitmq/node/immediate.ts', 'setImmediate(() => undefined);', 'setImmediate'),
  refused('sim/rabbitmq/node/random.ts', 'export const a = Math.random();', 'Math.random'),
  refused('sim/rabbitmq/node/pow.ts', 'export const a = Math.pow(2, 3);', 'Math.pow'),
  refused('sim/rabbitmq/node/power.ts', 'export const a = (b: number) => b ** 3;', '**'),
  refused(
    'sim/rabbitmq/node/power-assign.ts',
    'export function f(a: number) {\n  a **= 2;\n  return a;\n}',
    '**=',
  ),
  refused('sim/rabbitmq/node/log.ts', 'export const a = Math.log(2);', 'sim/kernel/arithmetic.ts'),
  refused('sim/rabbitmq/node/math-alias.ts', 'export const { sin } = Math;', 'Math as a value'),
  allowed('sim/rabbitmq/node/exact.ts', 'export const a = Math.floor(1.5) + Math.max(1, 2);'),
  allowed('sim/kernel/arithmetic.ts', 'export const a = Math.log(2) + Math.sqrt(2);'),
  refused('sim/rabbitmq/node/sin.ts', 'export const a = Math.sin(2);', 'platform'),
  refused('sim/rabbitmq/node/locale-compare.ts', "export const a = 'a'.localeCompare('b');", 'localeCompare'),
  refused('sim/rabbitmq/node/to-locale.ts', 'export const a = (1).toLocaleString();', 'toLocaleString'),
  refused('sim/rabbitmq/node/intl.ts', 'export const a = new Intl.NumberFormat();', 'Intl'),
  refused(
    'sim/rabbitmq/node/for-in.ts',
    'export function f(a: object) {\n  for (const b in a) return b;\n}',
    'for-in',
  ),
  refused('sim/rabbitmq/node/process.ts', 'export const a = process.pid;', 'host'),
  refused('sim/rabbitmq/node/console.ts', "console.log('a');", 'host'),
  refused(
    'sim/rabbitmq/node/node-module.ts',
    "import { readFileSync } from 'node:fs';\nreadFileSync('a');",
    'host',
  ),
  refused('sim/rabbitmq/node/global-this.ts', 'export const a = globalThis.Date;', 'globalThis'),
  allowed('sim/scenario/reads.ts', "import { readFileSync } from 'node:fs';\nreadFileSync('a');"),
  refused('sim/scenario/clock.ts', 'export const a = Date.now();', 'Date'),
  allowed(
    'sim/app/cli/clock.ts',
    'export const a = Date.now();\nconsole.log(process.pid, a.toLocaleString());',
  ),
  refused('sim/tools/incident/logs/utc.ts', 'export const a = Date.UTC(2026, 0, 1);', 'Date'),
  refused(
    'sim/tools/incident/logs/calendar.ts',
    'export const a = [Date.UTC(2026, 0, 1), new Date(0).toISOString(), new Date().toISOString()];',
    'Date',
  ),
  refused('reports/clock.ts', 'export const a = Date.now();', 'Date'),
  allowed('reports/zips.ts', "import { gzipSync } from 'node:zlib';\ngzipSync('a');"),
  allowed('bench/clock.ts', 'export const a = performance.now();'),
];

const versions: readonly Fixture[] = [
  refused(
    'sim/engine/run/compares.ts',
    "export const a = (version: string) => version === '4.3';",
    'a feature of the version',
  ),
  refused('sim/analysis/by-version.ts', "export const a = { '3.10': 1 };", 'a feature of the version'),
  refused(
    'reports/begins.ts',
    "export const a = (version: string) => version.startsWith('4.');",
    'a feature of the version',
  ),
  refused(
    'sim/commands/find/template.ts',
    'export const a = new Map([[`4.0`, 1]]);',
    'a feature of the version',
  ),
  allowed(
    'sim/scenario/asks.ts',
    "import { versionOf } from '../catalog/versions/versions.ts';\nexport const a = versionOf().mirrorsQueues;",
  ),
  allowed('sim/scenario/says.ts', "export const a = 'a version such as 4.3';"),
  allowed('sim/catalog/versions/names.ts', "export const a = '4.3';"),
];

const memory: readonly Fixture[] = [
  refused(
    'sim/rabbitmq/node/assigns-function.ts',
    'export function f(a: { b?: () => number }) {\n  a.b = () => 1;\n}',
    'name this function',
  ),
  refused(
    'sim/analysis/assigns-function.ts',
    'export function f(a: { b?: () => number }) {\n  a.b ??= () => 1;\n}',
    'name this function',
  ),
  refused(
    'sim/rabbitmq/node/inner-generator.ts',
    'export function f() {\n  const a = function* () {\n    yield 1;\n  };\n  return a;\n}',
    'a function of the file',
  ),
  allowed(
    'sim/rabbitmq/node/outer-generator.ts',
    'export function* f() {\n  yield 1;\n}\nexport class Walk {\n  *b() {\n    yield 1;\n  }\n}',
  ),
  allowed(
    'sim/rabbitmq/node/assigns-named.ts',
    'export function f(a: { b?: () => number }) {\n  const c = () => 1;\n  a.b = c;\n}',
  ),
  allowed(
    'sim/app/cli/assigns-function.ts',
    'export function f(a: { b?: () => number }) {\n  a.b = () => 1;\n}',
  ),
];

const READS_CLAIMANTS = 'export const a = (replicas: { claimants: 1 }) => replicas.claimants;';
const claimants: readonly Fixture[] = [
  refused('sim/tools/adapters/events/reads-claimants.ts', READS_CLAIMANTS, 'states.ts'),
  refused(
    'sim/output/takes-claimants.ts',
    'export const a = ({ claimants }: { claimants: 1 }) => claimants;',
    'states.ts',
  ),
  allowed('sim/analysis/causes/reads-claimants.ts', READS_CLAIMANTS),
];

const causes: readonly Fixture[] = [
  refused(
    'sim/rabbitmq/broker/cause-field.ts',
    'export class Copy {\n  lostBecause = 0;\n}',
    "'lostBecause'",
  ),
  refused(
    'sim/world/network/cause-private.ts',
    'export class Link {\n  #toldBecause = 0;\n}',
    "'toldBecause'",
  ),
  refused(
    'sim/rabbitmq/queues/quorum/cause-function.ts',
    'export function whyTaken() {\n  return 0;\n}',
    'vm.why',
  ),
  refused('sim/clients/cause-suffix.ts', 'export const becauseOfLoss = 0;', "'becauseOfLoss'"),
  allowed('sim/rabbitmq/broker/cause-of-thing.ts', 'export const loss = { because: 0 };'),
  allowed(
    'sim/rabbitmq/broker/cause-asked.ts',
    'export const a = (vm: { why: { gone(): number } }) => vm.why.gone();',
  ),
  allowed('sim/analysis/cause-in-words.ts', "export const whyIdle = 'no messages';"),
];

const names: readonly Fixture[] = [
  refused('sim/kernel/noun.ts', 'export function leaderOf() {\n  return 0;\n}', "'leaderOf'"),
  refused('test/kernel/preposition.ts', 'export const withLeader = () => 0;', "'withLeader'"),
  refused('bench/noun-method.ts', 'export class Nodes {\n  ofQueue() {\n    return 0;\n  }\n}', "'ofQueue'"),
  allowed('sim/kernel/verb.ts', 'export const withdraw = () => 0;\nexport const ofQueue = 0;'),
  refused('sim/kernel/row.ts', 'export type Row = string;', 'reports/row.ts also declares'),
  refused('reports/row.ts', 'export interface Row {\n  a: string;\n}', 'sim/kernel/row.ts also declares'),
  refused(
    'sim/kernel/cell.ts',
    "type Cell = string;\nexport const a: Cell = '';",
    'reports/cell.ts also declares',
  ),
  refused(
    'reports/cell.ts',
    'class Cell {\n  a = 0;\n}\nexport const a = new Cell();',
    'sim/kernel/cell.ts also declares',
  ),
  allowed('sim/kernel/nested-row.ts', "export function f() {\n  type Row = string;\n  return '' as Row;\n}"),
  allowed('test/kernel/own-row.ts', "type Row = string;\nexport const a: Row = '';"),
];

const findings = new Map<string, string[]>();
let folder = '';

beforeAll(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'watership-house-'));
  for (const { file, code } of [
    ...imports,
    ...boundary,
    ...determinism,
    ...versions,
    ...memory,
    ...causes,
    ...claimants,
    ...names,
  ]) {
    const target = path.join(folder, file);
    mkdirSync(path.dirname(target), { recursive: true });
    writeFileSync(target, `${code}\n`);
  }
  const oxlint = path.join(ROOT, 'node_modules/oxlint/bin/oxlint');
  const config = path.join(ROOT, '.oxlintrc.json');
  const lint = spawnSync(process.execPath, [oxlint, '-c', config, '--format', 'json', '.'], {
    cwd: folder,
    encoding: 'utf8',
  });
  const { diagnostics } = JSON.parse(lint.stdout) as {
    diagnostics: { code?: string; filename: string; message: string }[];
  };
  for (const { code, filename, message } of diagnostics) {
    if (code?.startsWith('house(') !== true) continue;
    findings.set(filename, [...(findings.get(filename) ?? []), message]);
  }
});

afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe('a module imports only lower layers', () => {
  test.each(imports)('oxlint judges the import in $file correctly', expectFinding);
});

describe('tools reach a running simulation only through the adapters', () => {
  test.each(boundary)('oxlint judges the import in $file correctly', expectFinding);
});

describe('everything that decides a run is the same on every machine', () => {
  test.each(determinism)('oxlint judges the determinism of $file correctly', expectFinding);

  test('no file in sim/ turns off a house rule of oxlint', () => {
    const switched = sourcesUnder('sim').filter((file) =>
      /lint-disable.*house/.test(readFileSync(file, 'utf8')),
    );
    expect(switched).toEqual([]);
  });
});

describe('versions are features, not names', () => {
  test.each(versions)('oxlint judges the version names in $file correctly', expectFinding);
});

describe('finished runs are forgotten', () => {
  test.each(memory)('oxlint judges the functions in $file correctly', expectFinding);
});

describe('the record of a cause is called because', () => {
  test.each(causes)('oxlint judges the names in $file correctly', expectFinding);
});

describe('leaders come from states.ts', () => {
  test.each(claimants)('oxlint judges who reads claimants in $file correctly', expectFinding);
});

describe('functions are verbs, and type names are unique', () => {
  test.each(names)('oxlint judges the declarations in $file correctly', expectFinding);
});

function expectFinding({ file, message }: Fixture): void {
  const found = findings.get(file) ?? [];
  expect(found).toHaveLength(message === undefined ? 0 : 1);
  expect(found.join()).toContain(message ?? '');
}

function sourcesUnder(top: string): string[] {
  return readdirSync(path.join(ROOT, top), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .map((file) => path.join(ROOT, top, file));
}

/** A file in the folder `from` that imports a value from the folder `to`. */
function importing(from: string, to: string, message?: string): Fixture {
  const file = `${from}/imports-${to.replaceAll('/', '-')}.ts`;
  return { file, code: `import { a } from './${path.posix.relative(from, `${to}/a.ts`)}';\na();`, message };
}

function allowed(file: string, code: string): Fixture {
  return { file, code, message: undefined };
}

function refused(file: string, code: string, message: string): Fixture {
  return { file, code, message };
}
