// The events about the financial years of a book. They contain no balances: those follow from the postings before them.
import { Type } from '@sinclair/typebox';
import { defineEvent, described, moneySchema, optional, personal, type EventOf } from '@jointly/kernel';
import {
  idSchema,
  instantSchema,
  listSchema,
  nameSchema,
  objectSchema,
  optionalFlag,
  positiveIntegerSchema,
  reasonSchema,
} from '../../framework/schemas';
import { evidenceAbout } from '../../parts/evidence';
import { categoryAccountSchema, bankAccountSchema } from '../chart';
import { ofAccount } from '../events/schemas';

const { book } = ofAccount;
const yearChangeId = described(idSchema, 'The proposal to close or reopen a year.');
const ownerId = described(idSchema, 'The book’s owner, as the subject of the encrypted fields.');

const year = {
  book,
  yearChangeId,
  yearStartsAt: described(instantSchema, 'The first moment of the year.'),
  yearEndsAt: described(instantSchema, 'The first moment after the year.'),
};

export const YearClosingProposed = defineEvent(
  'YearClosingProposed',
  'Somebody counted the cash and proposed to close a financial year.',
  {
    ...year,
    ownerId,
    cashCounted: described(moneySchema, 'The money that was in the cash box.'),
    countedAt: described(instantSchema, 'A moment of the day at whose end the cash was counted.'),
    isBankCompared: optional(Type.Boolean(), 'True if the bank’s statement has the same balance as the books.'),
    note: optional(personal(reasonSchema, 'ownerId')),
    evidence: optional(evidenceAbout('ownerId')),
  },
);

export const YearClosed = defineEvent(
  'YearClosed',
  'A second person closed a financial year. Its balances are those of the postings before this event. Later postings with an earlier date count on the first open day.',
  {
    ...year,
    statementNumber: described(positiveIntegerSchema, 'How often this year has been closed.'),
    isGross: optionalFlag(
      'Set if its statement shows a party’s debts and its credit apart. Otherwise they are set off.',
    ),
    showsResults: optionalFlag(
      'Set if its statement has the savings of `results`. Otherwise it adds up every baseline, by the day of recording.',
    ),
    resultsVersion: optional(positiveIntegerSchema, 'The version of the formula for these savings. Absent for 3.'),
  },
);

export const YearReopeningProposed = defineEvent(
  'YearReopeningProposed',
  'Somebody proposed to reopen the latest closed year.',
  { ...year, ownerId, reason: personal(reasonSchema, 'ownerId') },
);

export const YearReopened = defineEvent(
  'YearReopened',
  'A second person reopened the latest closed year. Postings that belong to it and came after its closing count in it now.',
  year,
);

export const YearChangeRejected = defineEvent(
  'YearChangeRejected',
  'A proposal to close or reopen a year was rejected or taken back.',
  { book, yearChangeId },
);

export const accountNumberSchema = Type.String({
  pattern: '^[0-9A-Za-z][0-9A-Za-z./-]{0,19}$',
  must: 'be up to 20 digits or letters, with dots, hyphens or slashes between them',
});

export const AccountNumbersSet = defineEvent(
  'AccountNumbersSet',
  'The numbers were set under which the journal lists groups of accounts.',
  {
    book,
    numbers: listSchema(
      objectSchema({ group: Type.String({ pattern: '^[A-Z_]{1,60}$' }), number: accountNumberSchema }),
      100,
    ),
  },
);

export const categoryFields = {
  account: described(categoryAccountSchema, 'Its account in the books, such as "expense:rent" or "revenue:donations".'),
  name: optional(nameSchema, 'What the book calls it. Absent for a standard category that keeps its usual name.'),
  isHidden: optional(Type.Boolean(), 'True if forms do not offer it. Its entries stay in the books.'),
};

export const CategorySet = defineEvent(
  'CategorySet',
  'A category of a book’s own income or expenses was added, renamed, hidden or shown again.',
  { book, ...categoryFields },
);

export const bankAccountFields = {
  account: described(
    bankAccountSchema,
    'Its account in the books: "bank" for the main one, or such as "bank:savings".',
  ),
  name: described({ ...nameSchema, maxLength: 60, must: 'have 1 to 60 characters' }, 'What the book calls it.'),
  isHidden: categoryFields.isHidden,
};

export const BankAccountSet = defineEvent(
  'BankAccountSet',
  'A bank account of a book was added, renamed, hidden or shown again.',
  { book, ...bankAccountFields },
);

export type YearEvent = EventOf<typeof import('./events')>;
