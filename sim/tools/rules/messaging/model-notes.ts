/** The mistakes that the core notes in a scenario, as risks of that scenario or of the files that it was built from. */
import { listFileNotes } from '../../../analysis/setup-notes/of-file.ts';
import { summariseNote } from '../../../output/notes/note-texts.ts';
import { findMisspelling } from '../../../scenario/text/suggest.ts';
import { formatNounWithNames, quote } from '../../../text/phrases.ts';
import { type Cluster, knows } from '../cluster/cluster.ts';
import { createRisk, type DetectedRisk, type Detection } from '../rule.ts';

type ModelNote = ReturnType<typeof listFileNotes>[number];

export function checkModelNotes(cluster: Cluster): readonly Detection[] {
  const { scenario, model, runtime, definitions, location } = cluster;
  if (scenario !== null) return listFileNotes(scenario).flatMap((note) => toRisk(cluster, note) ?? []);
  if (runtime !== null) return [];
  if (model !== null) return listFileNotes(model.load()).flatMap((note) => judgeInFiles(cluster, note) ?? []);
  const message =
    'Whether each policy takes effect was not checked, because the cluster cannot be simulated.';
  return definitions.policies.length === 0 ? [] : [{ kind: 'unused_policy', message, location }];
}

/** The model fills gaps with made-up queues and clients, and lacks the queues that are declared at run time. */
function judgeInFiles(cluster: Cluster, note: ModelNote): Detection | null {
  const names = new Set(
    cluster.definitions.queues.flatMap(({ name, isPartlyKnown }) => (isPartlyKnown ? [] : name)),
  );
  switch (note.kind) {
    case 'policy_refused':
    case 'policy_overridden': {
      const queues = note.queues.filter((name) => names.has(name));
      const byLine = ('by' in note && locatePolicy(cluster, note.by)?.line) || note.line;
      return queues.length === 0
        ? null
        : toRisk(cluster, { ...note, queues, ...('by' in note && { byLine }) });
    }
    case 'policy_matches_nothing': {
      const risk = toRisk(cluster, note)!;
      const meant = findMisspelling(note.pattern.replaceAll(/\.[*+]|[$\\^]/g, ''), names);
      if (meant !== undefined)
        return {
          ...risk,
          message: `Its pattern ${note.pattern} matches no queue in the files. Did you mean ${quote(meant)}?`,
        };
      const title = `Cannot tell whether policy ${quote(note.policy)} applies to any queue`;
      const message = `${title}. It matches none in the files, but clients may declare more.`;
      return names.size === 0 ? null : { kind: risk.kind, title, message, location: risk.location };
    }
    case 'setting_without_effect': {
      const place = cluster.definitions.settings.findLast(({ key }) => key === note.key)?.place;
      if (!place || !knows(cluster, 'version') || !knows(cluster, 'metadataStore')) return null;
      const location = { file: place.file, line: place.line };
      return { ...toRisk(cluster, note)!, location, detail: { partOf: 'idle_setting' } };
    }
    default:
      return null;
  }
}

function locatePolicy({ definitions }: Cluster, policy: string): DetectedRisk['location'] {
  return definitions.policies.find(({ name }) => name === policy)?.locate() ?? null;
}

function toRisk(cluster: Cluster, note: ModelNote): DetectedRisk | null {
  const named = nameNote(note);
  if (named === null) return null;
  const { scenario, location } = cluster;
  const { line } = note;
  const { sentence, advice } = summariseNote(note, false);
  return createRisk({
    message: sentence,
    location:
      ('policy' in note && locatePolicy(cluster, note.policy)) ||
      (scenario === null ? location : { file: scenario.source.file, line }),
    ...(advice !== '' && { fix: { summary: advice } }),
    detail: { isWarning: scenario !== null, subjects: [{ name: named.key, line, sentence }] },
    ...named,
  });
}

/** Null for a note about the experiment rather than the setup, or one that another detector reports. */
function nameNote(
  note: ModelNote,
): (Pick<DetectedRisk, 'kind' | 'title' | 'severity' | 'fix'> & { readonly key: string }) | null {
  const { kind } = note;
  const nameClient = (key: string, predicate: string) => ({
    kind,
    key,
    title: `Client ${quote(key)} ${predicate}`,
  });
  const namePolicy = (key: string, predicate: string) => ({
    kind,
    key,
    title: `Policy ${quote(key)} ${predicate}`,
  });
  switch (kind) {
    case 'policy_matches_nothing':
      return { ...namePolicy(note.policy, 'applies to no queue'), kind: 'unused_policy' };
    case 'policy_refused':
    case 'policy_overridden':
      return namePolicy(note.policy, `does not apply to ${formatNounWithNames('queue', note.queues)}`);
    case 'policy_without_effect':
      return {
        ...namePolicy(note.policy, 'uses classic queue mirroring, which RabbitMQ 4.0 removed'),
        kind: 'mirroring_policy',
      };
    case 'setting_without_effect':
      return { kind: 'idle_setting', key: note.key, title: `With Khepri, ${note.key} has no effect` };
    case 'priority_without_effect':
      return { kind, key: note.queue, title: `Queue ${quote(note.queue)} ignores message priorities` };
    // Many applications publish events to which nobody subscribes.
    case 'key_leads_nowhere':
      return {
        ...nameClient(
          note.workload,
          `publishes with routing key ${quote(note.key)}, which leads to no queue`,
        ),
        ...(note.exchange !== '' && note.meant === null && { severity: 'info' }),
      };
    case 'work_exceeds_timeout':
      return nameClient(note.workload, 'can hold a message for longer than the consumer timeout');
    case 'channel_limit_refused':
      return nameClient(note.workload, `sets a global prefetch, which queue ${quote(note.queue)} refuses`);
    case 'expires_late':
      return nameClient(note.workload, 'publishes messages that expire late, behind those with a longer TTL');
    default:
      return null;
  }
}
