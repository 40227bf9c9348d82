import * as domain from '@jointly/domain';
import { AssetStory, CampaignStory, etb, idIn, january, memberId, paper, price } from '@jointly/domain/testing';
import { supplierId, treasurer, verifier, type AssetSetting } from '@jointly/domain/testing';
import { addUpResults } from '@jointly/indicators';
import { instant } from '@jointly/kernel';
import { lookAt } from '../testing/look-at';

const first = memberId(1);

const resultsOf = (story: AssetStory | CampaignStory, scope = {}, times = {}) =>
  lookAt(story, async ({ results }) => addUpResults(await results.lines(scope, times), 'ETB'));

const planPress = (setting?: AssetSetting) =>
  new AssetStory({ until: 'REGISTERED', tariff: { member: price('100') }, ...setting });

/** An hour costs members 100, and would cost 250 elsewhere. */
function addHireRate(story: AssetStory): AssetStory {
  const hire = { basis: 'HIRE_RATE', per: 'HOUR', rate: price('250'), evidence: paper, source: 'Adama hire' } as const;
  const declared = story.does(domain.DeclareHireBaseline, { ...hire, quotedAt: january(1, '08:00') });
  story.does(domain.VerifyHireBaseline, { baselineId: idIn(declared, 'baselineId') }, verifier);
  return story;
}

const buyPress = (story: AssetStory, bought: object = { price: etb(3000) }) =>
  addHireRate(story.acquire(bought).commission());

function useAnHour(story: AssetStory): AssetStory {
  story.uses(1, january(7, '07:00'), january(7, '08:00'));
  return story.wait(24);
}

function scrap(story: AssetStory): AssetStory {
  story.does(domain.RetireAsset, { reason: 'It broke.' });
  return story;
}

const repair = (story: AssetStory, birr: number) =>
  story.does(domain.RecordAssetCost, { category: 'MAINTENANCE', variable: false, amount: etb(birr) }, treasurer);

describe('A press of 3,000 that does work worth 250 and is scrapped loses 2,750', () => {
  it('for the association that bought it', async () => {
    const story = scrap(useAnHour(buyPress(planPress())));
    expect(await resultsOf(story)).toMatchObject({ saved: etb(-2750), membersSaved: etb(150) });
    expect(await resultsOf(story, {}, { version: 3 })).toMatchObject({ saved: etb(150) });
  });

  it('for the members that funded it', async () => {
    const story = scrap(useAnHour(buyPress(planPress().funds(1000))));
    expect(await resultsOf(story)).toMatchObject({ saved: etb(-2750), borneByAssociation: etb(-100) });
    expect(await resultsOf(story, { enterprise: memberId(2) })).toMatchObject({ saved: etb(-1000) });
  });

  it('if a grant paid for a part of it', async () => {
    const story = scrap(useAnHour(buyPress(planPress(), { price: etb(2000), granted: etb(1000) })));
    expect(await resultsOf(story)).toMatchObject({ saved: etb(-2750), uncounted: etb(1000) });
  });
});

it('A machine of 8,000 that lasts eight years costs 1,000 in each of them', async () => {
  const story = buyPress(planPress(), { price: etb(8000), lifeYears: 8 }).wait(24 * 800);
  const period = { from: instant('2026-12-31T21:00:00Z'), until: instant('2027-12-31T21:00:00Z') };
  expect(await resultsOf(story, {}, { period })).toMatchObject({ saved: etb(-1000) });
});

it('A repair is a cost of the members that funded it', async () => {
  const story = buyPress(planPress()).wait(1).funds(200);
  repair(story, 450);
  expect(await resultsOf(story)).toMatchObject({ saved: etb(-450), borneByAssociation: etb(0) });
  expect(await resultsOf(story, { enterprise: first })).toMatchObject({ costTogether: etb(150) });
});

it('A use counts in full before its monthly invoice is issued', async () => {
  const story = useAnHour(buyPress(planPress({ rules: { isInvoicedMonthly: true } })));
  expect(await resultsOf(story)).toMatchObject({ saved: etb(250), membersSaved: etb(150), uncompared: etb(0) });
});

it('A use without a hire rate recovers costs, and creates no saving', async () => {
  const story = useAnHour(planPress().acquire().commission());
  repair(story, 30);
  expect(await resultsOf(story)).toMatchObject({ saved: etb(0), uncompared: etb(30), uncounted: etb(70) });
  repair(story, 90);
  expect(await resultsOf(story)).toMatchObject({ saved: etb(-20), uncounted: etb(0) });
});

it.each([
  ['without a hire rate', 1, 250],
  ['with a hire rate', 2, 0],
])('Writing off the use %s does not change what the other use is worth', async (_title, member, saved) => {
  const story = addHireRate(useAnHour(planPress().acquire({}).commission()));
  story.uses(2, january(9, '07:00'), january(9, '08:00'));
  story.wait(24 * 70).writeOff(memberId(member), Object.keys(story.openOn(memberId(member)))[0] ?? '');
  expect(await resultsOf(story)).toMatchObject({ saved: etb(saved), uncompared: etb(0) });
});

it('A grant for a repair is no saving', async () => {
  const story = buyPress(planPress()).wait(1).opensFunding(450);
  story.pledges(1, 150);
  story.grants(300);
  story.does(domain.CloseFunding, {});
  repair(story, 450);
  expect(await resultsOf(story)).toMatchObject({ saved: etb(-450), membersSaved: etb(-150), uncounted: etb(300) });
});

it('A fee for staying away only moves savings to the association', async () => {
  const story = buyPress(planPress());
  story.book(1, january(7, '07:00'), january(7, '08:00'));
  expect(await resultsOf(story.wait(24 * 20))).toMatchObject({ saved: etb(0), membersSaved: etb(-100) });
});

describe('A fair', () => {
  it('counts for nothing until it ends', async () => {
    const story = new CampaignStory().budgets(900).raises(300, 0);
    story.spends(600);
    expect(await resultsOf(story)).toMatchObject({ saved: etb(0), borneByAssociation: etb(0), uncounted: etb(0) });
  });

  it('saves less by an advance that was lost', async () => {
    const story = new CampaignStory().budgets(900).raises(300, 0);
    const advance = story.pay(supplierId, 300_00, { advanceFor: { kind: 'campaign', id: story.id } });
    story.writeOff(supplierId, idIn(advance, 'itemId'));
    story.spends(600);
    story.ends();
    expect(await resultsOf(story)).toMatchObject({ saved: etb(2700 - 600 - 300), uncompared: etb(0) });
  });

  it('that is cancelled is a loss of what its payers spent', async () => {
    const story = new CampaignStory().budgets(900).raises(300, 0);
    story.spends(600);
    story.ends('The hall burnt down.');
    expect(await resultsOf(story)).toMatchObject({ saved: etb(-600), membersSaved: etb(-600) });
  });
});
