import * as rounds from '.';
import { findMemberInvoice } from '../../invoices/content';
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
  treasurer,
} from '../../testing';

const ama = memberId(1);
const bekele = memberId(2);
const tiers = [
  { from: '0', unitPrice: price('100') },
  { from: '8', unitPrice: price('90') },
];
const list = [
  article('FLOUR', '100', { caseSize: '4', tiers, taxRate: '0.1', priceAlone: price('120'), weight: '25' }),
  article('SALT', '5', { weight: '1' }),
  article('CHEESE', '40', { unit: 'kg', unitDecimals: 3 }),
];

/** Eight sacks of flour and ten of salt are ordered. Seven sacks arrive: five for Ama and two for Bekele. */
const received = (salesTax = '0.15', terms: Partial<rounds.SupplyTerms> = {}) =>
  new RoundStory({ rules: { purchaseFee: '0.02', salesTax } })
    .agreed(list, { freight: etb(30), freightTaxRate: '0.1', ...terms })
    .opened()
    .closedWith({ FLOUR: [5, 6] }, { FLOUR: 2, SALT: 10 })
    .ordered()
    .received({ FLOUR: 7 });

const documents = ({ events }: RoundStory) => events.flatMap((event) => findMemberInvoice(event) ?? []);
const sums = ({ round }: RoundStory, member = ama) => round.bills.get(member)?.sums;
const billing = (story: RoundStory, by = treasurer) => story.tries(rounds.BillRound, {}, by).refusal?.code;
const flourAt = (amount: string) => [{ article: 'FLOUR', unitPrice: price(amount) }];
const ownAccounts = (story: RoundStory) => ['reserve', 'loss', 'tax', /^action/].map((name) => story.balance(name));

describe('billing a round', () => {
  it('charges each member its goods, its part of the freight, the fee, and tax once for each rate', () => {
    const story = received().billed();
    expect([sums(story), sums(story, bekele)]).toEqual([
      {
        goods: 450_00,
        freight: 19_85,
        fee: 9_40,
        tax: 48_40,
        total: 527_65,
        covered: 450_00,
        alone: 600_00,
        saving: 120_75,
      },
      {
        goods: 230_00,
        freight: 10_15,
        fee: 4_80,
        tax: 19_74,
        total: 264_69,
        covered: 180_00,
        alone: 240_00,
        saving: 48_30,
      },
    ]);
    expect([ama, bekele, supplierId].map((party) => story.owes(party))).toEqual([527_65, 264_69, -776_00]);
    expect(ownAccounts(story)).toEqual([-14_20, 0, -2_14, 0]);
    expect(story.facts('tie', 'saving')).toMatchObject([
      { parties: [ama, bekele] },
      { enterprise: ama, stage: 'REALISED', class: 'HARD', baselineCost: etb(600), jointCost: etb(479.25) },
      { enterprise: bekele, baselineCost: etb(240), jointCost: etb(191.7) },
    ]);
    expect(billing(story)).toBe('NOTHING_TO_BILL');
  });

  it('states no tax if the association is not registered, and passes the supplier’s tax on as a cost', () => {
    const [{ lines, taxes, total }] = documents(received('0').billed()) as [ReturnType<typeof documents>[number]];
    expect([lines.at(-1), taxes, total]).toEqual([{ kind: 'SUPPLIER_TAX', minor: 46_99 }, [], etb(526.24)]);
  });

  it('shares freight by weight if the terms say so', () => {
    expect(sums(received('0', { freightBy: 'WEIGHT' }).billed())?.freight).toBe(20_27);
  });

  it('charges members no more than list prices and agreed freight, and the association bears an invoice’s excess', () => {
    const story = received().saves(50_00);
    const recorded = story.invoice({ lines: flourAt('110'), freight: etb(40), total: etb(941) });
    expect(billing(story)).toBe('INVOICE_WAITS');
    const approve = (by: typeof treasurer) =>
      story.tries(rounds.ApproveRoundInvoice, { invoiceId: idIn(recorded, 'invoiceId') }, by);
    expect([approve(treasurer).refusal?.code, approve(secondTreasurer).refusal]).toEqual(['SAME_PERSON', undefined]);
    expect(story.billed().round.billing).toMatchObject({
      sums: { goods: 750_00, freight: 30_00 },
      borne: etb(80),
      fromReserve: etb(50),
    });
    expect(ownAccounts(story).slice(1)).toEqual([30_00, expect.any(Number), 0]);
  });

  it('is refused if more was handed out than received, with a tolerance of 5 % for weighed goods', () => {
    const story = received().received({ FLOUR: 7, CHEESE: 10 });
    story.invoice();
    expect(billing(story.handedOut(ama, { CHEESE: 10.501 }))).toBe('MORE_THAN_RECEIVED');
    expect(billing(story.handedOut(ama, { CHEESE: 10.5, SALT: 1 }))).toBe('MORE_THAN_RECEIVED');
    expect(billing(story.handedOut(bekele, { SALT: 9 }))).toBeUndefined();
    expect(sums(story)?.goods).toBe(875_00);
  });

  it('is refused to the treasurer who recorded the hand-out to members', () => {
    const story = received();
    const members = [{ enterpriseId: ama, lines: [{ article: 'SALT', quantity: '1' }] }];
    expect(story.tries(rounds.RecordRoundHandOut, { members }).refusal?.code).toBe('SLIP_NEEDED');
    story.grant(treasurer, 'INSPECTOR');
    story.handedOut(bekele, { SALT: 9 }, treasurer).invoice();
    expect([billing(story), billing(story, secondTreasurer)]).toEqual(['SAME_PERSON', undefined]);
  });

  it('ends a round without an invoice only if nothing arrived', () => {
    const story = received();
    expect(billing(story)).toBe('INVOICE_MISSING');
    expect(billing(story.received({ FLOUR: 0, SALT: 0 }))).toBeUndefined();
    expect([story.round.status, documents(story), story.entries]).toEqual(['BILLED', [], []]);
  });

  it('splits a large round over several appends, in the order of the baskets', () => {
    const codes = Array.from({ length: 200 }, (_, index) => `A${index}`);
    const story = new RoundStory({ members: 16 }).agreed(codes.map((code) => article(code, '1'))).opened();
    story
      .closedWith(...story.members.map(() => Object.fromEntries(codes.map((code) => [code, 1]))))
      .ordered()
      .received()
      .billed();
    expect(story.events.filter(({ data }) => data['goesOn']).map(({ type }) => type)).toEqual([
      'ArticleAllotted',
      'RoundMemberBilled',
      'RoundMemberBilled',
    ]);
    expect(documents(story).map(({ enterpriseId, total, lastOf }) => [enterpriseId, total, lastOf])).toEqual(
      story.members.map((member, index) => [member, etb(200), index === 15 ? 16 : undefined]),
    );
  });
});

describe('the supplier’s invoice for a round', () => {
  const groundsOf = (story: RoundStory, input: Parameters<RoundStory['invoice']>[0] = {}) =>
    story.invoice(input).events[0]?.data['grounds'];

  it('needs approval if it exceeds the tolerance, has another tax rate, or is entered by whoever recorded the receipt', () => {
    expect(groundsOf(received(), { lines: flourAt('92'), total: etb(791.4) })).toEqual([]);
    expect(groundsOf(received(), { lines: flourAt('92.1'), total: etb(792.17) })).toEqual(['ABOVE_AGREED']);
    expect(groundsOf(received(), { lines: [{ article: 'SALT', taxRate: '0.1' }], total: etb(781) })).toEqual([
      'OTHER_TAX_RATE',
    ]);
    const story = received();
    story.grant(treasurer, 'INSPECTOR');
    expect(groundsOf(story.received({}, treasurer))).toEqual(['SAME_RECORDER']);
  });

  it('may differ from its lines by a cent for each taxed line', () => {
    expect(received().invoice({ total: etb(776.02) }).refusal).toBeUndefined();
    expect(received().invoice({ total: etb(776.03) }).refusal).toMatchObject({
      code: 'WRONG_TOTAL',
      values: { sum: etb(776) },
    });
  });

  it('blocks the billing if the receipt is then corrected to less than was invoiced', () => {
    const story = received();
    story.grant(treasurer, 'INSPECTOR');
    story.invoice();
    expect(story.tries(rounds.RecordRoundReceipt, { lines: [] }, treasurer).refusal?.code).toBe('SAME_PERSON');
    expect(billing(story.received({ FLOUR: 4 }, coordinator))).toBe('INVOICE_ABOVE_RECEIPT');
  });

  it('can be voided after billing, and recorded again under the same number', () => {
    const story = received().billed();
    expect(story.invoice({ number: 'Other' }).refusal?.code).toBe('ROUND_INVOICED');
    story.does(
      rounds.VoidRoundInvoice,
      { invoiceId: story.round.invoices[0]!.owed.invoiceId, reason: 'A typo.' },
      treasurer,
    );
    expect([story.owes(supplierId), billing(story)]).toEqual([0, 'INVOICE_MISSING']);
    story.invoice({ lines: flourAt('80'), total: etb(699) });
    expect([sums(story.billed())?.goods, story.owes(supplierId), story.balance(/^action/)]).toEqual([
      400_00, -699_00, 0,
    ]);
  });
});

describe('billing a round again', () => {
  const credited = (story: RoundStory, input: Parameters<RoundStory['invoice']>[0]) =>
    story.invoice({ number: 'Credit', credits: story.round.invoices[0]!.owed.invoiceId, ...input });

  it('gives a credit note only to the member whose line changed, and leaves all freight as it was', () => {
    const story = received().billed();
    credited(story, { lines: [{ article: 'SALT', unitPrice: price('4') }], total: etb(10) });
    const [first, , correction, ...more] = documents(story.billed());
    expect([correction, more]).toMatchObject([
      { enterpriseId: bekele, corrects: first!.billingId, total: etb(-10.23) },
      [],
    ]);
    expect(correction!.lines.map(({ kind, quantity, minor }) => [kind, quantity, minor])).toEqual([
      ['GOODS', '-10', -50_00],
      ['GOODS', '10', 40_00],
      ['FEE', undefined, -4_80],
      ['FEE', undefined, 4_60],
    ]);
    expect([story.owes(bekele), story.owes(supplierId), story.balance(/^action/)]).toEqual([254_46, -766_00, 0]);
    expect(story.world.startOver()).toEqual([]);
  });

  it('charges no freight to a member whose hand-out is corrected to nothing, and the association bears it', () => {
    const story = received().billed().handedOut(ama, { FLOUR: 0 }).handedOut(bekele, { FLOUR: 7 }).billed();
    expect([story.owes(ama), story.round.billing!.borne]).toEqual([0, etb(19.85)]);
    expect(story.facts('saving').findLast(({ enterprise }) => enterprise === ama)).toMatchObject({
      baselineCost: etb(0),
      jointCost: etb(0),
    });
  });

  it('refuses a supplier’s credit note that lowers nothing, and needs approval for one that raises a price', () => {
    const story = received().billed();
    expect(credited(story, { total: etb(1) }).refusal?.code).toBe('CREDIT_NOT_LOWER');
    const shifted = credited(story, {
      lines: [...flourAt('80'), { article: 'SALT', unitPrice: price('6') }],
      total: etb(67),
    });
    expect(shifted.events[0]!.data['grounds']).toEqual(['ABOVE_AGREED']);
  });
});
