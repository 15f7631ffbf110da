/**
 * The files that the current command has read. Readers register them, so that no output can overwrite an input, even
 * one that only another file names.
 */

/** Null outside of a command: a program that uses the library would collect names forever. */
let files: Set<string> | null = null;

export function trackFilesRead(): void {
  files = new Set();
}

/** `-` is standard input, which a shell may have redirected from a file. */
export function noteFileRead(file: string): void {
  files?.add(file);
}

export function listFilesRead(): readonly string[] {
  return [...(files ?? [])];
}
