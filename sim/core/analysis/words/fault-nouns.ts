/** Released JSON calls a full disk or memory an `alarm`. But the alarm has another length, or is never raised. */
export function nameFaultKind(fault: string): string {
  return fault === 'alarm' ? 'shortage' : fault;
}

/** `a partition`, `an outage`. */
export function nameOneFault(fault: string): string {
  const noun = nameFaultKind(fault);
  return `${/^[aeiou]/.test(noun) ? 'an' : 'a'} ${noun}`;
}
