/** The containers of a drill: checks the command beforehand, and removes the project of each start afterwards. */
import process from 'node:process';
import { createSecretMask } from '../../../scenario/redaction/secret-mask.ts';
import { quoteShellWord } from '../../../scenario/text/shell-words.ts';
import { toPrintable } from '../../../text/printable.ts';
import { runAtExit } from '../../serve/index.ts';
import { runCalls, runCallsSync } from './calls.ts';
import { type ContainerCommand, parseContainerCommand } from './command.ts';
import { type FixedNames, inspectProject, type Leftover, removeProject } from './project.ts';

export class Containers {
  private readonly reported = new Set<string>();

  private constructor(
    readonly command: ContainerCommand,
    private readonly fixed: FixedNames | null,
    private readonly warn: (line: string) => void,
  ) {}

  /** Null if the command starts no containers. `warn` gets what the drill leaves behind. Throws InvalidDrill. */
  static async of(
    words: readonly string[],
    environment: NodeJS.ProcessEnv,
    warn: (line: string) => void,
  ): Promise<Containers | null> {
    const command = parseContainerCommand(words);
    if (command === null) return null;
    return new Containers(command, await runCalls(inspectProject(command), environment), warn);
  }

  /** False if two starts at once would compete for a container name or write to the same volume. */
  get canRunInParallel(): boolean {
    return this.fixed === null || this.fixed.containers.length + this.fixed.volumes.length === 0;
  }

  get caveats(): readonly string[] {
    const names = (this.fixed?.volumes ?? []).map((name) => `"${name}"`).join(', ');
    return names === ''
      ? []
      : [`These volumes are shared with your other projects, and were not reset: ${names}.`];
  }

  /** Returns the function that removes the project. If the process ends first, the project is removed then. */
  open(project: string, environment: NodeJS.ProcessEnv): () => Promise<void> {
    const removal = () => removeProject(this.command, project, this.fixed);
    const release = runAtExit(() => this.report(runCallsSync(removal(), environment)));
    return async () => {
      this.report(await runCalls(removal(), environment));
      release();
    };
  }

  private report(leftovers: readonly Leftover[]): void {
    const mask = createSecretMask(this.command.engine, process.env);
    for (const { what, command } of leftovers) {
      const line = toPrintable(`${what}: ${command.map((word) => quoteShellWord(mask(word))).join(' ')}`);
      if (!this.reported.has(line)) this.warn(line);
      this.reported.add(line);
    }
  }
}
