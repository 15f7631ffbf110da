/**
 * Declares the statement: something that the analysis has found, as a kind and its arguments instead of a sentence. A
 * table in sim/output has the sentence for each kind.
 */

/** `Subjects` lists what each kind is about. */
export type Statement<Subjects, Kinds extends keyof Subjects = keyof Subjects> = {
  [Kind in Kinds]: { readonly kind: Kind; readonly subjects: Subjects[Kind] };
}[Kinds];

/** Returns a function that makes statements of these kinds. */
export function defineStatements<Subjects extends Record<keyof Subjects, readonly unknown[]>>() {
  return <Kind extends keyof Subjects>(
    kind: Kind,
    ...subjects: Subjects[Kind]
  ): Statement<Subjects, Kind> => ({ kind, subjects });
}
