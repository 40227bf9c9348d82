// What happens on one member's account while its transfers lie on a bank statement that nobody has imported.
import * as domain from '@jointly/domain';
import { etb, oilCluster, paper, supplierId, testAssociation } from '@jointly/domain/testing';
import { isMembersBill, listItems, type AccountItem } from '../../books';
import { buyerId, members } from '../../founding';
import { associationMoves } from '../../moves/association';
import { reason, type Moves } from '../../moves/course';
import { disputeBill } from '../../moves/disputes';
import { pay } from '../../moves/payments';
import { buyAtKnownPrice } from '../../moves/purchase-known-price';
import { enterRecord } from '../../moves/record';
import type { Play } from '../../play';

export const payer = members[0]!;

export const readAccount = ({ world, book }: Play) =>
  world.state<domain.AccountState>(domain.accountStream(testAssociation, payer, book));

export const listBills = ({ world, book }: Play): AccountItem[] =>
  listItems(world).filter((item) => isMembersBill(item) && item.whose.party.id === payer && item.whose.book === book);

/** Records a billed trade of two members, which have equal shares. */
function recordTrade(play: Play, kind: 'PURCHASE' | 'SALE', traders: typeof members, isPaidByPayer = false): void {
  const amount = etb(play.dice.pick([800, 240, 1600, 100]));
  const rows = traders.map((enterpriseId) => ({ enterpriseId, quantity: '100' }));
  const goods = { title: 'Flour', unit: 'kg', amount, rows, happenedAt: play.now };
  const invoice = { supplierId: kind === 'SALE' ? buyerId : supplierId, reference: `B-${play.now}`, evidence: paper };
  const outlay = isPaidByPayer && { paidBy: [{ enterpriseId: payer, amount }] };
  const statement = { clusterId: oilCluster, kind, settlement: 'BILLED', ...goods, ...invoice, ...outlay } as const;
  enterRecord(play, domain.withWholeDays(statement, play.world.timeZone));
}

/** The bill is chosen among all bills, so that the choice does not depend on what was imported. */
const anyBill = (play: Play) => play.dice.pick(listBills(play));

export const billingMoves: Moves = {
  'a purchase is billed': buyAtKnownPrice,
  'a record is billed': (play) => recordTrade(play, 'PURCHASE', members.slice(0, 2)),
  'dues are charged': associationMoves['dues are charged']!,
};

export const lifeMoves: Moves = {
  ...billingMoves,
  'it pays a supplier for others': (play) => recordTrade(play, 'PURCHASE', members.slice(1, 3), true),
  'it pays a supplier for itself and another': (play) => recordTrade(play, 'PURCHASE', members.slice(0, 2), true),
  'it gets proceeds': (play) => recordTrade(play, 'SALE', members.slice(0, 2)),
  'a bill is written off': (play) => {
    const { whose, itemId } = anyBill(play);
    play.officer(domain.WriteOff, { ...whose, itemId, reason, beforeDue: true });
  },
  'it pays a bill in cash': (play) => {
    const bill = anyBill(play);
    pay(play, { ...bill, open: bill.left }, { through: 'CASH' });
  },
  'it changes its name': (play) => play.officer(domain.CorrectEntry, { id: payer, name: `Renamed at ${play.now}` }),
};

export const disputeAnyBill = (play: Play) => disputeBill(play, anyBill(play));
