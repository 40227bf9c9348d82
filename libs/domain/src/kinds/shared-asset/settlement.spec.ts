import { days, later, systemActor } from '@jointly/kernel';
import type { EntryLine } from '../../accounts';
import { allCommands } from '../../catalogue/catalogue';
import { fundingSettlementProcess } from '../../funding';
import { settlementProcess } from '../bulk-purchase/settlement';
import { AgreeOnSharing, ApproveDistribution, ProposeDistribution, sharingOutProcess } from '../../sharing-out';
import {
  incomeAndCostAccounts,
  committee,
  coordinator,
  custodian,
  delegateOf,
  etb,
  idIn,
  memberId,
  AssetStory,
  supplierId,
  price,
  filterPressId,
  tomorrow,
  treasurer,
} from '../../testing';
import * as commands from './commands';
import { assetSettlementProcess } from './settlement';

/** What an hour, or a unit of the meter, costs. */
const tariff = { member: price('5000'), nonMember: price('6000') };
const first = memberId(1);
const second = memberId(2);
const third = memberId(3);

describe('a shared asset, from its funding to its surplus', () => {
  const story = new AssetStory({
    tariff,
    until: 'REGISTERED',
    shareCapital: { shares: 100, capPercent: 40 },
  });
  const shares = [40, 40, 20];
  const unpaid = () => [...story.funding.contributions.filter(({ settled }) => !settled).keys()].sort();

  it('is funded by three members, each charged what it pledged', () => {
    story.funds(200_000);
    expect(story.members.map((member) => story.owes(member))).toEqual(Array(3).fill(200_000_00));
    expect(unpaid()).toEqual(story.members);
  });

  it('issues shares only to members that have paid their contribution in full', () => {
    story.pay(first, 200_000_00);
    story.pay(second, 199_999_00);
    expect(unpaid()).toEqual([second, third]);
    const share = { enterpriseId: second, shares: 40 };
    expect(story.tries(commands.IssueShare, share).refusal?.code).toBe('CONTRIBUTION_UNPAID');
    story.pay(second, 1_00);
    story.pay(third, 200_000_00);
    expect(unpaid()).toEqual([]);
    for (const [index, count] of shares.entries())
      story.does(commands.IssueShare, { enterpriseId: story.members[index]!, shares: count });
  });

  it('charges each use once, at the billed amount', () => {
    story.does(AgreeOnSharing, { reserves: [], rest: 'SHARES' });
    story.acquire({ price: etb(600_000), salvage: etb(60_000), supplierId });
    expect([story.owes(supplierId), story.balance(`asset:sharedAsset:${filterPressId}`)]).toEqual([
      -600_000_00, 600_000_00,
    ]);
    story.pay(supplierId, 600_000_00);
    story.does(commands.CommissionAsset, {});
    story.does(commands.SetTariff, { startsAt: story.world.now, basis: 'HOUR', ...tariff });
    story.uses(1, tomorrow(8), tomorrow(14));
    story.uses(2, tomorrow(14), tomorrow(18));
    expect(story.owes(first)).toBe(30_000_00);
    expect(story.owes(second)).toBe(20_000_00);
    story.pay(first, 30_000_00);
  });

  it('posts a cost as owed to its supplier, or to the association if there is none', () => {
    const repair = { category: 'MAINTENANCE', variable: false, amount: etb(9_000), supplierId } as const;
    const costId = idIn(story.does(commands.RecordAssetCost, repair, treasurer), 'costId');
    story.does(commands.ApproveAssetCost, { costId });
    story.does(commands.RecordAssetCost, { category: 'ENERGY', variable: true, amount: etb(1_000) }, treasurer);
    expect([story.owes(supplierId), story.balance('party:association')]).toEqual([-9_000_00, -1_000_00]);
  });

  it('divides its surplus in proportion to the shares held, which lowers a member’s debt or gives it credit', () => {
    story.at(tomorrow(24 * 10));
    story.does(ProposeDistribution, {}, treasurer);
    const { distributionId, surplus } = story.pool.proposed!.distribution;
    expect(surplus).toEqual(etb(30_000 - 10_000));
    story.does(ApproveDistribution, { distributionId }, committee);
    expect(story.members.map((member) => story.owes(member) / 100)).toEqual([-8_000, 20_000 - 8_000, -4_000]);
  });

  it('leaves the accounts balanced, with the asset’s accounts showing its income less its costs', () => {
    const events = story.of(/^account-/).map(({ data }) => (data as { lines?: EntryLine[] }).lines ?? []);
    for (const lines of events) expect(lines.reduce((sum, { minor }) => sum + minor, 0)).toBe(0);
    const contributed = 600_000_00;
    const used = 50_000_00;
    const spent = 10_000_00;
    const shared = 20_000_00;
    expect(story.balance(incomeAndCostAccounts)).toBe(spent + shared - contributed - used);
    expect(story.balance('bank')).toBe(30_000_00);
    for (const member of story.members) expect(story.balance(`party:${member}`)).toBe(story.owes(member));
  });

  it('records nothing new when its settlement commands are repeated', () => {
    const processes = [assetSettlementProcess, fundingSettlementProcess, sharingOutProcess];
    const { fund, pool } = story;
    const last = { RecordContributionStanding: true, CountTakings: true };
    for (const { type, data } of processes.flatMap(({ react }) => story.world.log.flatMap(react))) {
      const definition = allCommands.find((candidate) => candidate.type === type)!;
      const { refusal, events } = story.world.ask(definition, data, systemActor);
      expect([refusal, type in last ? [] : events]).toEqual([undefined, []]);
    }
    expect([story.fund, story.pool.takings]).toEqual([fund, pool.takings]);
  });

  it('triggers no command in the process that settles purchases', () => {
    expect(story.world.log.flatMap((event) => settlementProcess.react(event))).toEqual([]);
  });
});

describe('the charges of a booking:', () => {
  it('a bill that was too high is reduced while it is open', () => {
    const story = new AssetStory({ meterUnit: 'h', tariff: { ...tariff, basis: 'METER' } });
    story.uses(1, tomorrow(4), tomorrow(6), ['100', '101']);
    const bookingId = story.uses(1, tomorrow(8), tomorrow(12), ['101', '105']);
    const open = () => Object.values(story.openOn(first)).map((minor) => minor / 100);
    expect(open()).toEqual([5_000, 20_000]);
    const reading = { readingId: story.booking(bookingId)!.usage!.inReadingId!, reading: '104', reason: 'Misread.' };
    story.does(commands.CorrectMeterReading, reading, custodian);
    expect(open()).toEqual([5_000, 15_000]);
    story.does(commands.CorrectMeterReading, { ...reading, reading: '106' }, custodian);
    expect(open()).toEqual([5_000, 15_000, 10_000]);
    expect(story.balance(incomeAndCostAccounts)).toBe(-30_000_00);
  });

  it('a paid bill that was too high leaves a credit, which is used for the next bill', () => {
    const story = new AssetStory({ meterUnit: 'h', tariff: { ...tariff, basis: 'METER' } });
    const bookingId = story.uses(1, tomorrow(8), tomorrow(12), ['100', '104']);
    story.pay(first, 20_000_00);
    const reading = { readingId: story.booking(bookingId)!.usage!.inReadingId!, reading: '103', reason: 'Misread.' };
    story.does(commands.CorrectMeterReading, reading, custodian);
    expect(story.owes(first)).toBe(-5_000_00);
    story.uses(1, tomorrow(14), tomorrow(16), ['104', '106']);
    expect(story.owes(first)).toBe(5_000_00);
  });

  it('a no-show is charged its fee, if the tariff has one', () => {
    const story = new AssetStory({ tariff });
    story.book(1, tomorrow(8), tomorrow(10));
    story.at(tomorrow(12));
    expect(story.owes(first)).toBe(100_00);
    const free = new AssetStory({ tariff: { ...tariff, noShowFee: etb(0) } });
    free.book(1, tomorrow(8), tomorrow(10));
    free.at(tomorrow(12));
    expect(free.types()).toContain('BookingMissed');
    expect(free.owes(first)).toBe(0);
  });

  it('a waived fee is taken off its charge, or becomes credit if the charge is paid', () => {
    const owes = (paid: boolean) => {
      const story = new AssetStory({ tariff });
      const bookingId = story.book(1, tomorrow(8), tomorrow(10));
      story.at(tomorrow(12));
      if (paid) story.pay(first, 100_00);
      story.does(commands.ExcuseBooking, { ...story.naming(bookingId), reason: 'The road was flooded.' }, custodian);
      expect(story.balance(incomeAndCostAccounts) + 0).toBe(0);
      const { data } = story.world.log.findLast(({ type }) => type === 'ItemPosted')!;
      expect(data).toMatchObject({ action: { id: filterPressId, part: bookingId }, amount: etb(-100) });
      return story.owes(first);
    };
    expect([owes(false), owes(true)]).toEqual([0, -100_00]);
  });

  it('a fee that is waived is taken off its own charge, though an older one is open', () => {
    const story = new AssetStory({ tariff });
    const older = story.book(1, tomorrow(8), tomorrow(10));
    const newer = story.book(1, tomorrow(12), tomorrow(14));
    story.at(tomorrow(16));
    const { chargeId } = story.booking(older)!.fee!;
    story.does(commands.ExcuseBooking, { ...story.naming(newer), reason: 'The road was flooded.' }, custodian);
    expect(story.openOn(first)).toEqual({ [chargeId]: 100_00 });
  });

  it('a no-show that turns out to have been handed over in time is charged for the use, without the fee', () => {
    const story = new AssetStory({ tariff });
    const bookingId = story.book(1, tomorrow(8), tomorrow(10));
    story.at(tomorrow(12));
    story.does(commands.RecordHandOver, { ...story.naming(bookingId), condition: 'GOOD' }, custodian, tomorrow(8));
    story.does(commands.RecordReturn, { ...story.naming(bookingId), condition: 'GOOD' }, custodian, tomorrow(10));
    expect(story.owes(first)).toBe(10_000_00);
    expect(story.balance(incomeAndCostAccounts)).toBe(-10_000_00);
  });

  it('an enterprise that is not a member is charged and pays like a member', () => {
    const story = new AssetStory({ tariff, members: 1, rules: { nonMembers: true } });
    story.admit(second);
    story.uses(2, tomorrow(8), tomorrow(10));
    expect(story.owes(second)).toBe(12_000_00);
    story.pay(second, 12_000_00);
    expect(story.owes(second)).toBe(0);
  });

  it('a charge for a use refers to its booking, and a charge for a contribution refers to its funding', () => {
    const story = new AssetStory({ tariff }).funds(1_000);
    const bookingId = story.uses(1, tomorrow(8), tomorrow(10));
    const parts = story.world.log.filter(({ type }) => type === 'ItemPosted').map(({ data }) => data['action']);
    const part = (part: string) => ({ kind: 'sharedAsset', id: filterPressId, part });
    const { fundingId } = story.funding;
    expect(parts.slice(1)).toEqual([part(fundingId), part(fundingId), part(fundingId), part(bookingId)]);
  });
});

describe('a machine that one enterprise owns', () => {
  const owner = { kind: 'ENTERPRISE', enterpriseId: third } as const;
  const owned = () => new AssetStory({ owner, meterUnit: 'h', tariff, rules: { associationFee: '0.1' } });
  const owed = (story: AssetStory) => [first, third].map((id) => story.owes(id) / 100);

  it('earns the price of each use for that enterprise, less a share for the association’s reserve', () => {
    const story = owned();
    const bookingId = story.uses(1, tomorrow(8), tomorrow(12), ['100', '104']);
    expect([...owed(story), story.balance('reserve')]).toEqual([20_000, -18_000, -2_000_00]);
    expect(story.balance(incomeAndCostAccounts)).toBe(0);
    const readingId = story.booking(bookingId)!.usage!.outReadingId!;
    story.does(commands.CorrectMeterReading, { readingId, reading: '101', reason: 'Misread.' }, custodian);
    expect(owed(story)).toEqual([20_000, -18_000]);
  });

  it('causes the association a loss of its own share if both the user’s bill and the owner’s earnings are written off', () => {
    const story = owned();
    story.uses(1, tomorrow(8), tomorrow(12), ['100', '104']);
    story.wait(24 * 31);
    for (const party of [first, third]) story.writeOff(party, Object.keys(story.openOn(party))[0]!);
    expect([...owed(story), story.balance('loss'), story.balance('reserve')]).toEqual([0, 0, 2_000_00, -2_000_00]);
  });

  it('earns the corrected amount after a meter reading is corrected', () => {
    const story = new AssetStory({ owner, meterUnit: 'h', tariff: { ...tariff, basis: 'METER' } });
    const bookingId = story.uses(1, tomorrow(8), tomorrow(12), ['100', '104']);
    const reading = { readingId: story.booking(bookingId)!.usage!.inReadingId!, reading: '103', reason: 'Misread.' };
    story.does(commands.CorrectMeterReading, reading, custodian);
    expect([...owed(story), story.balance(incomeAndCostAccounts)]).toEqual([15_000, -15_000, 0]);
  });
});

describe('a joint run', () => {
  const took = (owed: object = {}) => {
    const story = new AssetStory({ tariff });
    const slot = { start: tomorrow(8), end: tomorrow(12), joiningEndsAt: tomorrow(6) };
    const terms = { capacity: { value: '10', unit: 't' }, sharing: 'EQUAL' as const, estimatedCost: etb(100) };
    const { events } = story.does(commands.ScheduleRun, { title: 'Test pressing', ...slot, ...terms });
    const { runId } = events[0]!.data as { runId: string };
    const quantity = { value: '2', unit: 't' };
    for (const enterpriseId of story.members)
      story.does(commands.JoinRun, { runId, enterpriseId, quantity }, delegateOf(enterpriseId));
    const completion = { runId, cost: etb(100), absent: [third], ...owed };
    return { story, ...story.at(tomorrow(13)).tries(commands.CompleteRun, completion, coordinator, tomorrow(12)) };
  };

  it('is charged to all who had joined, to the last cent', () => {
    const { story } = took();
    const owed = story.members.map((member) => story.owes(member));
    expect(owed.reduce((sum, minor) => sum + minor, 0)).toBe(100_00);
    expect(Math.max(...owed) - Math.min(...owed)).toBe(1);
  });

  it('owes its cost to the association if no supplier is named', () => {
    const { story } = took();
    expect(story.balance('party:association')).toBe(-100_00);
    expect(story.balance(incomeAndCostAccounts)).toBe(0);
  });

  const owedTo = (story: AssetStory) => story.account(supplierId).items.first();

  it('owes its cost to a named supplier, due by the usual term unless another was agreed', () => {
    const { story } = took({ supplierId });
    expect(owedTo(story)).toMatchObject({ minor: -100_00, dues: [{ dueAt: later(tomorrow(13), days(30)) }] });
    expect(story.balance(incomeAndCostAccounts)).toBe(0);
    const sooner = took({ supplierId, dueAt: tomorrow(40) }).story;
    expect(owedTo(sooner)).toMatchObject({ dues: [{ dueAt: tomorrow(40) }] });
  });

  it('can’t have a cost for an unknown supplier', () => {
    expect(took({ supplierId: 'supplier_none' }).refusal?.code).toBe('NOT_FOUND');
  });
});
