// Most command lines are read by the parser of yargs alone. The whole of yargs has to read them in the same way.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { commands } from '../../../sim/app/cli/commands.ts';
import { readWithHelp } from '../../../sim/app/cli/read-with-help.ts';
import { readWords, type ParsedWords } from '../../../sim/app/cli/read-words.ts';

const values = ['a.yaml', '7', '-7', '1e3', 'true', 'false', 'a=b', '', '-', '--', '-x', '--no-such.option'];

/** The parts that the program uses. After a failure it uses no values. */
function used({ values: { $0: _program, ...given }, failure, text }: ParsedWords): unknown {
  return failure === null ? { given, text } : { failure };
}

/** `test` has an option of each kind, and `drill` takes a program behind `--`. */
const tried = commands.filter(({ name }) => name === 'test' || name === 'drill');

test.each(tried)('the parser alone reads command lines of $name as the whole of yargs does', (command) => {
  const option = fc.constantFrom('debug', ...Object.keys(command.options)).map((name) => `--${name}`);
  const value = fc.constantFrom(...values);
  const joined = fc.tuple(option, value).map((parts) => parts.join('='));
  const property = fc.property(fc.array(fc.oneof(option, value, joined), { maxLength: 6 }), (words) => {
    const args = [command.name, ...words];
    expect(used(readWords(args, command))).toEqual(used(readWithHelp(args, [command], '0')));
  });
  fc.assert(property, { numRuns: 60, seed: 1 });
});
