/** Licences of the packages of others that are bundled into Watership. */
import { readdirSync, readFileSync } from 'node:fs';
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import type { PackageManifest } from './bundled-packages.ts';
import path from 'node:path';

/** Returns the licence texts of the packages. Throws if a package has none. */
export function collectLicences(packages: readonly PackageManifest[]): string {
  const head =
    'Watership (see LICENSE) contains code of the packages below, each under the licence that follows its name.\n';
  // Many packages have the same text, such as those of Vega.
  const packagesByText = new Map<string, string[]>();
  for (const { title, text } of packages.map(readLicence))
    getOrInsert(packagesByText, text, () => []).push(title);
  const sections = [...packagesByText].map(
    ([text, titles]) => `${'='.repeat(80)}\n${titles.join('\n')}\n\n${text}\n`,
  );
  return [head, ...sections].join('\n');
}

function readLicence({ folder, name, version, license }: PackageManifest): Record<'title' | 'text', string> {
  const texts = readLicenceTexts(folder);
  if (texts.length === 0) throw new Error(`${name} ${version} has no licence text to hand on`);
  return { title: `${name} ${version} (${license})`, text: texts.join('\n\n') };
}

/** Reads the licence files of a package. Some packages have their licence at the end of the README instead. */
function readLicenceTexts(folder: string): readonly string[] {
  const files = readdirSync(folder);
  const read = (file: string): string => readFileSync(path.join(folder, file), 'utf8').trim();
  const own = files.filter((file) => /^(?:licen[cs]e|copying|notice)/i.test(file)).map(read);
  if (own.length > 0) return own;
  return files
    .filter((file) => /^readme/i.test(file))
    .flatMap((file) => /^#* *licen[cs]e\b[^]*copyright[^]*$/im.exec(read(file)) ?? []);
}
