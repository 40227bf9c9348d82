// What the catalogue needs to know about the financial years of books.
import { ifSet, type Aggregate, type DataOfType } from '@jointly/kernel';
import { allWithoutFacts } from '../../framework/fact-table';
import type { Kind } from '../../framework/kind';
import type { Proposal, ProposalsOf } from '../../framework/proposals';
import { SetBankAccount } from './bank-accounts';
import { SetCategory } from './categories';
import { CloseYear, ConfirmYearChange, RejectYearChange, ReopenYear, SetAccountNumbers } from './commands';
import * as yearEvents from './events';
import type { YearEvent } from './events';
import { yearRefusals } from './refusals';
import { evolveYears, noClosedYears, type YearsState } from './state';

const financialYears: Aggregate<YearsState, YearEvent> = {
  category: 'financialYears',
  initial: noClosedYears,
  evolve: evolveYears,
  commands: [
    CloseYear,
    ReopenYear,
    ConfirmYearChange,
    RejectYearChange,
    SetAccountNumbers,
    SetCategory,
    SetBankAccount,
  ],
};

type Proposed = DataOfType<YearEvent, 'YearClosingProposed' | 'YearReopeningProposed'>;

const yearProposal = (kind: Proposal['kind'], { book, yearChangeId }: Proposed): Proposal => ({
  id: yearChangeId,
  kind,
  approve: ConfirmYearChange.type,
  reject: RejectYearChange.type,
  data: { ...ifSet({ book }), yearChangeId },
  ...ifSet({ consortiumId: book }),
});

const yearProposals: ProposalsOf<YearEvent, YearsState> = {
  opened: {
    YearClosingProposed: (closing) => yearProposal('YEAR_CLOSING', closing),
    YearReopeningProposed: (reopening) => yearProposal('YEAR_REOPENING', reopening),
  },
  // The approver is shown the fields of the event. `leftOut` hides fields, `adds` appends values from the event, and
  // `effects` appends values from the state.
  changes: {
    YearClosingProposed: {
      // The fields are added again in the order in which people read them.
      leftOut: ['ownerId', 'yearStartsAt', 'yearEndsAt', 'note', 'countedAt', 'cashCounted'],
      adds: ({ yearStartsAt, yearEndsAt, note, countedAt, cashCounted }) => ({
        yearStartsAt,
        yearEndsAt,
        note,
        countedAt,
        cashCounted,
      }),
      effects: ({ yearStartsAt }, { statements }) => ({ statementNumber: (statements[yearStartsAt] ?? 0) + 1 }),
    },
    YearReopeningProposed: {
      leftOut: ['ownerId', 'yearStartsAt', 'yearEndsAt', 'reason'],
      adds: ({ yearStartsAt, yearEndsAt, reason }) => ({ yearStartsAt, yearEndsAt, reason }),
    },
  },
  approved: { YearClosed: 'yearChangeId', YearReopened: 'yearChangeId' },
  rejected: { YearChangeRejected: 'yearChangeId' },
};

export const financialYearKind: Kind = {
  refusals: ['Financial years', yearRefusals],
  aggregates: [financialYears],
  topic: 'MONEY',
  events: yearEvents,
  facts: allWithoutFacts(yearEvents),
  proposals: yearProposals,
};
