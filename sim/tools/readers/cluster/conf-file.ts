/**
 * Reads `rabbitmq.conf`: one `key = value` per line, with comments after `#`. A value is bare, in quotes, or between
 * `'''` over several lines. The caller reads included files.
 */
import { formatFlowValue } from '../../../scenario/text/flow-text.ts';
import { createOrigin, locateOffset } from '../../../scenario/text/document.ts';
import { type Place, type Problem, ScenarioError } from '../../../scenario/problem.ts';
import { WITHHELD } from '../../../scenario/redaction/values.ts';
import type { ProjectGap } from './gap.ts';
import type { DefinitionFields } from './definitions.ts';

export interface ConfSetting {
  readonly key: string;
  readonly value: string;
  /** True if the setting exists only in `advanced.config`. Then `key` is a setting of the application `rabbit`. */
  readonly isAdvanced?: boolean;
  /** True for a line of `rabbitmq.conf`, even if a manifest embeds that file. */
  readonly isConfLine?: true;
  readonly image?: string;
  /** The `net_ticktime` in seconds of the node that this setting names, if the nodes differ in it. */
  readonly ticktimeS?: number;
  readonly shovel?: DefinitionFields;
  /** Comment for a setting that a scenario cannot express. */
  readonly remark?: string;
  /** Present if it stands for a source or a value that was not read. */
  readonly gap?: ProjectGap;
  /** True for an `include` line. `value` is its pattern. */
  readonly isInclude?: true;
  /** True if it stands for settings that were not read, and that may import definitions. */
  readonly mayImport?: true;
  /** True if the comment warns of a risk to the real cluster, in which case it is also printed. */
  readonly isWarning?: true;
  /** How to correct the value if it is invalid. It outlives the value, which may be withheld. */
  readonly hint?: string;
  /** Place in the user's file. Absent: a program has added the setting, or the setting is an Erlang term. */
  readonly place?: Place;
}

const key = String.raw`[ \t]*([^\s=#]+)[ \t]*=[ \t]*`;
const end = String.raw`[ \t]*(?:#[^\n]*)?(?:\r?\n|$)`;
const severalLines = new RegExp(`${key}'''([^]*?)'''${end}`, 'y');
const quoted = new RegExp(`${key}'([^']*)'${end}`, 'y');
const bare = new RegExp(`${key}([^#\\n]*)${end}`, 'y');
const opening = new RegExp(`${key}'''`, 'y');
const include = /[ \t]*include[ \t]+(\S[^\n]*)(?:\n|$)/y;
/** Not the part before the `=` of a URL or a command that lost its key. */
const keyShape = /^[^:?]+$/;
const nothing = new RegExp(end, 'y');

/** Returns the settings in file order. Of two with one key, the later one counts. Throws ScenarioError. */
export function readConf(file: string, text: string): readonly ConfSetting[] {
  const origin = createOrigin(file, text);
  const problems: Problem[] = [];
  const settings = new Map<string, ConfSetting>();
  for (let offset = 0; offset < text.length;) {
    const { setting, problem, end } = readLine(text, offset);
    const place = locateOffset(origin, findFirstNonBlank(text, offset));
    if (setting !== undefined) {
      // The later line also decides the place among included files.
      settings.delete(setting.key);
      settings.set(setting.key, { ...setting, place, isConfLine: true });
    }
    if (problem !== undefined) problems.push({ kind: 'syntax', ...place, message: problem });
    offset = end;
  }
  const [first] = problems;
  if (first !== undefined && settings.size === 0)
    throw new ScenarioError([
      { ...first, message: 'this is not a rabbitmq.conf file: it has no key = value lines' },
    ]);
  if (first !== undefined) throw new ScenarioError(problems);
  return [...settings.values()];
}

function findFirstNonBlank(text: string, offset: number): number {
  let at = offset;
  while (text[at] === ' ' || text[at] === '\t') at++;
  return at;
}

interface ParsedConfLine {
  readonly setting?: ConfSetting;
  readonly problem?: string;
  readonly end: number;
}

/** Reads the line that starts at `offset`, including any continuation lines of its value. */
function readLine(text: string, offset: number): ParsedConfLine {
  const match = (pattern: RegExp): readonly [end: number, first: string, second: string] | null => {
    pattern.lastIndex = offset;
    const found = pattern.exec(text);
    return found && [offset + found[0].length, found[1] ?? '', found[2] ?? ''];
  };
  const isOpened = match(opening) !== null;
  const between = match(isOpened ? severalLines : quoted);
  if (between !== null) {
    const [end, key, value] = between;
    return { setting: { key, value: isOpened ? trimLineEnds(value) : value }, end };
  }
  if (isOpened) return { problem: "unterminated value: the closing ''' is missing", end: text.length };
  const [end, key, value] = match(bare) ?? [offset, '', ''];
  // The last line of a base64 key or certificate ends with `=`, but is not a setting.
  const isSetting = keyShape.test(key) && !value.startsWith('=');
  if (isSetting && value.trim() !== '') return { setting: toBareSetting(key, value.trim()), end };
  const [includeEnd, files] = match(include) ?? [offset, ''];
  if (includeEnd > offset) return { setting: parseInclude(files.trim()), end: includeEnd };
  const [nothingEnd] = match(nothing) ?? [offset];
  if (nothingEnd > offset) return { end: nothingEnd };
  const lineEnd = text.indexOf('\n', offset);
  const problem =
    isSetting && /^[a-z][a-z0-9_.]*$/.test(key) ? `${key} has no value` : 'expected key = value';
  return { problem, end: lineEnd < 0 ? text.length : lineEnd + 1 };
}

function toBareSetting(key: string, value: string): ConfSetting {
  const hint = 'remove the double quotes: in rabbitmq.conf, they are part of the value';
  return { key, value, ...(/^".*"$/.test(value) && { hint }) };
}

function trimLineEnds(value: string): string {
  const isLineEnd = (at: number): boolean => value[at] === '\n' || value[at] === '\r';
  let from = 0;
  let to = value.length;
  while (isLineEnd(from)) from++;
  while (to > from && isLineEnd(to - 1)) to--;
  return value.slice(from, to);
}

function parseInclude(written: string): ConfSetting {
  const files = /^[\w./*-]*(?:\/|\.conf)[\w./*-]*/.exec(written)?.[0] ?? WITHHELD;
  return {
    key: `include ${files}`,
    value: files,
    remark: `include ${formatFlowValue(files)}: these files were not read`,
    isInclude: true,
    mayImport: true,
  };
}
