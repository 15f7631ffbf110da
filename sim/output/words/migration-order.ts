/**
 * The order in which to give queues another type or other arguments. The publishers stop first, because the broker
 * confirms and drops their messages while a queue or its binding is missing. A consumer that still ran could declare it
 * again as it was.
 */
export function describeMigrationOrder(queues: string): string {
  return `stop publishers, drain ${queues}, stop consumers, recreate and rebind, then restart clients`;
}
