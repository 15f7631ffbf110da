/** Checksums in generated scenarios, configuration and patches. They show whether the user has edited a file. */
import process from 'node:process';

const CHECKSUM_LINE = /\n# Checksum, by which Watership notices edits: \w+\n$/;

/** This file also holds the checksums of the files that were exported with it, because JSON has no comments. */
export const CHECKSUM_HOLDER = 'rabbitmq.conf';

/** Returns the text with its checksum as a last comment. */
export function appendChecksum(text: string): string {
  return `${text}\n# Checksum, by which Watership notices edits: ${computeChecksum(text)}\n`;
}

export function removeChecksum(text: string): string {
  return text.replace(CHECKSUM_LINE, '');
}

/** The line of `CHECKSUM_HOLDER` for another file in its folder. */
export function formatSiblingChecksum(name: string, text: string): string {
  return `# Checksum of ${name}: ${computeChecksum(text)}\n`;
}

function computeChecksum(text: string): string {
  // Loaded on demand: every `run` imports this file, and few of them need a checksum.
  const { createHash } = process.getBuiltinModule('node:crypto');
  return createHash('sha256').update(text).digest('hex').slice(0, 16);
}
