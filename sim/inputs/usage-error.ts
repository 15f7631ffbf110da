/**
 * A wrong option, or an input that cannot be used. A command ends with exit code 2 and one message, without a stack.
 */
export class UsageError extends Error {
  /** Hint: the input that was probably meant, or what to do instead. It has no full stop. */
  readonly hint: string | undefined;

  constructor(message: string, hint?: string) {
    super(message);
    this.name = 'UsageError';
    this.hint = hint;
  }
}
