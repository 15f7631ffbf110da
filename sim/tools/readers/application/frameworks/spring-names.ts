/** Follows the name of a queue, an exchange or a routing key to the Spring property that holds it. */
import { blankComments } from '../../comments.ts';
import type { Codebase } from '../codebase.ts';
import type { Construction, Expression } from '../expressions.ts';
import type { SourceFile } from '../source-file.ts';
import type { SettingLine } from './settings.ts';

const PLACEHOLDER = /\$\{([\w.-]+)(?::([^{}]*))?\}/g;
const INJECTION = /@Value\(\s*"([^"]*)"\s*\)\s*(?:\w+\s+){0,3}String\s+(\w+)/g;
const VARIABLE = /\b([A-Z]\w*)\s+(\w+)\s*[;,)]/g;
const PREFIX = /@ConfigurationProperties\(\s*(?:(?:prefix|value)\s*=\s*)?"([\w.-]+)"/;

/** Spring binds `routing-key`, `routing_key` and `routingKey` alike. */
const relax = (property: string): string => property.toLowerCase().replaceAll(/[-_]/g, '');

function findOnly<Value>(values: readonly Value[]): Value | undefined {
  return new Set(values).size === 1 ? values[0] : undefined;
}

/** What precedes a variable in its declarations, if they agree. The pattern captures that, and then the name. */
function findDeclared({ file, text }: SourceFile, pattern: RegExp, path: string): string | undefined {
  const variable = path.replace(/^this\./, '');
  const matches = [...blankComments(file, text).matchAll(pattern)];
  return findOnly(matches.filter((match) => match[2] === variable).map((match) => match[1]));
}

export class SpringNames {
  constructor(
    private readonly codebase: Codebase,
    /** Null if some were not read. */
    private readonly properties: readonly SettingLine[] | null,
  ) {}

  /** Undefined unless it is a constant, or a property on which all profiles of the module agree. */
  read(source: SourceFile, expression: Expression | undefined): string | undefined {
    const template = expression && this.findTemplate(source, source.resolve(expression));
    const fillIn = (written: string | undefined) =>
      written?.replaceAll(
        PLACEHOLDER,
        (whole, key: string, fallback?: string) => this.lookUp(source, key, fallback) ?? whole,
      );
    // The value of a property may be a placeholder for an environment variable.
    const text = fillIn(fillIn(template));
    return text === undefined || /[$#]\{/.test(text) ? undefined : text;
  }

  private findTemplate(source: SourceFile, value: Expression): string | undefined {
    if (value.kind === 'literal') return typeof value.value === 'string' ? value.value : undefined;
    if (value.kind === 'name') return findDeclared(source, INJECTION, value.path);
    return value.kind === 'construction' ? this.followGetter(source, value) : undefined;
  }

  /** The placeholder for a getter of a class with `@ConfigurationProperties`. */
  private followGetter(source: SourceFile, { name, receiver, positional }: Construction): string | undefined {
    if (receiver?.kind !== 'name' || positional.length > 0) return undefined;
    const type = findDeclared(source, VARIABLE, receiver.path);
    const classes = this.codebase.files.filter(({ file }) => /(\w+)\.java$/.exec(file)?.[1] === (type ?? ''));
    const prefix = findOnly(classes.map(({ text }) => PREFIX.exec(text)?.[1]));
    return prefix && `\${${prefix}.${name.replace(/^get(?=[A-Z])/, '')}}`;
  }

  private lookUp({ file }: SourceFile, key: string, fallback: string | undefined): string | undefined {
    if (this.properties === null) return undefined;
    this.codebase.checkTime();
    const lines = this.properties.filter(
      ({ name, location }) => relax(name) === relax(key) && this.codebase.sharesModule(location.file, file),
    );
    if (lines.length === 0)
      return this.codebase.findValue({ name: key.toUpperCase().replaceAll(/\W/g, '_'), fallback }, file);
    const value = findOnly(lines.map((line) => line.text));
    return typeof value === 'string' && value !== '' ? value : undefined;
  }
}
