// After a change, --watch runs only the affected tests again.
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { CommandContext } from '../../../../sim/app/cli/command.ts';
import { readTestRequest } from '../../../../sim/app/cli/test/test-request.ts';
import { watchTests } from '../../../../sim/app/cli/test/watch/watch-tests.ts';
import { listIncludedFiles } from '../../../../sim/inputs/included-files.ts';
import { inFolder, perform, terminalTo } from '../captured.ts';
import { byName } from './setting.ts';
import { Changes, watchFileChanges, type ChangeSource } from '../../../../sim/app/cli/file-changes.ts';
import path from 'node:path';

const folder = inFolder('watched');

function write(file: string, name: string, more = ''): void {
  writeFileSync(path.join(folder, file), `name: ${name}\nnodes: [a]\n${more}`);
}

beforeEach(() => {
  mkdirSync(path.join(folder, 'sub'), { recursive: true });
  write('one.yaml', 'one');
  write('two.yaml', 'two');
  write('sub/three.yaml', 'three');
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

/** Watches the folder. Returns the names of the tests that ran, one list for each round. */
async function rounds(
  source: ChangeSource,
  ...options: readonly string[]
): Promise<readonly (readonly string[])[]> {
  const ran: string[][] = [[]];
  const context: CommandContext = {
    terminal: terminalTo({
      out: () => undefined,
      err: (text) => {
        if (text.includes('Waiting')) ran.push([]);
      },
    }),
    loadEngine: () =>
      Promise.resolve((each, run) => {
        ran.at(-1)!.push(each.name);
        return byName(each, run);
      }),
    workers: null,
    debug: false,
  };
  const grep = options.length === 0 ? {} : { grep: options };
  const request = readTestRequest(
    { operands: [folder], options: { watch: true, ...grep } },
    context.terminal,
  );
  await watchTests(request, context, source);
  return ran.slice(0, -1);
}

/** A source of changes for tests. Each step does something and returns the changed paths. */
function scripted(...steps: readonly (() => readonly string[])[]): ChangeSource {
  const left = [...steps];
  return {
    watch: () => Promise.resolve(),
    next: () =>
      Promise.resolve(
        left
          .shift()?.()
          .map((file) => path.resolve(folder, file)) ?? null,
      ),
  };
}

describe('--watch after a change', () => {
  test.each([
    { name: 'of a scenario', change: () => ['two.yaml'], ran: ['two'] },
    { name: 'of two scenarios', change: () => ['sub/three.yaml', 'one.yaml'], ran: ['one', 'three'] },
    { name: 'of other files', change: () => ['notes.txt', '.one.yaml.swp'], ran: null },
    {
      name: 'that adds a scenario',
      change: () => {
        mkdirSync(path.join(folder, 'new'));
        write('new/four.yaml', 'four');
        return ['new'];
      },
      ran: ['four'],
    },
    {
      name: 'that removes a scenario',
      change: () => {
        rmSync(path.join(folder, 'two.yaml'));
        return ['two.yaml'];
      },
      ran: null,
    },
    {
      name: 'that breaks a scenario',
      change: () => {
        writeFileSync(path.join(folder, 'one.yaml'), 'name: [');
        return ['one.yaml'];
      },
      ran: [],
    },
  ])('--watch runs only the affected scenarios after a change $name', async ({ change, ran }) => {
    const all = ['one', 'three', 'two'];
    expect(await rounds(scripted(change))).toEqual(ran === null ? [all] : [all, ran]);
  });

  test('--watch runs a scenario again if its definitions change', async () => {
    write('two.yaml', 'two', 'definitions: sub/definitions.json\n');
    writeFileSync(path.join(folder, 'sub/definitions.json'), '{ "queues": [] }');
    expect(listIncludedFiles(path.join(folder, 'two.yaml'))).toEqual([
      path.join(folder, 'sub/definitions.json'),
    ]);
    expect(await rounds(scripted(() => ['sub/definitions.json']))).toEqual([
      ['one', 'three', 'two'],
      ['two'],
    ]);
  });

  test('a change during the tests cancels them, and none is left out afterwards', async () => {
    const saves = [path.resolve(folder, 'two.yaml')];
    const ran = await rounds({
      ...scripted(() => ['two.yaml']),
      watch: async (_, onChange) => saves.splice(0).forEach((file) => onChange!(file)),
    });
    expect(ran).toEqual([['one', 'three', 'two']]);
  });

  test('--watch keeps the selection of --grep', async () => {
    const both = (): readonly string[] => ['two.yaml', 'one.yaml'];
    expect(await rounds(scripted(both), 'two')).toEqual([['two'], ['two']]);
  });
});

describe('files that a scenario includes', () => {
  test.each(['name: [', 'definitions: 7\n', 'a: *b\n', ''])(
    'a scenario with the text %j includes no files',
    (text) => {
      writeFileSync(path.join(folder, 'one.yaml'), text);
      expect(listIncludedFiles(path.join(folder, 'one.yaml'))).toEqual([]);
    },
  );

  test('a missing scenario includes no files', () => {
    expect(listIncludedFiles(path.join(folder, 'nowhere.yaml'))).toEqual([]);
  });
});

describe('many changes within a short time', () => {
  /** A clock that the test controls. `quiet` runs the waiting action. */
  function clock() {
    let due: (() => void) | null = null;
    const later = (action: () => void): (() => void) => {
      due = action;
      return () => {
        if (due === action) due = null;
      };
    };
    return { later, quiet: () => due?.() };
  }

  test('many changes within a short time are reported together, each file once', async () => {
    const { later, quiet } = clock();
    const changes = new Changes(later);
    let seen: readonly string[] | null = null;
    const next = changes.next().then((paths) => (seen = paths));
    for (const file of ['a', 'b', 'a']) changes.add(file);
    await Promise.resolve();
    expect(seen).toBeNull();
    quiet();
    expect(await next).toEqual(['a', 'b']);
  });

  test('changes between two requests are kept', async () => {
    const { later, quiet } = clock();
    const changes = new Changes(later);
    changes.add('a');
    quiet();
    changes.add('b');
    quiet();
    expect(await changes.next()).toEqual(['a', 'b']);
  });
});

test('--watch notices written and new files on a real disk', async () => {
  const real = watchFileChanges(terminalTo({ out: () => undefined, err: (text) => expect.fail(text) }));
  const steps = [
    () => write('two.yaml', 'two-again'),
    () => {
      mkdirSync(path.join(folder, 'new'));
      write('new/four.yaml', 'four');
    },
    () => write('new/four.yaml', 'four-again'),
  ];
  try {
    const ran = await rounds({
      watch: (folders) => real.watch(folders),
      next: async () => {
        const step = steps.shift();
        if (step === undefined) return null;
        step();
        return real.next();
      },
    });
    expect(ran).toEqual([['one', 'three', 'two'], ['two-again'], ['four'], ['four-again']]);
  } finally {
    await real.close();
  }
});

test('--watch refuses --update', async () => {
  const { code, err } = await perform([
    'test',
    folder,
    '--watch',
    '--baseline',
    inFolder('b.json'),
    '--update',
  ]);
  expect(err).toContain('cannot be combined with');
  expect(code).toBe(2);
});
