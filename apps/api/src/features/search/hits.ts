// What a search answers.
import { Type, type Static } from '@sinclair/typebox';
import { idSchema } from '@jointly/domain';
import { described, enumSchema } from '@jointly/kernel';
import { defineDocument, type SearchedItem } from '@jointly/read-models';

/** The groups of hits with their descriptions, in the order in which hits are listed. */
const groups = {
  MEMBERS:
    'Enterprises in the register, by name or member number. Coordinators and treasurers also find them by who speaks for them.',
  SUPPLIERS: 'Suppliers and buyers, by name.',
  JOINT_ACTIONS:
    'Joint actions and quality marks, by title. Officers also find order rounds and running purchases by their suppliers’ invoices.',
  MEMBER_INVOICES: 'Members’ numbered invoices and credit notes.',
  SUPPLIER_INVOICES: 'The account items of suppliers’ invoices and credit notes.',
  PAYMENTS: 'The account items with which money came in or went out.',
  OTHER_ITEMS: 'All other account items, such as dues, charges and corrections.',
};

export const groupSchema = enumSchema('SearchGroup', 'A kind of thing that `search` finds.', groups);
export type Group = Static<typeof groupSchema>;

export const allGroups = Object.keys(groups) as Group[];

export const hitShape = defineDocument('SearchHit', 'Something that a search found.', {
  group: described(groupSchema, 'Its kind.'),
  subjectId: described(idSchema, 'The thing itself.'),
  isSeenAsMember: described(
    Type.Boolean(),
    'Whether the viewer sees this invoice or item only because they act for its enterprise.',
  ),
});

export interface Hit extends Static<typeof hitShape> {
  /** How well it matches: one of `ranks` in terms.ts. Higher is better. */
  readonly rank: number;
  /** The number of the first event about the thing that was found. Newer things have higher numbers. */
  readonly since: number;
}

/** Returns the group in which a search lists an account item. An OPENING item is an opening balance. */
export function groupOfItem({ kind, paidAt, partyId, invoiceNumber }: SearchedItem): Group {
  if (paidAt && kind !== 'OPENING') return 'PAYMENTS';
  const isFromSupplier = kind === 'INVOICE' || (invoiceNumber !== null && partyId.startsWith('supplier_'));
  return isFromSupplier ? 'SUPPLIER_INVOICES' : 'OTHER_ITEMS';
}
