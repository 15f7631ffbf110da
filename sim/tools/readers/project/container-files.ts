/** Chooses the files in a broker's container that the node reads, in the order in which it reads them. */
import { OLD_FORMAT_WINS } from '../cluster/unread-settings.ts';
import path from 'node:path';
import type { NodeVariables } from '../cluster/node-environment.ts';
import type { BrokerImage } from './project.ts';

export interface ChosenFiles {
  /** The main file in the format of `rabbitmq.conf`; null if the container has none, or the node ignores it. */
  readonly main: string | null;
  /** They override `main`, and later ones override earlier ones. */
  readonly further: readonly string[];
  /** The file of Erlang terms, which overrides all others. */
  readonly terms: string | null;
  /** Files that look as if they counted, each with the reason why they do not. */
  readonly ignored: ReadonlyMap<string, string>;
}

const OFFICIAL_FOLDER = '/etc/rabbitmq';
/** On start, Bitnami's image copies the first into the second. */
const BITNAMI_FOLDERS = ['/bitnami/rabbitmq/conf', '/opt/bitnami/rabbitmq/etc/rabbitmq'];

/** The variables that tell a node where its files are. */
export const LOCATION_VARIABLES = [
  'RABBITMQ_CONF_ENV_FILE',
  'RABBITMQ_CONFIG_FILE',
  'RABBITMQ_CONFIG_FILES',
  'RABBITMQ_ADVANCED_CONFIG_FILE',
];

function listConfFolders(flavour: BrokerImage['flavour']): readonly string[] {
  return flavour === 'official' ? [OFFICIAL_FOLDER] : [...BITNAMI_FOLDERS, OFFICIAL_FOLDER];
}

export class ContainerFiles {
  private readonly folders: readonly string[];

  constructor(
    private readonly paths: readonly string[],
    private readonly flavour: BrokerImage['flavour'],
  ) {
    this.folders = listConfFolders(flavour);
  }

  findEnvFile(variables: NodeVariables): string | null {
    return this.find(this.locate(variables, 'RABBITMQ_CONF_ENV_FILE', 'rabbitmq-env.conf'));
  }

  /** `variables` include those of `rabbitmq-env.conf`. */
  choose(variables: NodeVariables): ChosenFiles {
    const stems = this.locate(variables, 'RABBITMQ_CONFIG_FILE', 'rabbitmq');
    const [exact = null, old = null, conf = null] = ['', '.config', '.conf'].map((ending) =>
      this.find(stems.map((stem) => stem + ending)),
    );
    const first = exact ?? old ?? conf;
    const advanced = this.find(this.locate(variables, 'RABBITMQ_ADVANCED_CONFIG_FILE', 'advanced.config'));
    const isOld = first?.endsWith('.config') === true;
    const custom = this.find(this.folders.map((folder) => `${folder}/custom.conf`));
    // Bitnami's image merges this file into the main one.
    const isMerged = custom !== null && this.flavour !== 'official';
    const further = [
      ...(isMerged && !isOld ? [custom] : []),
      ...this.locate(variables, 'RABBITMQ_CONFIG_FILES', 'conf.d/*.conf').flatMap((pattern) => [
        ...this.match(pattern),
        ...this.match(path.posix.join(pattern, '*')),
      ]),
    ];
    const ignored = new Map<string, string>();
    for (const file of isOld ? [conf, advanced] : []) if (file !== null) ignored.set(file, OLD_FORMAT_WINS);
    if (custom !== null && custom !== first && !further.includes(custom))
      ignored.set(custom, 'RabbitMQ reads further files only from conf.d');
    return { main: isOld ? null : first, further, terms: isOld ? first : advanced, ignored };
  }

  /** The files that match a pattern with `*`, `?` and `{a,b}`, sorted by their names. */
  match(pattern: string): readonly string[] {
    const source = pattern
      .replaceAll(/[$()+.[\\\]^|]/g, String.raw`\$&`)
      .replaceAll('?', '[^/]')
      .replaceAll(/\*+/g, (stars) => (stars === '*' ? '[^/]*' : '.*'))
      .replaceAll(/\{([^{}]*)\}|[{}]/g, (brace, choices?: string) =>
        choices === undefined ? `\\${brace}` : `(?:${choices.replaceAll(',', '|')})`,
      );
    const matcher = new RegExp(`^${source}$`);
    return this.paths.filter((each) => matcher.test(each)).toSorted();
  }

  private locate(variables: NodeVariables, variable: string, usual: string): readonly string[] {
    const moved = variables.get(variable)?.value;
    return moved ? [moved] : this.folders.map((folder) => `${folder}/${usual}`);
  }

  private find(candidates: readonly string[]): string | null {
    return candidates.find((each) => this.paths.includes(each)) ?? null;
  }
}
