/**
 * Refuses misspelt fields of manifests, as Kubernetes does. A cluster without `replica` would look like a cluster with
 * one pod.
 */
import type { Part } from '../../../../inputs/manifests/part.ts';
import { findMisspelling } from '../../../../scenario/text/suggest.ts';
import { type Problem, ScenarioError, type Warning } from '../../../../scenario/problem.ts';

/** The fields of an object, and of the objects below. A field with a list stands for each element. */
interface KnownFields {
  readonly known: readonly string[];
  readonly below?: Readonly<Record<string, KnownFields>>;
}

function fields(known: string, below: Readonly<Record<string, KnownFields>> = {}): KnownFields {
  return { known: known.split(' '), below };
}

const probe = fields(
  'exec httpGet tcpSocket grpc initialDelaySeconds timeoutSeconds periodSeconds successThreshold failureThreshold ' +
    'terminationGracePeriodSeconds',
);

const container = fields(
  'name image command args workingDir ports envFrom env resources resizePolicy restartPolicy restartPolicyRules ' +
    'volumeMounts volumeDevices livenessProbe readinessProbe startupProbe lifecycle terminationMessagePath ' +
    'terminationMessagePolicy imagePullPolicy securityContext stdin stdinOnce tty',
  {
    livenessProbe: probe,
    readinessProbe: probe,
    startupProbe: probe,
    lifecycle: fields('preStop postStart stopSignal'),
  },
);

const pod = fields(
  'volumes initContainers containers ephemeralContainers restartPolicy terminationGracePeriodSeconds ' +
    'activeDeadlineSeconds dnsPolicy nodeSelector serviceAccountName serviceAccount automountServiceAccountToken ' +
    'nodeName hostNetwork hostPID hostIPC hostUsers shareProcessNamespace securityContext imagePullSecrets hostname ' +
    'hostnameOverride subdomain affinity schedulerName tolerations hostAliases priorityClassName priority dnsConfig ' +
    'readinessGates runtimeClassName enableServiceLinks preemptionPolicy overhead topologySpreadConstraints ' +
    'setHostnameAsFQDN os schedulingGates resourceClaims resources workloadRef',
  { containers: container, affinity: fields('nodeAffinity podAffinity podAntiAffinity') },
);

const template = fields('metadata spec', { spec: pod });

const statefulSet = fields(
  'replicas selector template volumeClaimTemplates serviceName podManagementPolicy updateStrategy ' +
    'revisionHistoryLimit minReadySeconds persistentVolumeClaimRetentionPolicy ordinals',
  { template },
);

/** The fields under `spec` of each kind. */
const specs: ReadonlyMap<string, KnownFields> = new Map([
  ['StatefulSet', statefulSet],
  [
    'Deployment',
    fields(
      'replicas selector template strategy minReadySeconds revisionHistoryLimit paused progressDeadlineSeconds ' +
        'rollbackTo',
      { template },
    ),
  ],
  ['PodDisruptionBudget', fields('minAvailable maxUnavailable selector unhealthyPodEvictionPolicy')],
  [
    'RabbitmqCluster',
    fields(
      'replicas image imagePullSecrets service persistence resources affinity tolerations rabbitmq tls override ' +
        'skipPostDeploySteps terminationGracePeriodSeconds delayStartSeconds secretBackend ' +
        'disableDefaultTopologySpreadConstraints autoEnableAllFeatureFlags',
      {
        persistence: fields('storageClassName storage emptyDir'),
        rabbitmq: fields('additionalPlugins additionalConfig advancedConfig envConfig erlangInetConfig'),
        override: fields('statefulSet service', {
          statefulSet: fields('metadata spec', { spec: statefulSet }),
        }),
      },
    ),
  ],
]);

/** Throws ScenarioError for all misspelt fields of the resources. Unknown fields that resemble no other one pass. */
export function refuseMisspeltFields(resources: readonly Part[]): void {
  const problems = resources.flatMap((resource) => {
    const known = specs.get(resource.textAt('kind'));
    const spec = resource.get('spec');
    return known === undefined || spec === null ? [] : [...findUnknown(spec, known)].flatMap(toProblem);
  });
  if (problems.length > 0) throw new ScenarioError(problems);
}

function toProblem({ key, value, meant }: StrayField): readonly Problem[] {
  const message = `unknown Kubernetes field "${key}"`;
  return meant ? [{ kind: 'invalid', ...value.place, message, hint: `did you mean "${meant}"?` }] : [];
}

/** The rest of a RabbitmqCluster. A typo in these is not refused. */
const OTHER_PARTS = {
  service: fields('type annotations labels ipFamilyPolicy'),
  tls: fields('secretName caSecretName disableNonTLSListeners'),
  resources: fields('limits requests claims'),
  affinity: pod.below!['affinity']!,
  secretBackend: fields('vault externalSecret', {
    vault: fields('role annotations defaultUserPath defaultUserUpdaterImage tls'),
  }),
};

/** Only warnings, because a later operator may have more fields. */
export function listUnknownClusterFields(spec: Part): readonly Warning[] {
  // A cluster without `spec` stands in for it.
  if (spec.has('kind')) return [];
  const { known, below } = specs.get('RabbitmqCluster')!;
  return [...findUnknown(spec, { known, below: { ...below, ...OTHER_PARTS } })].map(
    ({ path, key, value, meant }) => {
      const right = meant ?? (/^(?:extra)?config/i.test(key) && 'spec.rabbitmq.additionalConfig');
      return {
        ...value.place,
        message: `a RabbitmqCluster has no field "${path}.${key}", so what it sets never applies`,
        ...(right && { hint: `did you mean "${right}"?` }),
        isForLaterOperator: true,
      };
    },
  );
}

interface StrayField {
  readonly path: string;
  readonly key: string;
  readonly value: Part;
  readonly meant: string | undefined;
}

function* findUnknown(part: Part, { known, below = {} }: KnownFields, path = 'spec'): Generator<StrayField> {
  for (const item of part.items) yield* findUnknown(item, { known, below }, path);
  const absent = known.filter((name) => !part.has(name));
  for (const [key, value] of part.entries) {
    if (!known.includes(key)) yield { path, key, value, meant: findMisspelling(key, absent) };
    else if (below[key] !== undefined) yield* findUnknown(value, below[key], `${path}.${key}`);
  }
}
