/** Random experiments whose answers are easy to get wrong. Each file is named after what makes it hard. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { checkRun } from '../../bench/checker/check.ts';
import { RunRecording } from '../../bench/checker/recording.ts';
import { loadText } from '../simulation.ts';

const folder = path.join(import.meta.dirname, 'hard-cases');

test.each(readdirSync(folder))('the answer for %s agrees with the journal', (file) => {
  const [scenario] = loadText(file, readFileSync(path.join(folder, file), 'utf8'));
  const recording = new RunRecording(scenario!);
  expect(recording.isIncomplete).toBe(false);
  expect(checkRun(recording, { blame: true })).toEqual([]);
});
