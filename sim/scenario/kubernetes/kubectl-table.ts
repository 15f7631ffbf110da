/** The commands, resources and options of `kubectl`. */
import type { OptionTable } from '../../catalog/versions/cli-commands.ts';

export const GLOBAL_OPTIONS: OptionTable = {
  modelled: '--namespace|-n= --help|-h',
  harmless: `--context= --kubeconfig= --cluster= --user= --server|-s= --token= --as= --as-group= --request-timeout=
    --insecure-skip-tls-verify --certificate-authority= --client-certificate= --client-key= --cache-dir= --v|-v=
    --output|-o= --field-manager= --record`,
};

const FILES = '--filename|-f= --kustomize|-k= --recursive|-R';

/** The commands that are modelled. */
export const KUBECTL_COMMANDS = {
  delete: {
    modelled: '--all --selector|-l= --force --grace-period= --now --wait --dry-run',
    harmless: '--all-namespaces|-A --ignore-not-found --cascade',
    not_modelled: `--timeout= --field-selector= ${FILES}`,
  },
  drain: {
    modelled:
      '--timeout= --grace-period= --delete-emptydir-data|--delete-local-data --disable-eviction --pod-selector= --dry-run',
    harmless: '--ignore-daemonsets --force --chunk-size=',
    not_modelled: '--selector|-l= --skip-wait-for-delete-timeout=',
  },
  cordon: { modelled: '--dry-run', not_modelled: '--selector|-l=' },
  uncordon: { modelled: '--dry-run', not_modelled: '--selector|-l=' },
  taint: { modelled: '--dry-run', harmless: '--overwrite', not_modelled: '--all --selector|-l=' },
  rollout: {
    modelled: '--selector|-l= --timeout= --watch|-w --dry-run',
    not_modelled: `--to-revision= --revision= ${FILES}`,
  },
  scale: {
    modelled: '--replicas= --all --selector|-l= --dry-run',
    not_modelled: `--current-replicas= --resource-version= --timeout= ${FILES}`,
  },
  set: { modelled: '--all --selector|-l= --dry-run', not_modelled: `--local ${FILES}` },
  wait: {
    modelled: '--for= --all --selector|-l= --timeout=',
    harmless: '--all-namespaces|-A',
    not_modelled: `--field-selector= ${FILES}`,
  },
  exec: { harmless: '--container|-c= --stdin|-i|-it|-ti --tty|-t --quiet|-q --pod-running-timeout=' },
} satisfies Record<string, OptionTable>;

/** Options that choose the target. Without one of them a command would hit something else, so it does not run. */
export const TARGET_OPTIONS: readonly string[] = ['--field-selector', '--filename', '--kustomize', '--local'];

/** Commands that change nothing. */
export const KUBECTL_QUERIES: readonly string[] =
  'get describe logs top config explain version cluster-info events diff api-resources api-versions port-forward'.split(
    ' ',
  );

/** The resources that belong to the simulated cluster, with their spellings. */
export const KUBECTL_RESOURCES = {
  pod: ['pod', 'pods', 'po'],
  node: ['node', 'nodes', 'no'],
  claim: ['pvc', 'persistentvolumeclaim', 'persistentvolumeclaims'],
  set: ['statefulset', 'statefulsets', 'sts'],
  cluster: ['rabbitmqcluster', 'rabbitmqclusters', 'rmq'],
};

/** The only resources that `rollout` accepts. A DeploymentConfig is OpenShift's. */
export const ROLLOUT_RESOURCES: readonly string[] = [
  ...KUBECTL_RESOURCES.set,
  ...'deployment deployments deploy daemonset daemonsets ds deploymentconfig deploymentconfigs dc'.split(' '),
];
