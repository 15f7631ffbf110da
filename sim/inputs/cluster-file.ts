/** Distinguishes Kubernetes and Compose files from scenarios. */
import { findValues, listCharts } from './manifests/recognise-values.ts';
import { readDocuments } from './manifests/documents.ts';
import { ScenarioError } from '../scenario/problem.ts';
import { tryReadText } from './text-file.ts';

const COMPOSE_KEY = /^(?:x-.*|version|name|include|services|networks|volumes|configs|secrets|models)$/;

/** True for manifests and for values of a chart, which `check` judges as they are. */
export function isClusterFile(file: string): boolean {
  const text = tryReadText(file);
  if (/^nodes\s*:/m.test(text)) return false;
  if (/^["']?(?:apiVersion|kind)["']?\s*:/m.test(text)) return true;
  try {
    const [document = null] = readDocuments(file, text);
    if (document === null || document.has('nodes')) return false;
    // The anchors of a Compose file can look like values, and values can have a key `services`, too.
    if (document.has('services') && document.entries.every(([key]) => COMPOSE_KEY.test(key))) return false;
    return document.textAt('kind') !== '' || listCharts(document).length > 0 || findValues(document) !== null;
  } catch (error) {
    if (error instanceof ScenarioError) return false;
    throw error;
  }
}

/** True if the text has the `services` of a Compose file. */
export function isCompose(text: string): boolean {
  return /^["']?services["']?\s*:/m.test(text);
}
