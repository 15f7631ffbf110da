/** Formats a whole number with thousands separators, regardless of the locale: `10,403`. */
export function formatThousands(count: number): string {
  return String(count).replaceAll(/\B(?=(?:\d{3})+$)/g, ',');
}
