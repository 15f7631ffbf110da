/** Reads manifests: YAML or JSON, with several documents in a file. */
import { createOrigin, type Origin } from '../../scenario/text/document.ts';
import { readForeignYaml, type ForeignYamlOptions } from '../../scenario/text/foreign-yaml.ts';
import { Part, describeTemplateProblem } from './part.ts';

/** Reads the documents of a file that are maps. Throws ScenarioError, which points out an unrendered template. */
export function readDocuments(file: string, text: string): readonly Part[] {
  return readParts(createOrigin(file, text), {
    explain: (problem) => (problem.excerpt.includes('{{') ? describeTemplateProblem(problem) : problem),
  }).filter(({ isMap }) => isMap);
}

/** Reads all documents, whatever they hold, such as patches or the output of a template. Throws ScenarioError. */
export function readParts(origin: Origin, options?: ForeignYamlOptions): readonly Part[] {
  return readForeignYaml(origin, options).map((document) => Part.fromDocument(origin, document));
}
