import { flawsOf } from '../../../console/browser/browser';
import { signIn } from '../../../console/driver';
import { SpawnedServer } from '../../../support/harness/spawned-server';
import { afterTest, step } from '../../../support/harness/story';
import { flour, recordRows } from '../../../support/scenes/flour';
import { birr, giveRole } from '../../../support/scenes/village';
import { personOf } from '../../../support/scenes/workshop';
import { agreeOnPrices } from './joint-actions';
import { day, Officers, paper, withSlip } from './officers';
import { readLines } from './review-lines';

let server: SpawnedServer;
let officers: Officers;
let lastRecord: object;
const today = day(1, 5);

beforeEach(async () => {
  server = await SpawnedServer.here(undefined, { JOINTLY_WORK_PER_PERSON: '1000000' });
  afterTest(() => server.discard());
  officers = await Officers.on(server, 4, true);
});

const linesOf = (amount: number, filter = '') => readLines(officers, amount, filter);

/** Records a billed deal with a new outsider, and resolves to that party. */
async function record(title: string, amount: number, changes: object) {
  const { village } = officers;
  const { supplierId } = await village.by.coordinator.does('registerSupplier', { name: `${title} Ltd` }, 'supplierId');
  const figures = { title, supplierId, amount: birr(amount), costs: undefined, happenedAt: today, comparedAt: today };
  const input = flour(village, { ...figures, settlement: 'BILLED', evidence: paper(title), ...changes });
  const { recordId } = await officers.do('recordJointAction', input, village.by.coordinator, 'recordId');
  lastRecord = { ...input, corrects: recordId };
  return { kind: 'SUPPLIER', id: supplierId as string };
}

const sell = (title: string, amount: number, changes: object = {}) =>
  record(title, amount, { kind: 'SALE', rows: recordRows(officers.village, 100), ...changes });

function enterBill(supplierId: string, amount: number, by = officers.village.by.treasurer) {
  const bill = { account: 'expense:office', amount: birr(amount), paidAt: today, reason: 'Sacks', isUnpaid: true };
  return officers.do('enterIncomeOrExpense', { ...bill, supplierId, evidence: paper(`Sacks ${amount}`) }, by);
}

test('The review shows what officers’ firms gain, also if a third officer approves everything', async () => {
  const { village } = officers;
  const { coordinator, treasurer, cashier } = village.by;
  await officers.goTo(1, 6);
  const inventedBuyer = await sell('Beans', 800);
  await sell('Peas', 810);
  const rows = [{ ...officers.firm(2), quantity: '1' }];
  await record('Salt', 820, { rows, paidBy: [{ ...officers.firm(0), amount: birr(820) }] });
  await record('Oil', 830, { rows: [{ ...officers.firm(1), quantity: '1' }] });

  await step('proceeds have only a paper until the buyer’s payment has evidence', async () => {
    const buyer = await sell('Maize', 700);
    expect(await linesOf(700)).toEqual(['CREDIT PAPER']);
    await officers.pay(buyer, 700, today, {});
    expect(await linesOf(700)).toEqual(['CREDIT PAPER']);
    await officers.addEvidence(buyer.id);
    expect(await linesOf(700)).toEqual(['CREDIT MONEY']);
  });

  await step('a buyer’s bill that is set off or settled as tax brings no money', async () => {
    await enterBill((await sell('Rice', 710)).id, 710);
    expect(await linesOf(710)).toEqual(['CREDIT WORD UNPAID', 'SET_OFF UNPAID']);
    await officers.pay(await sell('Teff', 720), 720, today, { through: 'TAX', evidence: paper('Tax') });
    expect(await linesOf(720)).toEqual(['CREDIT WORD UNPAID', 'SET_OFF UNPAID']);
  });

  await step('costs that are paid to nobody need a paper, and in cash they are never routine', async () => {
    await officers.pay(await sell('Nuts', 2_000, { costs: birr(600) }), 2_000, today, {});
    const nobody = { kind: 'BOOK', id: 'association' };
    await officers.pay(nobody, -100, today, { through: 'CASH' });
    await officers.pay(nobody, -200, today, {});
    await officers.pay(nobody, -300, today, { through: 'CASH', evidence: paper('Porters') });
    const lines = [await linesOf(100), await linesOf(200), await linesOf(300)];
    expect(lines.flat()).toEqual(['BILL_PAYMENT NO_PAPER', 'BILL_PAYMENT NO_PAPER', 'BILL_PAYMENT']);
  });

  await step('cash for an officer’s firm needs a receipt, and its own cash is listed', async () => {
    await officers.pay(officers.party(0), -110, today, { through: 'CASH' });
    expect(await linesOf(110)).toEqual(['PAY_OUT WORD CASH']);
    await officers.pay(officers.party(0), 120, today, { through: 'CASH' });
    expect([await linesOf(120), await linesOf(120, `inFavourOf: "${officers.party(0).id}"`)]).toEqual([
      [],
      ['OTHER WORD'],
    ]);
  });

  await step('an interest in one agreement covers all of the supplier, also earlier deals', async () => {
    const agreementId = await agreeOnPrices(officers, 1);
    await record('Lime', 730, { supplierId: village.supplierId, rows: [{ ...officers.firm(3), quantity: '1' }] });
    await enterBill(village.supplierId, 740);
    await treasurer.does('stateSupplierInterest', { agreementId, reason: 'My brother owns it.' });
    await coordinator.does('stateSupplierInterest', { agreementId, reason: 'My sister works there.' });
    await officers.goTo(1, 7);
    expect([await linesOf(730), await linesOf(740)]).toEqual([
      ['OTHER PAPER OWN_DECISION'],
      ['EXPENSE PAPER OWN_DECISION'],
    ]);
  });

  await step(
    'a write-off marks the proceeds or the outlay that its bill should have paid, in either period',
    async () => {
      await officers.goTo(2, 10);
      await officers.writeOff(inventedBuyer);
      await officers.writeOff(officers.party(2));
      for (const amount of [800, 820])
        expect(await linesOf(amount)).toEqual(['CREDIT WORD UNPAID', 'WRITE_OFF UNPAID']);
      expect(await linesOf(800, `periodEndsAt: "${day(2, 1)}"`)).toEqual(['CREDIT PAPER']);
      expect(await linesOf(800, `periodStartsAt: "${day(2, 1)}"`)).toEqual(['WRITE_OFF UNPAID']);
    },
  );

  await step('a buyer that simply never pays marks the proceeds too', async () => {
    await officers.goTo(4, 1);
    expect(await linesOf(810)).toEqual(['CREDIT WORD UNPAID']);
  });

  await step('relief for one firm is marked', async () => {
    await officers.writeOff(officers.party(1), cashier);
    expect(await linesOf(830)).toEqual(['WRITE_OFF WORD SINGLED_OUT']);
  });

  await step('a credit is marked unless several other members get it too', async () => {
    const period = { periodStartsAt: day(1, 1), periodEndsAt: day(4, 1), dueAt: day(5, 1) };
    for (const [amount, places] of [
      [50, [1, 2]],
      [60, [1, 2, 3]],
    ] as const) {
      const memberIds = places.map((place) => officers.party(place).id);
      const credit = {
        title: `Bonus ${amount}`,
        account: 'revenue:services',
        amount: birr(amount),
        isCredit: true,
        isRepeated: true,
      };
      await officers.do('proposeCharges', { ...credit, ...period, memberIds }, cashier);
    }
    expect(await linesOf(50)).toEqual(['CREDIT', 'CREDIT WORD SINGLED_OUT']);
    expect(await linesOf(60)).toEqual(['CREDIT', 'CREDIT', 'CREDIT WORD']);
  });

  await step('an auditor reads the sums, the entries and their approvers', async () => {
    const permit = { role: 'AUDITOR', scope: { purpose: 'Annual audit' }, end: day(9, 1) };
    const [page] = await signIn(server, village, [await giveRole(server, village, 'year@audit', permit)]);
    const text = async () => (await page.getByRole('main').innerText()).replace(/\s+/g, ' ');
    await page.goto(`${server.url}/village/audit/review`);
    expect(await text()).toMatch(/Officers’ firms and interests.*Presser 0.*Officer: .*700\.00 1,400\.00 4,090\.00/);
    expect(await flawsOf(page)).toEqual([]);
    await page.getByRole('link', { name: 'Presser 0' }).first().click();
    expect(await text()).toMatch(/In favour of Presser 0.*Beans.*Approved by.*800\.00.*have not been paid/);
    await page.goto(`${server.url}/village/audit/report`);
    expect(await text()).toMatch(/In favour of Presser 1, without proof.*Approved by.*830\.00/);
  });

  await step('the relief stays marked after its officer has left office', async () => {
    await officers.goTo(4, 2);
    await officers.do('revokeRole', { personId: await personOf(treasurer), role: 'TREASURER' }, coordinator);
    expect(await linesOf(830)).toEqual(['WRITE_OFF WORD SINGLED_OUT']);
  });
});

const correct = (changes: object) =>
  officers.do('recordJointAction', { ...lastRecord, ...changes }, officers.village.by.coordinator);

const outlay = (place: number, amount: number) => ({ ...officers.firm(place), amount: birr(amount) });
const equalRows = (...places: number[]) => places.map((place) => ({ ...officers.firm(place), quantity: '1' }));

async function payAll(...places: number[]): Promise<void> {
  for (const party of places.map((place) => officers.party(place)))
    for (const { open } of await officers.openItems(party.id)) await officers.pay(party, open, today, withSlip);
}

test('The review follows records with tax, payers and corrections', async () => {
  const { by, members, supplierId } = officers.village;
  await officers.goTo(1, 6);
  await officers.do('changeRules', { salesTax: '0.19', purchaseFee: '0.1', membersMayStart: true }, by.coordinator);
  const rows = equalRows(0, 2, 3);

  await step('tax, fees and commissions are no unpaid bills', async () => {
    await record('Jars', 900, {
      rows,
      tax: birr(171),
      salesTax: '0.19',
      purchaseFee: '0.1',
      paidBy: [outlay(0, 1071)],
    });
    await record('Tea', 100, { rows, tax: birr(19), salesTax: '0.07', purchaseFee: '0', paidBy: [outlay(0, 119)] });
    expect(await linesOf(1071)).toEqual(['CREDIT PAPER']);
    await payAll(2, 3);
    await officers.pay(await sell('Figs', 1000, { tax: birr(190), commission: birr(100) }), 1190, today, {
      evidence: paper('Figs paid'),
    });
    await officers.goTo(4, 1);
    for (const amount of [1071, 119, 900]) expect(await linesOf(amount)).toEqual(['CREDIT MONEY']);
  });

  await step('a supplier with a stated interest is followed although a member paid it', async () => {
    await officers.do('recordPartyInterest', { supplierId, reason: 'My husband owns it.' }, by.coordinator);
    await record('Labels', 450, { supplierId, rows, paidBy: [outlay(2, 450)] });
    expect(await linesOf(450, `inFavourOf: "${supplierId}"`)).toEqual(['OTHER PAPER OWN_DECISION']);
  });

  await step('an outlay that moves to an officer’s firm is marked, also after a change of its day', async () => {
    await record('Lids', 660, { rows, paidBy: [outlay(2, 660)] });
    const paidBy = [outlay(2, 220), outlay(1, 440)];
    for (const happenedAt of [today, day(1, 6)]) {
      await correct({ paidBy, happenedAt });
      expect((await linesOf(440, 'isMarked: true')).join()).toMatch(/^CREDIT \w+ REDIRECTED$/);
    }
  });

  await step('a repaid split is marked if it comes again as an expense or is billed', async () => {
    const split = {
      title: 'Toner',
      paid: birr(240),
      evidence: paper('Toner'),
      rows: [1, 3].map((place) => officers.firm(place)),
    };
    const { recordId } = await officers.do('splitExpense', { ...split, ...officers.firm(1) }, by.treasurer, 'recordId');
    await members[3]!.by.does('confirmRecordedAction', { recordId, ...officers.firm(3) });
    const repayments = [{ debtorId: officers.party(3).id, total: birr(120) }];
    await officers.do('markRepaid', { recordId, ...officers.firm(1), repayments });
    expect([await linesOf(240), await gainsOf(1, 240)]).toEqual([[], ['OTHER PAPER']]);
    await officers.spend('OFFICE', 240, day(3, 31), 'Toner', 'Toner');
    expect(await linesOf(240)).toEqual(['EXPENSE PAPER_REUSED']);
    await record('Toner', 240, { corrects: recordId, rows: equalRows(1, 3), paidBy: [outlay(1, 240)] });
    expect(await linesOf(240)).toEqual(['CREDIT PAPER REDIRECTED', 'EXPENSE PAPER_REUSED']);
  });
});

const gainsOf = (place: number, amount: number) => linesOf(amount, `inFavourOf: "${officers.party(place).id}"`);

test('The review lists what a record gives without a posting', async () => {
  await officers.goTo(1, 6);
  await officers.do('changeRules', { salesTax: '0.19' }, officers.village.by.coordinator);
  const rows = equalRows(0, 2, 3);

  await step('a lower rate of tax on the same goods is marked until it is corrected', async () => {
    const untaxed = [{ ...rows[0], taxRate: '0' }, ...rows.slice(1)];
    await record('Sugar', 1500, { rows: untaxed, tax: birr(285), salesTax: '0.19' });
    expect(await linesOf(95)).toEqual(['OTHER WORD SINGLED_OUT']);
    await correct({ rows: rows.map((row) => ({ ...row, taxRate: '0.19' })) });
    expect(await gainsOf(0, 95)).toEqual([]);
  });

  await step('a lower rate on mixed goods is only listed', async () => {
    const baskets = [
      { ...outlay(0, 100), taxRate: '0.07' },
      { ...outlay(2, 100), taxRate: '0.19' },
    ];
    await record('Groceries', 200, { rows: baskets, tax: birr(26), priceAlone: undefined });
    expect(await gainsOf(0, 6)).toEqual(['OTHER WORD']);
  });

  await step('an outlay outside the books is listed, and marked if it was another member’s', async () => {
    await record('Corks', 330, { rows, settlement: 'OUTSIDE', paidBy: [outlay(0, 330)] });
    expect([await linesOf(330), await gainsOf(0, 330)]).toEqual([[], ['OTHER PAPER']]);
    await correct({ paidBy: [outlay(0, 130), outlay(1, 200)] });
    expect([await gainsOf(0, 330), await gainsOf(0, 130)]).toEqual([[], ['OTHER PAPER']]);
    expect(await linesOf(200, 'isMarked: true')).toEqual(['OTHER PAPER REDIRECTED']);
  });

  await step('a replaced paper stays used, but not against its own record', async () => {
    await record('Wax', 360, { rows });
    for (const name of ['Other', 'Wax', 'Other']) await correct({ evidence: paper(name) });
    await record('Candles', 390, { rows, evidence: paper('Wax') });
    expect([await linesOf(360), await linesOf(390)]).toEqual([[], ['OTHER PAPER_REUSED']]);
    await correct({ evidence: paper('Candles') });
    expect(await linesOf(390)).toEqual([]);
  });

  await step('each firm’s part of a grant rests on a word until the grant comes', async () => {
    const fair = { kind: 'CAMPAIGN', unit: undefined, rows: equalRows(0, 1, 3) };
    await record('Show', 630, { ...fair, grant: birr(600) });
    await officers.pay({ kind: 'BOOK', id: 'association' }, 600, today, withSlip);
    await record('Expo', 930, { ...fair, grant: birr(900), paidBy: [outlay(3, 930)] });
    expect([await gainsOf(0, 300), await gainsOf(1, 300)]).toEqual([['OTHER WORD'], ['OTHER WORD']]);
    await officers.goTo(4, 1);
    expect([await gainsOf(0, 200), await linesOf(600)]).toEqual([['OTHER MONEY'], ['OTHER WORD UNPAID']]);
  });

  await step('an outlay is unpaid only 30 days after the extra week of a reopened bill', async () => {
    await record('Twine', 470, { rows: equalRows(2), paidBy: [outlay(0, 470)] });
    const party = officers.party(2);
    const bill = (await officers.openItems(party.id)).find(({ open }) => open === 470);
    await officers.pay(party, 470, day(4, 1), { obligationId: bill!.id });
    await officers.goTo(7, 1);
    const query = `{ accountItems(first: 1, partyId: "${party.id}", kinds: [PAYMENT_IN]) { nodes { id } } }`;
    const { accountItems } = await officers.village.by.treasurer.ask(query);
    await officers.do('reverseItem', { itemId: accountItems.nodes[0].id, reason: 'Another member paid it.' });
    await officers.goTo(8, 6);
    expect(await linesOf(470)).not.toContain('CREDIT WORD UNPAID');
    await officers.goTo(8, 9);
    expect(await linesOf(470)).toContain('CREDIT WORD UNPAID');
  });
});
