/** Scenario in the making. Each part that the loader refuses becomes a comment, until nothing is refused. */
import { inspectText } from '../../../scenario/load.ts';
import type { DataMap } from '../../../scenario/text/document.ts';
import { type Problem, ScenarioError } from '../../../scenario/problem.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { invariant } from '../../../kernel/invariant.ts';
import { toPrintable } from '../../../text/printable.ts';
import type { DraftRow } from './row.ts';
import { isWithheld } from './allowed-settings.ts';

/** Rows under a key of the scenario, or at its top level where `key` is null. */
export interface DraftSection {
  readonly key: string | null;
  /** True if the rows directly follow the lines of the head. */
  readonly continuesHead?: true;
  readonly remarks: readonly string[];
  readonly rows: readonly DraftRow[];
}

/** A row of a list as it was written, with a mistake that the loader found in it. */
export interface InvalidRow {
  readonly list: string;
  readonly fields: DataMap;
}

/** File name for the loader. The loader's messages have this name, but they are never shown. */
const NAME = 'draft';

export class ScenarioDraft {
  private rowOfLine = new Map<number, DraftRow>();
  /** Problems of settings that RabbitMQ itself refuses, by the keys of the settings. */
  readonly invalidSettings = new Map<string, Problem>();
  /** The settings that were left out, because only a later version is known to have them. */
  readonly newerSettings = new Set<DraftRow>();
  /** The rows from the user's files that have a mistake, each with its fields before anything was refused. */
  private readonly invalidFields = new Map<DraftRow, DataMap>();

  /** `head` and `foot` are lines that are always valid, whatever happens to the rows. */
  constructor(
    private readonly head: readonly string[],
    private readonly sections: readonly DraftSection[],
    private readonly foot: readonly string[],
  ) {}

  /** The number of rows from the user's files that were commented out. */
  get leftOut(): number {
    return this.sections.flatMap(({ rows }) => rows).filter((row) => row.serves === null && !row.isActive)
      .length;
  }

  get invalidRows(): readonly InvalidRow[] {
    return this.sections.flatMap(({ key, rows }) =>
      rows.flatMap((row) => {
        const fields = this.invalidFields.get(row);
        return fields === undefined ? [] : { list: key ?? '', fields };
      }),
    );
  }

  /** The text with other sections, unchecked. */
  formatWith(change: (sections: readonly DraftSection[]) => readonly DraftSection[]): string {
    return new ScenarioDraft(this.head, change(this.sections), this.foot).text();
  }

  get length(): number {
    return this.text().length;
  }

  /** Returns the text of a valid scenario. The loop ends, because each round removes something. */
  settle(): string {
    const lists = new Map(this.sections.flatMap(({ key, rows }) => rows.map((row) => [row, key] as const)));

    for (;;) {
      const text = this.text();
      const problems = findProblems(text);
      if (problems.length === 0 && !this.refuseWithheld()) return text;
      for (const problem of problems) {
        const { kind, line, column, message, hint, fault } = problem;
        const row = this.rowOfLine.get(line);
        invariant(row !== undefined, `the generated scenario is invalid on line ${line}: ${message}`);
        const advice = kind === 'invalid' && hint !== undefined ? `; ${hint}` : '';
        if (kind === 'invalid' && row.settingKey !== null) this.invalidSettings.set(row.settingKey, problem);
        if (kind === 'invalid' && row.serves === null) getOrInsert(this.invalidFields, row, () => row.data);
        if (fault?.kind === 'unmodelled_setting' && fault.isNewer) this.newerSettings.add(row);
        const reason = fault?.kind === 'unmodelled_setting' ? fault.ofAny : message;
        row.refuse(column - 1, toPrintable(reason) + toPrintable(advice), lists.get(row));
      }
    }
  }

  /** The loader takes the mark of a withheld value for a name. Returns true if a setting had one. */
  private refuseWithheld(): boolean {
    const rows = [...this.rowOfLine.values()].filter(
      ({ settingKey, data }) => settingKey !== null && isWithheld(data[settingKey]),
    );
    for (const row of rows) row.refuse(0, 'this value was not copied: it is a variable, or may be a secret');
    return rows.length > 0;
  }

  /** The text without the lines of `foot`. */
  get withoutFoot(): string {
    return `${this.lines().join('\n')}\n`;
  }

  private text(): string {
    return `${[...this.lines(), ...this.foot].join('\n')}\n`;
  }

  private lines(): readonly string[] {
    this.rowOfLine = new Map();
    const lines = [...this.head];
    for (const { key, remarks, rows, continuesHead = false } of this.sections) {
      const shown = rows.filter((row) => row.isActive || row.serves === null);
      if (shown.length === 0) continue;
      lines.push(...(continuesHead ? [] : ['']), ...remarks.map((remark) => `# ${remark}`));
      // A key without rows would be null, but a list is needed. So such a key becomes a comment.
      if (key !== null) lines.push(shown.some((row) => row.isActive) ? `${key}:` : `# ${key}:`);
      for (const row of shown.filter((each) => each.sharedReason === null)) {
        lines.push(...row.lines());
        if (row.isActive) this.rowOfLine.set(lines.length, row);
      }
      lines.push(...formatRefusedLines(shown));
    }
    return lines;
  }
}

/** Lists rejected rows below the accepted ones, grouped by reason. */
function formatRefusedLines(rows: readonly DraftRow[]): string[] {
  const said = new Map<string, string[]>();
  for (const row of rows) {
    const reason = row.sharedReason;
    if (reason === null) continue;
    const isSaid = said.has(reason);
    getOrInsert(said, reason, () => []).push(...row.lines(isSaid));
  }
  return [...said.values()].flat();
}

function findProblems(text: string): readonly Problem[] {
  try {
    return inspectText(NAME, text).problems;
  } catch (error) {
    if (error instanceof ScenarioError) return error.problems;
    throw error;
  }
}
