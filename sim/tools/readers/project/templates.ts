/** Recognises templates that deploy or configure RabbitMQ, and says how to render them. */
import path from 'node:path';
import { quoteArgument } from '../../../scenario/text/quote-argument.ts';
import type { TextFile } from '../kubernetes/manifests/cluster-files.ts';

export interface Template {
  /** With its article: `a Jinja template`. */
  readonly what: string;
  /** Null for code that only shows its effect when it is run. */
  readonly command: string | null;
  readonly line: number;
  readonly isHelm?: boolean;
}

const brokerFile = /rabbitmq(?!-env|admin)[\w.-]*\.conf|advanced\.config|definitions[\w.-]*\.json/;
const brokerText =
  /image:.*rabbitmq|kind: *RabbitmqCluster|^cluster_(?:formation|partition_handling)|\{rabbit,/m;
const workloadKinds = 'statefulset,deployment,configmap,service';
const terraformBroker =
  /^\s*(?:resource\s+"rabbitmq_\w+"|(?:chart|image|engine_type|source)\s*=.*rabbitmq|"?kind"?\s*[=:]\s*"?RabbitmqCluster)/im;
const ansibleTask =
  /^\s*(?:- )?(?:community\.rabbitmq\.)?rabbitmq_(?:queue|policy|exchange|binding|vhost|plugin):/m;

/** Null if the file is not a template, or has nothing to do with the broker. */
export function readTemplate({ file, text }: TextFile): Template | null {
  const name = path.basename(file);
  const word = quoteArgument(file);
  const at = (pattern: RegExp, what: string, command: string | null): Template => {
    const found = pattern.exec(text);
    const offset = found === null ? 0 : found.index + found[0].search(/\S|$/);
    return { what, command, line: text.slice(0, offset).split('\n').length };
  };
  if (name.endsWith('.tf'))
    return terraformBroker.test(text) ? at(terraformBroker, 'Terraform code', readDeployedState(text)) : null;
  if (/\.ya?ml$/.test(name) && /^\s*- name:/m.test(text) && ansibleTask.test(text))
    return at(ansibleTask, 'a list of Ansible tasks', null);
  if (
    /^kind: *(?:StatefulSet|Deployment)/m.test(text) &&
    /RABBITMQ_ERLANG_COOKIE/.test(text) &&
    /: +\{\{ *[A-Z_]+ *\}\}/.test(text)
  )
    return at(/\{\{/, 'a template', `kubectl get ${workloadKinds},pdb -o yaml > rendered.yaml`);
  if (/\.(?:md|txt|sh)$/i.test(name) || (!brokerFile.test(name) && !brokerText.test(text))) return null;
  const rendered = quoteArgument(
    name
      .replace(/\.(?:j2|jinja2?|erb|tm?pl|template|tftpl)$/, '')
      .replace(/^.*(?=\.\w+$)/, (stem) => (brokerFile.test(name) ? stem : 'rendered')),
  );
  if (/\.(?:j2|jinja2?)$/.test(name) || /^\s*\{%/m.test(text))
    return at(
      /\{[{%]/,
      'a Jinja template',
      `ansible HOST -m template -a ${quoteArgument(`src=${file} dest=${rendered}`)}`,
    );
  if (name.endsWith('.erb')) return at(/<%/, 'an ERB template', `erb ${word} > ${rendered}`);
  if (name.endsWith('.jsonnet')) return at(/^/, 'Jsonnet code', `jsonnet ${word} > rendered.json`);
  if (
    /^[^#\n]*\{\{-? *(?:\.Values|\.Release|include|if|range)\b/m.test(text) &&
    !/values/i.test(name) &&
    /^kind:/m.test(text)
  )
    return { ...at(/\{\{/, 'a Helm template', 'helm template CHART > rendered.yaml'), isHelm: true };
  if (/\.(?:tm?pl|template|tftpl)$/.test(name))
    return at(/\$\{|\{\{/, 'a template', `envsubst < ${word} > ${rendered}`);
  return null;
}

/** Terraform renders nothing without applying it, so this reads what it has deployed to Kubernetes. */
function readDeployedState(code: string): string | null {
  if (/^resource\s+"helm_release"/m.test(code)) return 'helm get manifest RELEASE > rendered.yaml';
  const kinds = /RabbitmqCluster/.test(code) ? 'rabbitmqcluster' : workloadKinds;
  return /^resource\s+"k(?:ubernetes|ubectl|8s)_/m.test(code)
    ? `kubectl get ${kinds},pdb -o yaml > rendered.yaml`
    : null;
}
