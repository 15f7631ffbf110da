/** The parts of the help that yargs does not generate: the overview, exit codes, and `completion --help`. */
import { wrapWords } from '../../output/document/terminal/lines.ts';
import type { Command, CommandGroup, ExitCodes } from './command.ts';

const headings: { readonly [group in CommandGroup]: string } = {
  simulate: 'Simulate failures',
  diagnose: 'Find problems',
  plan: 'Plan a change',
  applications: 'Test your application',
  more: 'Less common commands',
  alias: 'Aliases',
};

/** Command of yargs itself, which prints a completion script for the shell in `SHELL`. */
export const completionCommand = 'completion';

export const completionSummary = 'Print a shell completion script';

const HELP_COLUMNS = 80;

type OverviewRow = Pick<Command, 'name' | 'group' | 'summary'>;

/** Describes the simulator's commands and only names the others, or with `showsAll` describes them all. */
export function formatOverview(commands: readonly Command[], showsAll = false): string {
  const all: readonly OverviewRow[] = [
    ...commands,
    { name: completionCommand, group: 'more', summary: completionSummary },
  ];
  const described = all.filter(({ group }) => showsAll || group === 'simulate');
  const named = all.filter((row) => !described.includes(row) && row.group !== 'alias');
  const footer = [
    'Run "watership COMMAND --help" for the options and exit codes of a command.',
    '--version prints the version; --debug adds stack traces to internal errors.',
  ];
  return `${[
    'Usage: watership COMMAND',
    'Simulate failures of a RabbitMQ cluster, and see what happens to each message.',
    ...formatSections(described),
    ...(named.length > 0 ? [formatOtherCommands(named)] : []),
    footer.join('\n'),
  ].join('\n\n')}\n`;
}

function formatSections(rows: readonly OverviewRow[]): readonly string[] {
  const width = Math.max(...rows.map(({ name }) => name.length));
  return Object.entries(headings).flatMap(([group, heading]) => {
    const lines = rows
      .filter((row) => row.group === group)
      .map(({ name, summary }) => `  ${name.padEnd(width)}  ${summary}`);
    return lines.length === 0 ? [] : [[heading, ...lines].join('\n')];
  });
}

function formatOtherCommands(rows: readonly OverviewRow[]): string {
  const names = rows.map(({ name }) => name).join(', ');
  return wrapWords(`"watership --help --all" describes the other commands: ${names}.`, HELP_COLUMNS).join(
    '\n',
  );
}

export const completionHelp = `Usage: watership ${completionCommand}

${completionSummary} for the shell in $SHELL: bash, zsh or fish.
It completes commands, options and file names.

  watership completion >> ~/.bashrc
  watership completion >> ~/.zshrc
  watership completion > ~/.config/fish/completions/watership.fish
`;

/** Each exit code of a command with its meaning, in ascending order. */
export function listExitCodeRows(codes: ExitCodes): readonly (readonly [code: string, meaning: string])[] {
  return Object.entries({ 2: 'invalid command line or input', 3: 'internal error', ...codes });
}

export function formatExitCodes(codes: ExitCodes): string {
  const rows = listExitCodeRows(codes);
  const width = Math.max(...rows.map(([code]) => code.length));
  return ['Exit codes:', ...rows.map(([code, meaning]) => `  ${code.padEnd(width)}  ${meaning}`)].join('\n');
}
