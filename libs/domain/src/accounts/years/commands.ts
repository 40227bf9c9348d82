// Two people close or reopen a year of a book. Accounts are streams of their own and never wait for this one, so the
// order of the log decides which postings a closed year contains.
import {
  accept,
  described,
  moneySchema,
  named,
  defineIdKind,
  optional,
  orThrow,
  recordAs,
  type Instant,
  type Money,
  type Policy,
} from '@jointly/kernel';
import type { AssociationLookups } from '../../authority';
import { requireExisting } from '../../framework/existing';
import { bookOfCommand } from '../../framework/lookups';
import { noSuch } from '../../framework/refusals';
import { idSchema, instantSchema, nonEmptyListSchema, objectSchema, reasonSchema } from '../../framework/schemas';
import { evidenceSchema } from '../../parts/evidence';
import { calendarLater } from '../../parts/time-zone';
import { entryAmountRefusal } from '../commands/entries';
import { dateRefusal } from '../state/dates';
import { findFinancialYear, momentBefore } from './calendar';
import { accountNumberSchema, YearClosingProposed } from './events';
import { accountGroupSchema } from './groups';
import { refusal } from './refusals';
import type { YearsState } from './state';
import { yearApproval, yearCommand } from './year-command';

type Rule<Data = unknown> = Policy<Data, YearsState, AssociationLookups>;

interface OfYear {
  readonly yearEndsAt: Instant;
}

const yearEndsAt = described(instantSchema, 'The year, by the first moment after it, as `financialYears` gives it.');
const newYearChangeId = defineIdKind('yearChange');

const yearEndingAt = (end: Instant, { closed }: YearsState, { association }: AssociationLookups) =>
  findFinancialYear(momentBefore(end), requireExisting(association.state), closed);

const nothingWaits: Rule = (_command, { waiting }) => waiting && refusal('YEAR_CHANGE_PENDING');

/** The first closing of a book may be that of any year. It also closes everything before that year. */
const isNextToClose: Rule<OfYear> = ({ data, now }, state, known) => {
  const { startsAt, endsAt } = yearEndingAt(data.yearEndsAt, state, known);
  const closedUntil = state.closed.at(-1)?.endsAt ?? startsAt;
  if (endsAt !== data.yearEndsAt) return refusal('NOT_A_YEAR_END', { expected: endsAt });
  if (endsAt <= closedUntil) return refusal('YEAR_ALREADY_CLOSED');
  if (startsAt > closedUntil) return refusal('EARLIER_YEAR_OPEN');
  return now < endsAt ? refusal('YEAR_NOT_OVER', { from: endsAt }) : undefined;
};

const isPossibleCount: Rule<OfYear & { readonly cashCounted: Money; readonly countedAt?: Instant }> = (
  { data: { cashCounted, countedAt, yearEndsAt }, now },
  state,
  known,
) => {
  const wrongDate = dateRefusal(countedAt, now, yearEndingAt(yearEndsAt, state, known).startsAt, 'countedAt');
  if (wrongDate) return wrongDate;
  // A cash box may be empty, so a count of zero is checked as if it were 1.
  const wrongAmount = entryAmountRefusal(known.association.state, { ...cashCounted, minor: cashCounted.minor || 1 });
  return wrongAmount && { ...wrongAmount, field: 'cashCounted' };
};

export const CloseYear = yearCommand({
  type: 'CloseYear',
  description:
    'A treasurer or coordinator proposes to close a financial year that has ended, with a cash count. Once another person approves, later entries with a date in that year count on the first open day.',
  fields: {
    yearEndsAt,
    cashCounted: described(moneySchema, 'The money that was in the cash box. Zero if there is none.'),
    countedAt: optional(
      instantSchema,
      'A moment of the day at whose end the cash was counted. Absent for the year’s last day.',
    ),
    isBankCompared: YearClosingProposed.schema.properties.isBankCompared,
    note: optional(reasonSchema, 'What the second person should know, such as why the count differs from the books.'),
    evidence: optional(evidenceSchema, 'The signed sheet of the count.'),
  },
  rules: [nothingWaits, isNextToClose, isPossibleCount],
  decide: ({ id, data }, state, known) => {
    const { startsAt: yearStartsAt } = yearEndingAt(data.yearEndsAt, state, known);
    const { timeZone } = requireExisting(known.association.state);
    const countedAt = data.countedAt ?? calendarLater(data.yearEndsAt, { days: -1 }, timeZone);
    const ids = { yearChangeId: newYearChangeId(id), ownerId: bookOfCommand(data) };
    return accept({ type: 'YearClosingProposed', data: { ...data, ...ids, yearStartsAt, countedAt } });
  },
});

const isLatestClosed: Rule<OfYear> = ({ data }, { closed }) =>
  closed.at(-1)?.endsAt === data.yearEndsAt ? undefined : refusal('NOT_LATEST_CLOSED_YEAR');

export const ReopenYear = yearCommand({
  type: 'ReopenYear',
  description:
    'A treasurer or coordinator proposes to reopen the latest closed year. Once another person approves, late entries count in that year, and closing it again gives a statement with the next number.',
  fields: { yearEndsAt, reason: described(reasonSchema, 'Why the year has to change.') },
  rules: [nothingWaits, isLatestClosed],
  decide: ({ id, data }, { closed }) => {
    const ids = { yearChangeId: newYearChangeId(id), ownerId: bookOfCommand(data) };
    const yearStartsAt = orThrow(closed.at(-1), 'the latest closed year').startsAt;
    return accept({ type: 'YearReopeningProposed', data: { ...data, ...ids, yearStartsAt } });
  },
});

export const [ConfirmYearChange, RejectYearChange] = yearApproval({
  fields: { yearChangeId: described(idSchema, 'The proposal to close or reopen a year.') },
  findProposal: ({ waiting }, { yearChangeId }) =>
    waiting?.yearChangeId === yearChangeId ? waiting : noSuch('proposal'),
  approve: {
    type: 'ConfirmYearChange',
    description: 'Another person approves that a year is closed or reopened.',
    decide: ({ data }, { waiting, statements }) => {
      const {
        startsAt: yearStartsAt,
        endsAt: yearEndsAt,
        isReopening,
      } = orThrow(waiting, 'the waiting change of a year');
      const year = { ...data, yearStartsAt, yearEndsAt };
      if (isReopening) return accept({ type: 'YearReopened', data: year });
      const statementNumber = (statements[yearStartsAt] ?? 0) + 1;
      return accept({ type: 'YearClosed', data: { ...year, statementNumber, isGross: true, showsResults: true } });
    },
  },
  reject: {
    type: 'RejectYearChange',
    description: 'Another person rejects that a year is closed or reopened, or the proposer takes it back.',
    decide: recordAs('YearChangeRejected'),
  },
});

const numberedGroup = named(
  'NumberedAccountGroup',
  'A group of accounts with its number.',
  objectSchema({
    group: described(accountGroupSchema, 'The accounts that get the number.'),
    number: described(accountNumberSchema, 'The number in the accountant’s chart. Several groups may have the same.'),
  }),
);

export const SetAccountNumbers = yearCommand({
  type: 'SetAccountNumbers',
  description:
    'A treasurer or coordinator sets the numbers under which the journal lists accounts. Groups that are left out keep their numbers. No amount changes. One person is enough: it changes no money, rights or evidence.',
  fields: { numbers: described(nonEmptyListSchema(numberedGroup, 100), 'The new numbers.') },
  decide: recordAs('AccountNumbersSet'),
});
