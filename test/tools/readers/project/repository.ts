/** Builds small repositories for tests. */
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { listStaticFindings } from '../../../../sim/tools/check/static-findings.ts';
import { readProject } from '../../../../sim/tools/readers/project/read-project.ts';
import { inFolder } from '../../../file-folder.ts';

export type Files = Readonly<Record<string, string | object>>;

/** Writes the files into a new folder and returns it. Objects are written as JSON, which is also YAML. */
export function repository(files: Files): string {
  const root = mkdtempSync(inFolder('repository-'));
  for (const [name, content] of Object.entries(files)) {
    const file = path.join(root, name);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, typeof content === 'string' ? content : JSON.stringify(content, null, 1));
  }
  return root;
}

/** The findings of all clusters as `kind file:line`, with `?` before those that were skipped. */
export function findingsIn(files: Files): readonly string[] {
  const root = repository(files);
  return readProject([root])
    .clusters.flatMap((cluster) => listStaticFindings(cluster))
    .filter(({ kind }) => kind !== 'single_node' && kind !== 'caveat')
    .map(
      ({ status, kind, location }) =>
        `${status === 'skipped' ? '?' : ''}${kind} ${path.relative(root, location!.file)}:${location!.line}`,
    );
}

export function kindsIn(files: Files): readonly string[] {
  return findingsIn(files).map((finding) => finding.split(' ')[0]!);
}

/** A Compose file whose services have nothing to find, unless `fields` says otherwise. Each field gets a line. */
export function compose(fields: Readonly<Record<string, unknown>> = {}, names = ['mq']): string {
  const service = (name: string): string =>
    Object.entries({
      image: 'rabbitmq:4.3',
      hostname: name,
      volumes: [`${name}:/var/lib/rabbitmq`],
      ...fields,
    })
      .filter(([, value]) => value !== null)
      .map(([key, value]) => `    ${key}: ${JSON.stringify(value)}\n`)
      .join('');
  return `services:\n${names.map((name) => `  ${name}:\n${service(name)}`).join('')}`;
}
