/** Finds the few lines of an application's output that say why it does not work. */
import { stripVTControlCharacters } from 'node:util';

const linesMax = 5;

/** Lines in which runtimes name an error: `Error: Cannot find module`, `pika.exceptions.AMQPConnectionError`. */
const error = /(?:Error|Exception)\b/;

/**
 * Lines that say where an error came from: stacks of Node.js, Java, Ruby and PHP, marks of Python below a line, and the
 * last line of Node.js.
 */
const surroundings = /^\s+(?:at|from) |^\s*\.\.\. \d+ more$|^#\d+ |^Stack trace:$|^[\s^~]*$|^Node\.js v\d/;

/** A place in a library of Python, with the line of code below it. */
const pythonLibrary =
  /^ +File "[^"]*(?:\/lib\/python|(?:site|dist)-packages)[^"]*", line .*\n(?: {4,}.*\n)?/gm;

/**
 * Returns the last lines, from the last error on if they do not show it. Lines that are the same but for their numbers
 * come once, so a loop does not hide what was printed before.
 */
export function extractLastWords(output: string): string {
  const text = stripVTControlCharacters(output).replaceAll('\r\n', '\n').replaceAll(pythonLibrary, '');
  const printed = text.split('\n').filter((line) => !surroundings.test(line));
  const last = new Map(printed.map((line, nth) => [line.replaceAll(/\d+/g, '0'), nth]));
  const lines = printed.filter((line, nth) => last.get(line.replaceAll(/\d+/g, '0')) === nth);
  const from = lines.findLastIndex((line) => error.test(line));
  const start = Math.max(0, lines.length - linesMax);
  const first = from < 0 ? start : Math.min(from, start);
  return lines.slice(first, first + linesMax).join('\n');
}
