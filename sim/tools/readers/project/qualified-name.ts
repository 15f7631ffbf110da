/** The names of deployments that have a namesake. Baselines and accepted risks store them, so the form is fixed. */
export function qualifyName(name: string, file: string): string {
  return `${name} in ${file}`;
}

/** The file by which `qualified` differs from `name`; null if it stands for a deployment of another name. */
export function readQualifier(qualified: string, name: string): string | null {
  const prefix = qualifyName(name, '');
  return qualified.startsWith(prefix) ? qualified.slice(prefix.length) : null;
}
