/** The id of a message as results and exports show it, such as `shop-17`. */
import type { Journal } from '../../../kernel/journal.ts';

/** A message as records and methods refer to it. `publisher` is the journal's number for the publisher's name. */
export interface MessageNumbers {
  readonly publisher: number;
  readonly sequence: number;
}

export function formatMessageId(journal: Journal, { publisher, sequence }: MessageNumbers): string {
  return `${journal.text(publisher)}-${sequence}`;
}

/** Parses an id such as `shop-17`. Any other text gives sequence 0 and an empty publisher name. */
export function parseMessageId(journal: Journal, id: string): MessageNumbers {
  const [, publisher = '', sequence] = /^(.*)-(\d+)$/.exec(id) ?? [];
  return { publisher: journal.intern(publisher), sequence: Number(sequence ?? 0) };
}
