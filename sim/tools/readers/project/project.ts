/** What the files of a repository say about RabbitMQ. Types only. */
import type { ProjectGap } from '../cluster/gap.ts';
import type { FindingLocation } from '../../../analysis/result/finding.ts';
import type { ScenarioOfCluster, ScenarioAdditions } from '../cluster/scenario-of-cluster.ts';
import type { VersionNumber } from '../cluster/broker-version.ts';
import type { ConfSetting } from '../cluster/conf-file.ts';
import type { DefinitionFields } from '../cluster/definitions.ts';
import type { BrokerRoute, ClientService } from '../cluster-answers.ts';

/** File names are the given paths joined with the path below them, so they can be opened and printed as they are. */
export interface Project {
  /** Deployments first, then those for development and tests. Empty if the files describe no broker. */
  readonly clusters: readonly ProjectCluster[];
  /** Files with Prometheus alert rules that use RabbitMQ metrics. */
  readonly alertRules: readonly string[];
  /** Watership scenario files. They have not been loaded, so they may be invalid. */
  readonly scenarios: readonly string[];
  /** Files about RabbitMQ that were not understood: templates and broken files. */
  readonly unread: readonly UnreadFile[];
  /** Files about a broker that were not read, because a `.gitignore` hides them. */
  readonly ignored: readonly string[];
  /** Files that the user named, but that contributed nothing. */
  readonly unused: readonly string[];
  /** One sentence for each limit that cut the search short. */
  readonly limitsHit: readonly string[];
}

export interface UnreadFile {
  readonly kind: 'template' | 'invalid';
  readonly location: FindingLocation;
  /** Why the file was not read, in full sentences. */
  readonly message: string;
  /** The command that renders a template; null if there is none. */
  readonly command: string | null;
  readonly isInvalidJson?: true;
  /** It may not concern RabbitMQ at all. */
  readonly isDoubtful?: true;
}

export interface ProjectCluster {
  /** Unique within the project. */
  readonly name: string;
  /** The name in its own files, which other clusters may share. */
  readonly ownName: string;
  /**
   * `docker`: a script runs the containers. `files`: only configuration or definitions were found.
   * `provisioned`: code that cannot be evaluated sets it up, so only `literals` are known.
   */
  readonly platform: 'compose' | 'docker' | 'kubernetes' | 'files' | 'provisioned';
  /** Only decides which cluster a command takes if it needs exactly one. No finding depends on it. */
  readonly purpose: 'deployment' | 'development';
  /** The file that one would deploy: a Compose file, a kustomization, a values file or a manifest. */
  readonly entry: string;
  /** Where the brokers are defined. */
  readonly location: FindingLocation;
  /** All files that were read for this cluster. */
  readonly files: readonly string[];
  /** Those of them that a script or a template engine evaluates. No diff changes them. */
  readonly wrappers?: readonly string[] | undefined;
  /** The chart values that a wrapper sets one by one, as `--set` does. They override every values file. */
  readonly overriddenValues?:
    | readonly { readonly keys: readonly string[]; readonly location: FindingLocation }[]
    | undefined;
  /** The release series that the files state, such as `3.13`; null if the scenario's version is a guess. */
  readonly version: string | null;
  /** The nodes that the files state; empty if the scenario's nodes are a guess. */
  readonly nodes: readonly string[];
  /** What the files declare. If `queues` is empty, any queue in the scenario is invented: never show its name. */
  readonly declared: ProjectDeclarations;
  /** `guesses` lists what it assumes. Null if the cluster cannot be simulated; `failure` then says why. */
  readonly scenario: ScenarioOfCluster | null;
  /** Why there is no scenario, as a clause; null if there is one, or if the platform is `provisioned`. */
  readonly failure: string | null;
  /** The settings of RabbitMQ, without secret values. */
  readonly settings: readonly ConfSetting[];
  /** The Compose services, the workload or the Dockerfile. */
  readonly brokers: readonly Broker[];
  /** `assumed`: a script or an unseen file may join the nodes. `separate`: this is one of several lone brokers. */
  readonly joining: 'configured' | 'assumed' | 'separate';
  /** The lines of `rabbitmq.conf`, if its brokers are too old to read that file. */
  readonly unreadSettings?: readonly ConfSetting[];
  /** The command that joins the nodes, if the definitions are imported before it. */
  readonly lateJoin?: FindingLocation | undefined;
  /** Nodes that look like members of one cluster, although nothing joins them. */
  readonly strangers: readonly string[];
  /** Why the cluster may have another number of nodes, as a sentence. */
  readonly clusterHint?: string | undefined;
  /** The workloads with the same Erlang cookie, this one included. */
  readonly peers?: readonly string[] | undefined;
  /** Configuration that was not found or could not be followed. With a gap, a missing setting proves nothing. */
  readonly gaps: readonly ProjectGap[];
  /** True if the definitions are a file in the broker's container. */
  readonly mountsDefinitions: boolean;
  readonly mentions: Mentions;
  readonly literals: readonly Literal[];
  readonly unreadParts: readonly UnreadPart[];
  /** The one of them whose policies are in `declared`, on the guess that it was run. */
  readonly appliedScript?: UnreadPart | undefined;
  /** By host name, for a Compose cluster. */
  readonly routes?: ReadonlyMap<string, BrokerRoute> | undefined;
  readonly clientServices?: readonly ClientService[] | undefined;
  /** True if the user named an export, which has all queues and policies. */
  readonly hasExport?: boolean;
  /** The same deployment as a cluster of this many nodes. */
  readonly resize?: (count: number) => ProjectCluster;
  /** Makes `scenario` again, with what code and scripts add. */
  readonly buildScenarioWith?: (additions: ScenarioAdditions) => Pick<ProjectCluster, 'scenario' | 'failure'>;
}

/** Something beside a deployment that was seen, and may change how it behaves, but was not read. */
export interface UnreadPart {
  readonly kind:
    | 'command'
    | 'unmounted_file'
    | 'proxy'
    | 'plugin'
    | 'enabled_plugin'
    | 'helm_option'
    | 'helm_values'
    | 'replica_count'
    | 'computed_value';
  /** A noun phrase, such as `the set_policy command`. */
  readonly what: string;
  readonly location: FindingLocation;
  /** For a configuration file: whether it lists the members of a cluster. */
  readonly listsNodes?: boolean;
  /** For `set_policy`: what it sets, if that is literal. No file shows whether the command was run. */
  readonly policies?: readonly DeclaredEntry[] | undefined;
}

/** Something that one line states, whatever the variables are. A name is null if it depends on one. */
export type Literal = { readonly location: FindingLocation } & (
  | { readonly kind: 'mirroring'; readonly name: string | null; readonly isManual: boolean }
  | { readonly kind: 'non_durable_queue'; readonly name: string | null }
  | {
      readonly kind: 'misspelt_plugin' | 'missing_plugin' | 'unlisted_budget';
      readonly name: string;
    }
  | { readonly kind: 'version'; readonly version: VersionNumber; readonly isManaged: boolean }
  | { readonly kind: 'partition_handling'; readonly strategy: string }
  | { readonly kind: 'forms_cluster' | 'remote_guest' | 'default_login' }
  | { readonly kind: 'replicas'; readonly count: number }
  | { readonly kind: 'no_persistence' | 'node_cleanup' }
);

/** For each step that a script or a README may take after the brokers start, a file that mentions it. */
export type Mentions = Readonly<
  Record<
    'joining' | 'policies' | 'importing' | 'users' | 'guest' | 'defaultUser' | 'partitions' | 'khepri',
    string | null
  >
>;

/** Returns what the files around this one mention. */
export type MentionFinder = (file: string) => Mentions;

export interface Broker {
  readonly name: string;
  readonly location: FindingLocation;
  /** Null if a chart or the operator chooses it. */
  readonly image: BrokerImage | null;
  /** Where its `RABBITMQ_` variables are set. */
  readonly variables: ReadonlyMap<string, FindingLocation>;
  /** Where its own settings are, if the nodes of its cluster can have different ones. */
  readonly settings?: readonly { readonly key: string; readonly file: string | undefined }[];
  /** The `.env.example` that supplied some of its values. */
  readonly example?: string | undefined;
  /** True if a command of its own starts it, which may configure anything. */
  readonly hasOwnStart: boolean;
  /** Null where the checks of pods judge the storage. */
  readonly storage: Storage | null;
  /** Whether a recreated Compose container keeps its node name; null if that is not known. */
  readonly hasStableName: boolean | null;
  /** A published port on which `guest` can log in with the default password; null if none is certain. */
  readonly guestPort: {
    readonly port: number;
    readonly hostPort?: number;
    /** The user comes from the definitions. */
    readonly isImported?: true;
    readonly location: FindingLocation;
  } | null;
  /** The memory limit of a container. The checks of pods judge their own. */
  readonly memoryLimit?: {
    readonly bytes: number;
    readonly location: FindingLocation;
    /** A variable through which RabbitMQ may learn the limit. */
    readonly variable: string | null;
  };
}

export interface BrokerImage {
  readonly name: string;
  /** `official` includes mirrors of the official image, and images that only add plugins to it. */
  readonly flavour: 'official' | 'bitnami' | 'other';
  /** Null if the tag does not say. For a floating tag, the newest series that Watership knows. */
  readonly version: VersionNumber | null;
  /** True if a pull can bring another release series. */
  readonly isFloating: boolean;
  /** The chart or operator whose default image this is: `version 1.6.0 of the operator`. */
  readonly defaultOf?: string;
  readonly location: FindingLocation;
}

export interface Storage {
  /** `none` includes anonymous volumes, which `docker compose down` abandons. */
  readonly kind: 'kept' | 'none' | 'tmpfs' | 'unknown';
  /** Where a volume belongs. */
  readonly directory: string;
  /** A mount that seems meant for the data, but is elsewhere. */
  readonly misplaced?: string | undefined;
  readonly location: FindingLocation;
}

export interface ProjectDeclarations {
  readonly vhosts: readonly DeclaredEntry[];
  readonly users: readonly DeclaredEntry[];
  readonly queues: readonly DeclaredEntry[];
  readonly exchanges: readonly DeclaredEntry[];
  readonly bindings: readonly DeclaredEntry[];
  readonly policies: readonly DeclaredEntry[];
  readonly parameters: readonly DeclaredEntry[];
}

/** An entry of a definitions file, or an object of the topology operator. */
export interface DeclaredEntry {
  /** Empty for a binding. */
  readonly name: string;
  readonly isOperatorPolicy?: boolean;
  readonly vhost: string;
  /** The fields as a definitions export spells them, without secrets. */
  readonly fields: DefinitionFields;
  readonly location: FindingLocation;
  /** The location of a key within the entry, such as `definition`, `ha-mode`. */
  readonly locateKey: (...keys: readonly string[]) => FindingLocation;
}
