// The package works after installation: the library with its types, the program, and the example. The test packs the
// build and installs it, without a network, into an empty project.
import type { SpawnSyncReturns } from 'node:child_process';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { mapLinks } from '../../../bench/docs/pages.ts';
import { spawnSync } from '../../../bench/shared/processes.ts';

const root = path.resolve(import.meta.dirname, '../../..');
const modules = path.join(root, 'node_modules');

describe('the packed package', () => {
  let project = '';
  let installed = '';
  let warnings = '';
  let packages: readonly string[] = [];
  const run = (program: string, ...args: string[]): SpawnSyncReturns<string> =>
    spawnSync(program, args, { cwd: project, encoding: 'utf8' });
  const node = (...args: string[]): SpawnSyncReturns<string> => run(process.execPath, ...args);

  beforeAll(() => {
    project = mkdtempSync(path.join(tmpdir(), 'watership-package-'));
    // The package scripts are skipped, because they would build again while other tests use the build.
    const packed = spawnSync('npm', ['pack', '--silent', '--ignore-scripts', '--pack-destination', project], {
      cwd: root,
      encoding: 'utf8',
    });
    if (packed.status !== 0) throw new Error(packed.stderr);
    writeFileSync(path.join(project, 'package.json'), '{ "type": "module" }');
    const archive = readdirSync(project).find((name) => name.endsWith('.tgz'))!;
    const installation = run('npm', 'install', '--offline', '--no-audit', '--no-fund', `./${archive}`);
    if (installation.status !== 0) throw new Error(installation.stderr);
    warnings = installation.stderr;
    installed = path.join(project, 'node_modules/watership');
    packages = readdirSync(path.join(project, 'node_modules')).filter((name) => !name.startsWith('.'));
    mkdirSync(path.join(project, 'node_modules/@types'));
    symlinkSync(path.join(modules, '@types/node'), path.join(project, 'node_modules/@types/node'));
    symlinkSync(path.join(modules, 'vitest'), path.join(project, 'node_modules/vitest'));
    for (const file of ['orders.test.ts', 'orders.yaml'])
      copyFileSync(path.join(installed, 'docs/examples', file), path.join(project, file));
  });
  afterAll(() => rmSync(project, { recursive: true, force: true }));

  test('the package needs no other package, and takes less than 20 MB', () => {
    expect(packages).toEqual(['watership']);
    const files = readdirSync(installed, { recursive: true, encoding: 'utf8' });
    const bytes = files.reduce((sum, file) => sum + statSync(path.join(installed, file)).size, 0);
    expect(bytes).toBeLessThan(20_000_000);
  });

  test('the installation prints no warning about the package', () => {
    expect(warnings).not.toContain('watership@');
  });

  test('the package has the licences of all bundled packages', () => {
    const licences = readFileSync(path.join(installed, 'dist/THIRD-PARTY-LICENSES.txt'), 'utf8');
    for (const name of ['amqplib', 'seedrandom', 'vega', 'vega-lite', 'yaml', 'yargs', 'zod'])
      expect(licences).toMatch(new RegExp(`^${name} [\\d.]+ \\(.+\\)\n[^=]*copyright`, 'im'));
  });

  test('the SBOM names the same packages as the licences, and nothing of the machine that built it', () => {
    const read = (file: string): string => readFileSync(path.join(installed, file), 'utf8');
    const text = read('dist/sbom.cdx.json');
    const { components, ...head } = JSON.parse(text) as {
      components: readonly {
        name: string;
        version: string;
        purl: string;
        licenses: [{ expression: string }];
      }[];
    };
    const licensed = read('dist/THIRD-PARTY-LICENSES.txt').match(/^\S+ \d+\.\d+\.\S+ \(.+\)$/gm);
    expect(
      components
        .map(({ name, version, licenses }) => `${name} ${version} (${licenses[0].expression})`)
        .toSorted(),
    ).toEqual([...new Set(licensed)].toSorted());
    const purls = components.map(({ purl }) => purl.replace(/@.*/, ''));
    expect(purls).toEqual(expect.arrayContaining(['pkg:npm/cross-spawn', 'pkg:npm/%40codemirror/view']));
    expect(purls).not.toContain('pkg:npm/esbuild');
    expect(head).toEqual({
      bomFormat: 'CycloneDX',
      specVersion: '1.5',
      version: 1,
      metadata: { component: expect.objectContaining({ name: 'watership' }) },
      dependencies: [{ ref: expect.any(String), dependsOn: components.map(({ purl }) => purl) }],
    });
    expect(text).not.toMatch(/:\/\/|node_modules/);
  });

  test('the package has all pages and images that its manual links to', () => {
    const pages = readdirSync(installed, { recursive: true, encoding: 'utf8' }).filter((file) =>
      file.endsWith('.md'),
    );
    const linked: string[] = [];
    for (const page of pages)
      mapLinks(page, readFileSync(path.join(installed, page), 'utf8'), (file) => {
        linked.push(file);
        return file;
      });
    expect(linked).toContain('docs/images/playground.webp');
    // The README's map of the code links to sources, which only a clone has.
    const packaged = linked.filter((file) => !/^(?:sim|reports)\//.test(file));
    expect(packaged.filter((file) => !existsSync(path.join(installed, file)))).toEqual([]);
  });

  test('a stack trace of the installed library names its functions', () => {
    const program = `import { loadScenario } from 'watership';
      try { loadScenario('missing.yaml'); } catch (error) { console.log(error.stack); }`;
    expect(node('--input-type=module', '--eval', program).stdout).toMatch(/at \w{4,} \(.*\.cjs:\d+/);
  });

  test('the package can be imported to simulate and to write reports', () => {
    writeFileSync(
      path.join(project, 'uses.js'),
      `import { loadScenario, renderReport, simulate } from 'watership';
       const run = simulate(loadScenario('orders.yaml'), { seed: 3, forReport: true });
       const page = await renderReport(run, 'again');
       console.log(run.result.verdict, run.result.seed, run.result.messages.published, page.slice(0, 15));`,
    );
    const { stdout, stderr } = node('uses.js');
    expect(stderr).toBe('');
    expect(stdout).toMatch(/^passed 3 \d+ <!doctype html>\n$/i);
  });

  test('a feature of the installed library runs on workers, also if Node was started with --eval', () => {
    const program = `import { commands } from 'watership';
      let here = 0;
      const onProgress = ({ running }) => (here += running === null ? 0 : 1);
      const { same, comparisons } = await commands.compare({ a: 'orders.yaml', b: 'orders.yaml', seeds: 2 }, { jobs: 2, onProgress });
      console.log(same, comparisons.length, 'runs here: ' + here);`;
    const { stdout, stderr } = node('--input-type=module', '--eval', program);
    expect([stdout, stderr]).toEqual(['true 2 runs here: 0\n', '']);
  });

  test('the types of the package are valid without skipLibCheck, and find mistakes', () => {
    writeFileSync(
      path.join(project, 'wrong.ts'),
      `import { defineScenario, loadScenario, simulate, type RunResult } from 'watership';
       export const result: RunResult = simulate(loadScenario('orders.yaml')).result;
       export const lost: number = result.messages.confirmed_lost;
       result.messages.confirmed_loss;
       simulate(loadScenario('orders.yaml'), { sede: 3 });
       defineScenario({ name: 'x', nodes: ['a'], chaos: [{ at: '1s', kil: 'a' }] });`,
    );
    const tsc = (file: string): string =>
      node(
        path.join(modules, 'typescript/bin/tsc'),
        '--noEmit',
        '--strict',
        '--module',
        'nodenext',
        '--target',
        'es2023',
        '--types',
        'node',
        file,
      ).stdout;
    expect(tsc('orders.test.ts')).toBe('');
    const mistakes = tsc('wrong.ts');
    expect([...mistakes.matchAll(/^wrong\.ts\((\d+),/gm)].map(([, line]) => line)).toEqual(['4', '5', '6']);
    expect(
      mistakes
        .trimEnd()
        .split('\n')
        .filter((line) => !line.startsWith(' ')),
    ).toHaveLength(3);
  });

  test('the types of the matchers do not depend on the type parameters of Vitest, which 5.0 changed', () => {
    const files = {
      'vitest-5.d.ts': `declare global { namespace Chai { interface Assertion {} } }
        export interface Matchers<R = void, T = unknown> {}
        export interface Assertion<R = void, T = unknown> extends Chai.Assertion, Matchers<R, T> {}
        export declare function expect<T>(actual: T): Assertion<void, T>;`,
      'new.ts':
        "import { expect } from 'vitest'; import 'watership/vitest'; await expect('a.yaml').toHold();",
      'new.json': JSON.stringify({
        compilerOptions: {
          noEmit: true,
          module: 'nodenext',
          types: ['node'],
          paths: { vitest: ['./vitest-5.d.ts'] },
        },
        files: ['new.ts'],
      }),
    };
    for (const [name, text] of Object.entries(files)) writeFileSync(path.join(project, name), text);
    const { stdout, status } = node(path.join(modules, 'typescript/bin/tsc'), '--project', 'new.json');
    expect([stdout, status]).toEqual(['', 0]);
  });

  test('the example of the package passes with the installed package', () => {
    const { stdout, status } = node(
      path.join(modules, 'vitest/vitest.mjs'),
      'run',
      '--root',
      project,
      '--maxWorkers=1',
      // The long time-out keeps a busy machine from failing the test.
      '--testTimeout=300000',
    );
    expect(stdout).toContain('orders.test.ts');
    expect(status).toBe(0);
  });

  test('the package has the program, which runs several seeds in workers', () => {
    const { bin } = JSON.parse(readFileSync(path.join(installed, 'package.json'), 'utf8')) as {
      bin: { watership: string };
    };
    const program = path.join(installed, bin.watership);
    const { stdout, status } = node(program, 'run', 'orders.yaml', '--seeds', '4', '--jobs', '2');
    expect(stdout).toContain('4 of 4 runs');
    expect(status).toBe(0);
  });

  // Some chunks, such as the client library of `conform`, are only needed with a real broker.
  test('each chunk of the program loads without another package', () => {
    const folder = path.join(installed, 'dist/program');
    const chunks = readdirSync(folder).filter((file) => /(?<!^main|^worker)\.cjs$/.test(file));
    expect(chunks.length).toBeGreaterThan(10);
    const files = JSON.stringify(chunks.map((file) => path.join(folder, file)));
    writeFileSync(path.join(project, 'chunks.cjs'), `for (const file of ${files}) require(file);`);
    expect(node('chunks.cjs')).toMatchObject({ status: 0, stderr: '' });
  });

  test('the package has no sources and no tests, and exports no internal files', () => {
    expect(existsSync(path.join(installed, 'docs/reference/library.md'))).toBe(true);
    for (const folder of ['sim', 'test', 'bench/cli.js', 'bench/shared', 'dist/bench', 'dist/sim'])
      expect(existsSync(path.join(installed, folder))).toBe(false);
    const { stderr } = node('--input-type=module', '-e', "import 'watership/dist/sim/kernel/journal.js';");
    expect(stderr).toContain('ERR_PACKAGE_PATH_NOT_EXPORTED');
  });
});
