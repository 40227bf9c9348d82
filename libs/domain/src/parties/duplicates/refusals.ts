import type { RefusalTable } from '@jointly/kernel';
import { refusalsWith } from '../../framework/refusals';

export const joinRefusals = {
  ENTRY_HAS_HISTORY: [
    'This entry has a history, such as an order or a role. Keep this entry, and join the other one to it.',
    'duplicateId',
  ],
  BOTH_HAVE_HISTORY: [
    'Both entries have a history, such as an order or a role, so they stay separate. To use only one, give it the contact persons or roles of the other. Then end the other’s membership, or remove its roles and mandates.',
    'duplicateId',
  ],
  DUPLICATE_HAS_ITEMS: [
    'The duplicate’s account has dues, payments or other entries. Move its payments to the entry that stays by correcting them, and withdraw the rest. Once that is approved, join the entries.',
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
