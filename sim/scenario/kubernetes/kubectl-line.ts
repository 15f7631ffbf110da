/** The options and targets of a `kubectl` command line. */
import { describeIgnored, listTableOptions, type TableOption } from '../text/option-table.ts';
import { didYouMean } from '../text/suggest.ts';
import { GLOBAL_OPTIONS, KUBECTL_COMMANDS, KUBECTL_RESOURCES, TARGET_OPTIONS } from './kubectl-table.ts';

export interface KubectlLine {
  readonly command: string;
  readonly operands: readonly string[];
  /** By their long names. A flag has the value `true`, unless the line gives it another. */
  readonly options: ReadonlyMap<string, string>;
  /** The words after `--`. */
  readonly inner: readonly string[];
  /** What the line asks for and the run leaves out or assumes. */
  readonly warnings: string[];
}

export function parseKubectlLine(words: readonly string[]): KubectlLine {
  // Options may precede the command that defines them.
  const { command } = splitLine(words, listTableOptions(GLOBAL_OPTIONS, ...Object.values(KUBECTL_COMMANDS)));
  const [, own = {}] = Object.entries(KUBECTL_COMMANDS).find(([name]) => name === command) ?? [];
  return splitLine(words, listTableOptions(GLOBAL_OPTIONS, own));
}

function splitLine(words: readonly string[], known: readonly TableOption[]): KubectlLine {
  const find = (spelling: string) => known.find(({ spellings }) => spellings.includes(spelling));
  const names: string[] = [];
  const options = new Map<string, string>();
  const warnings: string[] = [];
  let at = 0;
  for (; at < words.length && words[at] !== '--'; at++) {
    const word = words[at]!;
    if (!word.startsWith('-')) {
      names.push(word);
      continue;
    }
    // A short option may have its value attached, as in `-lapp=shop`.
    const form = find(word.slice(0, 2))?.takesValue ? /^(..)=?(.+)?$/s : /^([^=]*)(?:=(.*))?$/s;
    const [, spelling = '', value] = form.exec(word)!;
    const option = find(spelling);
    if (option === undefined) {
      const hint = didYouMean(
        spelling,
        known.map(({ name }) => name),
      );
      warnings.push(
        `the option ${spelling.slice(0, 60)} is unknown, so the command runs without it${hint ? ` (${hint})` : ''}`,
      );
      continue;
    }
    if (option.name === '--for' && options.has('--for'))
      warnings.push('only the last --for counts in the run, but a recent kubectl waits for each in turn');
    options.set(option.name, value ?? (option.takesValue ? (words[++at] ?? '') : 'true'));
    if (option.support === 'not_modelled' && !TARGET_OPTIONS.includes(option.name))
      warnings.push(describeIgnored(option.name));
  }
  return { command: names[0] ?? '', operands: names.slice(1), options, inner: words.slice(at + 1), warnings };
}

export function hasFlag({ options }: KubectlLine, name: string): boolean {
  return !['false', 'none', undefined].includes(options.get(name));
}

interface KubectlTarget {
  /** Undefined for a resource that the simulated cluster does not have. */
  readonly resource: keyof typeof KUBECTL_RESOURCES | undefined;
  readonly type: string;
  /** Undefined if the line has only the type. */
  readonly name: string | undefined;
}

/** Reads `TYPE[,TYPE] [NAME...]` and `TYPE/NAME...`. */
export function listTargets(operands: readonly string[]): readonly KubectlTarget[] {
  const [first, ...rest] = operands;
  if (first === undefined) return [];
  const types = first.split('/')[0]!.split(',');
  const names = first.includes('/') ? operands : rest;
  if (names.length === 0) return types.map((type) => toTarget(type));
  return names.flatMap((word) => {
    const [head = '', name] = word.split('/');
    return name === undefined ? types.map((type) => toTarget(type, head)) : toTarget(head, name);
  });
}

/** A type without its API group: `StatefulSet.apps` becomes `statefulset`. */
export function toPlainType(type: string): string {
  return type.toLowerCase().split('.')[0]!;
}

function toTarget(type: string, name?: string): KubectlTarget {
  const plain = toPlainType(type);
  const [resource] =
    Object.entries(KUBECTL_RESOURCES).find(([, spellings]) => spellings.includes(plain)) ?? [];
  return { resource: resource as KubectlTarget['resource'], type, name };
}

/** The operator calls its StatefulSet after the RabbitmqCluster, with `-server` appended. */
export function isSetName(name: string, setName: string): boolean {
  return name.replace(/-server$/, '') === setName.replace(/-server$/, '');
}

/**
 * The pods that a label selector matches. A scenario has no labels, so only those are known whose value names
 * RabbitMQ, the StatefulSet, its Helm release or one of its pods.
 */
export function selectPods(selector: string, setName: string): readonly string[] | 'all' {
  let pods: readonly string[] | 'all' = 'all';
  for (const term of selector.split(',')) {
    const [, key = '', value = ''] = /^\s*([\w./-]+)\s*==?\s*([\w.-]+)\s*$/.exec(term) ?? [];
    const isRelease = /(?:instance|release)$/.test(key) && setName.startsWith(`${value}-`);
    if (key.endsWith('/pod-name') && value.replace(/-\d+$/, '') === setName) pods = [value];
    else if (value !== 'rabbitmq' && !isSetName(value, setName) && !isRelease) return [];
  }
  return pods;
}
