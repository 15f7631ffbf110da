/** The source files and settings of one repository. Only the files that may use RabbitMQ are parsed. */
import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { TextFile } from '../kubernetes/manifests/cluster-files.ts';
import { blankComments, dropSentences } from '../comments.ts';
import type { ReadingLimit } from '../read-context.ts';
import { ConstantFinder } from './constants.ts';
import { findGrammar, type Grammar, loadGrammar } from './grammars.ts';
import { SourceFile } from './source-file.ts';
import { listVariableValues, resolveVariable, type VariableUse } from '../environment.ts';

const MANIFEST =
  /^(?:package\.json|go\.mod|pom\.xml|build\.gradle(?:\.kts)?|pyproject\.toml|requirements\.txt|composer\.json|.*\.csproj)$/;

export class Codebase {
  /** Without their comments. */
  readonly files: readonly TextFile[];
  readonly parsed: SourceFile[] = [];
  private readonly modules = new Map<string, string>();
  private readonly constants = new Map<Grammar, ConstantFinder>();
  private readonly users = new Map<string, readonly string[]>();

  constructor(
    private readonly root: string,
    private readonly originals: readonly TextFile[],
    private readonly timeLimit?: ReadingLimit,
  ) {
    this.files = originals.map(({ file, text }) => {
      this.checkTime();
      return { file, text: blankComments(file, text) };
    });
  }

  /** Throws if the time is up. Call it before each pass over all files. */
  checkTime(): void {
    this.timeLimit?.requireRemainingMs();
  }

  /** `checkpoint` lets the caller stop between two files. */
  async parseMatching(
    isWanted: (source: TextFile, grammar: Grammar) => boolean,
    checkpoint: () => Promise<void>,
  ): Promise<void> {
    for (const [nth, { file, text }] of this.originals.entries()) {
      this.checkTime();
      const grammar = findGrammar(file);
      if (grammar === undefined || !isWanted(this.files[nth]!, grammar)) continue;
      const parse = await loadGrammar(grammar);
      const constants = getOrInsert(this.constants, grammar, () => new ConstantFinder(this, grammar, parse));
      this.parsed.push(parse(text, (root) => new SourceFile(file, text, grammar, root, constants)));
      await checkpoint();
    }
  }

  isWrittenIn(file: string, grammars: readonly Grammar[]): boolean {
    const grammar = findGrammar(file);
    return grammar !== undefined && grammars.includes(grammar);
  }

  /**
   * The files that may call one of these methods. One that was not fully parsed counts if it has the word. `isUser`
   * must depend on nothing but the methods.
   */
  findUsers(
    methods: readonly string[],
    grammars: readonly Grammar[],
    isUser = (source: SourceFile): boolean => methods.some((method) => source.identifiers.has(method)),
  ): readonly string[] {
    return getOrInsert(this.users, [...methods, ...grammars].join(), () => {
      this.checkTime();
      const understood = new Map(
        this.parsed.filter(({ errorLine }) => errorLine === null).map((each) => [each.file, each]),
      );
      const word = new RegExp(`\\b(?:${methods.join('|')})\\b`);
      // Kotlin and other languages without a grammar can call the same library.
      const mayCall = (file: string): boolean =>
        this.isWrittenIn(file, grammars) ||
        (grammars.includes('java') && /\.(?:kt|scala|groovy)$/.test(file));
      return this.files
        .filter(({ file, text }) => mayCall(file) && word.test(text))
        .filter(({ file }) => !understood.has(file) || isUser(understood.get(file)!))
        .map(({ file }) => file);
    });
  }

  /** True if any file has this text, except in a sentence that code prints. That is enough to doubt a default. */
  mentions(pattern: RegExp, isSearched: (file: string) => boolean = () => true): boolean {
    this.checkTime();
    return this.files.some(
      ({ file, text }) =>
        pattern.test(text) && isSearched(file) && (!findGrammar(file) || pattern.test(dropSentences(text))),
    );
  }

  /** Every value that the repository gives to an environment variable. */
  listValues(variable: string): readonly string[] {
    return listVariableValues(this.listSettingsFiles(), variable);
  }

  /** The value of an environment variable for the code in `user`. The files of its own module come first. */
  findValue(use: VariableUse, user: string): string | undefined {
    const all = this.listSettingsFiles();
    return resolveVariable(use, [all.filter(({ file }) => this.sharesModule(file, user)), all]);
  }

  private listSettingsFiles(): readonly TextFile[] {
    this.checkTime();
    return this.files.filter(({ file }) => findGrammar(file) === undefined);
  }

  sharesModule(file: string, other: string): boolean {
    return this.findModule(file) === this.findModule(other);
  }

  /** The nearest folder with a build manifest, or else the root. */
  private findModule(file: string): string {
    const folder = path.dirname(file);
    return getOrInsert(this.modules, folder, () => {
      const isTop = path.resolve(folder) === path.resolve(this.root) || folder === path.dirname(folder);
      const hasManifest = existsSync(folder) && readdirSync(folder).some((name) => MANIFEST.test(name));
      return isTop || hasManifest ? folder : this.findModule(folder);
    });
  }
}
