/** Skips the tests that cannot run on Windows, and says why. */
import { symlinkSync } from 'node:fs';
import process from 'node:process';
import { TestRunner } from 'vitest';

/** Ends the running test as skipped, unless the system has the feature. */
export function needPosix(
  feature: 'a POSIX shell' | 'named pipes' | 'devices' | 'file modes' | 'POSIX paths',
): void {
  TestRunner.getCurrentTest()!.context.skip(process.platform === 'win32', `needs ${feature}`);
}

/** Windows grants symbolic links only to some users. For the others, the running test is skipped. */
export function createLink(target: string, link: string): void {
  try {
    symlinkSync(target, link);
  } catch (error) {
    const isDenied = process.platform === 'win32' && (error as NodeJS.ErrnoException).code === 'EPERM';
    TestRunner.getCurrentTest()!.context.skip(isDenied, 'needs the privilege to create symbolic links');
    throw error;
  }
}
