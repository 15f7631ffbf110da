/** Finds the column in which an expectation begins, for annotations. The model only keeps lines. */
import { type Path, locatePath, type SourceDocument } from '../text/document.ts';
import { ScenarioError } from '../problem.ts';
import { readScenarioDocument } from '../spelling/normalise.ts';
import { maskExcerpt } from '../redaction/passwords.ts';

export class ExpectationPlaces {
  private readonly document: SourceDocument | null;
  private readonly lines: readonly string[];

  /** Reads a scenario file. If `text` is not valid, every column is the beginning of its line. */
  constructor(file: string, text: string) {
    this.lines = text.split('\n');
    this.document = tryReadDocument(file, text);
  }

  /** Column (from 1) of the data at `path`, or of the beginning of the line for data from `--set`. */
  findColumn(line: number, path: Path): number {
    const place = this.document && locatePath(this.document, path, 'key');
    return place?.line === line ? place.column : this.getText(line).search(/\S|$/) + 1;
  }

  getText(line: number): string {
    return maskExcerpt((this.lines[line - 1] ?? '').replace(/\r$/, ''));
  }
}

function tryReadDocument(file: string, text: string): SourceDocument | null {
  try {
    return readScenarioDocument(file, text);
  } catch (error) {
    if (error instanceof ScenarioError) return null;
    throw error;
  }
}
