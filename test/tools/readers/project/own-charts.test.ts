/** Rendering a team's own Helm chart. */
import { expect, test } from 'vitest';
import { Renderer } from '../../../../sim/tools/readers/go-templates/template-renderer.ts';
import { parseTemplate } from '../../../../sim/tools/readers/go-templates/template-syntax.ts';
import { readProject } from '../../../../sim/tools/readers/project/read-project.ts';
import { findingsIn, repository } from './repository.ts';

function rendered(template: string): string {
  const { nodes, defined } = parseTemplate(template);
  const values = { name: 'mq', off: false, count: 2, limits: { memory: '1Gi', cpu: 1 }, none: {} };
  return new Renderer(defined, () => '')
    .render(nodes, values)
    .map(({ text }) => text)
    .join('');
}

test.each([
  ['a \n {{- .name -}} \n b {{/* }} */}}{{ -1 }}', 'amqb -1'],
  ['{{ .missing | default "}}" | quote }} {{ .off | default true }}', '"}}" true'],
  ['{{ if .none }}a{{ else if and .name (gt (int .count) 1) }}b{{ else }}c{{ end }}', 'b'],
  ['{{ if and .missing .missing.deep }}a{{ end }}{{ (.missing).deep }}', ''],
  ['{{ range $key, $value := .limits }}{{ $key }}={{ . }}{{ $.name }} {{ end }}', 'cpu=1mq memory=1Gimq '],
  ['{{ $n := 0 }}{{ range until 3 }}{{ $n = add $n . }}{{ end }}{{ with $n := 9 }}{{ end }}{{ $n }}', '3'],
  [
    '{{ define "n" }}{{ printf "%s-%d" .name .count }}{{ end }}{{ include "n" . | trunc 3 | trimSuffix "-" }}',
    'mq',
  ],
  ['a:{{ toYaml .limits | nindent 2 }}', 'a:\n  memory: 1Gi\n  cpu: 1'],
])('%j gives %j', (template, output) => {
  expect(rendered(template)).toBe(output);
});

test.each([
  ['{{ getHostByName "mq" }}', 'the function getHostByName'],
  ['{{ .missing.deep }}', '.missing.deep, which is not set'],
  ['{{ if .name }}', 'an end is missing'],
  ['{{ define "a" }}{{ include "a" . }}{{ end }}{{ include "a" . }}', 'too deeply'],
  ['{{ range until 999 }}{{ range until 999 }}{{ end }}{{ end }}', 'too large'],
])('%j is refused', (template, reason) => {
  expect(() => rendered(template)).toThrow(reason);
});

const chart = {
  'mq/Chart.yaml': 'apiVersion: v2\nname: rabbitmq\nversion: 0.1.0\nappVersion: "3.13"\n',
  'mq/values.yaml': 'tag: ""\nlabels: { a: b, c: d, e: f }\n',
  'mq/templates/_helpers.tpl': '{{- define "name" -}}\n{{ .Release.Name }}\n{{- end }}\n',
  'mq/templates/pods.yaml': `kind: Deployment
metadata:
  name: {{ include "name" . }}
  labels: {{- toYaml .Values.labels | nindent 4 }}
{{- if .Values.annotations }}
  annotations: {}
{{- end }}
spec:
  template:
    spec:
      containers:
        - name: mq
          image: rabbitmq:{{ .Values.tag | default .Chart.AppVersion }}
`,
};

test('a chart is judged with each of its values files, at the lines of its templates', () => {
  expect(findingsIn({ ...chart, 'mq/values-prod.yaml': 'tag: "4.3"\n' })).toEqual([
    'volumes mq/templates/pods.yaml:12',
    'end_of_life mq/templates/pods.yaml:13',
    'volumes mq/templates/pods.yaml:12',
  ]);
});

test('a chart is not judged in part', () => {
  const budget = 'kind: PodDisruptionBudget\napiVersion: {{ .Capabilities.KubeVersion }}\n';
  const { clusters, unread } = readProject([repository({ ...chart, 'mq/templates/budget.yaml': budget })]);
  expect(clusters).toEqual([]);
  expect(unread).toMatchObject([
    { kind: 'template', message: expect.stringContaining('in budget.yaml') as string },
  ]);
});
