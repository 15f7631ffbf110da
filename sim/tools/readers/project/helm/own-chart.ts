/** Renders a team's own chart, as far as its templates stay within the common functions of Helm. */
import path from 'node:path';
import { LineCounter } from 'yaml';
import type { Part } from '../../../../inputs/manifests/part.ts';
import { readParts } from '../../../../inputs/manifests/documents.ts';
import { type DataMap, type Origin, toMap } from '../../../../scenario/text/document.ts';
import { ScenarioError } from '../../../../scenario/problem.ts';
import type { ProjectFiles } from '../project-files.ts';
import { type Rendered, Renderer } from '../../go-templates/template-renderer.ts';
import {
  type Nodes,
  parseTemplate,
  TemplateError,
  UnsetValueError,
} from '../../go-templates/template-syntax.ts';

export interface RenderedChart {
  readonly resources: readonly Part[];
  /** The first template that bears on the broker but could not be rendered, with the reason as a clause. */
  readonly failure: { readonly file: string; readonly reason: string; readonly lacksValue?: boolean } | null;
}

export const brokerTemplate =
  /^kind: *["']?RabbitmqCluster|^ *(?:- *)?image:.*rabbit|containerPort: *["']?5672|\/var\/lib\/rabbitmq/im;

const relevantKind =
  /^kind: *["']?(?:(?:StatefulSet|Deployment|RabbitmqCluster|Service|ConfigMap|Secret|PodDisruptionBudget|PersistentVolumeClaim|Queue|Exchange|Binding|Policy|Vhost)\b|\{\{)/m;

/** `chart` is the content of `Chart.yaml`. The release is named after the chart. */
export function renderChart(chart: Part, values: Part, files: ProjectFiles): RenderedChart {
  const folder = path.dirname(chart.origin.file);
  const name = chart.textAt('name');
  const templates = new Map<string, Nodes>();
  const resources: Part[] = [];
  let failure: RenderedChart['failure'] = null;
  const attempt = (file: string, work: (text: string) => void): void => {
    const text = files.text(file) ?? '';
    try {
      work(text);
    } catch (error) {
      if (!(error instanceof TemplateError || error instanceof ScenarioError)) throw error;
      const reason = error instanceof TemplateError ? error.message : 'the result is not valid YAML';
      // An application mentions the broker, too.
      const code = files.textWithoutComments(file);
      const isOfBroker = /^kind: *Deployment/m.test(code)
        ? brokerTemplate.test(code)
        : /rabbit/i.test(nameTemplate(file) + code);
      if (relevantKind.test(text) && isOfBroker)
        failure ??= { file, reason, lacksValue: error instanceof UnsetValueError };
    }
  };
  const nameTemplate = (file: string): string =>
    `${name}/${path.relative(folder, file).replaceAll(path.sep, '/')}`;
  const sources = listTemplateFiles(files.resolve(folder, 'templates'), files, 0);
  for (const file of sources)
    attempt(file, (text) => {
      const { nodes, defined } = parseTemplate(text);
      for (const [key, each] of [...defined, [nameTemplate(file), nodes] as const]) templates.set(key, each);
    });
  const renderer = new Renderer(templates, (written) => {
    const file = files.resolve(folder, written);
    if (file !== null) files.claim(file);
    return (file && files.text(file)) ?? '';
  });
  const context: DataMap = {
    Values: toMap(values.data),
    Release: { Name: name, Namespace: 'default', Service: 'Helm', IsInstall: true, Revision: 1 },
    Chart: { Name: name, Version: chart.textAt('version'), AppVersion: chart.textAt('appVersion') },
    Template: { BasePath: `${name}/templates` },
  };
  for (const file of sources.filter(
    (each) => templates.has(nameTemplate(each)) && !path.basename(each).startsWith('_'),
  ))
    attempt(file, (text) => {
      if (!relevantKind.test(text)) return;
      resources.push(...placeOutput(file, renderer.render(templates.get(nameTemplate(file))!, context)));
    });
  return { resources, failure };
}

/** The resources in the output of a template. Throws ScenarioError. */
export function placeOutput(file: string, pieces: readonly Rendered[]): readonly Part[] {
  return readParts(mapOutputOrigin(file, pieces)).filter(({ isMap }) => isMap);
}

const levelsMax = 5;

function listTemplateFiles(file: string | null, files: ProjectFiles, level: number): readonly string[] {
  if (file === null || level > levelsMax) return [];
  const entries = files.entries(file);
  if (entries === null) return /\.(?:ya?ml|tpl)$/.test(file) ? [file] : [];
  return entries.flatMap((entry) => listTemplateFiles(entry, files, level + 1));
}

/** The output, with the line numbers of the template. The lines of a loop count only once. */
function mapOutputOrigin(file: string, pieces: readonly Rendered[]): Origin {
  const lines = new LineCounter();
  lines.addNewLine(0);
  let offset = 0;
  for (const { text, line, isLiteral } of pieces)
    for (const [at, part] of text.split('\n').entries()) {
      if (at > 0) offset++;
      if (part === '') continue;
      const wanted = isLiteral ? line + at : line;
      // Lines without output begin just before the next one that has some.
      while (lines.lineStarts.length < wanted)
        lines.addNewLine(
          lines.lineStarts.length + 1 === wanted ? offset : Math.max(offset - 1, lines.lineStarts.at(-1)!),
        );
      offset += part.length;
    }
  return { file, text: pieces.map(({ text }) => text).join(''), lines, isRendered: true };
}
