/** `--patch`: the fix of a run as a file for `git apply`. The scenario itself is never written. */
import { readFileSync, realpathSync } from 'node:fs';
import path from 'node:path';
import type { Advice } from '../../../analysis/result/answer.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { isStream } from '../../../scenario/files/named-file.ts';
import type { OutputFile } from '../../shared/output-file.ts';
import { hasPasswords } from '../../../scenario/redaction/passwords.ts';
import { appendChecksum } from '../../shared/checksum.ts';

const BYTE_ORDER_MARK = '\uFEFF';

/** Returns why there is no patch, or null if it was written. Its paths start in the working directory. */
export async function writePatch(
  output: OutputFile,
  scenario: Scenario,
  { set = [], kind }: Pick<Advice, 'set' | 'kind'>,
  warn: (text: string) => void,
): Promise<string | null> {
  if (set.length === 0) return kind === 'no_change' ? 'the run needs no change' : 'the run has no tested fix';
  const outside = 'git can only patch a file below the working directory';
  const { file: named, text } = scenario.source;
  if (isStream(named)) return outside;
  // git compares bytes, and follows no link.
  const file = path.relative(realpathSync(process.cwd()), realpathSync(named)).split(path.sep).join('/');
  if (file.startsWith('../')) return outside;
  const stored = readFileSync(named, 'utf8');
  const mark = stored.startsWith(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK : '';
  if (stored !== mark + text) return 'git can only patch UTF-8 text whose lines end with LF or CRLF';
  const { selectPatchable } = await import('../../../fixes/patch-file/patchable.ts');
  const patchable = selectPatchable(scenario, set);
  if (kind === 'repair' || patchable.length === 0) return "the advice is an operator's step, not a setting";
  const { createPatch } = await import('../../../fixes/patch-file/patch.ts');
  const { diffLines, formatUnifiedDiff } = await import('../../../fixes/patch-file/diff.ts');
  const patch = createPatch(scenario, patchable);
  if (patch === null) return 'the fix changes the matrix, a value of --set or an imported binding';
  const patched = patch.lines.flatMap((line) => (line.sign === '-' ? [] : line.text)).join('');
  const diff = formatUnifiedDiff(file, diffLines(stored, mark + patched));
  output.write(appendChecksum(diff));
  output.commit();
  if (hasPasswords(diff))
    warn('The patch contains a password from the scenario, because git needs the exact lines.\n');
  return null;
}
