// Members share 20 tables. Where the association is registered, their hire bears tax.
import { mapValues, omit, pick } from 'es-toolkit';
import * as domain from '@jointly/domain';
import { custodian, easyRules, etb, hourlyTariff, memberId, oilCluster } from '@jointly/domain/testing';
import { paper, price, supplierId } from '@jointly/domain/testing';
import { ifSet, later } from '@jointly/kernel';
import { members } from '../founding';
import { attempt, created, type Play } from '../play';
import { listActions, type Detours, type Moves } from './course';
import { machine, ownershipDetours, upkeepDetours } from './machine';
import { assetOf, book, bookingDetours, changeRules, handOver, nextSlot, takeBack, use } from './machine-bookings';
import { logbookDetours } from './machine-logbook';
import { runDetours } from './machine-runs';
import { findSalesTax } from './sale-tax';

const hour = 3_600_000;

function addTables(play: Play): string {
  const { dice } = play;
  if (!findSalesTax(play) && !dice.oneIn(3)) play.officer(domain.ChangeRules, { salesTax: '0.15' });
  const lender = dice.maybe({ kind: 'ENTERPRISE', enterpriseId: memberId(2) } as const);
  const billing = { ...(lender && { associationFee: '0.1' }), ...dice.maybe({ isInvoicedMonthly: true }) };
  const registration = {
    clusterId: oilCluster,
    title: 'Tables',
    kind: 'EQUIPMENT',
    owner: lender ?? { kind: 'ASSOCIATION' },
    custodians: [custodian],
    rules: { ...easyRules, pieces: 20, ...billing, ...dice.maybe({ pauseMinutes: 30 }) },
    acquisition: {
      price: etb(1500),
      salvage: etb(0),
      lifeYears: 10,
      acquiredAt: play.inDays(-700),
      isAlreadyOwned: true,
    },
    tariff: { ...hourlyTariff, member: price('13.37'), ...ifSet({ taxRate: findSalesTax(play) }) },
    hireRate: { per: 'HOUR', rate: price('30'), quotedAt: play.inDays(-1) },
    ...(!dice.oneIn(4) && { comparisonEvidence: paper }),
  } as const;
  const assetId = created(play.officer(domain.RegisterAsset, { ...registration, custodians: [custodian] }), 'assetId');
  play.progress.set(assetId, { kind: machine.kind, stages: machine.stages.length });
  attempt(() => use(play, assetId));
  return assetId;
}

const ensureTables = (play: Play): string =>
  listActions(play, machine.kind).find((id) => assetOf(play, id).rules?.pieces) ?? addTables(play);

const bookBoth = (play: Play, assetId: string) =>
  [book(play, assetId, { pieces: 12 }, memberId(1)), book(play, assetId, { pieces: 8 }, memberId(3))] as const;

function setTaxRate(play: Play, assetId: string, more: object = {}): void {
  const terms = { basis: play.dice.pick(['HOUR', 'BOOKING']), member: price(play.dice.pick(['13.37', '9', '15.38'])) };
  play.officer(domain.SetTariff, {
    assetId,
    ...hourlyTariff,
    ...terms,
    taxRate: play.dice.pick(['0.07', '0', '0.15']),
    ...more,
  });
}

const ownDetours: Detours = {
  'two members have them at once, and a third waits': (play, assetId) => {
    const [first, second] = bookBoth(play, assetId);
    book(play, assetId, { pieces: 5, orWait: true }, memberId(5));
    handOver(play, first);
    play.officer(domain.RecordHandOver, { ...second, condition: 'GOOD' });
    takeBack(play, first);
    play.officer(domain.RecordReturn, { ...second, condition: 'GOOD' });
  },
  'a member changes its number, while another waits': (play, assetId) => {
    const slot = nextSlot(play);
    const [first] = bookBoth(play, assetId);
    book(play, assetId, { pieces: 5, orWait: true }, memberId(5));
    play.wait(play.dice.pick([1, 0]) / 24);
    play.member(domain.ChangeBooking, { ...first, ...slot, pieces: play.dice.pick([7, 10, 13]) });
    play.wait(1);
  },
  'some come back late, when others need them': (play, assetId) => {
    const { end: start } = nextSlot(play);
    const late = book(play, assetId, { pieces: 12 }, memberId(1));
    const next = [8, 12].map((pieces, index) =>
      book(play, assetId, { start, end: later(start, 2 * hour), pieces }, memberId(3 + index)),
    );
    handOver(play, late);
    play.wait(3 / 24);
    for (const booking of next) play.officer(domain.RecordHandOver, { ...booking, condition: 'GOOD' });
    takeBack(play, late);
    for (const booking of next) play.officer(domain.RecordReturn, { ...booking, condition: 'GOOD' });
  },
  'the logbook has several members at once': (play, assetId) => {
    play.wait(1);
    const times = { startsAt: later(play.now, -2 * hour), endsAt: play.now };
    for (const pieces of [12, 8, 1])
      play.officer(domain.RecordPastUse, { assetId, enterpriseId: play.dice.pick(members), ...times, pieces });
  },
  'a use had another number': (play, assetId) => {
    const { bookingId: corrects, enterpriseId } = use(play, assetId);
    const { handedOverAt: startsAt, returnedAt: endsAt } = assetOf(play, assetId).bookings.get(corrects)?.usage ?? {};
    if (startsAt && endsAt)
      play.officer(domain.RecordPastUse, { assetId, enterpriseId, startsAt, endsAt, corrects, pieces: 3 });
  },
  'their number changes': (play, assetId) => {
    book(play, assetId);
    changeRules(play, assetId, { pieces: play.dice.pick([24, 12, 20]) });
  },
  'the rate of tax changes': setTaxRate,
  'the rate of tax is corrected': (play, assetId) =>
    setTaxRate(play, assetId, { corrects: play.dice.pick([...assetOf(play, assetId).tariffs]).tariffId }),
  'a repair bears tax, or corrects one that did': (play, assetId) => {
    const cost = { amount: etb(play.dice.pick([115, 1265])), reclaimedTax: etb(15), supplierId, evidence: paper };
    const corrects = play.dice.oneIn(2) ? undefined : play.ids(assetId, 'costId')[0];
    play.officer(domain.RecordAssetCost, {
      assetId,
      category: 'MAINTENANCE',
      variable: false,
      ...cost,
      ...ifSet({ corrects }),
    });
  },
};

const sharedDetours: Detours = {
  ...omit(bookingDetours, ['a reading is corrected']),
  ...logbookDetours,
  ...pick(runDetours, ['members share a run']),
  ...pick(ownershipDetours, [
    'the surplus is shared out',
    'the hire rate is corrected',
    'invoices become monthly, or single again',
  ]),
  ...pick(upkeepDetours, ['a cost is voided']),
};

const toMoves = (detours: Detours): Moves =>
  mapValues(detours, (detour) => (play: Play) => detour(play, ensureTables(play)));

export const tableMoves = toMoves(ownDetours);
/** What people do with a single machine too. */
export const usualTableMoves = toMoves(sharedDetours);
