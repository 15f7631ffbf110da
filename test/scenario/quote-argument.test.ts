// A printed argument reaches the program unchanged. `.ci/wine` pastes some into cmd.exe itself.
import { expect, test } from 'vitest';
import { spawnSync } from '../../bench/shared/processes.ts';
import { quoteArgument } from '../../sim/scenario/text/quote-argument.ts';
import { needPosix } from '../posix.ts';

/** Every word of up to four of these characters. */
const characters = ['', 'a', ' ', '"', "'", '\\', '$', '`', '!', '<', '&', '*'];
const extend = (words: readonly string[]) => words.flatMap((word) => characters.map((each) => word + each));
const words = [...new Set(extend(extend(extend(characters))))];

/** The argument as a program on Windows gets it; null if cmd.exe sees an operator, or the word falls apart. */
function readOnWindows(line: string): string | null {
  const parts = line.split('"');
  if (parts.length % 2 === 0 || parts.some((part, at) => at % 2 === 0 && /[&|<>^]/.test(part))) return null;
  let [word, isQuoted] = ['', false];
  for (let rest = line; rest !== '';) {
    const [run = '', slashes] = /^(\\*)"|^./.exec(rest)!;
    rest = rest.slice(run.length);
    if (run === ' ' && !isQuoted) return null;
    word += slashes === undefined ? run : '\\'.repeat(Math.floor(slashes.length / 2));
    if (slashes === undefined) continue;
    if (slashes.length % 2 === 1) word += '"';
    else if (isQuoted && rest.startsWith('"')) [word, rest] = [`${word}"`, rest.slice(1)];
    else isQuoted = !isQuoted;
  }
  return word;
}

test.each([
  ['checks/parcels.yaml', 'checks/parcels.yaml'],
  ['my shop\\parcels.yaml', '"my shop\\parcels.yaml"'],
  ['matrix.net_ticktime=[8s, 60s]', '"matrix.net_ticktime=[8s, 60s]"'],
  ['rabbitmq="4.2"', '"rabbitmq=\\"4.2\\""'],
])('%s is written as %s for both shells', (word, quoted) => {
  expect([quoteArgument(word, 'sh'), quoteArgument(word, 'cmd')]).toEqual([quoted, quoted]);
});

test('sh reads every word back', () => {
  needPosix('a POSIX shell');
  const input = `printf '%s\\0' ${words.map((word) => quoteArgument(word, 'sh')).join(' ')}`;
  expect(spawnSync('sh', [], { input, encoding: 'utf8' }).stdout.split('\0').slice(0, -1)).toEqual(words);
});

test('the rules of cmd.exe and of the C runtime read every word back', () => {
  expect(words.filter((word) => readOnWindows(quoteArgument(word, 'cmd')) !== word)).toEqual([]);
});
