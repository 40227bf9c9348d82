// Joins what members got in one joint action with what their accounts say about the bills.
import { sumBy } from 'es-toolkit';
import { bookOf } from '@jointly/domain';
import { locateBill, placeKey, type StandingFacts } from '@jointly/indicators';
import { groupBy, sumMinor, type EnterpriseId } from '@jointly/kernel';
import type { BilledSupply } from './documents';
import type { Noted, Supply } from './notes/note';

const toPlace = ({ enterprise, part }: Supply) => ({ enterprise: enterprise as EnterpriseId, action: { part } });

export function listSupplies(actionId: string, notes: readonly Noted<Supply>[], facts: StandingFacts): BilledSupply[] {
  // A note without a kind is about something that nobody got, such as an excused booking.
  const supplies = notes.filter((note) => 'kind' in note && !note.isReplaced);
  const byBill = groupBy(supplies, (supply) => placeKey(locateBill(facts, toPlace(supply))));
  const followed = [...byBill.values()].flatMap((onOneBill) => {
    const total = sumBy(onOneBill, (supply) => facts.about(toPlace(supply), 'compared')[0]?.bill ?? supply.billed);
    return onOneBill.map((supply) => followBill(supply, total, facts));
  });
  return [...followed, ...listStands(facts)].map((supply) => ({ ...supply, actionId, book: bookOf(actionId) }));
}

/** Disputes and write-offs lower all that is on one bill in proportion. `total` is that bill before either. */
function followBill(supply: Noted<Supply>, total: number, facts: StandingFacts) {
  if (supply.isWithdrawn) return { ...supply, billed: 0, lines: [], paidShare: 0 };
  const bill = locateBill(facts, toPlace(supply));
  const disputed = sumMinor(facts.about(bill, 'disputed')) + facts.unbilledReduction(bill);
  const writtenOff = sumBy(facts.about(bill, 'item'), ({ lost }) => lost);
  const shareAfter = (change: number) => (total === 0 ? 1 : Math.max(0, 1 + change / total));
  const uninvoiced = sumMinor(facts.about(toPlace(supply), 'accrued').filter(({ invoice }) => !invoice));
  return {
    ...supply,
    billed: Math.round(supply.billed * shareAfter(disputed)) - Math.max(0, uninvoiced),
    paidShare: shareAfter(disputed - writtenOff),
  };
}

/** A stand is worth an equal part of what the campaign spent beyond its grants. */
function listStands(facts: StandingFacts) {
  const [pool] = facts.named('pooled');
  const [end] = facts.named('happened');
  if (!pool || !end) return [];
  const worth = Math.round(Math.max(0, pool.spent - sumMinor(facts.named('granted'))) / pool.users.length);
  const bills = facts.named('item').filter(({ heading }) => heading === 'billed');
  const billsByMember = groupBy(bills, ({ enterprise }) => enterprise);
  return pool.users.map((enterprise) => {
    const stand = { kind: 'STAND' as const, enterprise, at: end.at, enteredAt: end.at, worth };
    return { ...stand, ...billOneUnit(billsByMember.get(enterprise) ?? []) };
  });
}

/** Describes the bill for one stand or one period of dues, from the items on the member's account. */
export function billOneUnit(items: readonly { readonly minor: number; readonly lost: number }[]) {
  const billed = sumMinor(items);
  const paidShare = billed > 0 ? 1 - sumBy(items, ({ lost }) => lost) / billed : 1;
  return { billed, paidShare, lines: [{ quantity: 1, minor: billed }] };
}
