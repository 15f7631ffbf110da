/** The folder of `alerts --out`: the rules and a test for each run. Its files are written together, at the end. */
import { readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { isGenerated, RULES_FILE } from '../../../../../tools/alerts/promtool-test.ts';
import { attempt, type OpenOutput, OutputError, type OutputFile } from '../../../../shared/output-file.ts';
import { appendChecksum } from '../../../../shared/checksum.ts';

export class KeptTests {
  private readonly files = new Map<string, { readonly output: OutputFile; text: string }>();

  /** Throws OutputError if the rules would replace an input, or a file that Watership did not write. */
  constructor(
    readonly folder: string,
    rules: string,
    private readonly open: OpenOutput,
    private readonly inputs: readonly string[],
  ) {
    this.reserveFile(RULES_FILE)(rules);
  }

  /** Reserves a file for the test of a run, and returns the function that sets its text. Throws OutputError. */
  reserve(run: string): (text: string) => void {
    const plain = run.replaceAll(/[^\w.]+/g, '-');
    let name = `${plain}.test.yml`;
    for (let nth = 2; this.files.has(name); nth += 1) name = `${plain}-${nth}.test.yml`;
    return this.reserveFile(name);
  }

  commit(): void {
    for (const { output, text } of this.files.values()) output.write(appendChecksum(text));
    for (const { output } of this.files.values()) output.commit();
  }

  private reserveFile(name: string): (text: string) => void {
    const file = path.join(this.folder, name);
    const entry = { output: this.open(file, 'editable', this.inputs)!, text: '' };
    if (attempt(file, () => isForeign(file)))
      throw new OutputError(
        `${file} was not written by watership alerts and will not be overwritten: choose a different folder with --out`,
      );
    this.files.set(name, entry);
    return (text) => void (entry.text = text);
  }
}

function isForeign(file: string): boolean {
  const stats = statSync(file, { throwIfNoEntry: false });
  return stats !== undefined && !(stats.isFile() && isGenerated(readFileSync(file, 'utf8')));
}
