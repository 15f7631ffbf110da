/** Reads `helm install` and `helm upgrade` in scripts. Nothing is expanded or run. */
import path from 'node:path';
import type { TextFile } from '../../kubernetes/manifests/cluster-files.ts';
import type { ProjectFiles } from '../project-files.ts';
import { type HelmInstall, isBrokerChart, readValuesFile } from './helm-install.ts';
import { parseAssignments, SET_OPTIONS } from './set-values.ts';
import { createUnknownMap, createValueMaker, UNKNOWN } from './unknown-values.ts';

interface PlacedWord {
  readonly text: string;
  /** Where each of its characters stands in the file. */
  readonly offsets: readonly number[];
}

const COMMAND = /\bhelm3?(?: +--?[\w-]+[ =]\S+)* +(?:install|upgrade)\b(?<!(?:echo|printf) [^;&|\n]*)/g;
const SUBSTITUTION =
  /\$?\{\{.*?\}\}|\$\$?(?:\((?:[^()\n]|\([^()\n]*\))*\)|\{[^}\n]*\}|(?:env:)?\w+|[@*])|`[^`\n]+`|%\w+%/y;
const CONTINUATION = /[\\`^][ \t]*\r?\n/y;
/** In a folded scalar of YAML, the options go on without a sign at the end of the line. */
const FOLD = /\r?\n[ \t]+(?=--?[a-z])/y;
const FOLDER_VARIABLE = /dir|pwd|root|workspace/i;
const FLAG =
  /^(?:-[ig]|--(?:install|wait\S*|atomic|debug|devel|force\S*|create-namespace|cleanup-on-fail|dependency-update|generate-name|re\w+-values|reset-then-reuse-values|dry-run|no-hooks|skip-\S+|insecure-\S+|verify|replace|plain-http))$/;

function matchAt(pattern: RegExp, text: string, at: number): string | undefined {
  pattern.lastIndex = at;
  return pattern.exec(text)?.[0];
}

/** The words up to the end of the command, without their quotes. */
function splitWords({ file, text }: TextFile, start: number): readonly PlacedWord[] {
  const words = [{ text: '', offsets: [] as number[] }];
  let quote = '';
  for (let at = start; at < text.length;) {
    const word = words.at(-1)!;
    const character = text[at]!;
    const append = (added: string, length: number): void => {
      word.text += added;
      word.offsets.push(...Array.from(added, () => at));
      at += length;
    };
    const gap =
      matchAt(CONTINUATION, text, at) ?? (/\.ya?ml$/.test(file) ? matchAt(FOLD, text, at) : undefined);
    // A template or `make` fills in its variables even between single quotes.
    const isExpanded = quote !== "'" || /^(?:\$?\{\{|\$\()/.test(text.slice(at, at + 3));
    const substitution = isExpanded ? matchAt(SUBSTITUTION, text, at) : undefined;
    if (gap !== undefined && quote !== "'") {
      if (/^\s/.test(gap)) words.push({ text: '', offsets: [] });
      at += gap.length;
    } else if (substitution !== undefined) {
      const isFolder =
        FOLDER_VARIABLE.test(substitution) && /^"?\//.test(text.slice(at + substitution.length));
      append(isFolder && /^(?:--values=)?$/.test(word.text) ? '.' : UNKNOWN, substitution.length);
    } else if (character === quote) {
      quote = '';
      at++;
    } else if (character === '\\' && (quote === '' || (quote === '"' && /["\\$]/.test(text[at + 1] ?? ''))))
      append(text[at + 1] ?? '', 2);
    else if (quote !== '') append(character, 1);
    else if (/[\n;&|<>)`]/.test(character)) break;
    else if (character === '"' || character === "'") {
      // A quote at the end of a word and its line closes a string that holds the whole command.
      if (/^[ \t]*\r?(?:\n|$)/.test(text.slice(at + 1, at + 80)) && !word.text.endsWith('=')) break;
      quote = character;
      at++;
    } else if (/\s/.test(character)) {
      words.push({ text: '', offsets: [] });
      at++;
    } else append(character, 1);
  }
  return words.filter((word) => word.text !== '');
}

function sortWords(words: readonly PlacedWord[]) {
  const options: (readonly [name: string, value: PlacedWord])[] = [];
  const operands: PlacedWord[] = [];
  for (let nth = 0; nth < words.length; nth++) {
    const word = words[nth]!;
    const [, name, equals] = /^(-[\w-]+)(=?)/.exec(word.text) ?? [];
    if (name === undefined) operands.push(word);
    else if (equals === '=')
      options.push([
        name,
        { text: word.text.slice(name.length + 1), offsets: word.offsets.slice(name.length + 1) },
      ]);
    else if (FLAG.test(name) || /^-./.test(words[nth + 1]?.text ?? '--')) options.push([name, word]);
    else options.push([name, words[++nth]!]);
  }
  return { options, operands };
}

/** A command may be run from its own folder, from one above it, or after a `cd`. */
function findValuesFile(name: string, script: string, files: ProjectFiles): string | null {
  const depth = files.shortName(script).split('/').length;
  for (let up = 1; up <= depth; up++) {
    const file = files.resolve(path.join(script, '../'.repeat(up)), name);
    if (file !== null) return file;
  }
  const namesakes = files.found.filter(({ file }) => file.endsWith(path.sep + path.normalize(name)));
  return namesakes.length === 1 ? namesakes[0]!.file : null;
}

/** The commands that install a chart called `rabbitmq`. `source` must have no comments. */
export function readHelmCommands(source: TextFile, files: ProjectFiles): readonly HelmInstall[] {
  const { file, text } = source;
  return [...text.matchAll(COMMAND)].flatMap(({ 0: found, index }): readonly HelmInstall[] => {
    const { options, operands } = sortWords(splitWords(source, index + found.length));
    const select = (...names: readonly string[]) =>
      options.flatMap(([name, value]) => (names.includes(name) ? value : []));
    const chart = operands.findLast(
      (each, nth) => isBrokerChart(each.text) && (nth > 0 || each.text.includes('/')),
    );
    if (chart === undefined || select('--dry-run').length > 0) return [];
    const make = createValueMaker(file, text);
    const place = ({ text: data, offsets }: PlacedWord) => make(data, offsets[0] ?? index);
    const alias = chart.text.split('/')[0]!;
    const added = [...text.matchAll(/\bhelm3? +repo +add +(\S+) +(\S+)/g)].find(([, name]) => name === alias);
    const version = select('--version').at(-1);
    const furtherOptions = operands
      .slice(operands.indexOf(chart) + 1)
      .filter((each) => each.text === UNKNOWN);
    return [
      {
        at: make(null, index),
        chart: chart.text,
        repository: select('--repo').at(-1)?.text ?? added?.[2] ?? '',
        version: version === undefined ? null : place(version),
        layers: [
          ...select('--reuse-values', '--reset-then-reuse-values').map((each) =>
            createUnknownMap(place(each)),
          ),
          ...select('-f', '--values').flatMap((word) =>
            word.text
              .split(',')
              .map((name) => readValuesFile(findValuesFile(name, file, files), place(word), files)),
          ),
        ],
        assignments: [
          ...SET_OPTIONS.flatMap((option) =>
            select(option).flatMap(({ text: list, offsets }) =>
              parseAssignments(option, list, (data, at) => make(data, offsets[at] ?? index)),
            ),
          ),
          ...furtherOptions.map((each) => ({ path: [UNKNOWN], value: place(each) })),
        ],
      },
    ];
  });
}
