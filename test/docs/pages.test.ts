// The documentation is correct for this checkout: the files that it names exist, its scenarios run, and
// its links work. The `.manual` tests beside this file run its examples.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { fillLists } from '../../bench/docs/lists.ts';
import { CODE_BLOCK, CONTENTS_PAGE, manualPages, mapLinks, pages, sections } from '../../bench/docs/pages.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { listAllKeys } from '../../sim/scenario/checks/schema-keys.ts';
import { scenario } from '../../sim/scenario/schema/scenario.ts';
import { fillTables, REFERENCE_PAGES } from '../../sim/scenario/generators/reference.ts';
import { loadFile, loadText } from '../simulation.ts';
import { perform } from '../app/cli/captured.ts';

const root = path.resolve(import.meta.dirname, '../..');
const readme = readFileSync(path.join(root, 'README.md'), 'utf8');
const tour = readFileSync(path.join(root, 'docs/internals/life-of-a-message.md'), 'utf8');

describe('the life of a message', () => {
  test('docs/internals/life-of-a-message.md leads from the publisher to the report', () => {
    const files = [...tour.matchAll(/`((?:sim|reports|test)\/[\w./-]+\.ts)`/g)].map(([, file]) => file);
    expect(files[0]).toBe('sim/clients/publisher.ts');
    expect(files).toEqual(
      expect.arrayContaining(['sim/world/raft/leading.ts', 'sim/output/document/why.ts']),
    );
  });
});

test('README.md stays short', () => {
  expect(readme.length).toBeLessThanOrEqual(9_000);
});

test('the scenario in README.md is the tour', () => {
  const [, text = ''] = /```yaml\n([\s\S]*?)```/.exec(readme) ?? [];
  const selectSetup = ({ nodes, topology, workloads, chaos, partitionHandling }: Scenario): string =>
    JSON.stringify({ nodes, topology, workloads, chaos, partitionHandling }, (key, value: unknown) =>
      key === 'line' ? undefined : value,
    );
  const [bundled] = loadFile(path.join(root, 'scenarios/tour/tour.yaml'));
  expect(loadText('partition.yaml', text).map(selectSetup)).toEqual([selectSetup(bundled!)]);
});

/** The anchor that GitHub gives to a heading. */
function toAnchor(heading: string): string {
  const words = heading.toLowerCase().replaceAll(/[^\w -]/g, '');
  return `#${words.replaceAll(' ', '-')}`;
}

function listAnchors(page: string): readonly string[] {
  const prose = readFileSync(page, 'utf8').replaceAll(CODE_BLOCK, '');
  return [...prose.matchAll(/^#+ (.*)$|<a id="(.+?)">/gm)].map(([, heading, id]) => toAnchor(heading ?? id!));
}

test.each(pages)('the links of %s lead to existing files and headings', (page) => {
  const broken: string[] = [];
  mapLinks(page, readFileSync(page, 'utf8'), (file, hash) => {
    if (!existsSync(file) || (hash !== '' && !listAnchors(file).includes(hash))) broken.push(file + hash);
    return file;
  });
  expect(broken).toEqual([]);
});

test('the pages and headings of the manual that the program names exist', () => {
  const links = ['sim', 'reports']
    .flatMap((folder) =>
      readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((file) => path.join(folder, file)),
    )
    .filter((file) => file.endsWith('.ts'))
    .flatMap((file) => [
      ...readFileSync(file, 'utf8').matchAll(/(?:\bdocs\/|page: ')([\w/-]+\.md)(#[\w-]+)?/g),
    ])
    .map(([, page, anchor]) => ({ page: `docs/${page}`, anchor }));
  expect(links).toContainEqual({
    page: 'docs/reference/scenario-expectations.md',
    anchor: '#accept-a-hazard',
  });
  expect(
    links.filter(
      ({ page, anchor }) =>
        !existsSync(page) || (anchor !== undefined && !listAnchors(page).includes(anchor)),
    ),
  ).toEqual([]);
});

test.each(pages)('the source files that %s names exist', (page) => {
  const named = readFileSync(page, 'utf8').matchAll(/`((?:sim|reports|test|bench)\/[a-z][a-z\d./-]*)`/g);
  const files = [...named].map(([, file = '']) => file).filter((file) => !file.startsWith('reports/out/'));
  expect(files.filter((file) => !existsSync(file))).toEqual([]);
});

test('the contents list every page of the manual, and README.md links to each section', () => {
  const listed = sections().flatMap(({ entries }) => entries.map(({ page }) => page));
  expect(listed.filter((page) => page.startsWith('docs/')).toSorted()).toEqual(manualPages.toSorted());
  for (const { title } of sections()) expect(readme).toContain(`(${CONTENTS_PAGE}${toAnchor(title)})`);
});

test.each(manualPages)('the commands in %s need no clone', (page) => {
  const commands = readFileSync(page, 'utf8').match(/^(?:\$|npx) .*/gm) ?? [];
  const paths = commands.flatMap((command) => command.match(/(?<= )(?:docs|scenarios)\/\S+\/\S+/g) ?? []);
  expect(paths.filter((file) => existsSync(file))).toEqual([]);
});

test.each(manualPages)('the generated lists of %s are current (npm run docs:update)', (page) => {
  const text = readFileSync(page, 'utf8');
  expect(text).toBe(fillLists(text));
});

test('docs/reference/library.md has all exports of the library, and imports only existing ones', async () => {
  const page = readFileSync(path.join(root, 'docs/reference/library.md'), 'utf8');
  const library = await import(path.join(root, 'sim/app/api/index.ts'));
  for (const name of Object.keys(library as object)) expect(page).toContain(`\`${name}`);
  for (const [, name = ''] of page.matchAll(/import \{ ([^}]+) \} from 'watership'/g))
    expect(Object.keys(library as object)).toEqual(expect.arrayContaining(name.split(', ')));
});

test('the scenario reference has the current tables and every key of the scenario language', () => {
  const texts = REFERENCE_PAGES.map((file) => readFileSync(path.join(root, file), 'utf8'));
  expect(texts).toEqual(fillTables(texts));
  const page = texts.join('\n');
  expect(page).not.toMatch(/^\| `.*\| \|$/m);
  // Keys that only stored scenarios have are explained with the upgrade notes.
  const [formerKeys = ''] =
    /^### Keys of stored scenarios\n[^]*?\n#/m.exec(readFileSync('CHANGELOG.md', 'utf8')) ?? [];
  const words = new Set(
    `${page}\n${formerKeys}`.match(/[\w-]+(?:\.[\w-]+)*/g)?.flatMap((word) => [word, ...word.split('.')]),
  );
  expect(listAllKeys(scenario).filter(({ key }) => !words.has(key))).toEqual([]);
});

test('docs/guides/compare-configurations.md only uses existing options', async () => {
  const page = readFileSync(path.join(root, 'docs/guides/compare-configurations.md'), 'utf8');
  const commands = [...page.matchAll(/npx watership (\w+) [^\n]*/g)];
  expect(commands.length).toBeGreaterThan(4);
  for (const [line, command = ''] of commands) {
    const { out, code } = await perform([command, '--help']);
    expect(code).toBe(0);
    for (const [option] of line.matchAll(/ --[\w-]+/g)) expect(out).toContain(`${option} `);
  }
});

test('docs/reference/command-line.md has all commands, and all options of run', async () => {
  const page = readFileSync(path.join(root, 'docs/reference/command-line.md'), 'utf8');
  const documented = [...page.matchAll(/^\| `([\w-]+)[^|]*\|/gm)].map(([, name]) => name);
  const help = (await perform(['--help', '--all'])).out;
  const commands = [...help.matchAll(/^ {2}(\w+) {2}/gm)].map(([, name]) => name);
  expect(commands.length).toBeGreaterThan(10);
  expect(documented).toEqual(expect.arrayContaining(commands));
  const run = (await perform(['run', '--help'])).out;
  const options = [...run.matchAll(/^ +(?:-\w, )?(--[\w-]+)/gm)].map(([, option = '']) => option);
  expect(options).toContain('--seeds');
  const common = new Set(['--help', '--version', '--debug']);
  expect(options.filter((option) => !common.has(option) && !page.includes(`\`${option}`))).toEqual([]);
});

test('the architecture page leads from each command to its code', async () => {
  const { commands } = await import('../../sim/app/cli/commands.ts');
  const page = readFileSync(path.join(root, 'docs/internals/architecture.md'), 'utf8');
  const [table = ''] = /\| Command \| Code \|[^]*?\n\n/.exec(page) ?? [];
  expect(commands.map(({ name }) => name).filter((name) => !table.includes(`\`${name}\``))).toEqual([]);
  const folders = [...table.matchAll(/^\| (.+) \| `(.+)COMMAND\/`/gm)].flatMap(
    ([, names = '', parent = '']) =>
      // Aliases are in parentheses.
      names
        .replaceAll(/ \(.+?\)|`/g, '')
        .split(', ')
        .map((name) => parent + name),
  );
  expect(folders).toContain('sim/tools/init');
  expect(folders.filter((folder) => !existsSync(folder))).toEqual([]);
});

test('the map of the code names each top-level folder', () => {
  const map = readFileSync('sim/README.md', 'utf8');
  const folders = readdirSync('sim', { withFileTypes: true }).filter((entry) => entry.isDirectory());
  expect(folders.map(({ name }) => name).filter((name) => !map.includes(`](${name}/)`))).toEqual([]);
});

test('the guide to clients links to each example, and quotes only code that is tested', () => {
  const guide = readFileSync('docs/guides/write-resilient-clients.md', 'utf8');
  const files = readdirSync('docs/examples/failover');
  for (const file of files) expect(guide).toContain(`(../examples/failover/${file})`);
  const examples = files.map((file) => readFileSync(`docs/examples/failover/${file}`, 'utf8'));
  const quoted = [...guide.matchAll(/^```\w+\n([^]*?)^```$/gm)].map(([, code]) => code!);
  expect(quoted).not.toEqual([]);
  for (const code of quoted) expect(examples).toContainEqual(expect.stringContaining(code));
});
