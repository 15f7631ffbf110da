/**
 * Something that the analysis has found, as a kind and its subjects. A table in the output has a sentence for each
 * kind.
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
