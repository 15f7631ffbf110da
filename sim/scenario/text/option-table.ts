/** Looks up the options of a command line in the tables of its tool. */
import type { OptionTable } from '../../catalog/versions/cli-commands.ts';

export interface TableOption {
  /** The first of its spellings, which a table separates by `|`. */
  readonly name: string;
  readonly spellings: readonly string[];
  readonly takesValue: boolean;
  readonly support: keyof OptionTable;
}

export function listTableOptions(...tables: readonly OptionTable[]): readonly TableOption[] {
  return tables
    .flatMap((table) => Object.entries(table))
    .flatMap(([support, entries]) =>
      entries.split(/\s+/).map((entry) => {
        const spellings = entry.replace(/=$/, '').split('|');
        return {
          name: spellings[0]!,
          spellings,
          takesValue: entry.endsWith('='),
          support: support as keyof OptionTable,
        };
      }),
    );
}

export function describeIgnored(what: string): string {
  return `${what} is not modelled, so the command runs without it`;
}
