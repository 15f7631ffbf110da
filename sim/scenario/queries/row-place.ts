/** Finds the position of a row in a scenario's lists, for messages after loading. The model itself only keeps lines. */
import { type Data, readField, toList, type Path, locatePath, toData } from '../text/document.ts';
import type { Place } from '../problem.ts';
import { readScenarioDocument } from '../spelling/normalise.ts';

export interface RowReference {
  /** List of the row; null for a key on its own line. */
  readonly list: 'policies' | 'workloads' | 'chaos' | null;
  readonly line: number;
  /** Name of the row, to distinguish rows on the same line. */
  readonly name?: string;
  readonly below: Path;
}

export class RowPlaces {
  private readonly document: ReturnType<typeof readScenarioDocument>;
  private readonly data: Data;

  constructor({ file, text }: { readonly file: string; readonly text: string }) {
    this.document = readScenarioDocument(file, text);
    this.data = toData(this.document);
  }

  /** Position of the row, or of its line if the row comes from an imported file or `--set`. */
  locate({ list, line, name, below }: RowReference): Place {
    const { document } = this;
    const index = toList(readField(this.data, list ?? '')).findIndex(
      (row, at) =>
        locatePath(document, [list!, at], 'key').line === line &&
        (name === undefined || readField(row, 'name') === name),
    );
    if (index >= 0) return locatePath(document, [list!, index, ...below], 'value');
    const excerpt = document.text.split(/\r?\n/)[line - 1] ?? '';
    return { file: document.file, line, column: excerpt.search(/\S|$/) + 1, excerpt };
  }
}

/** The line of a top-level key in any of its spellings; undefined if the file does not have it. */
export function findTopLevelLine(
  { file, text }: { readonly file: string; readonly text: string },
  key: string,
): number | undefined {
  // Every run asks, so the text is only parsed if the key is written in an unusual place.
  const index = text.split('\n').findIndex((line) => line.startsWith(`${key}:`));
  if (index >= 0) return index + 1;
  if (!text.includes(key)) return undefined;
  const document = readScenarioDocument(file, text);
  return document.yaml.has(key) ? locatePath(document, [key], 'key').line : undefined;
}
