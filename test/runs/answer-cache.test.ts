// The cache gives back what it was given, or nothing. It is private and bounded, and never fails a command.
import {
  chmodSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import path from 'node:path';
import { describe, expect, inject, test } from 'vitest';
import { AnswerCache, openAnswerCache } from '../../sim/runner/answer-cache.ts';
import { findCacheFolder, openCachePart } from '../../sim/runner/cache-folder.ts';
import { needPosix } from '../posix.ts';

const createFolder = (): string => mkdtempSync(path.join(inject('temporaryFolder'), 'cache-'));
const listFiles = (folder: string): string[] => readdirSync(folder).map((name) => path.join(folder, name));

test('a value comes back as it was, but only for its key and its build', () => {
  const folder = createFolder();
  const value = { longest: Infinity, absent: undefined, byName: new Map([['a', 1]]) };
  new AnswerCache(folder, 'one').write(['run', 1], value);
  expect(new AnswerCache(folder, 'one').read(['run', 1])).toStrictEqual(value);
  expect(new AnswerCache(folder, 'one').read(['run', 2])).toBeUndefined();
  expect(new AnswerCache(folder, 'two').read(['run', 1])).toBeUndefined();
});

test('an entry is private, and has nothing of its key', () => {
  needPosix('file modes');
  const folder = createFolder();
  new AnswerCache(folder, 'one').write({ password: 'barley' }, 'answer');
  const [file] = listFiles(folder);
  expect(statSync(file!).mode & 0o077).toBe(0);
  expect(readFileSync(file!, 'latin1')).not.toContain('barley');
});

test.each([
  ['empty', (): Buffer => Buffer.alloc(0)],
  ['cut off', (stored: Buffer) => stored.subarray(0, -1)],
  ['changed', (stored: Buffer) => Buffer.from(stored.toString('latin1').replace('lost', 'kept'), 'latin1')],
])('an entry that is %s is a miss, and can be written again', (_, damage) => {
  const folder = createFolder();
  const cache = new AnswerCache(folder, 'one');
  cache.write('key', 'lost');
  const [file] = listFiles(folder);
  writeFileSync(file!, damage(readFileSync(file!)));
  expect(cache.read('key')).toBeUndefined();
  cache.write('key', 'lost');
  expect(cache.read('key')).toBe('lost');
});

test('a folder that has vanished is a miss', () => {
  const cache = new AnswerCache(path.join(createFolder(), 'gone'), 'one');
  cache.write('key', 'value');
  expect(cache.read('key')).toBeUndefined();
});

test('a full cache drops what was used longest ago, and no file of anyone else', () => {
  const folder = createFolder();
  const cache = new AnswerCache(folder, 'one', 2_500);
  const value = 'x'.repeat(1_000);
  writeFileSync(path.join(folder, 'notes.txt'), value.repeat(5));
  for (const key of ['a', 'b']) cache.write(key, value);
  for (const file of listFiles(folder)) utimesSync(file, 1, 1);
  cache.read('a');
  cache.write('c', value);
  cache.write('too large', value.repeat(3));
  const kept = ['a', 'b', 'c', 'too large'].filter((key) => cache.read(key) !== undefined);
  expect(kept).toEqual(['a', 'c']);
  expect(readdirSync(folder)).toContain('notes.txt');
});

test('the sources have no cache, because no file identifies their build', () => {
  expect(openAnswerCache()).toBeNull();
});

describe('the folder', () => {
  test.each([
    [{ HOME: '/home/ada' }, 'linux', '/home/ada/.cache/watership'],
    [{ HOME: '/Users/ada' }, 'darwin', '/Users/ada/Library/Caches/watership'],
    [{ HOME: '/home/ada', LOCALAPPDATA: '/local' }, 'win32', '/local/watership'],
    [{ HOME: '/home/ada', XDG_CACHE_HOME: '/fast' }, 'linux', '/fast/watership'],
    [{ HOME: '/home/ada', XDG_CACHE_HOME: 'relative' }, 'linux', '/home/ada/.cache/watership'],
    [{ HOME: '/home/ada', WATERSHIP_CACHE: '/own' }, 'linux', '/own'],
    [{ HOME: '/home/ada', WATERSHIP_CACHE: 'off' }, 'linux', null],
    [{}, 'linux', null],
  ])('with %o on %s is %s', (environment, platform, expected) => {
    needPosix('POSIX paths');
    expect(findCacheFolder(environment, platform)).toBe(expected);
  });

  test('is created private, and is not used once others have access', () => {
    needPosix('file modes');
    const root = createFolder();
    const folder = openCachePart('answers', root)!;
    expect(statSync(folder).mode & 0o777).toBe(0o700);
    chmodSync(folder, 0o777);
    expect(openCachePart('answers', root)).toBeNull();
  });

  test('is not used if it cannot be created', () => {
    const file = path.join(createFolder(), 'file');
    writeFileSync(file, '');
    expect(openCachePart('answers', file)).toBeNull();
  });
});
