/** The files that a state is saved as, and the command that runs them from the folder of the downloads. */
import { formatReplayCommand } from '../../../engine/replay.ts';
import { loadState, type PlayState } from './state.ts';

export interface SavedFile {
  readonly name: string;
  readonly text: string;
}

/**
 * The scenario with this `text`, and then the files that it imports. A download cannot make a folder, so a file from
 * another folder gets its path as its name, in the scenario too.
 */
export function listSavedFiles(state: PlayState, text: string): readonly SavedFile[] {
  const imports = Object.entries(state.origin.files ?? {}).flatMap(([path, content]) => {
    const mention = new RegExp(`(?<=[\\s"'])${path.replaceAll(/[^\w/]/g, '\\$&')}(?=[\\s"',}]|$)`, 'g');
    return text.search(mention) === -1 ? [] : { name: toFileName(path), text: content, mention };
  });
  const scenario = imports.reduce((renamed, { name, mention }) => renamed.replaceAll(mention, name), text);
  return [
    { name: chooseFileName(state), text: scenario },
    ...imports.map(({ name, text: content }) => ({ name, text: content })),
  ];
}

/** A changed scenario gets another name than its file: its own `name`, or the old one with a mark. */
export function chooseFileName({ origin, text }: PlayState): string {
  const old = toFileName((origin.file.split(/[/\\]/).at(-1) ?? '').replace(/\.ya?ml$/, '')) || 'scenario';
  if (origin.isAsStored && text === origin.text) return `${old}.yaml`;
  const name = readName(text);
  const isRenamed = name !== '' && name !== readName(origin.text) && name !== old;
  return `${isRenamed ? name : `${old}-changed`}.yaml`;
}

function readName(text: string): string {
  const [, name = ''] = /^name:[ \t]*["']?([^"'#\n]*)/m.exec(text) ?? [];
  return toFileName(name.trim()).slice(0, 60);
}

/** Replaces the characters that a browser would replace in its own way. */
function toFileName(text: string): string {
  return text.replaceAll(/[^\p{L}\p{N}._-]+/gu, '-').replace(/^[.-]+/, '');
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
