// The commands that close and reopen a financial year of a book. One person proposes, and another person approves.
// Closing a year does not lock the accounts, which are separate streams. Instead, the balances of a closed year are
// those of the postings that come before its closing in the log.
import { resultsFormulaVersion } from '@jointly/indicators';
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

const yearEndingAt = (end: Instant, { closed: closedYears }: YearsState, { association }: AssociationLookups) =>
  findFinancialYear(momentBefore(end), requireExisting(association.state), closedYears);

const noYearChangeWaits: Rule = (_command, { waiting: waitingChange }) =>
  waitingChange && refusal('YEAR_CHANGE_PENDING');

/**
 * The year must have ended, and must directly follow the latest closed year. If no year is closed yet, any year may be
 * the first. Closing it also closes everything before it.
 */
const isNextToClose: Rule<OfYear> = ({ data, now }, state, known) => {
  const { startsAt, endsAt } = yearEndingAt(data.yearEndsAt, state, known);
  const closedUntil = state.closed.at(-1)?.endsAt ?? startsAt;
  if (endsAt !== data.yearEndsAt) return refusal('NOT_A_YEAR_END', { expected: endsAt });
  if (endsAt <= closedUntil) return refusal('YEAR_ALREADY_CLOSED');
  if (startsAt > closedUntil) return refusal('EARLIER_YEAR_OPEN');
  return now < endsAt ? refusal('YEAR_NOT_OVER', { from: endsAt }) : undefined;
};

const isValidCashCount: Rule<OfYear & { readonly cashCounted: Money; readonly countedAt?: Instant }> = (
  { data: { cashCounted, countedAt, yearEndsAt }, now },
  state,
  known,
) => {
  const refusalOfDate = dateRefusal(countedAt, now, yearEndingAt(yearEndsAt, state, known).startsAt, 'countedAt');
  if (refusalOfDate) return refusalOfDate;
  // A cash box may be empty, so a count of zero is checked as if it were 1.
  const refusalOfAmount = entryAmountRefusal(known.association.state, {
    ...cashCounted,
    minor: cashCounted.minor || 1,
  });
  return refusalOfAmount && { ...refusalOfAmount, field: 'cashCounted' };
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
  rules: [noYearChangeWaits, isNextToClose, isValidCashCount],
  decide: ({ id, data }, state, known) => {
    const { startsAt: yearStartsAt } = yearEndingAt(data.yearEndsAt, state, known);
    const { timeZone } = requireExisting(known.association.state);
    const countedAt = data.countedAt ?? calendarLater(data.yearEndsAt, { days: -1 }, timeZone);
    const ids = { yearChangeId: newYearChangeId(id), ownerId: bookOfCommand(data) };
    return accept({ type: 'YearClosingProposed', data: { ...data, ...ids, yearStartsAt, countedAt } });
  },
});

const isLatestClosed: Rule<OfYear> = ({ data }, { closed: closedYears }) =>
  closedYears.at(-1)?.endsAt === data.yearEndsAt ? undefined : refusal('NOT_LATEST_CLOSED_YEAR');

export const ReopenYear = yearCommand({
  type: 'ReopenYear',
  description:
    'A treasurer or coordinator proposes to reopen the latest closed year. Once another person approves, late entries count in that year, and closing it again gives a statement with the next number.',
  fields: { yearEndsAt, reason: described(reasonSchema, 'Why the year has to change.') },
  rules: [noYearChangeWaits, isLatestClosed],
  decide: ({ id, data }, { closed: closedYears }) => {
    const ids = { yearChangeId: newYearChangeId(id), ownerId: bookOfCommand(data) };
    const yearStartsAt = orThrow(closedYears.at(-1), 'the latest closed year').startsAt;
    return accept({ type: 'YearReopeningProposed', data: { ...data, ...ids, yearStartsAt } });
  },
});

export const [ConfirmYearChange, RejectYearChange] = yearApproval({
  fields: { yearChangeId: described(idSchema, 'The proposal to close or reopen a year.') },
  findProposal: ({ waiting: waitingChange }, { yearChangeId }) =>
    waitingChange?.yearChangeId === yearChangeId ? waitingChange : noSuch('proposal'),
  approve: {
    type: 'ConfirmYearChange',
    description: 'Another person approves that a year is closed or reopened.',
    decide: ({ data }, { waiting: waitingChange, statements: closingCounts }) => {
      const {
        startsAt: yearStartsAt,
        endsAt: yearEndsAt,
        isReopening,
      } = orThrow(waitingChange, 'the waiting change of a year');
      const year = { ...data, yearStartsAt, yearEndsAt };
      if (isReopening) return accept({ type: 'YearReopened', data: year });
      const statementNumber = (closingCounts[yearStartsAt] ?? 0) + 1;
      const layout = { isGross: true, showsResults: true, resultsVersion: resultsFormulaVersion } as const;
      return accept({ type: 'YearClosed', data: { ...year, statementNumber, ...layout } });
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
