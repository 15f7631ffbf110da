/** The files that a state is saved as, and the command that runs them from the folder of the downloads. */
import { formatReplayCommand } from '../../../engine/replay.ts';
import { mayBeRedacted } from '../../../scenario/redaction/scenario-text.ts';
import { readTopValue } from '../text/descriptions.ts';
import { loadState, type PlayState } from './state.ts';

export interface SavedFile {
  readonly name: string;
  readonly text: string;
}

/** The scenario with this `text`, and then the files that it imports, which it names as they are saved. */
export function listSavedFiles(state: PlayState, text: string): readonly SavedFile[] {
  const imports = listImports(state, text);
  const scenario = imports.reduce((renamed, { name, mention }) => renamed.replaceAll(mention, name), text);
  return [
    { name: chooseFileName(state), text: scenario },
    ...imports.map(({ name, text: content }) => ({ name, text: content })),
  ];
}

/**
 * A page has only those values of an imported file that the model reads, so its copy never gets the file's name. A
 * download cannot make a folder, so the folder becomes part of the name.
 */
function listImports(
  { origin }: PlayState,
  text: string,
): readonly (SavedFile & { readonly mention: RegExp })[] {
  return Object.entries(origin.files ?? {}).flatMap(([path, content]) => {
    const mention = new RegExp(`(?<=[\\s"'])${path.replaceAll(/[^\w/]/g, '\\$&')}(?=[\\s"',}]|$)`, 'g');
    const name = toFileName(path).replace(/(\.\w+)?$/, '-redacted$1');
    return text.search(mention) === -1 ? [] : { name, text: content, mention };
  });
}

/**
 * Only an exact copy gets the name of the scenario's file, since it may be saved over that. A changed scenario gets its
 * own `name`, or the old one with a mark. So does one whose passwords were replaced.
 */
export function chooseFileName(state: PlayState): string {
  const { origin, text } = state;
  const old = toFileName((origin.file.split(/[/\\]/).at(-1) ?? '').replace(/\.ya?ml$/, '')) || 'scenario';
  if (origin.isAsStored && text === origin.text)
    return mayBeRedacted(text) || listImports(state, text).length > 0
      ? `${old}-redacted.yaml`
      : `${old}.yaml`;
  const name = readName(text);
  // Some file systems ignore the case.
  const isRenamed = name !== '' && name !== readName(origin.text) && name.toLowerCase() !== old.toLowerCase();
  return `${isRenamed ? name : `${old}-changed`}.yaml`;
}

function readName(text: string): string {
  return toFileName(
    readTopValue(text, 'name')
      .trim()
      .replaceAll(/['’]/g, ''),
  ).slice(0, 60);
}

/** Replaces the characters that a browser would replace in its own way. */
function toFileName(text: string): string {
  return text.replaceAll(/[^\p{L}\p{M}\p{N}._-]+/gu, '-').replace(/^[.-]+/, '');
}

/** Null if the text has errors. */
export function formatCommand(state: PlayState): string | null {
  const scenario = loadState(state);
  if (scenario === null) return null;
  return formatReplayCommand({
    file: chooseFileName(state),
    seed: state.seed ?? scenario.seed,
    matrix: scenario.matrix,
    overrides: [],
    allowUnmodelled: state.origin.allowUnmodelled === true,
  });
}
