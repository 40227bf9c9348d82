import { days, later } from '@jointly/kernel';
import { allCommands } from '../../catalogue/catalogue';
import { CorrectEntry } from '../../parties/entry/commands';
import { committee, coordinator, exporter, idIn, kg, memberId, SaleStory, treasurer, type Answer } from '../../testing';
import { ApproveSaleContract, CorrectSaleTerms } from './commands';

const same = (name: string) => ({ name, formerName: name });

function corrects(story: SaleStory, changes: object): Answer {
  const { target, grades, priceAlone } = story.sale.terms;
  const terms = { target, unitDecimals: 3, grades: grades.map(same), priceAlone, ...changes };
  return story.world.ask(CorrectSaleTerms, { saleId: story.id, ...terms }, coordinator);
}

function approves({ world }: SaleStory, { events }: Answer, actor = committee) {
  const { changeId, said, command } = events.at(-1)?.data ?? {};
  const approval = allCommands.find(({ type }) => type === `Approve${command as string}`);
  return approval ? world.ask(approval, { changeId, said }, actor).refusal?.code : 'NOTHING_WAITS';
}

describe('The terms of a sale', () => {
  it('can have their target quantity corrected by one person, even under a contract', () => {
    const story = new SaleStory().contracts(100);
    corrects(story, { target: kg(200) });
    expect(story.sale.terms.target).toEqual(kg(200));
    expect(corrects(story, { target: kg(200) }).events).toEqual([]);
  });

  it('publish the progress towards the new target when the target is corrected', () => {
    const story = new SaleStory();
    for (const member of [1, 2, 3]) story.promises(member, 400);
    corrects(story.wait(1), { target: kg(2_000) });
    expect(story.sale.progress.told).toBe(50);
    story.promises(1, 9_000);
    corrects(story, { target: kg(1_000) });
    expect(story.sale.progress.told).toBe(100);
  });

  it('can get another unit only until a quantity or a price is recorded', () => {
    const story = new SaleStory();
    corrects(story, { target: { value: '20', unit: 'sack' }, unitDecimals: 0 });
    expect(story.sale.item).toMatchObject({ unit: 'sack', unitDecimals: 0 });
    expect(corrects(story.gate(), { target: kg(20) }).refusal?.code).toBe('UNIT_IN_USE');
  });

  it('can’t drop a grade that a member has promised to deliver', () => {
    const story = new SaleStory().gate();
    story.promises(1, 100);
    story.offers();
    expect(corrects(story, { grades: [same('fermented')] }).refusal?.code).toBe('GRADE_PROMISED');
    corrects(story, { grades: [same('ordinary'), { name: 'organic' }] });
    expect(story.proposes().refusal?.code).toBe('NO_GATE_PRICE');
  });

  it('can have a grade renamed under a contract only with a second person’s approval', () => {
    const story = new SaleStory().contracts(100);
    const deliveryId = story.delivers(1, 60);
    expect(corrects(story, { grades: [same('ordinary')] }).refusal?.code).toBe('GRADES_AGREED');
    const grades = [{ name: 'plain', formerName: 'ordinary' }, same('fermented')];
    const proposed = corrects(story, { grades, advance: '0.5' });
    expect([approves(story, proposed, coordinator), story.sale.terms.advance]).toEqual(['SAME_PERSON', undefined]);
    approves(story, proposed);
    const secondId = story.delivers(1, 40, { grade: 'plain' });
    expect(story.owes(memberId(1))).toBe(-52_00);
    story.judges(story.sends(deliveryId, secondId), 100);
    expect(story.owes(exporter)).toBe(260_00);
  });

  it('need a second person to change the required quality under a contract', () => {
    const story = new SaleStory().contracts(100);
    const proposed = story.world.ask(CorrectEntry, { id: story.id, specification: 'Dried' }, coordinator);
    expect(story.sale.item.specification).toBeUndefined();
    approves(story, proposed, treasurer);
    expect(story.sale.item.specification).toBe('Dried');
  });
});

test('A corrected offer with an earlier deadline binds only members that agree', () => {
  const story = new SaleStory().contracts(100);
  const corrected = story.offers('2.6', '3.2', { corrects: exporter, deliveryDueAt: later(story.world.now, days(12)) });
  story.does(
    ApproveSaleContract,
    { contractId: idIn({ ...corrected, events: corrected.events.slice(-1) }, 'contractId') },
    committee,
  );
  expect(story.sale.dateStandings?.get(memberId(1))).toBe('MUST_AGREE');
  expect(story.ends().facts('obligationDischarged').at(-1)?.outcome).toBe('NEUTRAL');
});

describe('The terms for sharing a sale’s proceeds', () => {
  const others = { advancesFrom: 'RESERVE', overpaid: 'KEPT', rejectsBorneBy: 'GRADE', countedWeight: 'SECOND' };

  it('change under a contract only once a second person approves', () => {
    const story = new SaleStory().contracts(100);
    const waiting = corrects(story, others);
    expect(story.sale.terms.overpaid).toBe('OWED');
    approves(story, waiting);
    corrects(story, { target: kg(200) });
    expect(story.sale.terms).toMatchObject({ ...others, target: kg(200) });
  });

  it('can’t be changed once goods are handed over, except for who pays the advances', () => {
    const story = new SaleStory().contracts(100);
    story.delivers(1, 100);
    const refused = Object.entries(others).map(([term, value]) => corrects(story, { [term]: value }).refusal?.field);
    expect(refused).toEqual([undefined, 'overpaid', 'rejectsBorneBy', 'countedWeight']);
  });
});

it.each([
  [true, -156_00],
  [false, -15_60],
])(
  'A corrected share of advances applies to earlier deliveries only if that is asked for: %s',
  (correctsAdvances, owed) => {
    const story = new SaleStory({ terms: { advance: '0.06' } }).contracts(100);
    story.delivers(1, 100);
    approves(story, corrects(story, { advance: '0.6', correctsAdvances }));
    expect(story.owes(memberId(1))).toBe(owed);
  },
);
