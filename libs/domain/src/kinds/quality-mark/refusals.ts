import type { RefusalTable } from '@jointly/kernel';
import { refusalsWith } from '../../framework/refusals';

/**
 * The refusals about quality marks, by their codes. An entry is a sentence, or a list that starts with the sentence.
 * The list goes on with the input field that the refusal is about, or with a remedy in capitals, such as WAIT.
 */
export const markRefusals = {
  STALE_CRITERIA: [
    'The criteria have changed; the current version is {version}. Read them and apply under this version.',
    'criteriaVersion',
  ],
  NOT_APPLIED_FOR: ['This member has no open application. Check its licence, or wait for an application.', 'subject'],
  NOT_LICENSED: ['This member has no valid licence. It can apply for one.', 'subject'],
  MARK_CALLED_OFF: 'This quality mark was called off, so nothing more can be done with it.',
  MARK_LICENSED: 'A member has or had a licence for this mark, so the mark stays. Its requirements can be changed.',
  AUDIT_SETTLED: [
    'Only its auditor can correct an audit, and only until something else has happened to the application or licence. Record a new audit.',
    'corrects',
  ],
  TIME_NOT_GRANTED: [
    'The licence was not granted for so long. Choose an earlier day, or let the member apply again.',
    'endsAt',
  ],
  PRODUCT_NOT_CHECKED: ['A further product needs a check. The member can apply for it.', 'products'],
  NOTHING_TO_WITHDRAW: [
    'This member has no licence to withdraw, or its licence has changed since this was entered. Look at the list of holders.',
    'enterpriseId',
  ],
  LICENCE_HAS_FINDINGS: [
    'A check has found fault with this licence, so it stays on record. The member can give it up, or it can be revoked after a check.',
    'enterpriseId',
  ],
  NO_NOTICE: 'No finding waits for an answer here.',
} as const satisfies RefusalTable;

export const refusal = refusalsWith(markRefusals);
