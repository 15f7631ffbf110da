/** Finds the value of a constant that another file defines. That file is parsed only then. */
import path from 'node:path';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { TextFile } from '../kubernetes/manifests/cluster-files.ts';
import type { Codebase } from './codebase.ts';
import type { Expression } from './expressions.ts';
import type { Grammar, Parse } from './grammars.ts';
import { type ForeignConstants, SourceFile } from './source-file.ts';
import { parseVariableUse } from '../environment.ts';

/** By the conventions of all these languages, the name of a constant begins with a capital. */
const CONSTANT = /^[A-Z]\w+$/;

export class ConstantFinder implements ForeignConstants {
  private readonly definers = new Map<string, readonly TextFile[]>();
  private readonly sources = new Map<string, SourceFile>();

  constructor(
    private readonly codebase: Codebase,
    private readonly grammar: Grammar,
    private readonly parse: Parse,
  ) {}

  /** Null unless every definition that the name may refer to has the same literal value. */
  find(user: SourceFile, qualifiedName: string): Expression | null {
    const values = this.listDefinitions(user, qualifiedName).map(({ value }) => value);
    const [first] = values;
    const isCertain =
      first?.kind === 'literal' &&
      values.every((each) => each.kind === 'literal' && each.value === first.value);
    return isCertain ? first : null;
  }

  findConfigured(user: SourceFile, written: Expression): string | undefined {
    const foreign = written.kind === 'name' ? this.listDefinitions(user, written.path) : [];
    const { source, value } = foreign.length === 1 ? foreign[0]! : { source: user, value: written };
    const use = parseVariableUse(source.text.slice(value.offset, value.endOffset));
    return use && this.codebase.findValue(use, user.file);
  }

  private listDefinitions(user: SourceFile, qualifiedName: string) {
    const [name = '', owner] = qualifiedName.split('.').toReversed();
    if (!CONSTANT.test(name)) return [];
    this.codebase.checkTime();
    const isImported = user.imports.some((text) => text.split(/\W+/).includes(name));
    const reachable = this.listDefiners(name).filter(({ file }) => {
      const isSamePackage = this.grammar === 'go' && path.dirname(file) === path.dirname(user.file);
      return owner === undefined ? isImported || isSamePackage : this.hasOwner(file, owner);
    });
    const near = reachable.filter(({ file }) => this.codebase.sharesModule(file, user.file));
    return (near.length > 0 ? near : reachable)
      .map((each) => this.read(each))
      .flatMap((source) =>
        source.assignments
          .filter((assignment) => assignment.path.split('.').at(-1) === name)
          .map(({ value }) => ({ source, value })),
      );
  }

  /** The qualifier is a type that the file declares, or else its module or its Go package. */
  private hasOwner(file: string, owner: string): boolean {
    if (this.grammar === 'go') return path.basename(path.dirname(file)) === owner;
    const source = this.read(this.codebase.files.find((each) => each.file === file)!);
    return source.typeNames.has(owner) || (this.grammar === 'python' && path.parse(file).name === owner);
  }

  private listDefiners(name: string): readonly TextFile[] {
    const assignment = new RegExp(`\\b${name}\\b[\\w :]*=(?!=)`);
    return getOrInsert(this.definers, name, () =>
      this.codebase.files.filter(
        ({ file, text }) => this.codebase.isWrittenIn(file, [this.grammar]) && assignment.test(text),
      ),
    );
  }

  private read({ file, text }: TextFile): SourceFile {
    return getOrInsert(this.sources, file, () =>
      this.parse(text, (root) => new SourceFile(file, text, this.grammar, root, this)),
    );
  }
}
