import {
  associationId,
  days,
  instant,
  later,
  money,
  quantity,
  type ActionRef,
  type EnterpriseId,
  type Fact,
  type FactBody,
  type Instant,
} from '@jointly/kernel';
import type { Indicator } from '../indicator';

const start = instant('2025-01-01T00:00:00Z');
export const day = (n: number): Instant => later(start, days(n));
export const firm = (name: string): EnterpriseId => name as EnterpriseId;
export const purchase = (id: string): ActionRef => ({ kind: 'bulkPurchase', id });

let count = 0;

/** Makes a fact. By default, it is about the purchase bp1 and happens on the first day. */
export const fact = (body: FactBody, about: Partial<Fact> = {}): Fact =>
  ({
    id: `fact${++count}`,
    association: associationId('reop'),
    action: purchase('bp1'),
    occurredAt: start,
    ...body,
    ...about,
  }) as Fact;

export const fold = <State>(indicator: Indicator<State, never, unknown>, facts: readonly Fact[]): State =>
  facts.reduce((state, next) => indicator.evolve(state, next), indicator.initial);

/** An obligation to pay. */
export const owes = (
  enterprise: string,
  obligation: string,
  { due = 0, birr = 1000, unpaid = 0, betweenMembers = false, counterparty = 'association' } = {},
  about: Partial<Fact> = {},
): Fact =>
  fact(
    {
      fact: 'obligationDue',
      obligation,
      of: 'PAYMENT',
      enterprise: firm(enterprise),
      counterparty,
      ...(betweenMembers ? { betweenMembers } : {}),
      dueAt: day(due),
      graceDays: 30,
      value: money(Math.round(birr * 100), 'ETB'),
      ...(unpaid > 0 && { unpaid: Math.round(unpaid * 100) }),
    },
    about,
  );

/** How well a part of an obligation was kept, from 0 to 1, and on which day this was known. */
export const shows = (
  enterprise: string,
  obligation: string,
  { outcome = '1', share = '1', on = 0 } = {},
  about: Partial<Fact> = {},
): Fact =>
  fact(
    { fact: 'obligationDischarged', obligation, enterprise: firm(enterprise), outcome, share, observedAt: day(on) },
    about,
  );

/** A saving on the basis STANDALONE, with costs in birr. */
export const saves = (
  stage: Extract<FactBody, { fact: 'saving' }>['stage'],
  enterprise: string,
  kg: number,
  baselineCost: number,
  jointCost: number,
  about: Partial<Fact> = {},
): Fact =>
  fact(
    {
      fact: 'saving',
      stage,
      enterprise: firm(enterprise),
      baseline: 'b1',
      basis: 'STANDALONE',
      class: 'HARD',
      quantity: quantity(String(kg), 'kg'),
      baselineCost: money(Math.round(baselineCost * 100), 'ETB'),
      jointCost: money(Math.round(jointCost * 100), 'ETB'),
    },
    about,
  );
