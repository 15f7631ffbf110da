/** Calls an `alarm` fault of released JSON a shortage, because the alarm may be shorter or never come. */
export function nameFaultKind(fault: string): string {
  return fault === 'alarm' ? 'shortage' : fault;
}

/** `a partition`, `an outage`. */
export function nameOneFault(fault: string): string {
  const noun = nameFaultKind(fault);
  return `${/^[aeiou]/.test(noun) ? 'an' : 'a'} ${noun}`;
}
