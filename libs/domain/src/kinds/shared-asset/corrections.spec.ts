import { daysAfter, sumMinor, type Money } from '@jointly/kernel';
import {
  AssetStory,
  coordinator,
  custodian,
  delegateOf,
  etb,
  idIn,
  kg,
  memberId,
  monday,
  paper,
  price,
  supplierId,
  tomorrow,
  treasurer,
  verifier,
} from '../../testing';
import * as commands from './commands';

const first = memberId(1);

describe('A corrected purchase of an asset', () => {
  const purchase = { price: etb(730), salvage: etb(0), lifeYears: 1, supplierId };
  const listData = ({ world }: AssetStory, wanted: string) =>
    world.log.filter(({ type }) => type === wanted).map(({ data }) => data);

  function correctedAfter(days: number) {
    const story = new AssetStory({ until: 'REGISTERED' });
    const boughtAt = story.world.now;
    story.does(commands.RecordAcquisition, { ...purchase, price: etb(365) }, coordinator);
    story.at(daysAfter(boughtAt, days)).does(commands.RecordAcquisition, purchase, coordinator);
    return { story, boughtAt };
  }

  it('keeps its due date, unless another is given', () => {
    const { story, boughtAt } = correctedAfter(7);
    const dueAt = daysAfter(boughtAt, 90);
    story.does(commands.RecordAcquisition, { ...purchase, dueAt }, coordinator);
    const [wrong, corrected, postponed] = listData(story, 'AssetAcquired').map((data) => data['dueAt']);
    expect([corrected, postponed]).toEqual([wrong, dueAt]);
  });

  it.each([7, 40])(
    'is still depreciated monthly from the day of purchase, if it is corrected after %i days',
    (days) => {
      const { story, boughtAt } = correctedAfter(days);
      story.at(daysAfter(boughtAt, 61));
      const entries = listData(story, 'AssetDepreciated');
      const total = sumMinor(entries.map((data) => data['amount'] as Money));
      // It loses 2 a day, and March begins 54 days and 13 hours after the purchase.
      expect([total, entries.at(-1)?.['until']]).toEqual([109_08, '2026-02-28T21:00:00.000Z']);
    },
  );
});

describe('A corrected cost of an asset', () => {
  const cost = (birr: number) => ({ category: 'ENERGY', variable: true, amount: etb(birr), supplierId }) as const;
  const spends = (story: AssetStory, birr: number) =>
    idIn(story.does(commands.RecordAssetCost, cost(birr), treasurer), 'costId');

  it('replaces the wrong cost and keeps that cost’s date', () => {
    const story = new AssetStory();
    const corrects = spends(story, 890);
    const incurredAt = story.world.now;
    const { events } = story.wait(48).does(commands.RecordAssetCost, { ...cost(89), corrects }, treasurer);
    expect(events.at(-1)!.data).toMatchObject({ incurredAt, corrects });
    expect(story.owes(supplierId)).toBe(-89_00);
  });

  it('needs approval if the wrong cost needed it', () => {
    const story = new AssetStory();
    const corrects = spends(story, 8_900);
    story.does(commands.ApproveAssetCost, { costId: corrects });
    const costId = idIn(story.does(commands.RecordAssetCost, { ...cost(89), corrects }, treasurer), 'costId');
    expect(story.owes(supplierId)).toBe(-8_900_00);
    story.does(commands.ApproveAssetCost, { costId }, coordinator);
    expect(story.owes(supplierId)).toBe(-89_00);
  });
});

describe('A corrected baseline price for hiring an asset elsewhere', () => {
  function verifies(story: AssetStory, rate: string, correction: { corrects?: string } = {}) {
    const quote = { rate: price(rate), source: 'A firm', quotedAt: monday('00:00'), evidence: paper, ...correction };
    const baselineId = idIn(
      story.does(commands.DeclareHireBaseline, { basis: 'HIRE_RATE', per: 'HOUR', ...quote }),
      'baselineId',
    );
    return { baselineId, events: story.does(commands.VerifyHireBaseline, { baselineId }, verifier).events };
  }

  it('changes the saving calculated for a past use, but not its bill', () => {
    const story = new AssetStory();
    const { baselineId: corrects } = verifies(story, '3500');
    story.uses(1, tomorrow(8), tomorrow(12));
    expect(verifies(story, '350', { corrects }).events[0]!.data).toMatchObject({
      replaces: corrects,
      isAfterUse: true,
    });
    const [wrong, right] = story.facts('saving');
    expect(right).toMatchObject({ baselineCost: etb(1_400), jointCost: etb(800), supersedes: wrong!.id });
    expect(story.owes(first)).toBe(800_00);
  });

  it('is not flagged as made after a use (isAfterUse) if the asset has not been used', () => {
    const story = new AssetStory();
    const { events } = verifies(story, '350', { corrects: verifies(story, '3500').baselineId });
    expect(events.map(({ data }) => data['isAfterUse'])).toEqual([undefined]);
  });
});

describe('Calling off an asset', () => {
  const callsOff = (story: AssetStory) => story.tries(commands.CallOffAsset, { reason: 'Too dear.' }).refusal?.code;

  it('ends its open funding, so that nobody owes anything', () => {
    const story = new AssetStory({ until: 'REGISTERED' }).opensFunding(900);
    story.pledges(1, 900);
    expect([callsOff(story), story.funding.outcome, story.owes(first)]).toEqual([undefined, 'CANCELLED', 0]);
  });

  it('is refused once money was raised, or the asset is acquired', () => {
    const stories = [new AssetStory({ until: 'REGISTERED' }).funds(300), new AssetStory()];
    expect(stories.map(callsOff)).toEqual(['FUNDING_HELD', 'ALREADY_ACQUIRED']);
  });
});

describe('Maintenance', () => {
  it('frees its old time when it is moved, and displaces bookings in the new one', () => {
    const story = new AssetStory();
    const planned = { title: 'Oil change', start: tomorrow(8), end: tomorrow(10) };
    const maintenanceId = idIn(story.does(commands.ScheduleMaintenance, planned), 'maintenanceId');
    const waiting = story.waits(1, tomorrow(8), tomorrow(9));
    const booked = story.book(2, tomorrow(10), tomorrow(11));
    story.does(commands.MoveMaintenance, { maintenanceId, start: tomorrow(9), end: tomorrow(11) }, custodian);
    expect([waiting, booked].map((bookingId) => story.booking(bookingId)!.status)).toEqual(['HELD', 'DISPLACED']);
  });

  it('is due again once a mistaken record of it is withdrawn', () => {
    const story = new AssetStory();
    story.does(commands.SetMaintenancePlan, { everyDays: 1 });
    story.wait(48).does(commands.CompleteMaintenance, {}, custodian);
    const { maintenanceId } = story.asset.lastMaintenance!;
    const withdraws = () => story.tries(commands.WithdrawMaintenanceRecord, { maintenanceId }, custodian).refusal?.code;
    expect([withdraws(), story.asset.plan?.due, withdraws()]).toEqual([undefined, 'DATE', 'NOT_LATEST_MAINTENANCE']);
  });
});

describe('A joint run that is moved to another time', () => {
  const inDays = (count: number) => {
    const start = daysAfter(tomorrow(8), count);
    return { start, end: daysAfter(tomorrow(12), count), joiningEndsAt: start };
  };

  function ready() {
    const story = new AssetStory();
    const terms = { title: 'Pressing', capacity: kg(500), sharing: 'EQUAL', estimatedCost: etb(300) } as const;
    const runId = idIn(
      story.does(commands.ScheduleRun, { ...terms, ...inDays(3), joiningEndsAt: tomorrow(8) }),
      'runId',
    );
    story.does(commands.JoinRun, { runId, enterpriseId: first, quantity: kg(100) }, delegateOf(first));
    return { story: story.at(tomorrow(9)), runId };
  }

  it('lets the members who had joined leave again', () => {
    const { story, runId } = ready();
    const leaves = () =>
      story.tries(commands.LeaveRun, { runId, enterpriseId: first }, delegateOf(first)).refusal?.code;
    expect(leaves()).toBe('JOINING_CLOSED');
    story.does(commands.MoveRun, { runId, ...inDays(4) });
    expect(story.booking(story.book(2, inDays(3).start, inDays(3).end))!.status).toBe('CONFIRMED');
    expect(leaves()).toBeUndefined();
  });

  it('is refused shortly before its start too, if members would get less than a day to leave it', () => {
    const { story, runId } = ready();
    const { start } = inDays(3);
    story.at(daysAfter(start, -0.25));
    const putOff = { runId, ...inDays(9), joiningEndsAt: start };
    expect(story.tries(commands.MoveRun, putOff).refusal?.code).toBe('NO_TIME_TO_LEAVE');
  });

  it('is refused if its members get less than a day to leave it', () => {
    const { story, runId } = ready();
    const hasty = { runId, ...inDays(4), joiningEndsAt: tomorrow(10) };
    expect(story.tries(commands.MoveRun, hasty).refusal?.code).toBe('NO_TIME_TO_LEAVE');
  });
});

it('Issued shares can be withdrawn, unless their holder has passed them on', () => {
  const story = new AssetStory({ shareCapital: { shares: 100, capPercent: 60 } });
  story.does(commands.IssueShare, { enterpriseId: first, shares: 50 });
  story.does(commands.TransferShare, { enterpriseId: first, to: memberId(2), shares: 5 }, delegateOf(first));
  story.does(commands.WithdrawShare, { enterpriseId: first, shares: 45 });
  expect(story.asset.shares.toObject()).toEqual({ [memberId(2)]: 5 });
  const passedOn = { enterpriseId: memberId(2), shares: 5 };
  expect(story.tries(commands.WithdrawShare, passedOn).refusal?.code).toBe('NOT_ENOUGH_SHARES');
});

it('Withdrawing a damage report is refused to a person who acts for the enterprise that used the asset', () => {
  const story = new AssetStory();
  const bookingId = story.uses(1, tomorrow(8), tomorrow(12));
  const damageId = idIn(story.does(commands.ReportDamage, { bookingId, summary: 'A dent' }, custodian), 'damageId');
  story.grant(delegateOf(first), 'COORDINATOR');
  const codes = [delegateOf(first), custodian, custodian].map(
    (actor) => story.tries(commands.WithdrawDamageReport, { damageId }, actor).refusal?.code,
  );
  expect(codes).toEqual(['OWN_MATTER', undefined, 'NOT_FOUND']);
});
