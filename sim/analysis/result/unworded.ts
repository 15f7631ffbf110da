/**
 * The place of a sentence that has not been written. The analysis finds that "rabbit3 declared rabbit1 down" as a record
 * of the journal, adds that to the statements of the run, and keeps only its index. Types only.
 */

/** Null if there is nothing to say, as for messages whose cause no record shows. */
export type Unworded = { readonly statement: number } | null;
