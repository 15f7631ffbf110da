/** The Erlang cookie of a node for which the scenario names none. */
export const DEFAULT_COOKIE = 'watership';
