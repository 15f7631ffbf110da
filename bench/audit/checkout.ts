/** A disposable copy of a repository, whose changes can be undone. */
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { AdviceDiff } from '../../sim/analysis/result/answer.ts';

export class Checkout {
  /** Holds nothing but the copy. */
  readonly parent = mkdtempSync(path.join(tmpdir(), 'watership-invariants-'));
  readonly root = path.join(this.parent, 'repository');
  readonly files: readonly string[];
  private readonly originals = new Map<string, Buffer | null>();

  constructor(folder: string) {
    const filter = (file: string): boolean => !/[\\/](?:node_modules|\.git[\\/]objects)$/.test(file);
    cpSync(folder, this.root, { recursive: true, verbatimSymlinks: true, filter });
    if (!existsSync(path.join(this.root, '.git'))) mkdirSync(path.join(this.root, '.git'));
    this.files = readdirSync(this.root, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => path.join(entry.parentPath, entry.name));
  }

  get isChanged(): boolean {
    return this.originals.size > 0;
  }

  read(file: string): string {
    const text = existsSync(file) ? readFileSync(file, 'utf8') : '';
    // Old editors end a line with a carriage return alone.
    return text.includes('\n') ? text : text.replaceAll('\r', '\n');
  }

  write(file: string, text: string): void {
    if (existsSync(file) && text === this.read(file)) return;
    if (!this.originals.has(file)) this.originals.set(file, existsSync(file) ? readFileSync(file) : null);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, text);
  }

  /** Throws if a removed line is not the file's. */
  applyDiff({ file, lines }: AdviceDiff): void {
    const text = this.read(file);
    const old = text.replace(/^\uFEFF/, '').split(/\r?\n/);
    const patched = [...old, undefined].flatMap((kept, index) => {
      const own = lines.filter(({ line }) => line === index + 1);
      const removed = own.find(({ sign }) => sign === '-');
      if (removed !== undefined && removed.text !== kept?.trimEnd())
        throw new Error(`${file}:${index + 1} differs from its diff`);
      const added = own.filter(({ sign }) => sign === '+').map((each) => each.text);
      return removed !== undefined || kept === undefined ? added : [...added, kept];
    });
    this.write(file, patched.join(text.includes('\r\n') ? '\r\n' : '\n'));
  }

  restore(): void {
    for (const [file, bytes] of this.originals) {
      if (bytes === null) rmSync(file);
      else writeFileSync(file, bytes);
    }
    this.originals.clear();
  }

  remove(): void {
    rmSync(this.parent, { recursive: true });
  }
}
