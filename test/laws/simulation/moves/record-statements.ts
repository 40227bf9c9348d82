// What officers state about a purchase, a sale, a fair or a month of a machine that has happened.
import { sumBy } from 'es-toolkit';
import {
  associationStream,
  calendarLater,
  withWholeDays,
  type ActiveAssociation,
  type RecordInput,
  type RecordRow,
} from '@jointly/domain';
import { etb, oilCluster, paper, price, supplierId, testAssociation } from '@jointly/domain/testing';
import { daysBefore, earliest, ifSet, money, type Instant } from '@jointly/kernel';
import { listSplits, listStates } from '../deeds/records';
import type { Dice } from '../dice';
import { buyerId, members } from '../founding';
import type { Play } from '../play';
import { withAnyPayers } from './outlays';

export const receipt = { uri: 'file:receipt.jpg', sha256: 'c'.repeat(64) };

export type RecordKind = RecordInput['kind'];
export const recordKinds = ['PURCHASE', 'SALE', 'CAMPAIGN', 'MACHINE'] as const;

type Amounts = Pick<RecordInput, 'rows'> & Partial<RecordInput>;

/** The officers' firms are mostly among the rows. */
const anyRows = (dice: Dice, quantities: readonly string[]): RecordRow[] =>
  dice.most(members.slice(0, 4)).map((enterpriseId) => ({ enterpriseId, quantity: dice.pick(quantities) }));

/** Sometimes one member has a price of its own. */
function anyGoods(dice: Dice, pricesAlone: readonly string[]): Amounts {
  const rows = anyRows(dice, ['50', '33.333', '70']);
  const amount = etb(dice.typed(8 * sumBy(rows, ({ quantity }) => Number(quantity))));
  const special = rows.length > 1 && dice.oneIn(4) ? dice.pick(rows) : undefined;
  return {
    unit: 'kg',
    amount,
    rows: rows.map((row) => (row === special ? { ...row, amount: etb(100) } : row)),
    ...dice.maybe({ costs: money(35_03, 'ETB') }),
    ...(!dice.oneIn(6) && { priceAlone: price(dice.pick(pricesAlone)) }),
  };
}

function anyMixedGoods(dice: Dice): Amounts {
  const rows = dice.most(members).map((enterpriseId) => ({
    enterpriseId,
    amount: etb(dice.typed(210)),
    ...(!dice.oneIn(4) && { alone: etb(260) }),
  }));
  const discounted = money(Math.round(0.9 * sumBy(rows, ({ amount }) => amount.minor)), 'ETB');
  return { rows, ...dice.maybe({ costs: etb(20) }), ...dice.maybe({ amount: discounted }) };
}

/** A member may contribute without having a stand. */
function anyFair(dice: Dice): Amounts {
  const rows = anyRows(dice, ['1', '1', '2', '0']).map((row) => ({ ...row, amount: etb(dice.pick([300, 450])) }));
  return { rows, priceAlone: price('700'), ...(!dice.oneIn(2) && { grant: etb(250) }) };
}

/** Some members also used the machine on the first day of the month. */
function anyUses(dice: Dice, happenedAt: Instant, timeZone: string): Amounts {
  const dayOfMonth = Number(new Date(happenedAt).toLocaleDateString('en', { timeZone, day: 'numeric' }));
  const days =
    dayOfMonth > 1 ? [happenedAt, calendarLater(happenedAt, { days: 1 - dayOfMonth }, timeZone)] : [happenedAt];
  const rows = days.flatMap((usedAt) => anyRows(dice, ['3', '1.5', '7']).map((row) => ({ ...row, usedAt })));
  return { unit: 'h', amount: etb(dice.typed(2000)), priceAlone: price('130'), rows };
}

const amountsByKind: Record<RecordKind, (dice: Dice, happenedAt: Instant, timeZone: string) => Amounts> = {
  PURCHASE: (dice) => (dice.oneIn(4) ? anyMixedGoods(dice) : anyGoods(dice, ['12', '11.37', '7'])),
  SALE: (dice) => anyGoods(dice, ['6', '5.55', '9']),
  CAMPAIGN: anyFair,
  MACHINE: anyUses,
};

/** The day may lie before the members' admission, or in a year that is closed. */
export const anyPastDay = ({ dice, now, world }: Play): Instant =>
  dice.pick([now, daysBefore(now, 26), daysBefore(now, 400), daysBefore(earliest(now, world.yearEndsAt), 1)]);

/** Only the first two make a saving hard. */
export const anyComparison = (dice: Dice, happenedAt: Instant) =>
  dice.pick([
    { comparisonEvidence: receipt, comparedAt: happenedAt },
    { comparisonEvidence: receipt, comparedAt: daysBefore(happenedAt, 30) },
    dice.pick([
      {},
      { comparisonEvidence: receipt, comparedAt: daysBefore(happenedAt, 31) },
      { comparisonEvidence: paper, comparedAt: happenedAt },
    ]),
  ]);

function anySettlement(dice: Dice, kind: RecordKind) {
  const registered = { supplierId: kind === 'SALE' ? buyerId : supplierId, evidence: paper };
  if (!dice.oneIn(3)) return { settlement: 'BILLED', ...registered } as const;
  const ofMember = { partyName: 'A member', partyMemberId: dice.pick(members), evidence: paper };
  return { settlement: 'OUTSIDE', ...dice.pick([registered, { partyName: 'A trader' }, ofMember]) } as const;
}

/** The terms that the form presets, and those that an officer may add. */
function anyTerms({ dice, world }: Play, { kind, settlement, tax, rows }: RecordInput): Partial<RecordInput> {
  const { purchaseFee, salesTax } = world.state<ActiveAssociation>(associationStream(testAssociation)).rules;
  if (kind === 'CAMPAIGN' || kind === 'MACHINE') return { isTurnover: true };
  if (kind === 'SALE') {
    const commission = settlement === 'BILLED' && dice.maybe({ commission: money(10_01, 'ETB') });
    return { ...commission, ...(salesTax && { tax: money(61_01, 'ETB') }) };
  }
  const ratedRows = rows.map((row, index) => (index === 1 ? { ...row, taxRate: '0.05' } : row));
  return { ...ifSet({ purchaseFee, salesTax }), ...(tax && dice.maybe({ rows: ratedRows })) };
}

export function anyStatement(play: Play, kind: RecordKind): RecordInput {
  const { dice, world } = play;
  const happenedAt = anyPastDay(play);
  const number = listStates(world, 'recordedAction').length - listSplits(world).length + 1;
  const statement = {
    clusterId: oilCluster,
    kind,
    title: 'Done together',
    reference: `R-${number}`,
    happenedAt,
    ...amountsByKind[kind](dice, happenedAt, world.timeZone),
    ...(kind !== 'SALE' && dice.maybe({ tax: money(61_01, 'ETB') })),
    ...anyComparison(dice, happenedAt),
    ...anySettlement(dice, kind),
  };
  const isFromOldProgram = dice.oneIn(5);
  const whole = withWholeDays({ ...statement, ...(!isFromOldProgram && anyTerms(play, statement)) }, world.timeZone);
  return kind !== 'SALE' && dice.oneIn(3) ? withAnyPayers(whole, dice) : whole;
}
