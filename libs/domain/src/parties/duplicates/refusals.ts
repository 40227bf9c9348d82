import type { RefusalTable } from '@jointly/kernel';
import { refusalsWith } from '../../framework/refusals';

export const joinRefusals = {
  ENTRY_HAS_HISTORY: [
    'This entry has a history, such as a bill, an order or a role. Keep this entry, and join the other one to it.',
    'duplicateId',
  ],
  ENTRY_IS_DUPLICATE: ['This entry was joined to another one. Use that one, or separate them first.', 'REFRESH'],
  LOGIN_NOT_CONFIRMED: [
    'The login of the person who stays has to be confirmed first. Enter it again as a correction, and ask another officer to approve it.',
    'originalId',
  ],
  NOT_JOINABLE: ['Choose two different enterprises, or two different people.', 'originalId'],
  ORIGINAL_IS_NO_MEMBER: [
    'Only the duplicate is a member. First admit the entry that stays, or end the membership of the duplicate.',
    'originalId',
  ],
} as const satisfies RefusalTable;

export const refusal = refusalsWith(joinRefusals);
