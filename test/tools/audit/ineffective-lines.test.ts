// A line that cannot take effect is named.
import { expect, test } from 'vitest';
import { init } from '../../../sim/tools/init/init.ts';
import { auditStatically } from '../readers/application/audited.ts';
import { repository } from '../readers/project/repository.ts';

/** Every field of these parts in the operator's API. */
const FIELDS = {
  '': `replicas image imagePullSecrets service persistence resources affinity tolerations rabbitmq tls override
    skipPostDeploySteps autoEnableAllFeatureFlags terminationGracePeriodSeconds delayStartSeconds secretBackend`,
  rabbitmq: 'additionalPlugins additionalConfig advancedConfig envConfig erlangInetConfig',
  persistence: 'storageClassName storage emptyDir',
  service: 'type annotations ipFamilyPolicy labels',
  tls: 'secretName caSecretName disableNonTLSListeners',
  override: 'statefulSet service',
  secretBackend: 'vault externalSecret',
};

test.each(Object.entries(FIELDS))(
  'only an unknown field of a RabbitmqCluster is named under "%s"',
  async (part, known) => {
    const fields = { ...Object.fromEntries(known.split(/\s+/).map((key) => [key, null])), sidecar: 'hush' };
    const spec = JSON.stringify({ ...(part === '' ? fields : { [part]: fields }), replicas: 3 });
    const manifest = `apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: { name: mill }\nspec: ${spec}`;
    const { data } = await auditStatically(repository({ 'mill.yaml': manifest }));
    expect(data.skipped.filter(({ kind }) => kind === 'unknown_setting')).toMatchObject([
      { message: expect.stringContaining(`${part}.sidecar"`) },
    ]);
    expect(JSON.stringify(data)).not.toContain('hush');
  },
);

test.each(['IGNORE', 'AUTOHEAL', 'Pause_Minority', 'PAUSE_IF_ALL_DOWN'])(
  'init shows the strategy %s',
  async (strategy) => {
    const { scenario } = await init(
      repository({ 'rabbitmq.conf': `cluster_partition_handling = ${strategy}` }),
    );
    expect(scenario).toContain(strategy);
    expect(scenario).not.toMatch(/\*\*\*|\blint\b/);
  },
);
