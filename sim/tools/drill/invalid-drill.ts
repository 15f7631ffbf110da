/** Thrown for options, scenarios and commands that a drill cannot use. Nothing has been started yet. */
export class InvalidDrill extends Error {
  override readonly name = 'InvalidDrill';

  /** `hint` says what was probably meant, or what to do instead. */
  constructor(
    readonly problem: string,
    readonly hint?: string,
  ) {
    super(hint === undefined ? problem : `${problem}: ${hint}`);
  }
}
