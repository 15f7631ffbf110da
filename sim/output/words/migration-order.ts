/**
 * The order in which to give queues another type or other arguments. The publishers stop first, because the broker
 * confirms and drops their messages while a queue or its binding is missing.
 */
export function describeMigrationOrder(queues: string): string {
  return `stop publishers, drain, recreate and rebind ${queues}, then restart clients`;
}
