/** The command `watership schema`: the JSON Schema for editors. */
import { generateJsonSchema } from '../../scenario/generators/json-schema.ts';
import type { CommandContext, ParsedArguments } from './command.ts';
import { ExitCode } from '../shared/errors.ts';

export function printSchema(_: ParsedArguments, { terminal }: CommandContext): ExitCode {
  terminal.out(generateJsonSchema());
  return ExitCode.held;
}
