/** Finds the Dockerfile from which the project builds an image that a deployment names. */
import path from 'node:path';
import { type BuiltImage, readDockerfile } from './dockerfile.ts';
import { parseBrokerImage } from './image.ts';
import type { ProjectFiles } from './project-files.ts';
import { parseCommands } from './provisioning/shell-commands.ts';

interface ImageRecipe {
  /** The folder that the paths start from. */
  readonly folder: string;
  readonly context: string;
  /** Null for the default one in the context. */
  readonly dockerfile: string | null;
}

/** Docker also accepts the default name in lower case. */
export function findDefaultDockerfile(context: string, files: ProjectFiles): string | null {
  return (
    ['Dockerfile', 'dockerfile', 'Containerfile'].map((name) => files.resolve(context, name)).find(Boolean) ??
    null
  );
}

/** Null unless Skaffold or a `docker build` command builds this image from an image of RabbitMQ. */
export function findOwnImage(name: string, files: ProjectFiles): BuiltImage | null {
  if (!/rabbit/i.test(name)) return null;
  for (const { folder, context: written, dockerfile } of [
    ...findSkaffoldRecipes(name, files),
    ...findCommandRecipes(name, files),
  ]) {
    const context = files.resolve(folder, written);
    if (context === null) continue;
    const file =
      dockerfile === null ? findDefaultDockerfile(context, files) : files.resolve(folder, dockerfile);
    const text = file && files.text(file);
    const built = text
      ? readDockerfile({ file, text }, { context, args: new Map(), target: '' }, files)
      : null;
    if (built === null || parseBrokerImage(built.base, built.location).flavour === 'other') continue;
    files.claim(built.location.file);
    return built;
  }
  return null;
}

function stripTag(image: string): string {
  return image.replace(/:[^/]*$/, '');
}

/** Skaffold replaces an image whatever its tag is. */
function findSkaffoldRecipes(name: string, files: ProjectFiles): readonly ImageRecipe[] {
  return files.found
    .filter(({ text }) => /^apiVersion: *skaffold\//m.test(text))
    .flatMap(({ file }) => files.documentsIfValid(file) ?? [])
    .flatMap((document) => document.itemsAt('build', 'artifacts'))
    .filter((artifact) => artifact.textAt('image') === stripTag(name))
    .map((artifact) => {
      const context = artifact.textAt('context') || '.';
      const dockerfile = artifact.textAt('docker', 'dockerfile');
      return {
        folder: path.dirname(artifact.origin.file),
        context,
        dockerfile: dockerfile ? path.join(context, dockerfile) : null,
      };
    });
}

const nestingMax = 3;
const valueLengthMax = 200;

/** Fills in the variables that a script or a Makefile sets to one word. */
function expandVariables(text: string): string {
  const assignments = text.matchAll(/^(?:export +)?(\w+) *[:?]?= *["']?([^\s"']+)["']? *$/gm);
  const values = new Map([...assignments].map(([, name, value]) => [name, value!]));
  const filled = (written: string, level: number): string =>
    written.replaceAll(/\$[({]?(\w+)[)}]?/g, (reference, name: string) => {
      const value = values.get(name);
      return value === undefined || value.length > valueLengthMax || level === nestingMax
        ? reference
        : filled(value, level + 1);
    });
  return text.replaceAll(/^.*\bbuild\b.*$/gm, (line) => filled(line, 0));
}

function findCommandRecipes(name: string, files: ProjectFiles): readonly ImageRecipe[] {
  const isSame = (tag: string): boolean =>
    [name, name.replace(/:latest$/, '')].includes(tag) ||
    (stripTag(name) !== 'rabbitmq' && tag.includes('$') && stripTag(tag) === stripTag(name));
  return files.found
    .filter(({ text }) => text.includes(stripTag(name)))
    .flatMap(({ file, text }) =>
      parseCommands(expandVariables(text), /\b(?:docker|podman) +(?:buildx +|image +)?build\b/g).flatMap(
        ({ words: written }) => {
          const words = written.flatMap((word) => (word.startsWith('--') ? word.split('=') : word));
          const after = (option: RegExp): readonly string[] =>
            words.filter((_, at) => option.test(words[at - 1] ?? ''));
          if (!after(/^(?:-t|--tag)$/).some(isSame)) return [];
          const context = words.find(
            (word, at) =>
              !word.startsWith('-') &&
              !/^(?:-[tf]|--(?:tag|file|build-arg|platform|target))$/.test(words[at - 1] ?? ''),
          );
          return {
            folder: path.dirname(file),
            context: context ?? '.',
            dockerfile: after(/^(?:-f|--file)$/)[0] ?? null,
          };
        },
      ),
    );
}
