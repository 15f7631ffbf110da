import type { Definitions } from '../rabbitmq/node/operator/definitions.ts';

/** Definitions that a step of `chaos` imports from a file. */
export interface StepImport {
  readonly name: string;
  readonly definitions: Definitions;
  readonly text: string;
  /** Text of the file without passwords, for results and reports. */
  readonly shown: string;
}
