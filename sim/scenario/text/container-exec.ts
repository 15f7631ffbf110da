/** Reads `docker exec` and its relatives in Compose and Podman, up to the command that they run. */
import { describeIgnored, listTableOptions, type TableOption } from './option-table.ts';

/** The options that may follow each word of the command. */
export const CONTAINER_OPTIONS = {
  docker: listTableOptions({
    harmless: `--config= --context|-c= --debug|-D --host|-H= --log-level|-l= --tls --tlscacert= --tlscert= --tlskey=
      --tlsverify`,
  }),
  compose: listTableOptions({
    harmless: `--all-resources --ansi= --compatibility --env-file= --file|-f= --parallel= --profile= --progress=
      --project-directory= --project-name|-p=`,
    not_modelled: '--dry-run',
  }),
  exec: listTableOptions({
    harmless: `--detach|-d --detach-keys= --env|-e= --interactive|-i --no-TTY|--no-tty|-T --privileged --tty|-t
      --user|-u= --workdir|-w=`,
    not_modelled: '--dry-run --env-file= --help --index=',
  }),
};

interface ContainerExec {
  readonly container: string | undefined;
  readonly command: readonly string[];
  readonly warnings: readonly string[];
}

/** Null for any other command. */
export function readContainerExec(program: string, words: readonly string[]): ContainerExec | null {
  if (!/^(?:docker|podman)(?:-compose)?$/.test(program)) return null;
  const rest = [...program.split('-').slice(1), ...words];
  const warnings = takeOptions(rest, CONTAINER_OPTIONS.docker);
  const group = rest[0] === 'compose' || rest[0] === 'container' ? rest.shift() : undefined;
  if (group === 'compose') warnings.push(...takeOptions(rest, CONTAINER_OPTIONS.compose));
  if (rest.shift() !== 'exec') return null;
  warnings.push(...takeOptions(rest, CONTAINER_OPTIONS.exec));
  return { container: rest[0], command: rest.slice(1), warnings };
}

/** Removes the leading options from `words`. Returns their warnings. */
function takeOptions(words: string[], known: readonly TableOption[]): string[] {
  const warnings: string[] = [];
  while (words[0]?.startsWith('-')) {
    const [, spelling = '', equals, attached] = /^(--[^=]*|-.?)(=)?(.*)$/s.exec(words.shift()!)!;
    if (spelling === '--') break;
    const option = known.find(({ spellings }) => spellings.includes(spelling));
    if (option?.support !== 'harmless') warnings.push(describeIgnored(spelling.slice(0, 60)));
    if (option?.takesValue) {
      const value = equals || attached ? attached : words.shift();
      const [variable] = /^RABBITMQ_\w+/.exec(value ?? '') ?? [];
      if (option.name === '--env' && variable) warnings.push(describeIgnored(`the variable ${variable}`));
    } else if (option && attached && !equals) words.unshift(`-${attached}`);
  }
  return warnings;
}
