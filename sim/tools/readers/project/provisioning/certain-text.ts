/** The lines of scripts, templates and Ansible tasks that apply whatever the variables are. */
import path from 'node:path';
import type { TextFile } from '../../kubernetes/manifests/cluster-files.ts';

/** Such a condition only picks the host that runs a step. */
const choiceOfHost = /hostname|fqdn|master|primary|leader|play_hosts|groups\[|[._]changed\b|is changed/i;

const opening = /(?:\{%|%\{|\{\{|<%)[-~]?\s*(?:if|unless)\b|^\s*(?:if|case|ifn?eq|ifn?def)\b(?!.*\{\s*$)/g;
const closing = /(?:\{%|%\{)[-~]?\s*endif\b|(?:\{\{|<%)-?\s*end\b|(?:^|;)\s*(?:fi|esac|endif)\b/g;
const comment = /^\s*(?:#|\/\/|%(?!\{)|REM\b|::)/;

/** Comments and conditional lines become empty, so line numbers stay. */
export function extractCertainTexts(sources: readonly TextFile[]): readonly TextFile[] {
  const certain = sources.map(({ file, text }) => ({ file, text: extractCertainLines(text).join('\n') }));
  const includedIn = (texts: readonly TextFile[]): readonly string[] =>
    texts.flatMap(({ file, text }) =>
      [...text.matchAll(/\b(?:include|(?:include|import)_tasks): *["']?([\w./-]+\.ya?ml)/g)].map(([, name]) =>
        path.join(path.dirname(file), name!),
      ),
    );
  const always = new Set(includedIn(certain));
  const sometimes = new Set(includedIn(sources).filter((file) => !always.has(file)));
  return certain.filter(({ file }) => !sometimes.has(file));
}

function extractCertainLines(text: string): readonly string[] {
  const conditions: string[] = [];
  const isCertain = (): boolean => conditions.every((condition) => choiceOfHost.test(condition));
  const lines = text
    .replaceAll(/^\s*\/\*[^]*?\*\/|\{#[^]*?#\}/gm, (block) => block.replaceAll(/[^\n]/g, ''))
    .split(/\r?\n/)
    .map((line) => {
      if (comment.test(line)) return '';
      conditions.push(...(line.match(opening) ?? []).map(() => line));
      const isWholeLineCertain = isCertain();
      conditions.length = Math.max(0, conditions.length - (line.match(closing)?.length ?? 0));
      if (isWholeLineCertain) return line;
      return isCertain() ? keepAfterCondition(line) : '';
    });
  for (const [at, line] of lines.entries())
    if (/^\s*(?:- )?when:/.test(line) && !choiceOfHost.test(line))
      lines.fill('', ...findEnclosingTask(lines, at));
  return lines;
}

/** The commands after the end of a shell condition always run. A folded YAML scalar puts them on its line. */
function keepAfterCondition(line: string): string {
  const rest = /^(?:.*;)?\s*(?:fi|esac)\s*;(.*)$/.exec(line)?.[1];
  return rest === undefined || /\b(?:if|case|unless|end|endif)\b/.test(rest)
    ? ''
    : rest.padStart(line.length);
}

/** The range of the lines of the Ansible task that has a key on this line. */
export function findEnclosingTask(
  lines: readonly string[],
  at: number,
): readonly [start: number, end: number] {
  const indent = lines[at]!.search(/[^\s-]/);
  const isOutside = (line: string): boolean => /\S/.test(line) && line.search(/\S/) < indent;
  let [start, end] = [at, at + 1];
  while (start > 0 && !isOutside(lines[start]!)) start--;
  while (end < lines.length && !isOutside(lines[end]!)) end++;
  return [start, end];
}

export function findLineNumber(text: string, offset: number): number {
  return text.slice(0, offset).split('\n').length;
}
