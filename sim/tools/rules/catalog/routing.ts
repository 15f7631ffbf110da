/** Rules about policies, routes and links that do not do what they seem to. */
import { checkDelayedExchanges } from '../messaging/delayed-exchanges.ts';
import { detect, FIRST_SET, defineRules } from './define.ts';
import { NODE_FAULTS } from './fault-groups.ts';
import { TRAFFIC } from './running.ts';
import { checkDeadEnds } from '../messaging/dead-ends.ts';
import { checkDistantLimits } from '../messaging/distant-limits.ts';
import { checkUnconfirmedCopies, checkUnconfirmedLinks } from '../messaging/forwarding.ts';
import { checkIdleAlternatives, checkOrphanedKeys, checkPolicyTargets } from '../messaging/idle-settings.ts';
import { checkModelNotes } from '../messaging/model-notes.ts';

export const MODEL_NOTES = { ...detect('policies', [], checkModelNotes), since: 2 };

const DEAD_ENDS = detect('dead-lettering', [], checkDeadEnds);
const OF_DEAD_LETTERS = {
  since: 1,
  detectors: [TRAFFIC, DEAD_ENDS],
  isIneffective: true,
  allowedAs: 'dead_letters_lead_nowhere',
};
const INEFFECTIVE = { since: 2, detectors: [MODEL_NOTES], isIneffective: true } as const;
const IN_FORCE = {
  running: 'The API names the policy in force, and unused_policy reports one that is in force nowhere.',
};
const NO_DETAILS = 'Only a scenario states the properties of messages, and how a client processes them.';
const OF_WORKLOADS = {
  since: 2,
  detectors: [MODEL_NOTES],
  exceptions: { files: NO_DETAILS, running: NO_DETAILS },
};
const DISTANT_LIMITS = detect('queue limits', [], checkDistantLimits);
const DELIBERATE =
  'Other rules report the limits that lose messages. The rest matter only to the baseline of a test.';

export const routingRules = {
  ...defineRules(OF_DEAD_LETTERS, {
    missing_dead_letter_exchange: {
      impact: 'message_loss',
      severity: 'warning',
      label: 'dead-letter exchange missing or unbound',
      fix: 'Declare the exchange, and bind a queue to it.',
      extendedTo: { scenario: 2 },
    },
    unbound_dead_letter_exchange: {
      impact: 'message_loss',
      severity: 'warning',
      label: 'dead letters reach no queue',
      fix: 'Bind a queue that matches the dead-letter routing key, or correct the key.',
      extendedTo: { scenario: 2, files: 2 },
    },
  }),
  ...defineRules(INEFFECTIVE, {
    no_dead_letter_exchange: {
      impact: 'message_loss',
      severity: 'warning',
      label: 'dead-letter exchange not set',
      fix: 'Set dead-letter-exchange too. For the default exchange, its value is the empty string.',
      detectors: [detect('dead-lettering', ['queues'], checkOrphanedKeys)],
    },
    alternate_exchange_leads_nowhere: {
      impact: 'message_loss',
      severity: 'warning',
      fix: 'Declare the alternate exchange, and bind a queue to it.',
      detectors: [DEAD_ENDS],
      exceptions: { running: 'A running cluster counts such messages, which unroutable_dropped reports.' },
    },
    pattern_matches_nothing: {
      impact: 'no_effect',
      severity: 'warning',
      fix: 'Correct the name, or remove it from the pattern.',
      detectors: [detect('policies', ['queues'], checkIdleAlternatives)],
    },
    queue_policy_on_exchanges: {
      impact: 'no_effect',
      severity: 'warning',
      fix: 'Set apply-to to "queues".',
      detectors: [detect('policies', [], checkPolicyTargets)],
    },
    policy_refused: { impact: 'no_effect', severity: 'warning', exceptions: IN_FORCE },
    policy_overridden: { impact: 'no_effect', severity: 'warning', exceptions: IN_FORCE },
    priority_without_effect: {
      impact: 'no_effect',
      severity: 'warning',
      exceptions: OF_WORKLOADS.exceptions,
    },
  }),
  ...defineRules(OF_WORKLOADS, {
    key_leads_nowhere: { impact: 'malfunction', damages: ['dropped', 'unroutable'], severity: 'warning' },
    work_exceeds_timeout: {
      impact: 'outage',
      severity: 'warning',
      fix: 'Raise the consumer timeout, or split the work.',
    },
    channel_limit_refused: { impact: 'malfunction', severity: 'critical' },
    expires_late: { impact: 'disruption', severity: 'warning', fix: 'Use a separate queue for each TTL.' },
    unconfirmed_copies: {
      impact: 'message_loss',
      damages: ['lost'],
      severity: 'warning',
      fix: 'Wait for the confirm of the copy: "confirm_copies: true".',
      detectors: [detect('publisher confirms', [], checkUnconfirmedCopies)],
      bearsOn: NODE_FAULTS,
    },
    expiration: {
      impact: 'discard',
      damages: ['dropped', 'parked'],
      severity: 'warning',
      fix: 'Remove the expiration or give the queue a dead-letter exchange, unless old messages are worthless.',
      detectors: [DISTANT_LIMITS],
    },
    queue_limit: {
      impact: 'discard',
      severity: 'info',
      fix: 'Check that the limit outlasts the longest downtime of your consumers.',
      detectors: [DISTANT_LIMITS],
      exceptions: { files: DELIBERATE, running: DELIBERATE },
    },
  }),
  unused_policy: {
    impact: 'no_effect',
    severity: 'warning',
    fix: 'Check the pattern and the priority, or delete the policy.',
    ...FIRST_SET,
    detectors: [TRAFFIC, MODEL_NOTES],
  },
  delayed_exchange: {
    impact: 'message_loss',
    damages: ['lost'],
    severity: 'warning',
    fix: 'Use a quorum queue for each delay, with a message TTL and at-least-once dead-lettering.',
    fixNeeds: ['quorum queues', 'dead-letter-strategy'],
    since: 6,
    detectors: [detect('delayed messages', [], checkDelayedExchanges)],
    bearsOn: NODE_FAULTS,
  },
  unconfirmed_link: {
    impact: 'message_loss',
    damages: ['lost'],
    severity: 'warning',
    since: 2,
    detectors: [detect('links', [], checkUnconfirmedLinks)],
    exceptions: { running: 'A monitoring user cannot read the parameters of links.' },
    bearsOn: NODE_FAULTS,
  },
} as const;
