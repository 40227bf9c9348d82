import { noteObligation } from '@jointly/indicators';
import { AssetStory, delegateOf, etb, hourlyTariff, idIn, kg, memberId, price, tomorrow } from '../../testing';
import { CompleteRun, CorrectCompletedRun, JoinRun, ReleaseBooking, ScheduleRun, SetTariff } from './commands';
import { listBillDifferences } from './rules/billing-again';

const first = memberId(1);
const second = memberId(2);

describe('A corrected tariff', () => {
  const right = { ...hourlyTariff, member: price('250') };
  const idOfTariff = ({ asset }: AssetStory) => asset.tariffs.first()?.tariffId ?? '';

  it('bills the uses under the wrong tariff again, by the difference that the preview showed', () => {
    const story = new AssetStory();
    const corrects = idOfTariff(story);
    story.uses(1, tomorrow(8), tomorrow(10));
    story.does(SetTariff, { ...hourlyTariff, member: price('100') });
    story.uses(2, tomorrow(12), tomorrow(14));
    expect(listBillDifferences(story.asset, corrects, right, story.world.now)).toEqual([
      { enterpriseId: first, uses: 1, difference: etb(100) },
    ]);
    story.does(SetTariff, { ...right, corrects });
    expect([story.owes(first), story.owes(second), story.asset.tariffs.size]).toEqual([500_00, 200_00, 2]);
  });

  it('changes the weight of a use, an old no-show and a coming booking, and not how they were kept', () => {
    const story = new AssetStory();
    story.uses(1, tomorrow(8), tomorrow(10));
    story.book(1, tomorrow(12), tomorrow(13));
    const later = (hour: number) => tomorrow(70 * 24 + hour);
    const coming = story.at(tomorrow(20)).at(later(0)).book(1, later(8), later(11));
    story.does(SetTariff, { ...right, member: price('520'), corrects: idOfTariff(story) });
    story.does(SetTariff, { ...right, corrects: idOfTariff(story) });
    story.handsOver(coming, later(8));
    const facts = story.facts('obligationDue', 'obligationDischarged', 'obligationRevalued');
    const duties = Object.values(facts.reduce(noteObligation, {})).filter((duty) => duty.of !== 'PAYMENT');
    expect(duties.map((duty) => [duty.of, duty.value, duty.discharges[0]?.outcome])).toEqual([
      ['BOOKING', etb(500), '1'],
      ['RETURN', etb(500), '1'],
      ['BOOKING', etb(250), '0'],
      ['BOOKING', etb(750), '1'],
      ['RETURN', etb(750), undefined],
    ]);
  });

  it('lets whoever booked at the lower price cancel for free', () => {
    const story = new AssetStory();
    const bookingId = story.book(1, tomorrow(2), tomorrow(4));
    story.wait(1).does(SetTariff, { ...right, corrects: idOfTariff(story) });
    story.does(ReleaseBooking, story.naming(bookingId), delegateOf(first));
    expect(story.owes(first)).toBe(0);
  });

  it('is refused if the tariff that it corrects does not exist', () => {
    expect(new AssetStory().tries(SetTariff, { ...right, corrects: 'tariff_none' }).refusal?.code).toBe('NOT_FOUND');
  });
});

it('Correcting the absentees and the supplier of a completed joint run does not change what each member pays', () => {
  const story = new AssetStory();
  const times = { start: tomorrow(8), end: tomorrow(12), joiningEndsAt: tomorrow(7) };
  const terms = { title: 'Planing', capacity: kg(100), sharing: 'EQUAL', estimatedCost: etb(100) } as const;
  const runId = idIn(story.does(ScheduleRun, { ...times, ...terms }), 'runId');
  for (const enterpriseId of [first, second])
    story.does(JoinRun, { runId, enterpriseId, quantity: kg(10) }, delegateOf(enterpriseId));
  story.at(tomorrow(12)).does(CompleteRun, { runId, cost: etb(100), absent: [first] });
  const correction = { runId, absent: [second], supplierId: 'supplier_dealer' };
  story.does(CorrectCompletedRun, correction);
  const shared = story.world.log.filter(({ type }) => type === 'RunCostShared').slice(-2);
  expect(shared.map(({ data }) => [data['enterpriseId'], data['attended']])).toEqual([
    [first, true],
    [second, false],
  ]);
  const posted = story.world.log.filter(
    ({ stream, data }) => stream.startsWith('account-') && JSON.stringify(data).includes(runId),
  );
  const owedTo = (party: string) =>
    posted.filter(({ stream }) => stream.includes(party)).map(({ data }) => data['amount']);
  expect([story.owes(first), owedTo('supplier_dealer')]).toEqual([50_00, [etb(-100)]]);
  expect(story.tries(CorrectCompletedRun, correction).refusal?.code).toBe('NOTHING_TO_CORRECT');
});
