// Bills and what came of them, as accounts state them.
import { days, instant, later, money, observedAt, paymentOutcome, type Fact, type Instant } from '@jointly/kernel';
import { reliability, calculateReliability, type ReliabilityRules } from '../reliability/reliability';
import { fact, firm, fold } from './facts';

export const rules: ReliabilityRules = { halfLifeDays: 365, minimumObservations: 3, minimumMonths: 3, version: 4 };
export const abebe = firm('abebe');
export const firstOfMay = instant('2026-05-01');

/** The 15th of a month: 1 is January 2026, and 0 is December 2025. */
export const fifteenth = (month: number): Instant => instant(Date.UTC(2026, month - 1, 15));

export interface Bill {
  readonly month: number;
  readonly minor: number;
  /** The days after which it was paid, or `never`. A bill that is `open` is unpaid and within its grace period. */
  readonly late?: number | 'never' | 'open';
  readonly id?: string;
  readonly of?: string;
}

let count = 0;

/** The facts of a bill that is due on the 15th, with 30 days' grace. */
export function bill({ month, minor, late = 0, id: obligation = `bill${++count}`, of = 'abebe' }: Bill): Fact[] {
  const about = { obligation, enterprise: firm(of) };
  const dueAt = fifteenth(month);
  const terms = { of: 'PAYMENT', counterparty: 'reop', dueAt, graceDays: 30, value: money(minor, 'ETB') } as const;
  const due = fact({ fact: 'obligationDue', ...about, ...terms, ...(typeof late === 'string' && { unpaid: minor }) });
  if (late === 'open') return [due];
  const at = later(dueAt, days(late === 'never' ? 30 : late));
  const seen = { outcome: paymentOutcome(dueAt, at, 30), share: '1', observedAt: observedAt(dueAt, at, 30) };
  const paid = late === 'never' ? ({ unpaid: true } as const) : { paidAt: at };
  return [due, fact({ fact: 'obligationDischarged', ...about, ...seen, ...paid })];
}

export const bills = (...billList: readonly Bill[]): Fact[] => billList.flatMap(bill);

export const disputes = (obligation: string): Fact =>
  fact({ fact: 'obligationSetAside', obligation, enterprise: abebe, aside: false, disputed: true });

export const excuses = (obligation: string, aside = true): Fact =>
  fact({ fact: 'obligationSetAside', obligation, enterprise: abebe, aside });

export const obligationsFrom = (facts: readonly Fact[]) => fold(reliability, facts)[abebe] ?? {};

export const figureOf = (facts: readonly Fact[], asOf = firstOfMay, changed: Partial<ReliabilityRules> = {}) =>
  calculateReliability(fold(reliability, facts), abebe, asOf, { ...rules, ...changed });
