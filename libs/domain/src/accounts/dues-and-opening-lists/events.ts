// The events of batches. A batch is a list of entries that a second person approves as a whole: dues, other
// charges or credits, or an opening list.
import { Type, type Static } from '@sinclair/typebox';
import {
  defineEvent,
  described,
  enumSchema,
  moneySchema,
  named,
  optional,
  personal,
  type DataOfType,
  type EventOf,
} from '@jointly/kernel';
import {
  amountSchema,
  idSchema,
  instantSchema,
  listSchema,
  nameSchema,
  nonEmptyListSchema,
  objectSchema,
  reasonSchema,
} from '../../framework/schemas';
import { editedRowsAbout } from '../../parts/edited-rows';
import { evidenceAbout } from '../../parts/evidence';
import { categoryAccountSchema, bankAccountSchema } from '../chart';
import { partySchema, ofAccount } from '../events';
import { enterpriseKindSchema, enterpriseSizeSchema } from '../../party-states/enterprise/events';
import { bankAccountFields } from '../years/events';

/** The most lines in a batch. This limits the work of one approval, and the size of its event. */
export const mostBatchLines = 3_000;

export const openingLineKindSchema = enumSchema('OpeningLineKind', 'What a line of an opening list is.', {
  BANK: 'The money in the bank. Below zero for an overdraft.',
  CASH: 'The money in the cash box.',
  MOBILE: 'The money in mobile money accounts.',
  RECEIVABLE: 'What a member or a supplier owes.',
  PAYABLE: 'What is owed to a member or a supplier.',
  CAPITAL: 'Capital that members paid in.',
  LOAN: 'A loan that is not paid back yet.',
  TAX: 'Sales tax that is owed to the tax office.',
});

export const batchLineKindSchema = enumSchema('BatchLineKind', 'What a line of a batch is.', {
  DUES: 'A member’s dues for the period.',
  JOINING_FEE: 'A member’s fee for joining.',
  ...openingLineKindSchema.words,
});

export const documentNumberSchema = { ...nameSchema, maxLength: 40, must: 'have 1 to 40 characters' };

const lineSchema = objectSchema({
  itemId: idSchema,
  kind: batchLineKindSchema,
  party: optional(partySchema),
  amount: moneySchema,
  dueAt: optional(instantSchema),
  document: optional(documentNumberSchema),
  bankAccount: optional(bankAccountSchema),
  bankAccountName: optional(bankAccountFields.name, 'What the book called the bank account then.'),
});
export type BatchLine = Static<typeof lineSchema>;

const duesRateSchema = named(
  'DuesRate',
  'The dues of a class of members. A rate that names no size, kind or cluster is for all.',
  objectSchema({
    size: optional(enterpriseSizeSchema, 'Only for members of this size.'),
    kind: optional(enterpriseKindSchema, 'Only for members of this kind.'),
    clusterId: optional(idSchema, 'Only for members of this cluster.'),
    amount: described(amountSchema, 'What each of them pays for the period. Zero exempts them.'),
  }),
);

const runFields = {
  title: described(nameSchema, 'What members read on their accounts, such as "Dues 2027".'),
  periodStartsAt: described(instantSchema, 'The first moment of the period that the dues are for.'),
  periodEndsAt: described(instantSchema, 'The first moment after that period.'),
  dueAt: described(instantSchema, 'When members have to have paid.'),
};

/** What the treasurer decides about a run of dues. */
export const duesFields = {
  ...runFields,
  rates: described(
    listSchema(duesRateSchema, 100),
    'A member pays the first rate that fits it, and no dues if none does.',
  ),
  joiningFee: optional(amountSchema, 'What a new member pays once. Absent if there is no such fee.'),
  joinedSinceAt: optional(
    instantSchema,
    'Members that were first admitted from then on pay the joining fee. Absent for the start of the period.',
  ),
  isInvoiced: optional(
    Type.Boolean(),
    'True if each charge gets a numbered invoice, and each reduction a credit note.',
  ),
};

export const chargesFields = {
  ...runFields,
  account: described(categoryAccountSchema, 'The category in which it counts, as `categories` lists it.'),
  isRepeated: optional(
    Type.Boolean(),
    'True to go ahead although some were charged or credited for the period before.',
  ),
  isForAll: optional(Type.Boolean(), 'True if every present member is among them. The server finds this out.'),
};

export const duesTermsSchema = objectSchema(duesFields);
export type DuesTerms = Static<typeof duesTermsSchema>;

const ofBatch = {
  batchId: idSchema,
  book: ofAccount.book,
};

const entries = {
  ...ofBatch,
  datedAt: described(instantSchema, 'The accounting date of all lines.'),
  lines: nonEmptyListSchema(lineSchema, mostBatchLines),
};

/** What the accounts need to post the lines. Dues and other charges have a title and one due date. */
const postings = {
  ...entries,
  title: optional(nameSchema),
  dueAt: optional(instantSchema),
  account: optional(categoryAccountSchema, 'For other charges than dues, and for credits: their category.'),
};

const replacement = optional(lineSchema, 'For a correction: the line that takes the place of the only one in `lines`.');

const replacements = optional(
  listSchema(lineSchema, mostBatchLines),
  'For a correction of a run: the lines that take the places of `lines`, in their order. They are due at `dueAt`.',
);

const ownerId = described(idSchema, 'The owner of the book, as the subject of the encrypted fields.');

export const DuesProposed = defineEvent(
  'DuesProposed',
  'Somebody proposed to charge members their dues for a period, and new members their joining fee.',
  { ...entries, ...duesFields },
);

export const ChargesProposed = defineEvent(
  'ChargesProposed',
  'Somebody proposed to charge chosen members an amount beside their dues, or to credit them one.',
  { ...entries, ...chargesFields, categoryName: optional(nameSchema, 'What the book called the category then.') },
);

export const OpeningListProposed = defineEvent(
  'OpeningListProposed',
  'Somebody entered what a book had, was owed and owed when its accounts began here.',
  {
    ...entries,
    ownerId,
    evidence: optional(evidenceAbout('ownerId')),
    editedRows: optional(editedRowsAbout('ownerId')),
  },
);

export const BatchApproved = defineEvent(
  'BatchApproved',
  'A second person approved a run of dues, charges or credits, or an opening list. Its lines are posted to the accounts.',
  postings,
);

export const BatchRejected = defineEvent(
  'BatchRejected',
  'A run of dues or an opening list was rejected or, with `reversalId`, its reversal was.',
  { ...ofBatch, ownerId, reversalId: optional(idSchema), reason: personal(reasonSchema, 'ownerId') },
);

export const BatchReversalProposed = defineEvent(
  'BatchReversalProposed',
  'Somebody proposed to take back these lines of a run of dues or an opening list.',
  {
    ...postings,
    reversalId: idSchema,
    replacement,
    replacements,
    partyId: described(idSchema, 'The only party whose lines are taken back, or else the owner of the book.'),
    favouredIds: optional(listSchema(idSchema, mostBatchLines), 'The members whose bills go down, unless all do.'),
    reason: personal(reasonSchema, 'partyId'),
  },
);

export const BatchReversed = defineEvent(
  'BatchReversed',
  'A second person approved that these lines of a batch are taken back. What was paid for them becomes credit.',
  { ...postings, reversalId: idSchema, replacement, replacements },
);

export const BatchTitleEdited = defineEvent(
  'BatchTitleEdited',
  'The title of a run of dues, charges or credits was edited. Its items on the accounts show the new one.',
  { ...ofBatch, title: nameSchema, formerTitle: nameSchema, itemIds: listSchema(idSchema, mostBatchLines) },
);

export type BatchEvent = EventOf<typeof import('./events')>;
export type BatchPostings = DataOfType<BatchEvent, 'BatchApproved'>;
