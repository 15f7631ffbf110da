/** The JUnit XML writer of all commands. It follows the schema of Jenkins' xUnit plugin. */
import { toPrintable } from '../../text/printable.ts';

export interface JunitReport {
  readonly name: string;
  /** Notes that belong to no suite. They become XML comments. */
  readonly comments?: readonly string[];
  readonly suites: readonly JunitSuite[];
}

export interface JunitSuite {
  readonly name: string;
  readonly cases: readonly JunitCase[];
  /** Total time in seconds; absent if it was not measured. */
  readonly seconds?: number | undefined;
  readonly output?: readonly string[];
}

export interface JunitCase {
  readonly name: string;
  readonly classname: string;
  readonly seconds?: number | undefined;
  /** Absent if the case passed. There is at most one, because some CI systems show only the last. */
  readonly problem?: JunitProblem | undefined;
  readonly output?: readonly string[];
}

export interface JunitProblem {
  readonly kind: 'failure' | 'error' | 'skipped';
  readonly message?: string;
  readonly type?: string;
  readonly lines?: readonly string[];
}

export function formatJunitXml({ name, comments = [], suites }: JunitReport): string {
  const times = suites.flatMap(({ seconds }) => seconds ?? []);
  const attributes = {
    name,
    ...countCases(suites.flatMap(({ cases }) => cases)),
    time: times.length === 0 ? undefined : times.reduce((sum, seconds) => sum + seconds).toFixed(3),
  };
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<${formatTag('testsuites', attributes)}>`,
    ...comments.map(formatComment),
    ...suites.flatMap(formatSuite),
    '</testsuites>',
    '',
  ].join('\n');
}

function count(cases: readonly JunitCase[], kind: JunitProblem['kind']): number {
  return cases.filter(({ problem }) => problem?.kind === kind).length;
}

function countCases(cases: readonly JunitCase[]) {
  return { tests: cases.length, failures: count(cases, 'failure'), errors: count(cases, 'error') };
}

function formatComment(note: string): string {
  return `<!-- ${toPrintable(note)
    .replaceAll(/-(?=-)/g, '- ')
    .replaceAll('>', ')')} -->`;
}

function formatSuite({ name, cases, seconds, output = [] }: JunitSuite): readonly string[] {
  const attributes = {
    name,
    ...countCases(cases),
    skipped: count(cases, 'skipped'),
    time: seconds?.toFixed(3),
  };
  return [
    `<${formatTag('testsuite', attributes)}>`,
    ...cases.flatMap(formatCase),
    ...formatOutput(output),
    '</testsuite>',
  ];
}

function formatCase({ name, classname, seconds, problem, output = [] }: JunitCase): readonly string[] {
  const opening = formatTag('testcase', { name, classname, time: seconds?.toFixed(3) });
  const inner = [...(problem === undefined ? [] : [formatProblemElement(problem)]), ...formatOutput(output)];
  return inner.length === 0 ? [`<${opening}/>`] : [`<${opening}>`, ...inner, '</testcase>'];
}

function formatProblemElement({ kind, message, type, lines = [] }: JunitProblem): string {
  const opening = formatTag(kind, { message, type });
  return message === undefined && lines.length === 0
    ? `<${opening}/>`
    : `<${opening}>${escapeLines(lines)}</${kind}>`;
}

function formatOutput(lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : [`<system-out>${escapeLines(lines)}</system-out>`];
}

/** The inside of an opening tag. Undefined attributes are left out. */
function formatTag(
  name: string,
  attributes: { readonly [name: string]: string | number | undefined },
): string {
  const written = Object.entries(attributes).flatMap(([key, value]) =>
    value === undefined ? [] : `${key}="${escape(String(value))}"`,
  );
  return [name, ...written].join(' ');
}

function escapeLines(lines: readonly string[]): string {
  return lines.map(escape).join('\n');
}

const entities: { readonly [character: string]: string } = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&apos;',
};

/** XML allows neither control characters nor the noncharacters U+FFFE and U+FFFF. */
function escape(written: string): string {
  return toPrintable(written)
    .replaceAll(/[\ufffe\uffff]/g, '\ufffd')
    .replaceAll(/[&<>"']/g, (character) => entities[character] ?? character);
}
