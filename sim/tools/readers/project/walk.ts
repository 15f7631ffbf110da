/** Lists the files of a folder that may describe RabbitMQ. It never follows a link. */
import { type Dirent, readdirSync } from 'node:fs';
import path from 'node:path';
import ignore, { type Ignore } from 'ignore';
import { describeFileError, tryReadOrdinaryFile } from '../../../scenario/files/ordinary-file.ts';
import { formatCounted } from '../../../text/phrases.ts';
import { createTrackedTest } from './repository.ts';

export interface ProjectLimits {
  /** Directory entries that are looked at. */
  readonly entries: number;
  /** Levels of folders below a given one. */
  readonly depth: number;
  readonly fileBytes: number;
  readonly totalBytes: number;
  readonly clusters: number;
}

export const projectLimits: ProjectLimits = {
  entries: 200_000,
  depth: 20,
  fileBytes: 16_000_000,
  totalBytes: 256_000_000,
  clusters: 50,
};

/** Dependencies and the state of tools. */
const foreignFolder = /^(?:\.git|node_modules|vendor|\.terraform|\.terragrunt-cache|\.?venv|site-packages)$/;
const lockFile = /^(?:.*[-.]lock\.(?:json|yaml)|.*\.deps\.json|project\.assets\.json)$/;
const candidate =
  /\.(?:ya?ml|json|conf|config|cfg|j2|jinja2?|erb|tpl|tmpl|template|tftpl|tf|jsonnet|rules|hcl|nomad|pp|sh|bash|ps1|bat|md|txt)$|(?:^|\.)(?:Dockerfile|Containerfile|Makefile|Jenkinsfile|Vagrantfile|user[-_]?data|Kustomization|enabled_plugins)(?:\.|$)/i;

interface Folder {
  readonly path: string;
  readonly depth: number;
  /** The `.gitignore` files above, the innermost first. */
  readonly rules: readonly { readonly base: string; readonly patterns: Ignore }[];
  readonly isIgnored: boolean;
}

export interface Walked {
  readonly files: readonly string[];
  /** Candidates that a `.gitignore` hides, and that Git does not track. */
  readonly ignored: readonly string[];
  readonly links: readonly string[];
  readonly limitsHit: readonly string[];
}

/** Ignored folders hold build output, of which a sample is enough. */
const IGNORED_ENTRIES_MAX = 20_000;

/** Goes level by level in a fixed order, so a limit cuts off the deepest files. */
export function walk(
  root: string,
  limits: ProjectLimits,
  isWanted = (name: string): boolean => candidate.test(name),
): Walked {
  const ignored: string[] = [];
  const links: string[] = [];
  const isTracked = createTrackedTest();
  let seenIgnored = 0;
  const files: string[] = [];
  const limitsHit: string[] = [];
  const tooDeep: string[] = [];
  const folders: Folder[] = [{ path: root, depth: 0, rules: [], isIgnored: false }];
  let seen = 0;
  for (const folder of folders) {
    if (folder.isIgnored && seenIgnored > IGNORED_ENTRIES_MAX) continue;
    const all = readEntries(folder.path, folder.isIgnored ? [] : limitsHit);
    const entries = folder.isIgnored ? all : all.slice(0, limits.entries - seen);
    if (folder.isIgnored) seenIgnored += entries.length;
    else seen += entries.length;
    const rules = [...readIgnoreRules(folder.path, all, limits), ...folder.rules];
    for (const entry of entries) {
      const file = path.join(folder.path, entry.name);
      if (foreignFolder.test(entry.name) || lockFile.test(entry.name)) continue;
      const isHidden = (suffix: string): boolean => folder.isIgnored || isIgnored(file, suffix, rules);
      if (entry.isFile() && isWanted(entry.name))
        (isHidden('') && !isTracked(file) ? ignored : files).push(file);
      else if (entry.isSymbolicLink() && !isHidden('')) links.push(file);
      else if (entry.isDirectory()) {
        if (folder.depth < limits.depth)
          folders.push({ path: file, depth: folder.depth + 1, rules, isIgnored: isHidden('/') });
        else if (!isHidden('/')) tooDeep.push(file);
      }
    }
    if (entries.length < all.length) {
      limitsHit.push(
        `The search of ${root} stopped at its limit of ${formatCounted(limits.entries, 'entry', 'entries')}. Pass the folders that matter.`,
      );
      break;
    }
  }
  if (tooDeep.length > 0)
    limitsHit.push(
      `Folders more than ${formatCounted(limits.depth, 'level')} deep were not searched, such as ${tooDeep[0]}.`,
    );
  return { files, ignored, links, limitsHit };
}

function readEntries(folder: string, limitsHit: string[]): readonly Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true }).toSorted((a, b) => (a.name < b.name ? -1 : 1));
  } catch (error) {
    limitsHit.push(`Folder ${folder} was not searched: ${describeFileError(error)}.`);
    return [];
  }
}

function readIgnoreRules(
  base: string,
  entries: readonly Dirent[],
  { fileBytes }: ProjectLimits,
): Folder['rules'] {
  if (!entries.some((entry) => entry.name === '.gitignore' && entry.isFile())) return [];
  const { text } = tryReadOrdinaryFile(path.join(base, '.gitignore'), fileBytes);
  // Without its rules, the search only covers more files.
  if (text === null) return [];
  return [{ base, patterns: ignore({ ignorecase: false, allowRelativePaths: true }).add(text) }];
}

/** The innermost `.gitignore` that mentions the path decides. `suffix` is `/` for a folder. */
function isIgnored(file: string, suffix: string, rules: Folder['rules']): boolean {
  for (const { base, patterns } of rules) {
    const { ignored, unignored } = patterns.test(
      path.relative(base, file).replaceAll(path.sep, '/') + suffix,
    );
    if (ignored || unignored) return ignored;
  }
  return false;
}
