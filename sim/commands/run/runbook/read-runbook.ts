/** Reads a runbook: a shell script, or the shell commands in the code blocks of a Markdown page. */
import { parseShellSeconds } from '../../../kubernetes/shell-seconds.ts';
import { quoteShellWord, type SimpleCommand, splitCommands } from '../../../scenario/text/shell-words.ts';
import { findProgram } from '../../../scenario/text/invocation.ts';
import { isCliTool } from '../../../scenario/commands.ts';
import { isKubectl, type KubectlWait, readKubectl } from '../../../scenario/kubernetes/task.ts';

export interface RunbookCommand {
  readonly line: number;
  readonly text: string;
  readonly task: RunbookTask;
  /** The operators before and after the command, such as `&&`. */
  readonly before: SimpleCommand['operator'];
  readonly after: SimpleCommand['operator'];
}

type RunbookTask =
  /** A row of `chaos`, without its time. */
  | { readonly kind: 'step'; readonly step: { readonly [key: string]: string } }
  | { readonly kind: 'pause'; readonly seconds: number }
  | (KubectlWait & { readonly warnings: readonly string[] })
  /** The command changes nothing. */
  | { readonly kind: 'read_only' }
  | { readonly kind: 'unknown'; readonly reason?: string };

/** `setName` is the StatefulSet that runs RabbitMQ. */
export function readRunbook(text: string, setName: string): readonly RunbookCommand[] {
  return splitShellLines(text).flatMap(({ line, text: written }): readonly RunbookCommand[] => {
    const split = splitCommands(written);
    if ('error' in split)
      return [{ line, text: written, task: { kind: 'unknown', reason: split.error }, before: '', after: '' }];
    return split.commands.map(({ words, operator, hasExpansion }, index) => ({
      line,
      text: words.join(' '),
      task: parseTask(words, hasExpansion, setName),
      before: split.commands[index - 1]?.operator ?? '',
      after: operator,
    }));
  });
}

interface RunbookLine {
  readonly line: number;
  readonly text: string;
}

/** Lines with commands, without prompts. A backslash or an open JSON argument continues a line on the next one. */
function splitShellLines(text: string): readonly RunbookLine[] {
  const lines = text.split(/\r?\n/);
  const isMarkdown = lines.some((line) => /^\s*(?:```|~~~)/.test(line));
  const found: RunbookLine[] = [];
  let isCode = !isMarkdown;
  let open: RunbookLine | null = null;
  for (const [at, written] of lines.entries()) {
    if (/^\s*(?:```|~~~)/.test(written)) {
      isCode = !isCode;
      continue;
    }
    const own = written.trim().replace(/^[$%>]\s+/, '');
    if (!isCode || own === '' || own.startsWith('#')) continue;
    const whole: RunbookLine =
      open === null ? { line: at + 1, text: own } : { ...open, text: `${open.text} ${own}` };
    const goesOn = /\\$|'\s*\{[^']*$/.test(whole.text) && 'error' in splitCommands(whole.text);
    open = goesOn ? { ...whole, text: whole.text.replace(/\s*\\$/, '') } : null;
    if (open === null) found.push(whole);
  }
  return open === null ? found : [...found, open];
}

function parseTask(all: readonly string[], hasExpansion: boolean, setName: string): RunbookTask {
  const { program, words } = findProgram(all);
  if (program === 'sleep')
    return hasExpansion
      ? { kind: 'unknown', reason: 'shell variables are not expanded' }
      : { kind: 'pause', seconds: parseShellSeconds(words.join(' ')) };
  // Double quotes keep a variable recognisable, so that the step warns of it.
  const text = (all[0] === 'kubectl' ? words : all)
    .map((word) => (hasExpansion && word.includes('$') ? JSON.stringify(word) : quoteShellWord(word)))
    .join(' ');
  if (isCliTool(program)) return { kind: 'step', step: { rabbitmqctl: text } };
  if (!isKubectl(program)) return { kind: 'unknown', reason: `${program} is not simulated` };
  const { request, warnings } = readKubectl(text, setName);
  if (request.kind === 'query') return { kind: 'read_only' };
  if (request.kind === 'wait') return { ...request, warnings };
  if (request.kind === 'none' && !request.fails) return { kind: 'unknown', reason: request.reason };
  if (request.kind === 'exec' && !/-\d+$/.test(request.call.host!))
    return { kind: 'unknown', reason: `${request.call.host} is not a RabbitMQ pod` };
  return { kind: 'step', step: { kubectl: text } };
}
