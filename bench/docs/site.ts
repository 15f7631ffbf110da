/**
 * `npm run docs [-- --gallery]`: copies the manual into docs/site/content, and builds the site with VitePress. Pages
 * link to scenarios and examples in the repository, so each such file or folder gets a page too, and the site needs no
 * other host. The gallery simulates every hazard, which takes minutes.
 */
import { execFile } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path/posix';
import { execPath } from 'node:process';
import { parseArgs, promisify } from 'node:util';
import { pageText, RULES_PAGE } from '../rules/page.ts';
import { runProgram } from '../shared/run-program.ts';
import { CONTENTS_PAGE, type ManualSection, mapLinks, pages, sections } from './pages.ts';
import { program } from './program.ts';

const CONTENT = 'docs/site/content';
const PLAYGROUND = 'playground.html';
const IMAGES = 'docs/images';
const LANGUAGES = new Set(['go', 'java', 'js', 'json', 'php', 'py', 'rb', 'sh', 'ts', 'yaml', 'yml']);

const { values: options } = parseArgs({ options: { gallery: { type: 'boolean' } } });

/** Repository files and folders that pages link to. Listing a folder adds its entries. */
const linked = new Set<string>();

/** Where a repository path appears on the site. */
function toRoute(file: string): string {
  if (file === 'README.md') return '/index.md';
  if (file === CONTENTS_PAGE) return '/contents.md';
  if (pages.includes(file) || file.startsWith(IMAGES)) return `/${file.replace(/^docs\//, '').toLowerCase()}`;
  linked.add(file);
  return `/files/${file.replaceAll('.', '-')}.md`;
}

function write(route: string, text: string): void {
  const file = path.join(CONTENT, route);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, text);
}

function filePage(file: string): string {
  const heading = `---\nsearch: false\naside: false\n---\n\n# ${path.basename(file)}\n\n\`${file}\`\n\n`;
  if (statSync(file).isDirectory()) {
    const entries = readdirSync(file).toSorted();
    return heading + entries.map((name) => `- [${name}](${toRoute(path.join(file, name))})\n`).join('');
  }
  const extension = path.extname(file).slice(1).replace('mjs', 'js');
  const language = LANGUAGES.has(extension) ? extension : 'text';
  return `${heading}\`\`\`\`${language}\n${readFileSync(file, 'utf8').trimEnd()}\n\`\`\`\`\n`;
}

function toSidebarItem({ title, entries, groups }: ManualSection): object {
  const links = entries.map((entry) => ({ text: entry.title, link: toRoute(entry.page) }));
  return { text: title, items: groups.length > 0 ? groups.map(toSidebarItem) : links };
}

async function watership(...args: readonly string[]): Promise<void> {
  await promisify(execFile)(execPath, [program, ...args]);
}

function npm(...args: readonly string[]): void {
  runProgram('npm', args, 'docs/site');
}

rmSync(CONTENT, { recursive: true, force: true });
cpSync(IMAGES, path.join(CONTENT, 'images'), { recursive: true });
for (const page of pages) {
  const text = (page === RULES_PAGE ? pageText() : readFileSync(page, 'utf8'))
    .replaceAll(/^<!--.*-->$/gm, '')
    // VitePress drops the prompt when it copies a block, but only under this name of the language.
    .replaceAll(/^```console$/gm, '```shellsession');
  write(
    toRoute(page),
    mapLinks(page, text, (file, hash) => toRoute(file) + hash),
  );
}
for (const file of linked) write(toRoute(file), filePage(file));

write('sidebar.json', JSON.stringify(sections().map(toSidebarItem)));

// The playground searches for the tour's fix while VitePress builds.
const playground = watership('play', '--out', `${CONTENT}/${PLAYGROUND}`);
if (options.gallery === true) {
  mkdirSync(path.join(CONTENT, 'public'));
  await watership('explain', '--gallery', '--report', `${CONTENT}/public/gallery.html`);
}
npm('ci');
npm('run', 'build');
await playground;
cpSync(`${CONTENT}/${PLAYGROUND}`, `docs/site/.vitepress/dist/${PLAYGROUND}`);
