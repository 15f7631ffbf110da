/** Reads manifests: YAML or JSON, with several documents in a file. */
import { createOrigin } from '../../scenario/document.ts';
import { readForeignYaml } from '../../scenario/foreign-yaml.ts';
import { Part, describeTemplateProblem } from './part.ts';

/** Reads the documents of a file, without empty ones. Throws ScenarioError. */
export function readDocuments(file: string, text: string): readonly Part[] {
  const origin = createOrigin(file, text);
  const documents = readForeignYaml(origin, {
    explain: (problem) => (problem.excerpt.includes('{{') ? describeTemplateProblem(problem) : problem),
  });
  return documents.map((document) => Part.fromDocument(origin, document)).filter(({ isMap }) => isMap);
}
