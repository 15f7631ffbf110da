/** Reads the policies that a script sets with `rabbitmqctl set_policy`. */
import { type Data, toMap } from '../../../../scenario/text/document.ts';
import { tryParseJson } from '../../../../scenario/text/json.ts';
import type { DefinitionFields } from '../../cluster/definitions.ts';
import type { TextFile } from '../../kubernetes/manifests/cluster-files.ts';
import type { DeclaredEntry } from '../project.ts';
import { findLineNumber } from './certain-text.ts';

const COMMAND =
  /\brabbitmqctl\b((?:\\\r?\n|[^\n;&|])*?)\bset_policy\b((?:'\{[^']{0,2000}\}'|\\\r?\n|(?!&&)[^\n;])*)/g;
const OPTION = /\s(-p|-n|--vhost|--node|--priority|--apply-to)[ =]+["']?([^\s"']+)["']?/g;
const OPERANDS = /^\s*(["']?)([\w.:-]+)\1\s+(["']?)(\S*?)\3\s+["'](\{.*\})["']/;

/** Undefined unless every command in the file is literal, because one policy can outrank another. */
export function readScriptedPolicies({ file, text }: TextFile): readonly DeclaredEntry[] | undefined {
  const policies = [...text.matchAll(COMMAND)].flatMap(({ index, 1: before, 2: after }) => {
    const fields = parsePolicy(`${before} ${after}`);
    if (fields === null) return [];
    const location = { file, line: findLineNumber(text, index) };
    return { name: fields.name, vhost: fields.vhost, fields, location, locateKey: () => location };
  });
  return policies.length === text.match(/\b(?:set|clear)_policy\b/g)?.length ? policies : undefined;
}

function parsePolicy(
  written: string,
): (DefinitionFields & { readonly name: string; readonly vhost: string }) | null {
  // Inside `sh -c "..."`, the quotes of the definition are escaped.
  const line = written.replaceAll(/\\?\r?\n/g, ' ').replaceAll(/\\+"/g, '"');
  const options = new Map([...line.matchAll(OPTION)].map(([, name, value]) => [name, value]));
  const { 2: name, 4: pattern = '', 5: json = '' } = OPERANDS.exec(line.replaceAll(OPTION, ' ')) ?? [];
  const vhost = options.get('-p') ?? options.get('--vhost') ?? '/';
  const priority = Number(options.get('--priority') ?? 0);
  const applyTo = options.get('--apply-to') ?? 'all';
  const definition = toMap(tryParseJson(json) as Data);
  // What a doubled backslash means depends on how many shells read it.
  const isLiteral = !/\$[\w({$]|\{\{|`|\\\\/.test([pattern, json, vhost, applyTo].join(' '));
  if (name === undefined || !isLiteral || Number.isNaN(priority) || Object.keys(definition).length === 0)
    return null;
  return { name, vhost, pattern, 'apply-to': applyTo, priority, definition };
}
