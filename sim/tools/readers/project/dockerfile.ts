/** Reads the image that a Dockerfile builds: its base, its variables and the files that it copies. */
import path from 'node:path';
import type { FindingLocation } from '../../../analysis/result/finding.ts';
import type { TextFile } from '../kubernetes/manifests/cluster-files.ts';
import type { Variable } from '../kubernetes/manifests/variables.ts';
import type { Mount } from './container.ts';
import { interpolateText, keepIfResolved } from '../environment.ts';
import type { ProjectFiles } from './project-files.ts';

export interface BuiltImage {
  readonly base: string;
  readonly location: FindingLocation;
  readonly mounts: Mount[];
  readonly variables: Map<string, Variable>;
  /** The text of its RUN, CMD and ENTRYPOINT instructions. */
  readonly commands: string[];
  /** True if it replaces the start command of the base image. */
  hasOwnStart: boolean;
}

export interface Build {
  readonly context: string;
  readonly args: ReadonlyMap<string, string>;
  /** The stage to build; empty for the last one. */
  readonly target: string;
}

export function isDockerfile(file: string): boolean {
  return (
    /(?:^|\.)(?:Dockerfile|Containerfile)(?:\.|$)/i.test(path.basename(file)) &&
    !/\.(?:j2|template|md)$/.test(file)
  );
}

/** Null if the file has no FROM. */
export function readDockerfile(
  { file, text }: TextFile,
  build: Build,
  files: ProjectFiles,
): BuiltImage | null {
  const stages = new Map<string, BuiltImage>();
  const args = new Map<string, string>();
  let image: BuiltImage | null = null;
  let workdir = '/';
  for (const { line, verb, rest } of parseInstructions(text)) {
    const variables: BuiltImage['variables'] | undefined = image?.variables;
    const expanded = interpolateText(rest, (name) => variables?.get(name)?.value ?? args.get(name));
    const words = [...expanded.matchAll(/(?:"[^"]*"|'[^']*'|[^\s"'])+/g)].map(([word]) =>
      word.replaceAll(/^["']|["']$/g, ''),
    );
    const operands = words.filter((word) => !word.startsWith('--'));
    const location = { file, line };
    if (verb === 'ARG')
      for (const [name = '', value] of operands.map(parseAssignment)) {
        const given = build.args.get(name) ?? value;
        if (given !== undefined) args.set(name, given);
      }
    else if (verb === 'FROM') {
      const [base = '', , name = ''] = operands;
      const empty = { base, location, mounts: [], variables: new Map(), commands: [], hasOwnStart: false };
      image = structuredClone(stages.get(base) ?? empty);
      stages.set(name, image);
    } else if (image === null) continue;
    else if (verb === 'ENV') {
      const pairs = words[0]?.includes('=')
        ? words.map(parseAssignment)
        : [[words[0], words.slice(1).join(' ')]];
      for (const [name = '', value = ''] of pairs)
        image.variables.set(name, {
          value: keepIfResolved(value),
          place: { ...location, column: 1, excerpt: '' },
        });
    } else if (verb === 'WORKDIR') workdir = path.posix.resolve(workdir, expanded.trim());
    else if (verb === 'COPY' || verb === 'ADD') {
      const paths = expanded.includes('[')
        ? [...expanded.matchAll(/"([^"]*)"/g)].map(([, each]) => each!)
        : operands;
      const context = words.some((word) => word.startsWith('--from')) ? null : build.context;
      image.mounts.push(...resolveCopies(paths, { context, workdir, location }, files));
    } else if (verb === 'RUN' || verb === 'CMD' || verb === 'ENTRYPOINT') {
      image.commands.push(rest);
      if (verb !== 'RUN' && !isUsualStart(rest)) image.hasOwnStart = true;
    }
  }
  return (build.target === '' ? undefined : stages.get(build.target)) ?? image;
}

/** True for a command that only starts the broker, as the image would. */
export function isUsualStart(command: string): boolean {
  return /^(?:docker-entrypoint\.sh)? ?(?:rabbitmq-server)?$/.test(
    command.replaceAll(/[[\]",\s]+/g, ' ').trim(),
  );
}

function parseAssignment(word: string): readonly (string | undefined)[] {
  const [, name, value] = /^([^=]*)(?:=["']?(.*))?$/s.exec(word) ?? [];
  return [name, value];
}

function parseInstructions(text: string): readonly { line: number; verb: string; rest: string }[] {
  const instructions: { line: number; verb: string; rest: string }[] = [];
  let isContinued = false;
  for (const [at, written] of text.split('\n').entries()) {
    const line = written.trim();
    if (line === '' || line.startsWith('#')) continue;
    const content = line.replace(/\\$/, '');
    if (isContinued) instructions.at(-1)!.rest += ` ${content}`;
    else {
      const [, verb = '', rest = ''] = /^(\S*)\s*(.*)$/s.exec(content) ?? [];
      instructions.push({ line: at + 1, verb: verb.toUpperCase(), rest });
    }
    isContinued = line.endsWith('\\');
  }
  return instructions;
}

interface Copy {
  /** Null if the files come from another stage. */
  readonly context: string | null;
  readonly workdir: string;
  readonly location: FindingLocation;
}

function resolveCopies(
  paths: readonly string[],
  { context, workdir, location }: Copy,
  files: ProjectFiles,
): readonly Mount[] {
  const written = paths.at(-1) ?? '';
  const destination = path.posix.resolve(workdir, written);
  const isFolder = paths.length > 2 || /(?:\/|^\.|\/etc\/rabbitmq|\/conf\.d)$/.test(written);
  return paths.slice(0, -1).map((name) => {
    const source = context === null ? null : files.resolve(context, name.replace(/^\/+/, ''));
    const isFile = source === null ? !name.includes('*') : files.entries(source) === null;
    return {
      target: isFolder && isFile ? path.posix.join(destination, path.basename(name)) : destination,
      source,
      location,
    };
  });
}
