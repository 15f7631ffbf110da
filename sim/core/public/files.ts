/**
 * Everything that reads the disk: scenarios, other files of the user, and Watership's own. Pages cannot import this
 * module.
 */

// Scenarios
export { listScenarioWarnings } from '../engine/scenario-warnings.ts';
export { reread, toScenarioData } from '../fixes/reread.ts';
export { type LoadedFile, loadFiles, readScenario } from '../inputs/scenario-files.ts';
export { isFolder, readText, tryReadText } from '../inputs/text-file.ts';
export { listHandlerModules } from '../scenario/handler-modules.ts';
export { inspectText, loadText, type TextLoadOptions, loadFile } from '../scenario/load.ts';

// Other files of the user
export { isClusterFile, isCompose } from '../inputs/cluster-file.ts';
export { parseJsonFile } from '../inputs/json-file.ts';
export { noteFileRead } from '../scenario/files-read.ts';
export { isStream, readStreamBytes } from '../scenario/named-file.ts';

// The secrets of the environment
export { createSecretMask, maskUrlPasswords } from '../scenario/redaction/secret-mask.ts';

// Watership's own files, and pages with its scripts
export { renderPlaygroundPage, renderServedPage } from '../../../reports/page/scripted-pages.ts';
export { findPackageRoot, readPackageVersion } from '../engine/package.ts';
export { describeFileError, tryReadOrdinaryFile } from '../scenario/ordinary-file.ts';
export { readSourceData } from '../scenario/source-data.ts';
