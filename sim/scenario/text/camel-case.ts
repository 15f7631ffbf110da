/** Converts keys of RabbitMQ (`auto_delete`, `apply-to`) to those of the model (`autoDelete`). */

type CamelCase<Key> = Key extends `${infer Head}_${infer Tail}` | `${infer Head}-${infer Tail}`
  ? `${Head}${Capitalize<CamelCase<Tail>>}`
  : Key;

type CamelCased<Row> = { readonly [Key in keyof Row as CamelCase<Key>]: Row[Key] };

/** Returns the row with the same values in the same order. Keys inside the values stay as they are. */
export function toCamelCase<Row extends object>(row: Row): CamelCased<Row> {
  const renamed = (key: string): string =>
    key.replaceAll(/[-_]([a-z])/g, (_, letter: string) => letter.toUpperCase());
  return Object.fromEntries(
    Object.entries(row).map(([key, value]) => [renamed(key), value]),
  ) as CamelCased<Row>;
}
