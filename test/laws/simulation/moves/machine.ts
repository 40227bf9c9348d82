// Buying, owning and keeping up a shared machine.
import { uniqBy } from 'es-toolkit';
import * as domain from '@jointly/domain';
import {
  custodian,
  easyRules,
  etb,
  hourlyTariff,
  memberId,
  oilCluster,
  testAssociation,
} from '@jointly/domain/testing';
import { paper, price, supplierId } from '@jointly/domain/testing';
import { members } from '../founding';
import { created, type Play } from '../play';
import { anyBook, ending, reason, type Course, type Detours } from './course';
import { afterRaising, callPledges, raise, whileRaising } from './funding';
import { assetOf, bookingDetours, changeRules, readMeter, use } from './machine-bookings';
import { logbookDetours } from './machine-logbook';
import { runDetours } from './machine-runs';
import { settleAction } from './payments';

function open(play: Play): string {
  const inBook = anyBook(play);
  const ownership = inBook
    ? { owner: { kind: 'CONSORTIUM' } as const, ...inBook }
    : play.dice.pick([
        { owner: { kind: 'SHAREHOLDERS' }, shareCapital: { shares: 100, capPercent: 60 } },
        { owner: { kind: 'ASSOCIATION' } },
        { owner: { kind: 'ENTERPRISE', enterpriseId: memberId(2) } },
      ]);
  const fee = ownership.owner.kind === 'ENTERPRISE' && { associationFee: '0.1' };
  const pause = play.dice.maybe({ pauseMinutes: 30, canBeKeptOvernight: true });
  const rules = { ...easyRules, ...fee, ...pause, ...play.dice.maybe({ isInvoicedMonthly: true }) };
  const press = { clusterId: oilCluster, title: 'Press', kind: 'EQUIPMENT', meterUnit: 'h' } as const;
  const registration = { ...press, ...ownership, custodians: [custodian], rules };
  return created(play.officer(domain.RegisterAsset, registration), 'assetId');
}

const bought = { price: etb(1500), salvage: etb(0), lifeYears: 10, supplierId, evidence: paper };
const owned = { price: etb(1500), salvage: etb(0), lifeYears: 10, isAlreadyOwned: true };

function setUp(play: Play, assetId: string): void {
  play.officer(domain.CommissionAsset, {
    assetId,
    acquisition: { ...owned, isAlreadyOwned: !play.dice.oneIn(3), acquiredAt: play.inDays(-700) },
    tariff: hourlyTariff,
    hireRate: { per: 'HOUR', rate: price('300'), includedTaxRate: '0.15', quotedAt: play.inDays(-1) },
    reading: readMeter(play),
    ...play.dice.maybe({ comparisonEvidence: paper }),
  });
  use(play, assetId);
}

function acquire(play: Play, assetId: string): void {
  play.officer(domain.AgreeOnSharing, { actionId: assetId, reserves: [], rest: play.dice.pick(['USE', 'EQUAL']) });
  play.officer(domain.RecordAcquisition, { assetId, ...bought });
  play.officer(domain.CommissionAsset, { assetId, reading: readMeter(play) });
  play.officer(domain.SetTariff, { assetId, ...hourlyTariff });
}

function declareHireRate(play: Play, assetId: string): void {
  const quote = { rate: price(play.dice.pick(['300', '180'])), source: 'A firm', quotedAt: play.now, evidence: paper };
  const declare = () =>
    play.officer(domain.DeclareHireBaseline, { assetId, basis: 'HIRE_RATE', per: 'HOUR', ...quote });
  const waitingBefore = play.waiting.length;
  if (!declare().refusal && play.waiting.length === waitingBefore) play.aside('a second, equal baseline', declare);
}

/** Lists the ids of the rates, the latest first. A rate that was declared twice is listed once, by the id that applies. */
function listHireRates({ world }: Play, assetId: string): string[] {
  const declared = world.log.filter(({ type, data }) => type === 'HireBaselineDeclared' && data['assetId'] === assetId);
  return uniqBy(declared.reverse(), ({ data }) => data['quotedAt']).map(({ data }) => data['baselineId'] as string);
}

/** Each of these replaces the usual purchase. */
const originDetours: Detours = {
  'it was a gift': (play, assetId) =>
    play.officer(domain.RecordAcquisition, { assetId, ...bought, price: etb(0), donated: etb(1500) }),
  'grants paid a part of it': (play, assetId) =>
    play.officer(domain.RecordAcquisition, { assetId, ...bought, price: etb(1100), granted: etb(400) }),
  'it needs no payment, or does after all': (play, assetId) => {
    play.officer(domain.RecordAcquisition, { assetId, ...owned }, play.inDays(-play.dice.pick([1000, 10])));
    if (play.dice.oneIn(2)) play.officer(domain.RecordAcquisition, { assetId, ...bought, isAlreadyOwned: false });
  },
  'it was already owned': (play, assetId) =>
    play.officer(domain.RecordAcquisition, { assetId, ...bought }, play.inDays(-1000)),
};

function sell(play: Play, assetId: string, birr: number): void {
  const buyer = play.dice.maybe({ buyerId: supplierId });
  play.officer(domain.RetireAsset, { assetId, reason, salePrice: etb(birr), ...buyer });
}

export const ownershipDetours: Detours = {
  'shares are issued and passed on': (play, assetId) => {
    const enterpriseId = play.dice.pick(members);
    settleAction(play, assetId);
    play.officer(domain.IssueShare, { assetId, enterpriseId, shares: 10 });
    play.officer(domain.WithdrawShare, { assetId, enterpriseId, shares: 2 });
    play.member(domain.TransferShare, { assetId, enterpriseId, to: memberId(5), shares: 4 });
  },
  'the surplus is shared out': (play, actionId) => {
    settleAction(play, actionId);
    play.officer(domain.ProposeDistribution, { actionId });
  },
  'a distribution is undone': (play, actionId) =>
    play.officer(domain.ProposeDistribution, { actionId, undoes: play.anyId(actionId, 'distributionId') }),
  'the tariff changes': (play, assetId) => {
    const basis = play.dice.pick(['HOUR', 'METER', 'BOOKING']);
    play.officer(domain.SetTariff, { assetId, ...hourlyTariff, basis, member: price('133.33') });
  },
  'the tariff is corrected, and its uses are billed again': (play, assetId) => {
    const corrects = assetOf(play, assetId).tariffs.first()?.tariffId;
    const member = price(play.dice.pick(['150', '260']));
    if (corrects) play.officer(domain.SetTariff, { assetId, ...hourlyTariff, member, corrects });
  },
  'its kind is corrected': (play, assetId) => {
    const { owner, shareCapital } = play.world.state<Partial<domain.Asset>>(
      domain.sharedAssetStream(testAssociation, assetId),
    );
    const details = { assetId, kind: 'FACILITY', meterUnit: 'h', ...(shareCapital && { shareCapital }) } as const;
    if (owner) play.officer(domain.CorrectAssetDetails, { ...details, owner });
  },
  'the hire rate changes': declareHireRate,
  'the hire rate is corrected': (play, assetId) => {
    const quote = { rate: price('320'), source: 'A firm', quotedAt: play.now, evidence: paper };
    const corrects = play.dice.pick(listHireRates(play, assetId));
    play.officer(domain.DeclareHireBaseline, { assetId, basis: 'HIRE_RATE', per: 'HOUR', ...quote, corrects });
  },
  'invoices become monthly, or single again': (play, assetId) =>
    changeRules(play, assetId, { isInvoicedMonthly: !assetOf(play, assetId).rules.isInvoicedMonthly }),
};

export const upkeepDetours: Detours = {
  'it is repaired': (play, assetId) => {
    const cost = { amount: etb(play.dice.pick([1200, 90])), evidence: paper, ...play.dice.maybe({ supplierId }) };
    play.officer(domain.RecordAssetCost, { assetId, category: 'MAINTENANCE', variable: false, ...cost });
  },
  'a cost is corrected': (play, assetId) => {
    const cost = {
      category: 'MAINTENANCE',
      variable: false,
      amount: etb(play.dice.pick([1100, 80])),
      supplierId,
    } as const;
    play.officer(domain.RecordAssetCost, { assetId, ...cost, corrects: play.anyId(assetId, 'costId') });
  },
  'a wrong report of damage is withdrawn': (play, assetId) => {
    const damageId = created(play.officer(domain.ReportDamage, { assetId, summary: 'A dent' }), 'damageId');
    play.officer(domain.WithdrawDamageReport, { assetId, damageId });
  },
  'a cost is voided': (play, assetId) =>
    play.officer(domain.VoidAssetCost, { assetId, costId: play.anyId(assetId, 'costId'), reason }),
  'it is maintained': (play, assetId) => {
    const plan = { assetId, title: 'Oiling', start: play.inDays(1), end: play.inDays(1.25) };
    play.officer(domain.SetMaintenancePlan, { assetId, everyDays: 300 });
    const maintenanceId = created(play.officer(domain.ScheduleMaintenance, plan), 'maintenanceId');
    play.officer(domain.MoveMaintenance, { assetId, maintenanceId, start: play.inDays(2), end: play.inDays(2.25) });
    play.officer(domain.CancelMaintenance, { assetId, maintenanceId });
    play.officer(domain.RecordMeterReading, { assetId, reading: readMeter(play) });
    play.officer(domain.CompleteMaintenance, { assetId, reading: readMeter(play) });
    const { lastMaintenance } = assetOf(play, assetId);
    if (lastMaintenance)
      play.officer(domain.WithdrawMaintenanceRecord, { assetId, maintenanceId: lastMaintenance.maintenanceId });
  },
  'it is retired': ending((play, assetId) => play.officer(domain.RetireAsset, { assetId, reason })),
  'it is sold': ending((play, assetId) => sell(play, assetId, play.dice.pick([700, 1800]))),
  'its sale is corrected or taken back': ending((play, assetId) => {
    sell(play, assetId, 520);
    play.wait(3);
    sell(play, assetId, play.dice.pick([250, 0]));
  }),
};

const callOff = ending((play, assetId) => play.officer(domain.CallOffAsset, { assetId, reason }));

export const machine: Course = {
  kind: 'sharedAsset',
  open,
  stages: [
    [raise, { ...whileRaising, 'the plan is called off': callOff }],
    [callPledges, { ...afterRaising, 'it is set up with one approval': setUp }],
    [acquire, originDetours],
    [declareHireRate],
    [use, { ...bookingDetours, ...logbookDetours, ...runDetours, ...ownershipDetours, ...upkeepDetours }],
  ],
};
