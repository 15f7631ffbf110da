/**
 * `import 'watership/vitest'` adds the matchers. The package ships this file as it is compiled, beside the library, so
 * it may import nothing of Watership but `./index.ts`.
 */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'vitest';
import {
  ScenarioError,
  type ScenarioInput,
  UsageError,
  type Verification,
  verify,
  type VerifyOptions,
} from './index.ts';

type GuaranteeOptions = Omit<VerifyOptions, 'expect'>;

// Vitest's assertions extend Chai's. Its own interfaces have other type parameters in each major version.
declare global {
  namespace Chai {
    interface Assertion {
      /** The scenario's `expect` holds with every seed. */
      toHold(options?: VerifyOptions): Promise<void>;
      /** No message is lost or dropped without its publisher being notified. */
      toLoseNoMessages(options?: GuaranteeOptions): Promise<void>;
      /** In addition, no message is stuck, and only poison messages are dead-lettered. */
      toProcessAtLeastOnce(options?: GuaranteeOptions): Promise<void>;
      /** In addition, no message is processed twice. */
      toProcessExactlyOnce(options?: GuaranteeOptions): Promise<void>;
    }
  }
}

/** A failing matcher has to report within Vitest's default timeout of 5 s. */
const FIX_EFFORT = 0.1;

interface MatcherContext {
  readonly isNot: boolean;
  readonly testPath?: string | undefined;
}

function createMatcher(name: string, guarantee?: VerifyOptions['expect']) {
  return async function (this: MatcherContext, subject: ScenarioInput, options: VerifyOptions = {}) {
    const { isNot, testPath } = this;
    if (typeof options !== 'object' || options === null)
      throw new TypeError(`${name} takes an object of options, such as { seeds: 20 }`);
    if (guarantee !== undefined && options.expect !== undefined)
      throw new TypeError(`${name} has an expectation of its own: pass "expect" to toHold`);
    const { status, refuted, message, warnings } = await verifyPlainly(name, locate(subject, testPath), {
      // Nobody reads the fix of a failure that was expected.
      ...(isNot && { fix: false }),
      fixEffort: FIX_EFFORT,
      ...options,
      ...(guarantee && { expect: guarantee }),
    });
    if (status === 'passed') for (const warning of warnings) console.warn(warning);
    return {
      // A check that proves nothing fails with and without `.not`.
      pass: isNot ? !refuted : status === 'passed',
      message: () => {
        if (status === 'passed') return `expected a failure, but ${message}`;
        return isNot
          ? `expected ${name} to be refuted, but the check failed for another reason:\n${message}`
          : message;
      },
    };
  };
}

/** A relative path is looked up next to the test file, and then in the current folder. */
function locate(subject: ScenarioInput, testPath: string | undefined): ScenarioInput {
  if (typeof subject !== 'string' || testPath === undefined) return subject;
  const beside = path.resolve(path.dirname(testPath), subject);
  return existsSync(beside) || !existsSync(subject) ? beside : subject;
}

/** Vitest would dump the fields of Watership's errors below their messages. */
async function verifyPlainly(
  name: string,
  subject: ScenarioInput,
  options: VerifyOptions,
): Promise<Verification> {
  try {
    return await verify(subject, options);
  } catch (error) {
    if (!(error instanceof ScenarioError || error instanceof UsageError)) throw error;
    // oxlint-disable-next-line preserve-caught-error -- a cause would be dumped, too
    throw new Error(error.message.replace(/^verify\b/, name));
  }
}

expect.extend({
  toHold: createMatcher('toHold'),
  toLoseNoMessages: createMatcher('toLoseNoMessages', { lost: 0, dropped: 0 }),
  toProcessAtLeastOnce: createMatcher('toProcessAtLeastOnce', { guarantee: 'at_least_once' }),
  toProcessExactlyOnce: createMatcher('toProcessExactlyOnce', { guarantee: 'exactly_once' }),
});
