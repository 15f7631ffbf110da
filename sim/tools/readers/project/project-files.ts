/** The files of a project: reads each once, stays inside the project, and keeps one broken file from failing others. */
import { existsSync, readdirSync, realpathSync, statSync } from 'node:fs';
import path from 'node:path';
import { findHeapShortage } from '../../../inputs/heap-room.ts';
import { tryReadOrdinaryFile } from '../../../scenario/files/ordinary-file.ts';
import type { Part } from '../../../inputs/manifests/part.ts';
import { readDocuments } from '../../../inputs/manifests/documents.ts';
import { ScenarioError } from '../../../scenario/problem.ts';
import { looksLikeDefinitions } from '../cluster/definition-sources.ts';
import type { FindingLocation } from '../../../analysis/result/finding.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { formatCounted, formatNumber } from '../../../text/phrases.ts';
import type { TextFile } from '../kubernetes/manifests/cluster-files.ts';
import type { ReadContext } from '../read-context.ts';
import { blankComments } from '../comments.ts';
import { concernsBroker } from './unread-files.ts';
import { findOutermostRepository, findRepository } from './repository.ts';
import type { UnreadFile } from './project.ts';
import { type ProjectLimits, projectLimits, walk } from './walk.ts';
import { runQuotingKeysOnly } from './redacted-errors.ts';

/** Other files are only read if one of these refers to them. */
const relevant =
  /rabbit|rmq\b|\b5672\b|khepri_db|^(?:cluster_partition_handling|net_ticktime) *=|\bha-mode\b|\/api\/policies\/(?:%2F|\$)|:15672\/api\/|^kind: *["']?(?:PodDisruptionBudget|PersistentVolumeClaim|StorageClass|ConfigMap|Secret|Service|HelmRepository)\b/im;
const relevantName = /rabbit|compose|kustomization|chart\.yaml|values|definitions|advanced\.config/i;

export class ProjectFiles {
  /** The files that were named or found and may concern RabbitMQ, without comments, shallow ones first. */
  readonly found: TextFile[] = [];
  readonly limitsHit: string[] = [];
  /** Files about a broker that a `.gitignore` hides. */
  private readonly ignored: string[] = [];
  private readonly problems = new Map<string, UnreadFile>();
  private readonly named = new Set<string>();
  private readonly claimed = new Set<string>();
  private readonly roots: string[] = [];
  private readonly boundaries: string[] = [];
  private readonly texts = new Map<string, string | null>();
  private readonly parsed = new Map<string, readonly Part[] | null>();
  private bytes = 0;

  constructor(
    private readonly limits: ProjectLimits = projectLimits,
    /** True if the user asked for the installed `helm` and `kustomize`. */
    readonly usesTools = false,
    readonly context: ReadContext = {},
    /** For a repository that is read by itself: the files of the folder in which it was found. */
    private readonly outer: ProjectFiles | null = null,
  ) {}

  /** Adds a file that the user named. Its errors are thrown instead of being listed. */
  addFile({ file, text }: TextFile): void {
    this.named.add(file);
    this.roots.push(path.dirname(file));
    // An overlay refers to its base in a neighbouring folder.
    this.addBoundary(path.resolve(file, '..', '..'), path.resolve(file, '..'));
    if (!this.texts.has(file)) this.found.push({ file, text: blankComments(file, text) });
    this.texts.set(file, text);
  }

  /**
   * Adds the files of a folder. If it merely collects Git repositories, each is returned as a project of its own,
   * because what one of them says is no evidence about another. Named files may complete any of them.
   */
  addFolder(folder: string): readonly ProjectFiles[] {
    this.roots.push(folder);
    this.addBoundary(path.resolve(folder), path.resolve(folder));
    const walked = walk(folder, this.limits);
    const { limitsHit } = walked;
    const isCollection = this.named.size === 0 && findRepository(path.join(folder, '.git')) === null;
    const findOwner = (file: string): string | null => (isCollection ? findOutermostRepository(file) : null);
    const keepOwn = (all: readonly string[]): readonly string[] =>
      all.filter((file) => findOwner(file) === null);
    const files = keepOwn(walked.files);
    const ignored = keepOwn(walked.ignored);
    const links = keepOwn(walked.links);
    this.ignored.push(...ignored.filter((file) => concernsBroker(file)));
    // The target of a link within the folder is found anyway.
    for (const link of links.filter(
      (each) => concernsBroker(each) && !isInside(realpathSync(each), realpathSync(folder)),
    ))
      this.skip(
        { file: link, line: 1 },
        'This link was not followed, because it leaves the folder. Pass its target, too.',
      );
    this.limitsHit.push(...limitsHit);
    const tooLarge: string[] = [];
    for (const [at, file] of files.filter((each) => !this.texts.has(each)).entries()) {
      const size = statSync(file, { throwIfNoEntry: false })?.size ?? 0;
      if (size > this.limits.fileBytes) {
        if (concernsBroker(file) || /rabbit|definitions/i.test(path.basename(file))) tooLarge.push(file);
        continue;
      }
      this.bytes += size;
      if (this.bytes > this.limits.totalBytes) {
        const limit = formatNumber(this.limits.totalBytes);
        this.limitsHit.push(
          `The limit of ${limit} bytes left ${formatCounted(files.length - at, 'file')} unread.`,
        );
        break;
      }
      const isNamedSo = relevantName.test(path.relative(folder, file));
      const text = this.load(
        file,
        isNamedSo &&
          (concernsBroker(file) || /rabbit.*\.(?:ya?ml|conf|json)$/i.test(path.relative(folder, file))),
      );
      if (text === null || !(isNamedSo || relevant.test(text))) continue;
      const content = blankComments(file, text);
      if (isNamedSo || relevant.test(content)) this.found.push({ file, text: content });
      this.texts.set(file, text);
    }
    if (tooLarge.length > 0)
      this.limitsHit.push(
        `Files larger than ${formatNumber(this.limits.fileBytes)} bytes were not read, such as ${tooLarge[0]}.`,
      );
    const repositories = [...walked.files, ...walked.ignored, ...walked.links].flatMap(
      (file) => findOwner(file) ?? [],
    );
    return [...new Set(repositories)].map((repository) => {
      const inner = new ProjectFiles(this.limits, this.usesTools, this.context, this);
      inner.addFolder(path.join(folder, path.relative(folder, repository)));
      return inner;
    });
  }

  /** Every file that was read, including those that only another file led to. */
  get loaded(): readonly TextFile[] {
    return [...this.texts].flatMap(([file, text]) => (text === null ? [] : { file, text }));
  }

  get unread(): readonly UnreadFile[] {
    return [...this.problems.values()];
  }

  /** Those that no other file led to. */
  get unreadIgnored(): readonly string[] {
    return this.ignored.filter((file) => !this.texts.has(file));
  }

  isNamed(file: string): boolean {
    return this.named.has(file);
  }

  /** The path below the folder that was given. */
  displayName(file: string): string {
    return (this.outer ?? this).shortName(file);
  }

  /** The path below that folder, or below the repository that is read by itself. */
  shortName(file: string): string {
    const names = this.roots.map((root) => path.relative(root, file));
    return (names.find((name) => !name.startsWith('..')) ?? file).replaceAll(path.sep, '/');
  }

  /** Marks a file as part of a cluster, so that it is not also read as a cluster of its own. */
  claim(file: string): void {
    this.claimed.add(file);
  }

  get unclaimed(): readonly TextFile[] {
    return this.found.filter(({ file }) => !this.claimed.has(file));
  }

  /** What a relative path in a file refers to; null if that is missing or outside the project. */
  resolve(folder: string, written: string): string | null {
    if (path.isAbsolute(written) || /^~|\$\{|:\/\/|\0/.test(written)) return null;
    const file = path.join(folder, written.replaceAll('\\', '/'));
    if (!existsSync(file)) return null;
    const real = realpathSync(file);
    return this.boundaries.some((boundary) => isInside(real, boundary))
      ? file.replace(/(?<=.)[\\/]$/, '')
      : null;
  }

  /** The entries of a folder that `resolve` returned; null if it is a file. */
  entries(folder: string): readonly string[] | null {
    if (!statSync(folder).isDirectory()) return null;
    try {
      return readdirSync(folder)
        .toSorted()
        .flatMap((name) => this.resolve(folder, name) ?? []);
    } catch {
      return [];
    }
  }

  /** Null if the file cannot be read. */
  text(file: string): string | null {
    return getOrInsert(this.texts, file, () => this.load(file, true));
  }

  /** For files that may have nothing to do with RabbitMQ, so that their errors are not worth a remark. */
  textIfReadable(file: string): string | null {
    return this.texts.get(file) ?? this.load(file, false);
  }

  /** Empty if the file cannot be read. */
  textWithoutComments(file: string): string {
    return blankComments(file, this.textIfReadable(file) ?? '');
  }

  /** The YAML documents of a file; null if it is broken. */
  documents(file: string): readonly Part[] | null {
    return getOrInsert(this.parsed, file, () => {
      const text = this.text(file);
      return text === null ? null : this.attempt(() => readDocuments(file, text));
    });
  }

  /** For files that may have nothing to do with RabbitMQ, so that their errors are not worth a remark. */
  documentsIfValid(file: string): readonly Part[] | null {
    if (this.named.has(file) || this.parsed.has(file)) return this.documents(file);
    try {
      const documents = readDocuments(file, this.textIfReadable(file) ?? '');
      this.parsed.set(file, documents);
      return documents;
    } catch (error) {
      if (error instanceof ScenarioError) return null;
      throw error;
    }
  }

  /** Runs a reader. If a file is invalid, lists it as unread and returns null. */
  attempt<T>(read: () => T): T | null {
    try {
      return runQuotingKeysOnly(read);
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      const { file, line, column, message, fault } = error.problems[0]!;
      if (this.named.has(file)) throw error;
      this.skip(
        { file, line, column },
        `This file was not read: ${message}.`,
        null,
        fault?.kind === 'invalid_json',
      );
      return null;
    }
  }

  /** Lists a file as unread. The first reason counts. */
  skip(
    location: FindingLocation,
    message: string,
    command: string | null = null,
    isInvalidJson = false,
  ): void {
    const kind = command === null ? 'invalid' : 'template';
    getOrInsert(this.problems, location.file, () => ({
      kind,
      location,
      message,
      command,
      ...(isInvalidJson && { isInvalidJson }),
    }));
    this.claim(location.file);
  }

  /** Lists a part of a file as unread. The rest of the file still counts. */
  skipPart(location: FindingLocation, message: string, more: Pick<UnreadFile, 'isDoubtful'> = {}): void {
    this.problems.set(`${location.file}:${location.line}`, {
      kind: 'invalid',
      location,
      message,
      command: null,
      ...more,
    });
  }

  /** Lists code that only shows its effect when it is run. */
  skipCode(location: FindingLocation, reason: string): void {
    const message = `${reason} To cover it, audit the running cluster: watership audit URL --user USER`;
    getOrInsert(this.problems, location.file, (): UnreadFile => ({
      kind: 'template',
      location,
      message,
      command: null,
    }));
    this.claim(location.file);
  }

  private load(file: string, isExpected: boolean): string | null {
    const replaced = this.context.replacedFiles?.get(file);
    if (replaced !== undefined) return replaced;
    const read = tryReadOrdinaryFile(file, this.limits.fileBytes);
    if (read.text === null && isExpected && !read.isFolder)
      this.skip({ file, line: 1 }, `This file was not read: ${read.reason}.`);
    const shortage =
      read.text !== null && looksLikeDefinitions(read.text) ? findHeapShortage(read.text) : null;
    if (shortage === null) return read.text;
    this.skip({ file, line: 1 }, `This file was not read: ${shortage}.`);
    return null;
  }

  /** References may lead anywhere in the Git repository around `start`; without one, anywhere in `otherwise`. */
  private addBoundary(otherwise: string, start: string): void {
    const boundary = findRepository(path.join(start, '.git')) ?? otherwise;
    if (existsSync(boundary)) this.boundaries.push(realpathSync(boundary));
  }
}

/** Both paths must be normalised. This is called for many pairs, so it only compares strings. */
export function isInside(file: string, folder: string): boolean {
  if (folder === '.') return !file.startsWith(`..${path.sep}`) && !path.isAbsolute(file);
  return file === folder || file.startsWith(folder.endsWith(path.sep) ? folder : folder + path.sep);
}

/** The number of steps between the folders of two files; -1 for the same file. */
export function measureDistance(file: string, other: string): number {
  if (file === other) return -1;
  return path.relative(path.dirname(file), path.dirname(other)).split(path.sep).filter(Boolean).length;
}

/** A place without its excerpt, which may show a secret. */
export function toLocation({ file, line, column }: FindingLocation): FindingLocation {
  return { file, line, ...(column !== undefined && { column }) };
}
