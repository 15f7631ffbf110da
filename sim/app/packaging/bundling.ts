/** What the steps of the build share. */
import path from 'node:path';
import type { OutputChunk } from 'rolldown';

/** Folder of package.json. Tests run this module from its source, and the build runs it from `dist`. */
export const root = path.join(
  import.meta.dirname,
  import.meta.url.endsWith('.ts') ? '../../..' : '../../../..',
);
export const compiled = path.join(root, 'dist');

/** The files in these chunks, relative to `root`. */
export function listBundledFiles(chunks: readonly OutputChunk[]): readonly string[] {
  // Rolldown marks the modules that it generates with a null byte.
  const files = chunks.flatMap(({ moduleIds }) => moduleIds).filter((id) => !id.startsWith('\0'));
  return files.map((file) => path.relative(root, file).replaceAll(path.sep, '/'));
}
