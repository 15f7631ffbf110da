/**
 * Follows a page as a reader would, and captures what its commands print. CONTRIBUTING.md describes the blocks:
 * files are saved, diffs are applied, and each `$` line of a `console` block is run.
 */
import { cpSync, existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { env, execPath } from 'node:process';
import { WatchedProcess } from '../shared/processes.ts';
import { CODE_BLOCK, pages, sections } from './pages.ts';

/** Pages that share a working folder, in reading order: the whole tutorial, and every other page on its own. */
export function walkthroughs(): readonly (readonly string[])[] {
  const tutorial = sections()
    .flatMap(({ entries }) => entries.map(({ page }) => page))
    .filter((page) => page.startsWith('docs/getting-started/'));
  const others = pages.filter(
    (page) => !tutorial.includes(page) && /^```console$/m.test(readFileSync(page, 'utf8')),
  );
  return [tutorial, ...others.map((page) => [page])];
}

/**
 * Adds `--jobs 1` to the arguments of a shell function that starts Watership. Tests fill every core already, so workers
 * would only add their warm-up.
 */
export const WITHOUT_WORKERS = `case "$*" in
  *--jobs*) ;;
  run\\ * | compare\\ * | test* | audit* | find\\ * | incident\\ * | upgrade\\ * | capacity\\ * | alerts\\ *) set -- "$@" --jobs 1 ;;
esac`;

/** A reader's project folder, in which `npx watership` starts the given program. */
export class Workspace {
  readonly exitCodes: (number | string | null)[] = [];
  private lastFile: string | null = null;

  /** With `keepsWallTimes`, a block that differs only in elapsed times is left as it is. */
  constructor(
    readonly folder: string,
    private readonly program: string,
    private readonly keepsWallTimes = false,
  ) {
    const installed = path.join(folder, 'node_modules/watership');
    mkdirSync(installed, { recursive: true });
    for (const part of ['docs', 'scenarios']) symlinkSync(path.resolve(part), path.join(installed, part));
  }

  /** Returns the text of the page with the current output in its `console` blocks. */
  async follow(page: string): Promise<string> {
    const text = readFileSync(page, 'utf8');
    const blocks: string[] = [];
    for (const [block, language = '', content = ''] of text.matchAll(CODE_BLOCK)) {
      if (language === 'diff') this.patch(page, content);
      else if (language !== 'console') this.save(language, content);
      blocks.push(
        language === 'console' ? `\`\`\`console\n${await this.refresh(page, content)}\`\`\`` : block,
      );
    }
    return text.replaceAll(CODE_BLOCK, () => blocks.shift()!);
  }

  private save(language: string, content: string): void {
    const scenario = language === 'yaml' ? /^name: (\S+)$/m.exec(content)?.[1] : undefined;
    const file = /^(?:#|\/\/) ([\w./-]+\.\w+)\n/.exec(content)?.[1] ?? (scenario && `${scenario}.yaml`);
    if (file === undefined) return;
    this.lastFile = path.join(this.folder, file);
    mkdirSync(path.dirname(this.lastFile), { recursive: true });
    writeFileSync(this.lastFile, content);
  }

  private patch(page: string, diff: string): void {
    const side = (dropped: string): string =>
      diff
        .split('\n')
        .filter((line) => !line.startsWith(dropped))
        .map((line) => line.slice(1))
        .join('\n');
    const text = this.lastFile === null ? '' : readFileSync(this.lastFile, 'utf8');
    if (this.lastFile === null || !text.includes(side('+')))
      throw new Error(`${page}: this diff does not apply to the file above it:\n${diff}`);
    writeFileSync(
      this.lastFile,
      text.replace(side('+'), () => side('-')),
    );
  }

  private async refresh(page: string, transcript: string): Promise<string> {
    const commands = [...transcript.matchAll(/^\$ (.*)$/gm)].map(([, command = '']) => command);
    if (commands.length === 0) throw new Error(`${page}: a console block has no "$" line:\n${transcript}`);
    let current = '';
    for (const command of commands) current += `$ ${command}\n${await this.run(page, command)}`;
    const isTimed =
      this.keepsWallTimes && commands.some((command) => /watership (test|merge|drill)\b/.test(command));
    return isTimed && maskWallTimes(current) === maskWallTimes(transcript) ? transcript : current;
  }

  private async run(page: string, command: string): Promise<string> {
    const script = command === 'npm start' ? startCommand() : command;
    for (const [file] of script.matchAll(/\bscenarios\/[\w./-]+/g))
      if (existsSync(file) && !existsSync(path.join(this.folder, file)))
        cpSync(file, path.join(this.folder, file), { recursive: true });
    const isTest = env['VITEST'] !== undefined;
    const npx = ['npx() {', 'shift', isTest ? WITHOUT_WORKERS : '', '"$NODE" "$PROGRAM" "$@"', '}'];
    const shell = new WatchedProcess(['bash', '-o', 'pipefail', '-c', [...npx, script].join('\n')], {
      cwd: this.folder,
      env: {
        PATH: env['PATH'],
        NODE_COMPILE_CACHE: env['NODE_COMPILE_CACHE'],
        HOME: this.folder,
        WATERSHIP_CACHE: 'off',
        NODE: execPath,
        PROGRAM: this.program,
        NO_COLOR: '1',
      },
      // Outside tests, somebody watches, and can interrupt it.
      ...(!isTest && { deadlineMs: Infinity }),
    });
    const status = await shell.waitForExit();
    this.exitCodes.push(status);
    const { stdout, stderr } = shell;
    // 1 reports a finding, and 141 means that `head` closed the pipe.
    if (status !== 0 && status !== 1 && status !== 141)
      throw new Error(`${page}: "${command}" exited with ${status}:\n${stderr}${stdout}`);
    if (status === 1 && stdout === '') throw new Error(`${page}: "${command}" failed:\n${stderr}`);
    return this.asInstalled(stdout).replaceAll(/ +$/gm, '').replace(/\n+$/, '\n');
  }

  /** Replaces the paths of this machine with those that a reader of an installed package sees. */
  private asInstalled(output: string): string {
    const root = path.resolve();
    return output
      .replaceAll(`${this.folder}/`, '')
      .replaceAll(`${path.relative(this.folder, root)}/scenarios/`, 'node_modules/watership/scenarios/')
      .replaceAll(`${root}/scenarios/`, 'node_modules/watership/scenarios/');
  }
}

/**
 * `test`, `merge` and `drill` print the elapsed time, which differs from run to run and can move a line break. So do
 * the recovery times of a drill that falls back to real time.
 */
function maskWallTimes(text: string): string {
  return text
    .replaceAll(/recovered in .*/g, 'recovered')
    .replaceAll(/ {2,}[\d.]+ (?:ms|s|min)$/gm, '')
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/took [\d.]+ (?:ms|s|min)/g, '');
}

/** What `npm start` runs, with the workspace's program in place of the built one. */
function startCommand(): string {
  const { scripts } = JSON.parse(readFileSync('package.json', 'utf8')) as { scripts: { start: string } };
  return scripts.start.replace(/^node \S+/, 'npx watership');
}
