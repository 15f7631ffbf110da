/**
 * The key under which a session or a probe offers the engine itself, with its journal and history. No public module
 * exports it, so a tool can pass its session or context to the core, but cannot reach the engine through it.
 */
export const ENGINE = Symbol('engine');
