/** Row of a scenario in the making. The part that the simulator refuses becomes a comment with the reason. */
import { formatFlowValue, formatKey } from '../../../scenario/text/flow-text.ts';
import { isEssentialEntry } from '../../../scenario/imports/left-out.ts';
import { type Data, type DataMap as Fields, toMap } from '../../../scenario/text/document.ts';

/** Maps from which single entries can be removed, and a field that can be removed as a whole. */
const divisible = ['arguments', 'definition'];
const dispensable = 'limits';

interface FieldRange {
  readonly field: string;
  /** Entry of the field; null: the whole field. */
  readonly entry: string | null;
  /** Columns of the line, counted from 0. `to` is the first column after the part. */
  readonly from: number;
  readonly to: number;
}

export class DraftRow {
  private readonly fields: Map<string, Data>;
  private readonly notes: string[] = [];
  /** The arguments and policy keys that were refused. */
  readonly skippedKeys: string[] = [];
  private spans: FieldRange[] = [];
  private isRefused = false;
  /** Reason why the whole row was refused; null if it was not refused, or if it was a comment from the beginning. */
  private reason: string | null = null;

  private constructor(
    private readonly head: string,
    fields: Fields,
    private readonly tail: string,
    /** Rows of which one must stay, or this row disappears. Null: the row came from a file of the user. */
    readonly serves: readonly DraftRow[] | null,
  ) {
    this.fields = new Map(Object.entries(fields));
  }

  /** Makes an element of a list: `  - { name: q }`. */
  static fromList(fields: Fields): DraftRow {
    return new DraftRow('  - { ', fields, ' }', null);
  }

  /** Makes an element of a list that exists only for other rows. Without them it disappears. */
  static serving(rows: readonly DraftRow[], fields: Fields): DraftRow {
    return new DraftRow('  - { ', fields, ' }', rows);
  }

  /** Makes an entry of a map, at the top level unless `indent` says otherwise: `net_ticktime: 60s`. */
  static setting(key: string, value: Data, indent = ''): DraftRow {
    return new DraftRow(indent, { [key]: value }, '', null);
  }

  static comment(text: string, indent = '  '): DraftRow {
    const row = new DraftRow(indent, {}, '', null);
    row.isRefused = true;
    row.notes.push(text);
    return row;
  }

  remark(note: string): void {
    this.notes.push(note);
  }

  /** Key of a row that is a setting; null for other rows. */
  get settingKey(): string | null {
    const [key] = this.fields.keys();
    return this.tail === '' && key !== undefined ? key : null;
  }

  /** The fields that have not been refused. */
  get data(): Fields {
    return Object.fromEntries(this.fields);
  }

  /** Why the row, or parts of it, were refused, and any other remarks. */
  get remarks(): readonly string[] {
    return [...this.notes, ...(this.reason === null ? [] : [this.reason])];
  }

  get isActive(): boolean {
    return !this.isRefused && (this.serves?.some((row) => row.isActive) ?? true);
  }

  /** Reason that several refused rows can share; null if this row has comments of its own. */
  get sharedReason(): string | null {
    return this.notes.length === 0 ? this.reason : null;
  }

  /** Returns the lines for the file, comments first. `isReasonShown`: the reason was already written above. */
  lines(isReasonShown = false): string[] {
    const indent = /^ */.exec(this.head)?.[0] ?? '';
    const notes = [
      ...this.notes,
      ...(this.reason === null || isReasonShown ? [] : [this.reason]),
      ...(this.reason === null ? [] : [`  ${this.render().trim()}`]),
    ];
    const comments = notes.map((note) => `${indent}# ${note}`);
    return this.isRefused ? comments : [...comments, this.render()];
  }

  /** Removes the part at a column (from 0) of the row as it was last rendered, or the whole row. */
  refuse(column: number, reason: string, list: string | null = null): void {
    if (this.isRefused) return;
    const span = this.spans.find(({ from, to }) => column >= from && column < to);
    if (span === undefined || (span.entry !== null && isEssentialEntry(list, span.entry))) {
      this.isRefused = true;
      this.reason = reason;
      return;
    }
    const value = this.fields.get(span.field);
    // Two problems can lie in one entry, which is then gone already.
    if (value === undefined) return;
    if (span.entry === null) {
      this.fields.delete(span.field);
      this.notes.push(`skipped: ${formatKey(span.field)} ${formatFlowValue(value)} (${reason})`);
      return;
    }
    const { [span.entry]: entry, ...rest } = value as Fields;
    if (entry === undefined) return;
    this.fields.set(span.field, rest);
    this.skippedKeys.push(span.entry);
    this.notes.push(`skipped: ${formatKey(span.entry)} ${formatFlowValue(entry)} (${reason})`);
  }

  private render(): string {
    this.spans = [];
    let text = this.head;
    let isFirst = true;
    for (const [field, value] of this.fields) {
      const fieldFrom = text.length + (isFirst ? 0 : 2);
      text += `${isFirst ? '' : ', '}${formatKey(field)} `;
      isFirst = false;
      const entries = divisible.includes(field) ? Object.entries(toMap(value)) : [];
      if (entries.length === 0) text += formatFlowValue(value);
      else {
        text += '{ ';
        entries.forEach(([entry, each], index) => {
          const from = text.length + (index === 0 ? 0 : 2);
          text += `${index === 0 ? '' : ', '}${formatKey(entry)} ${formatFlowValue(each)}`;
          this.spans.push({ field, entry, from, to: text.length });
        });
        text += ' }';
      }
      if (field === dispensable) this.spans.push({ field, entry: null, from: fieldFrom, to: text.length });
    }
    return text + this.tail;
  }
}
