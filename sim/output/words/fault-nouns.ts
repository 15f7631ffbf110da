/**
 * Replaces two kinds of faults of the JSON in text. An `alarm` is a shortage, because the alarm itself may be
 * shorter or never come. An `outage` is a downtime, because that word is kept for the wait of a client.
 */
const NOUNS: Readonly<Record<string, string>> = { alarm: 'shortage', outage: 'downtime' };

export function nameFaultKind(fault: string): string {
  return NOUNS[fault] ?? fault;
}

/** `a partition`, `a downtime`. */
export function nameOneFault(fault: string): string {
  return `a ${nameFaultKind(fault)}`;
}
