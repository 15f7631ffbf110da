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

const ANALYSIS = 'sim/core/analysis';
const BROKER = 'sim/model/world/rabbitmq/broker';
const QUEUES = 'sim/model/world/rabbitmq/queues';

const imports: readonly Fixture[] = [
  importing(BROKER, 'sim/model/kernel'),
  importing(BROKER, BROKER),
  allowed(`${BROKER}/imports-package.ts`, "import { alea } from 'seedrandom';\nalea();"),
  importing('sim/model/kernel', 'sim/model/world/network', 'nothing else'),
  importing(BROKER, QUEUES, 'higher layer'),
  importing('sim/model/world/kubernetes', 'sim/core/scenario', 'higher layer'),
  refused(
    'sim/model/world/erlang/imports-types.ts',
    "import type { A } from '../raft/a.ts';\nexport const a = {} as A;",
    'higher layer',
  ),
  refused('sim/model/world/erlang/re-exports.ts', "export { a } from '../raft/a.ts';", 'higher layer'),
  refused('sim/model/world/erlang/re-exports-all.ts', "export * from '../raft/a.ts';", 'higher layer'),
  refused(
    'sim/model/world/erlang/lazily.ts',
    "export const a = await import('../raft/a.ts');",
    'higher layer',
  ),
  refused(
    'sim/model/world/erlang/names-a-type.ts',
    "export type A = import('../raft/a.ts').A;",
    'higher layer',
  ),
  importing('sim/core/analysis', 'sim/model/world/records'),
  importing('sim/core/analysis', `${BROKER}/amqp`),
  importing('sim/core/analysis', BROKER, 'nothing else'),
  importing(`${ANALYSIS}/facts/jobs`, `${ANALYSIS}/result`),
  importing(`${ANALYSIS}/why/chain`, `${ANALYSIS}/facts/cluster`),
  importing(`${ANALYSIS}/verdict/problems`, `${ANALYSIS}/why/chain`),
  importing('sim/core/output/single-run', `${ANALYSIS}/verdict/problems`),
  importing(`${ANALYSIS}/result`, `${ANALYSIS}/facts/cluster`, 'higher layer of the analysis'),
  importing(`${ANALYSIS}/facts/cluster`, `${ANALYSIS}/why/message-fates`, 'nothing else'),
  importing(`${ANALYSIS}/why/chain`, `${ANALYSIS}/verdict/scorecard`, 'higher layer of the analysis'),
  importing(`${ANALYSIS}/verdict/sweep`, `${ANALYSIS}/verdict/setup-notes`, 'higher layer of the analysis'),
  importing(`${ANALYSIS}/why/stalls`, `${ANALYSIS}/why/message-fates`),
  ...['result', 'facts/jobs', 'why/message-fates', 'why/chain', 'verdict/expectations'].map((folder) =>
    importing(`${ANALYSIS}/${folder}`, 'sim/core/output/words', 'nothing else'),
  ),
  importing(`${ANALYSIS}/why/message-fates`, `${ANALYSIS}/why/stalls`, 'higher layer of the analysis'),
  importing(`${ANALYSIS}/why/stalls/obstacles`, `${ANALYSIS}/why/stalls`, 'higher layer of the analysis'),
  ...['facts/cluster', 'why/chain', 'verdict/problems'].map((folder) =>
    importing('sim/core/fixes', `${ANALYSIS}/${folder}`, 'internal to its stage'),
  ),
  allowed('sim/core/fixes/uses-stage.ts', "export { answerRun } from '../output/index.ts';"),
  refused('sim/core/fixes/whole-stage.ts', "export * from '../output/index.ts';", 'import names'),
  refused(`${ANALYSIS}/why/chain/uses-index.ts`, "export { a } from '../index.ts';", 'higher layer'),
  allowed('reports/draws.ts', "export { nameLane } from '../sim/core/output/index.ts';"),
  refused('reports/analyses.ts', "export { answerRun } from '../sim/core/output/index.ts';", 'types of'),
  importing(`${ANALYSIS}/attic`, `${ANALYSIS}/result`, 'analysis-layers.js'),
  importing(`${ANALYSIS}/why/attic`, `${ANALYSIS}/result`, 'analysis-layers.js'),
  importing(`${QUEUES}/mirrored`, `${QUEUES}/classic`),
  importing(`${QUEUES}/quorum`, `${QUEUES}/shared`),
  importing(`${QUEUES}/quorum`, `${QUEUES}/classic`, "part 'classic'"),
  importing(`${QUEUES}/shared`, `${QUEUES}/quorum`, "part 'quorum'"),
  allowed(
    'reports/imports-types.ts',
    "import type { A } from '../sim/core/analysis/a.ts';\nexport const a = {} as A;",
  ),
  importing('reports', 'sim/core/output/words'),
  importing('reports', 'sim/core/analysis', 'types of'),
  importing('reports', 'sim/core/engine', 'nothing else'),
  importing('sim/core/engine/run', 'reports', 'nothing else'),
  importing('sim/core/engine', 'sim/core/features/find', 'higher layer'),
  importing('sim/core/features/novel', 'sim/core/experiments'),
  importing('sim/core/features/novel', 'sim/app/cli', 'higher layer'),
  importing('sim/core/features/novel', 'sim/core/features/run', "part 'run'"),
  importing('sim/tools/live/drill', 'sim/tools/live/serve', 'internal to its feature'),
  allowed('sim/tools/live/drill/imports-index.ts', "import { a } from '../serve/index.ts';\na();"),
  importing('sim/app/api', 'sim/app/cli', 'higher layer'),
  importing('sim/app/cli', 'sim/app/api'),
  importing('sim/core/engine', 'test', 'not shipped'),
  importing('test/model/kernel', 'sim/core/engine'),
  importing('test/laws', 'bench/laws'),
  importing('bench/laws', 'sim/core/features/test'),
  importing('bench/laws', 'test/laws', 'may not import test/'),
  refused('sim/attic/unknown.ts', 'export const a = 1;', 'no known module'),
  refused('sim/model/world/attic/unknown.ts', 'export const a = 1;', 'no known module'),
];

const PUBLIC = 'sim/core/public';

const boundary: readonly Fixture[] = [
  importing('sim/model/kernel', 'sim/tools/review', 'nothing else'),
  importing('sim/core/features/run', 'sim/tools/review/rules', 'higher layer'),
  importing('sim/core/fixes', PUBLIC, 'higher layer'),
  importing(PUBLIC, 'sim/tools/live', 'higher layer'),
  importing('reports', 'sim/tools/live', 'nothing else'),
  importing('sim/tools/review/audit', PUBLIC),
  importing('sim/tools/review/audit', 'sim/core/scenario', 'internal to the simulator'),
  importing('sim/tools/review/audit', 'sim/model/catalog/versions', 'internal to the simulator'),
  importing('sim/tools/live/play', 'reports', 'internal to the simulator'),
  importing('sim/tools/live/serve', BROKER, 'internal to the simulator'),
  importing('sim/tools/live', 'sim/app/cli', 'nothing else'),
  importing('sim/tools/live', 'sim/tools/review/readers', 'nothing else'),
  importing('sim/tools/incident', 'sim/tools/review/readers'),
  importing('sim/tools/incident', 'sim/tools/review/rules', 'nothing else'),
  allowed('sim/tools/live/broker.ts', "import { a } from '../../core/public/broker.ts';\na();"),
  refused(
    'sim/tools/review/broker.ts',
    "import { a } from '../../core/public/broker.ts';\na();",
    "only 'tools/live'",
  ),
  allowed('sim/tools/conform/clients.ts', "import { a } from '../../core/public/clients.ts';\na();"),
  refused(
    'sim/tools/live/clients.ts',
    "import { a } from '../../core/public/clients.ts';\na();",
    "only 'tools/conform'",
  ),
  refused(
    'sim/tools/conform/everything.ts',
    "import * as results from '../../core/public/results.ts';\nresults.a();",
    'name what you take',
  ),
  refused(
    'sim/tools/conform/engine.ts',
    'export const a = (host: Record<string, () => void>) => host.loadEngine;',
    'does not load the engine',
  ),
  importing('sim/app/cli/tools/review', 'sim/tools/review/audit'),
  importing('sim/app/cli/run', 'sim/tools/review/audit', 'belongs to a tool'),
  importing('sim/app/cli/run', 'sim/app/cli/tools/review', 'belongs to a tool'),
];

const determinism: readonly Fixture[] = [
  refused('sim/model/world/rabbitmq/node/date.ts', 'export const a = new Date();', 'Date'),
  refused('sim/model/world/rabbitmq/node/date-now.ts', 'export const a = Date.now();', 'Date'),
  allowed(
    'sim/model/world/rabbitmq/node/own-date.ts',
    'export function f(Date: number) {\n  return Date;\n}',
  ),
  refused(
    'sim/model/world/rabbitmq/node/performance.ts',
    'export const a = performance.now();',
    'performance',
  ),
  refused('sim/model/world/rabbitmq/node/timer.ts', 'setTimeout(() => undefined, 1);', 'setTimeout'),
  refused('sim/model/world/rabbitmq/node/interval.ts', 'setInterval(() => undefined, 1);', 'setInterval'),
  refused('sim/model/world/rabbitmq/node/immediate.ts', 'setImmediate(() => undefined);', 'setImmediate'),
  refused('sim/model/world/rabbitmq/node/random.ts', 'export const a = Math.random();', 'Math.random'),
  refused('sim/model/world/rabbitmq/node/pow.ts', 'export const a = Math.pow(2, 3);', 'Math.pow'),
  refused('sim/model/world/rabbitmq/node/power.ts', 'export const a = (b: number) => b ** 3;', '**'),
  refused(
    'sim/model/world/rabbitmq/node/power-assign.ts',
    'export function f(a: number) {\n  a **= 2;\n  return a;\n}',
    '**=',
  ),
  refused(
    'sim/model/world/rabbitmq/node/log.ts',
    'export const a = Math.log(2);',
    'sim/model/kernel/arithmetic.ts',
  ),
  refused('sim/model/world/rabbitmq/node/math-alias.ts', 'export const { sin } = Math;', 'Math as a value'),
  allowed('sim/model/world/rabbitmq/node/exact.ts', 'export const a = Math.floor(1.5) + Math.max(1, 2);'),
  allowed('sim/model/kernel/arithmetic.ts', 'export const a = Math.log(2) + Math.sqrt(2);'),
  refused('sim/model/world/rabbitmq/node/sin.ts', 'export const a = Math.sin(2);', 'platform'),
  refused(
    'sim/model/world/rabbitmq/node/locale-compare.ts',
    "export const a = 'a'.localeCompare('b');",
    'localeCompare',
  ),
  refused(
    'sim/model/world/rabbitmq/node/to-locale.ts',
    'export const a = (1).toLocaleString();',
    'toLocaleString',
  ),
  refused('sim/model/world/rabbitmq/node/intl.ts', 'export const a = new Intl.NumberFormat();', 'Intl'),
  refused(
    'sim/model/world/rabbitmq/node/for-in.ts',
    'export function f(a: object) {\n  for (const b in a) return b;\n}',
    'for-in',
  ),
  refused('sim/model/world/rabbitmq/node/process.ts', 'export const a = process.pid;', 'host'),
  refused('sim/model/world/rabbitmq/node/console.ts', "console.log('a');", 'host'),
  refused(
    'sim/model/world/rabbitmq/node/node-module.ts',
    "import { readFileSync } from 'node:fs';\nreadFileSync('a');",
    'host',
  ),
  refused('sim/model/world/rabbitmq/node/global-this.ts', 'export const a = globalThis.Date;', 'globalThis'),
  allowed('sim/core/scenario/reads.ts', "import { readFileSync } from 'node:fs';\nreadFileSync('a');"),
  refused('sim/core/scenario/clock.ts', 'export const a = Date.now();', 'Date'),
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
    'sim/core/engine/run/compares.ts',
    "export const a = (version: string) => version === '4.3';",
    'a feature of the version',
  ),
  refused('sim/core/analysis/by-version.ts', "export const a = { '3.10': 1 };", 'a feature of the version'),
  refused(
    'reports/begins.ts',
    "export const a = (version: string) => version.startsWith('4.');",
    'a feature of the version',
  ),
  refused(
    'sim/core/features/find/template.ts',
    'export const a = new Map([[`4.0`, 1]]);',
    'a feature of the version',
  ),
  allowed(
    'sim/core/scenario/asks.ts',
    "import { versionOf } from '../../model/catalog/versions/versions.ts';\nexport const a = versionOf().mirrorsQueues;",
  ),
  allowed('sim/core/scenario/says.ts', "export const a = 'a version such as 4.3';"),
  allowed('sim/model/catalog/versions/names.ts', "export const a = '4.3';"),
];

const memory: readonly Fixture[] = [
  refused(
    'sim/model/world/rabbitmq/node/assigns-function.ts',
    'export function f(a: { b?: () => number }) {\n  a.b = () => 1;\n}',
    'name this function',
  ),
  refused(
    'sim/core/analysis/assigns-function.ts',
    'export function f(a: { b?: () => number }) {\n  a.b ??= () => 1;\n}',
    'name this function',
  ),
  refused(
    'sim/model/world/rabbitmq/node/inner-generator.ts',
    'export function f() {\n  const a = function* () {\n    yield 1;\n  };\n  return a;\n}',
    'a function of the file',
  ),
  allowed(
    'sim/model/world/rabbitmq/node/outer-generator.ts',
    'export function* f() {\n  yield 1;\n}\nexport class Walk {\n  *b() {\n    yield 1;\n  }\n}',
  ),
  allowed(
    'sim/model/world/rabbitmq/node/assigns-named.ts',
    'export function f(a: { b?: () => number }) {\n  const c = () => 1;\n  a.b = c;\n}',
  ),
  allowed(
    'sim/app/cli/assigns-function.ts',
    'export function f(a: { b?: () => number }) {\n  a.b = () => 1;\n}',
  ),
];

const READS_CLAIMANTS = 'export const a = (replicas: { claimants: 1 }) => replicas.claimants;';
const claimants: readonly Fixture[] = [
  refused('sim/core/adapters/events/reads-claimants.ts', READS_CLAIMANTS, 'states.ts'),
  refused(
    'sim/core/output/takes-claimants.ts',
    'export const a = ({ claimants }: { claimants: 1 }) => claimants;',
    'states.ts',
  ),
  allowed('sim/core/analysis/why/reads-claimants.ts', READS_CLAIMANTS),
];

const causes: readonly Fixture[] = [
  refused(
    'sim/model/world/rabbitmq/broker/cause-field.ts',
    'export class Copy {\n  lostBecause = 0;\n}',
    "'lostBecause'",
  ),
  refused(
    'sim/model/world/network/cause-private.ts',
    'export class Link {\n  #toldBecause = 0;\n}',
    "'toldBecause'",
  ),
  refused(
    'sim/model/world/rabbitmq/queues/quorum/cause-function.ts',
    'export function whyTaken() {\n  return 0;\n}',
    'vm.why',
  ),
  refused('sim/model/world/clients/cause-suffix.ts', 'export const becauseOfLoss = 0;', "'becauseOfLoss'"),
  allowed('sim/model/world/rabbitmq/broker/cause-of-thing.ts', 'export const loss = { because: 0 };'),
  allowed(
    'sim/model/world/rabbitmq/broker/cause-asked.ts',
    'export const a = (vm: { why: { gone(): number } }) => vm.why.gone();',
  ),
  allowed('sim/core/analysis/cause-in-words.ts', "export const whyIdle = 'no messages';"),
];

const names: readonly Fixture[] = [
  refused('sim/model/kernel/noun.ts', 'export function leaderOf() {\n  return 0;\n}', "'leaderOf'"),
  refused('test/model/kernel/preposition.ts', 'export const withLeader = () => 0;', "'withLeader'"),
  refused('bench/noun-method.ts', 'export class Nodes {\n  ofQueue() {\n    return 0;\n  }\n}', "'ofQueue'"),
  allowed('sim/model/kernel/verb.ts', 'export const withdraw = () => 0;\nexport const ofQueue = 0;'),
  refused('sim/model/kernel/row.ts', 'export type Row = string;', 'reports/row.ts also declares'),
  refused(
    'reports/row.ts',
    'export interface Row {\n  a: string;\n}',
    'sim/model/kernel/row.ts also declares',
  ),
  refused(
    'sim/model/kernel/cell.ts',
    "type Cell = string;\nexport const a: Cell = '';",
    'reports/cell.ts also declares',
  ),
  refused(
    'reports/cell.ts',
    'class Cell {\n  a = 0;\n}\nexport const a = new Cell();',
    'sim/model/kernel/cell.ts also declares',
  ),
  allowed(
    'sim/model/kernel/nested-row.ts',
    "export function f() {\n  type Row = string;\n  return '' as Row;\n}",
  ),
  allowed('test/model/kernel/own-row.ts', "type Row = string;\nexport const a: Row = '';"),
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

describe('tools and the simulator meet only in sim/core/public', () => {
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
