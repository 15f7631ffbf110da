/** Renders a deployment with the tool that would deploy it. None of them needs a daemon or a network for that. */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { parse } from 'yaml';
import type { AuditedCluster } from '../../sim/tools/audit/audit-finding.ts';

/** Without these, Bitnami's chart renders other random secrets each time. */
const FIXED_SECRETS = ['--set', 'auth.password=a,auth.erlangCookie=b'];
const REMOTE = /^include:|^\s*- +["']?(?:https?:|git@|github\.com)/m;

/** Null if no installed tool applies, or if the tool rejects the files. `bitnami` is an unpacked chart. */
export function render({ files, location }: AuditedCluster, bitnami: string | undefined): string | null {
  const yaml = files.filter((file) => /\.ya?ml$/.test(file));
  const texts = new Map(yaml.map((file) => [file, readFileSync(file, 'utf8')]));
  if (location === null || [...texts.values()].some((text) => REMOTE.test(text))) return null;
  const kustomization = yaml.find((file) => /kustomization\.ya?ml$/.test(file));
  if (kustomization !== undefined) return run('kustomize', ['build', path.dirname(kustomization)]);
  const composed = yaml.filter((file) => /^services:/m.test(texts.get(file)!) || /compose[^/]*$/.test(file));
  if (composed.length > 0)
    return run('docker-compose', [
      ...composed.flatMap((file) => ['--file', file]),
      '--profile',
      '*',
      'config',
    ]);
  const values = yaml.filter((file) => !/^(?:kind|apiVersion):/m.test(texts.get(file)!));
  const chart = path.join(location.file, '..', '..');
  if (
    existsSync(path.join(chart, 'Chart.yaml')) &&
    path.basename(path.dirname(location.file)) === 'templates'
  )
    return run('helm', [
      'template',
      '--skip-schema-validation',
      chart,
      ...values.flatMap((file) => ['--values', file]),
    ]);
  const isOtherChart = /^(?:rabbitmqUsername|k8sPeerDiscoveryPlugin|peerDiscoveryK8sPlugin):/m.test(
    texts.get(location.file) ?? '',
  );
  if (bitnami === undefined || isOtherChart || !values.includes(location.file)) return null;
  const own = parse(texts.get(location.file)!, { uniqueKeys: false }) as { rabbitmq?: object };
  return run(
    'helm',
    ['template', bitnami, '--values', '-', ...FIXED_SECRETS],
    JSON.stringify(own.rabbitmq ?? own),
  );
}

function run(tool: string, words: readonly string[], input = ''): string | null {
  const env = { PATH: process.env['PATH'], HOME: path.join(import.meta.dirname, 'no-such-folder') };
  const { status, stdout } = spawnSync(tool, words, { input, env, encoding: 'utf8' });
  return status === 0 ? stdout : null;
}
