/** Reads the settings on the command line of a node's Erlang VM, such as `-rabbit consumer_timeout 60000`. */
import { ScenarioError } from '../../../scenario/problem.ts';
import type { Variable } from '../kubernetes/manifests/variables.ts';
import { readAdvancedConfig } from './advanced-config.ts';
import type { ConfSetting } from './conf-file.ts';
import { affectsRun, noteUnreadSource, noteUnreadValue, noteUnreadVariables } from './unread-settings.ts';

/** In the order of the command line. Of two flags for one setting, the later one counts. */
const FLAG_VARIABLES = [
  'ERL_AFLAGS',
  'RABBITMQ_SERVER_ERL_ARGS',
  'RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS',
  'RABBITMQ_SERVER_START_ARGS',
  'ERL_FLAGS',
  'ERL_ZFLAGS',
];
const BUFFER_VARIABLE = 'RABBITMQ_DISTRIBUTION_BUFFER_SIZE';

/** Flags that change when nodes declare a peer down, or how much they buffer for each other. */
const UNMODELLED_DISTRIBUTION_FLAG =
  /\+zdbbl\b|-proto_dist\b|-kernel +(?:net_(?!ticktime\b)\w+|dist_\w+|inet_dist_\w+_options|prevent_overlapping_partitions)/g;

/** An application, and its pairs of names and terms up to the next flag. */
const APPLICATION_FLAG = /(?<!\S)-(rabbit\w*|kernel)((?:\s+(?![-+][a-z])\S+)+)/gi;

export function readErlangFlags(variables: ReadonlyMap<string, Variable>): {
  readonly kernel: readonly ConfSetting[];
  readonly others: readonly ConfSetting[];
} {
  const settings = [
    ...FLAG_VARIABLES.flatMap((name) =>
      variables.has(name) ? readVariable(name, variables.get(name)!) : [],
    ),
    ...(variables.has(BUFFER_VARIABLE) ? [noteDistributionSetting(BUFFER_VARIABLE)] : []),
  ];
  return {
    kernel: settings.filter(({ key }) => key === 'net_ticktime'),
    others: settings.filter(({ key }) => key !== 'net_ticktime'),
  };
}

function readVariable(name: string, { value, place }: Variable): readonly ConfSetting[] {
  if (value === null) return [noteUnreadVariables(`the value of ${name}`, place)];
  const read = [...value.matchAll(APPLICATION_FLAG)].flatMap(([, application, pairs]) =>
    [...pairs!.matchAll(/(\S+)\s+(\S+)/g)].flatMap(([, key, term]) =>
      readFlag(application!, key!, term!, place),
    ),
  );
  const [, fileFlag] = /(?<!\S)(-config|-args_file)\s/.exec(value) ?? [];
  return [
    ...read,
    ...(fileFlag === undefined ? [] : [noteUnreadSource(`the file after ${fileFlag} in ${name}`, place)]),
    ...(value.match(UNMODELLED_DISTRIBUTION_FLAG) ?? []).map(noteDistributionSetting),
  ];
}

function readFlag(
  application: string,
  key: string,
  term: string,
  place: Variable['place'],
): readonly ConfSetting[] {
  if (key === 'load_definitions')
    return [
      {
        key: application === 'rabbit' ? key : `management.${key}`,
        value: term.replaceAll(/["'\\]/g, ''),
        place,
      },
    ];
  if (!/^[a-z]\w*$/.test(key)) return [];
  try {
    const settings = readAdvancedConfig(place.file, `[{${application}, [{'${key}', ${term}}]}].`);
    return settings.flatMap((each) => {
      if (each.gap !== undefined) return noteUnreadValue(key, place);
      return each.remark === undefined ? { ...each, place } : [];
    });
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return affectsRun(key) ? [noteUnreadValue(key, place)] : [];
  }
}

function noteDistributionSetting(name: string): ConfSetting {
  return {
    key: name,
    value: '',
    remark: `${name}: the run assumes the default of this distribution setting`,
  };
}
