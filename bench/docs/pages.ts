/** The Markdown pages of the project. Paths are relative to the repository root, where npm runs every command. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';

export const CONTENTS_PAGE = 'docs/README.md';

const SECTION_FOLDERS = ['getting-started', 'guides', 'cookbook', 'reference', 'internals'];

export const manualPages: readonly string[] = SECTION_FOLDERS.flatMap((folder) =>
  readdirSync(`docs/${folder}`)
    .filter((file) => file.endsWith('.md'))
    .toSorted()
    .map((file) => `docs/${folder}/${file}`),
);

export const pages: readonly string[] = [
  'README.md',
  'CONTRIBUTING.md',
  'CHANGELOG.md',
  CONTENTS_PAGE,
  ...manualPages,
  'bench/README.md',
  'bench/validation-methods.md',
];

export interface ManualSection {
  readonly title: string;
  /** All its pages, including those of its groups. */
  readonly entries: readonly { readonly title: string; readonly page: string }[];
  readonly groups: readonly ManualSection[];
}

/** The manual in reading order, as its contents page lists it. */
export function sections(): readonly ManualSection[] {
  return splitSections(readFileSync(CONTENTS_PAGE, 'utf8'), '##');
}

function splitSections(text: string, headingMark: string): readonly ManualSection[] {
  const [, ...parts] = text.split(`\n${headingMark} `);
  return parts.map((part) => ({
    title: part.slice(0, part.indexOf('\n')),
    entries: [...part.matchAll(/^- \[(.+?)\]\((.+?\.md)\)/gm)].map(([, title = '', link = '']) => ({
      title,
      page: path.posix.join('docs', link),
    })),
    groups: splitSections(part, `${headingMark}#`),
  }));
}

/** Matches a fenced code block, and captures its language and its content. */
export const CODE_BLOCK = /^```(\w*)\n([\s\S]*?)^```$/gm;

/** Rewrites the targets of relative links and images. `rewrite` receives a path from the root, and `#anchor` or ''. */
export function mapLinks(
  page: string,
  text: string,
  rewrite: (file: string, hash: string) => string,
): string {
  return text.replaceAll(
    /^```[\s\S]*?^```$|\]\((?![a-z]+:)([^)#\s]*)(#[^)\s]*)?\)/gm,
    (match, target: string | undefined, hash: string | undefined) => {
      if (target === undefined) return match;
      const file = target === '' ? page : path.posix.join(path.posix.dirname(page), target);
      return `](${rewrite(file, hash ?? '')})`;
    },
  );
}
