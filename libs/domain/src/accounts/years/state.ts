// Which years of a book are closed, what waits for a second person, and its categories and bank accounts.
import { omit } from 'es-toolkit';
import type { Instant, PersonId, RecordedEvent } from '@jointly/kernel';
import type { FinancialYear } from './calendar';
import type { YearEvent } from './events';

interface WaitingChange extends FinancialYear {
  readonly yearChangeId: string;
  readonly by: PersonId;
  readonly isReopening: boolean;
}

export interface YearsState {
  /** The closed years, the earliest first. There are no gaps between them. */
  readonly closed: readonly FinancialYear[];
  /** How often each year has been closed, by the year's start. Each closing gives a statement with the next number. */
  readonly statements: Readonly<Record<Instant, number>>;
  /** The proposal to close or reopen a year that waits for a second person. */
  readonly waiting?: WaitingChange;
  /** The categories of income and expenses that the book added or changed, by their accounts. */
  readonly categories?: Readonly<Record<string, { readonly name?: string; readonly isHidden?: boolean }>>;
  /** The bank accounts that the book added or named, by their accounts. */
  readonly bankAccounts?: Readonly<Record<string, { readonly name: string; readonly isHidden?: boolean }>>;
}

export const noClosedYears: YearsState = { closed: [], statements: {} };

export function evolveYears(state: YearsState, { type, data, metadata }: RecordedEvent<YearEvent>): YearsState {
  if (type === 'AccountNumbersSet') return state;
  if (type === 'CategorySet')
    return { ...state, categories: { ...state.categories, [data.account]: omit(data, ['book', 'account']) } };
  if (type === 'BankAccountSet')
    return { ...state, bankAccounts: { ...state.bankAccounts, [data.account]: omit(data, ['book', 'account']) } };
  const withoutWaiting = omit(state, ['waiting']);
  const { closed, statements } = state;
  if (type === 'YearChangeRejected') return withoutWaiting;
  const year = { startsAt: data.yearStartsAt, endsAt: data.yearEndsAt };
  if (type === 'YearClosed')
    return {
      ...withoutWaiting,
      closed: [...closed, year],
      statements: { ...statements, [year.startsAt]: data.statementNumber },
    };
  if (type === 'YearReopened') return { ...withoutWaiting, closed: closed.slice(0, -1) };
  const isReopening = type === 'YearReopeningProposed';
  return { ...state, waiting: { ...year, yearChangeId: data.yearChangeId, by: metadata.actor, isReopening } };
}
