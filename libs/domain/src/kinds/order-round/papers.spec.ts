import { days, later, type Money } from '@jointly/kernel';
import * as rounds from '.';
import { supplyAgreementStream } from '../../framework/streams';
import { findMemberInvoice } from '../../invoices/content';
import { RegisterSupplier } from '../../parties/supplier/commands';
import {
  article,
  coordinator,
  etb,
  idIn,
  memberId,
  price,
  RoundStory,
  secondTreasurer,
  supplierId,
  testAssociation,
  treasurer,
  type Answer,
} from '../../testing';

const ama = memberId(1);
const bekele = memberId(2);
const chaltu = memberId(3);
type Baskets = Parameters<RoundStory['closedWith']>;

const ordered = (list: rounds.Article[], baskets: Baskets, terms: Partial<rounds.SupplyTerms> = {}, salesTax = '0') =>
  new RoundStory({ members: 3, rules: { salesTax } })
    .agreed(list, terms)
    .opened()
    .closedWith(...baskets)
    .ordered();
/** Ama takes rice for 80, and Bekele for 40. */
const rice = (terms?: Partial<rounds.SupplyTerms>) =>
  ordered([article('RICE', '10')], [{ RICE: 8 }, { RICE: 4 }], terms).received();

const owed = (story: RoundStory, parties: readonly string[] = [ama, bekele]) =>
  parties.map((id) => story.owes(id) / 100);
const free = (name: string, amount: Money, borneBy: 'MEMBERS' | 'ASSOCIATION' = 'MEMBERS') => [
  { name, amount, taxRate: '0', borneBy },
];
const groundsOf = ({ events, refusal }: Answer) => refusal?.code ?? events[0]!.data['grounds'];
const approve = (story: RoundStory, paper: Answer) =>
  story.does(rounds.ApproveRoundInvoice, { invoiceId: idIn(paper, 'invoiceId') }, secondTreasurer);
const voids = (story: RoundStory, paper: Answer) =>
  story.tries(rounds.VoidRoundInvoice, { invoiceId: idIn(paper, 'invoiceId'), reason: 'Wrong.' }, treasurer).refusal
    ?.code;
const addDriver = ({ world }: RoundStory) =>
  idIn(world.ask(RegisterSupplier, { name: 'Driver' }, coordinator), 'supplierId');

/** Members' documents add up to what they owe, and the round keeps no cost. */
function expectSettled(story: RoundStory, borne = 0): void {
  const documents = story.events.flatMap((event) => findMemberInvoice(event) ?? []);
  const invoiced = (member: string) =>
    documents.reduce((sum, { enterpriseId, total }) => sum + (enterpriseId === member ? total.minor : 0), 0);
  expect(story.members.map(invoiced)).toEqual(story.members.map((member) => story.owes(member)));
  expect([story.round.billing!.borne, story.balance(/^action/), story.world.startOver()]).toEqual([etb(borne), 0, []]);
}

describe.each(['0', '0.1'])('Deposits on bottles, with a sales tax of %s,', (salesTax) => {
  const bottles = () =>
    ordered(
      [article('MILK', '2', { taxRate: '0.1', deposit: price('0.25') })],
      [{ MILK: 12 }, { MILK: 6 }],
      {},
      salesTax,
    ).received();
  const returns = (story: RoundStory, enterpriseId: typeof ama, quantity: string, more = {}) =>
    story.tries(rounds.RecordRoundEmpties, { enterpriseId, lines: [{ article: 'MILK', quantity }], ...more }).refusal
      ?.code;

  it('are included in the totals of the order, of the supplier’s invoice and of members’ bills', () => {
    const story = bottles();
    expect(groundsOf(story.invoice({ total: etb(44.1) }))).toEqual([]);
    const most = rounds.limitWithTax(story.round, story.articles, story.round.baskets.get(ama)!.lines);
    expect([owed(story.billed()), story.round.order!.total, most]).toEqual([[29.4, 14.7], etb(44.1), etb(29.4)]);
    expectSettled(story);
  });

  it('are credited to members who return empties, and to the association by the supplier', () => {
    const story = bottles().billed();
    expect([returns(story, ama, '10'), returns(story, chaltu, '4')]).toEqual([undefined, 'MORE_EMPTIES_THAN_TAKEN']);
    expect(owed(story.billed(), story.members)).toEqual([26.9, 14.7, 0]);
    returns(story, ama, '8');
    story.invoice({ number: 'Empties', freeLines: free('Empties', etb(-2), 'ASSOCIATION'), total: etb(2) });
    expect(owed(story.billed(), [ama, supplierId])).toEqual([27.4, -42.1]);
    expectSettled(story);
  });

  it('can’t be paid back by the person who recorded the empties', () => {
    const story = bottles().billed();
    story.grant(treasurer, 'INSPECTOR');
    story.does(
      rounds.RecordRoundEmpties,
      { enterpriseId: ama, lines: [{ article: 'MILK', quantity: '1' }] },
      treasurer,
    );
    expect(story.tries(rounds.BillRound, {}, treasurer).refusal?.code).toBe('SAME_PERSON');
  });
});

describe('An invoice for a round from another supplier, such as a driver,', () => {
  it.each([{ freight: etb(30) }, { freeLines: free('Transport', etb(30)) }])(
    'charges the agreed freight without needing approval: %j',
    (lines) => {
      const story = rice({ freight: etb(30) });
      const driver = addDriver(story);
      const papers = [
        story.invoice({ freight: etb(0), total: etb(120) }),
        story.invoice({ supplierId: driver, ...lines, total: etb(30) }),
      ];
      expect([papers.map(groundsOf), owed(story.billed(), [ama, bekele, driver])]).toEqual([
        [[], []],
        [100, 50, -30],
      ]);
      expectSettled(story);
    },
  );

  it('needs approval if it exceeds the agreed cost, even if it comes before the invoice for the goods', () => {
    const story = rice();
    const driver = addDriver(story);
    const paper = story.invoice({
      supplierId: driver,
      freeLines: free('Transport', etb(30), 'ASSOCIATION'),
      total: etb(30),
    });
    expect(groundsOf(paper)).toEqual(['ABOVE_AGREED']);
    approve(story, paper);
    expect(story.tries(rounds.BillRound, {}, treasurer).refusal?.code).toBe('INVOICE_MISSING');
    approve(story, story.invoice());
    expectSettled(story.billed(), 30);
    voids(story, paper);
    expect(owed(story.billed(), [ama, driver, supplierId])).toEqual([80, 0, -120]);
    expectSettled(story);
  });

  it('blocks the voiding of an earlier discount that offset its cost and so spared it an approval', () => {
    const story = rice();
    const discount = story.invoice({ freeLines: free('Bonus', etb(-100)), total: etb(20) });
    const charge = { supplierId: addDriver(story), freeLines: free('Transport', etb(100), 'ASSOCIATION') };
    const paper = story.invoice({ ...charge, total: etb(100) });
    const refusals = [discount, paper, discount].map((invoice) => voids(story, invoice));
    expect(refusals).toEqual(['RELIED_ON', undefined, undefined]);
  });

  it('does not make a later credit note of the main supplier need approval', () => {
    const story = rice({ freight: etb(30) });
    story.invoice({ freight: etb(0), total: etb(120) });
    story.invoice({ supplierId: addDriver(story), freeLines: free('Transport', etb(30)), total: etb(30) });
    expect(groundsOf(story.invoice({ number: 'Note', freeLines: free('Bonus', etb(-3)), total: etb(3) }))).toEqual([]);
  });
});

describe('Free lines on a supplier’s invoice (discounts and surcharges)', () => {
  const discounted = () => {
    const story = ordered([article('RICE', '100')], [{ RICE: 6 }, { RICE: 4 }]).received();
    story.invoice({ freeLines: free('Less 3 %', etb(-30)), total: etb(970) });
    return story.billed();
  };

  it('share a discount among members by the value of their goods', () => {
    const story = discounted();
    expect(owed(story)).toEqual([582, 388]);
    expectSettled(story);
  });

  it('keep the discount on other members’ bills unchanged when one member takes less', () => {
    const story = discounted().handedOut(ama, { RICE: 1 }).billed();
    expect([owed(story), story.round.billing!.members.length]).toEqual([[97, 388], 1]);
    const credits = story.round.invoices[0]!.owed.invoiceId;
    const note = { credits, lines: [{ article: 'RICE', quantity: '5' }], freeLines: free('Less 3 %', etb(30)) };
    approve(story, story.invoice({ number: 'Note', ...note, total: etb(470) }));
    expect(owed(story.billed())).toEqual([100, 400]);
    expectSettled(story);
  });

  it('never raise a member’s bill above its basket’s limit, and neither does a higher rate of tax', () => {
    const story = rice({ freight: etb(15) });
    approve(story, story.invoice({ freeLines: free('Pallet', etb(12)), total: etb(147) }));
    expect(owed(story.billed())).toEqual([95, 49]);
    expectSettled(story, 3);
    const taxed = rice();
    approve(taxed, taxed.invoice({ lines: [{ article: 'RICE', taxRate: '0.1' }], total: etb(132) }));
    expect(owed(taxed.billed())).toEqual([80, 40]);
    expectSettled(taxed, 12);
  });

  it('need a second person if a discount to members exceeds the cost of their goods', () => {
    const story = rice();
    const papers = [-100, -100].map((amount, at) =>
      story.invoice({ number: `N${at}`, freeLines: free('Bonus', etb(amount)), total: etb(at ? 100 : 20) }),
    );
    expect(papers.map(groundsOf)).toEqual([[], ['DISCOUNT_ABOVE_GOODS']]);
  });

  it('make the invoice need approval if a surcharge exceeds the agreed price or the spending ceiling', () => {
    const story = rice({ ceiling: etb(121) });
    const paper = story.invoice({ freeLines: free('Boxes', etb(2)), total: etb(122) });
    const counted = () =>
      rounds.orderedInLastYear(
        story.world.state(supplyAgreementStream(testAssociation, story.round.agreementId)),
        story.world.now,
      );
    expect([groundsOf(paper), counted()]).toEqual([['ABOVE_CEILING'], 122_00]);
    voids(story, paper);
    expect(counted()).toBe(120_00);
    const freeLines = [...free('Boxes', etb(20)), ...free('Bonus', etb(-20), 'ASSOCIATION')];
    expect(groundsOf(rice().invoice({ freeLines }))).toEqual(['ABOVE_AGREED']);
  });
});

describe('Goods that arrive late in a round', () => {
  const flourBilled = () =>
    ordered([article('FLOUR', '60'), article('YEAST', '10')], [{ FLOUR: 1 }, { YEAST: 4 }])
      .received({ YEAST: 0 })
      .billed();

  it.each([true, false])(
    'are billed to the members who ordered them (billed before their invoice: %s)',
    (isBilledFirst) => {
      const story = flourBilled();
      story.world.now = later(story.world.now, days(7));
      story.received();
      if (isBilledFirst) expect([owed(story.billed()), story.round.billing!.borne]).toEqual([[60, 40], etb(0)]);
      expect(groundsOf(story.invoice({ number: 'Second', total: etb(40) }))).toEqual([]);
      expect(owed(story.billed(), [ama, bekele, supplierId])).toEqual([60, 40, -100]);
      expectSettled(story);
    },
  );

  it('are billed at cost to the members who ordered them if they come between a hand-out and the first billing', () => {
    const story = ordered([article('RICE', '10')], [{ RICE: 8 }, { RICE: 4 }]).received({ RICE: 6 });
    story.handedOut(ama, { RICE: 4 }).invoice();
    expect([owed(story.received().billed()), story.round.billing!.borne]).toEqual([[80, 40], etb(0)]);
  });

  it('are billed with the discount that is on their own invoice', () => {
    const story = flourBilled().received();
    story.invoice({ number: 'Second', freeLines: free('Late', etb(-4)), total: etb(36) });
    expect(owed(story.billed())).toEqual([60, 36]);
  });

  it('are billed at the agreed price if their invoice is voided', () => {
    const story = flourBilled().received();
    voids(story, story.invoice({ number: 'Second', total: etb(40) }));
    expect([owed(story.billed()), story.round.billing!.borne]).toEqual([[60, 40], etb(0)]);
  });

  const cheese = article('CHEESE', '10', { unit: 'kg', unitDecimals: 3 });
  const taken = ({ round }: RoundStory) =>
    [ama, bekele].map((member) => Number(rounds.getTakenQuantity(round, member, 'CHEESE')));

  it('are added to what was handed out, up to each member’s part of the order', () => {
    const story = ordered([cheese], [{ CHEESE: 2 }, { CHEESE: 2 }]).received({ CHEESE: 2 });
    story.handedOut(ama, { CHEESE: 1.5 }).handedOut(bekele, { CHEESE: 0.5 }).billed().received();
    story.invoice({ number: 'Second', lines: [{ article: 'CHEESE', unitPrice: price('9') }], total: etb(18) });
    expect([taken(story), owed(story.billed())]).toEqual([
      [2, 2],
      [19, 19],
    ]);
    expectSettled(story);
  });
});

describe('One invoice for two rounds', () => {
  it('can be recorded in parts after both rounds were billed, and is owed to the supplier only once', () => {
    const story = new RoundStory().agreed([article('RICE', '6')]);
    for (const quantity of [5, 7])
      story
        .opened()
        .closedWith({ RICE: quantity })
        .ordered()
        .received()
        .does(rounds.BillRound, { isBeforeInvoice: true }, treasurer);
    expect(owed(story, [ama, supplierId])).toEqual([72, 0]);
    story.invoice({ number: 'May' });
    story.billed().number = 1;
    expect([{}, { isPart: true }].map((part) => groundsOf(story.invoice({ number: 'May', ...part })))).toEqual([
      'INVOICE_RECORDED',
      [],
    ]);
    expect(owed(story.billed(), [ama, supplierId])).toEqual([72, -72]);
    expect([story.round.billing!.members, story.balance('loss'), story.balance(/^action/)]).toEqual([[], 0, 0]);
  });

  it('does not let the treasurer who recorded a round’s receipt bill that round before the invoice comes', () => {
    const story = rice();
    story.grant(treasurer, 'INSPECTOR');
    story.received({}, treasurer);
    expect(story.tries(rounds.BillRound, { isBeforeInvoice: true }, treasurer).refusal?.code).toBe('SAME_PERSON');
  });
});
