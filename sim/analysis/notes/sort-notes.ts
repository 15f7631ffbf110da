/**
 * Separates the notes on keys that lead nowhere. They are listed before the causes, because a typo is quicker to
 * fix than its effects.
 */
export function sortNotes<Listed extends { readonly kind: string }>(
  notes: readonly Listed[],
): { readonly misspelt: readonly Listed[]; readonly others: readonly Listed[] } {
  const isMisspelt = ({ kind }: Listed): boolean => kind === 'key_leads_nowhere';
  return { misspelt: notes.filter(isMisspelt), others: notes.filter((note) => !isMisspelt(note)) };
}
