// For each restating command: a story that is ready for it, and an input with all the fields that it keeps.
import { omit } from 'es-toolkit';
import {
  ApproveSaleContract,
  RecordTraining,
  RegisterGuest,
  SetBankAccount,
  VerifyHireBaseline,
} from '@jointly/domain';
import { daysAfter, parseStreamId, type PersonId } from '@jointly/kernel';
import { article, AssetStory, PurchaseStory, RecordStory, RoundStory, SaleStory, Story } from '@jointly/domain/testing';
import {
  CampaignStory,
  committee,
  easyRules,
  etb,
  hourlyTariff,
  idIn,
  kg,
  memberId,
  morning,
  oilCluster,
  price,
  verifier,
} from '@jointly/domain/testing';
import {
  custodian,
  delegateOf,
  paper as evidence,
  SplitStory,
  SugarStory,
  supplierId,
  tomorrow,
  treasurer,
  type Answer,
} from '@jointly/domain/testing';

interface Entry {
  readonly story: Story<string>;
  readonly input: object;
  readonly actor?: PersonId;
  /** Lets the first entry take effect, and returns the fields with which the second one restates it. */
  readonly prepareSecond?: (first: Answer) => object;
}

const taxRates = { taxRate: '0.07', freightTaxRate: '0.19' };
const withSalesTax = { association: { salesTax: '0.19' } };

const correcting = (idField: string) => (first: Answer) => ({ corrects: idIn(first, idField) });

function inSavingsAccount(input: object): Entry {
  const story = new Story();
  for (const name of ['savings', 'loans']) story.does(SetBankAccount, { account: `bank:${name}`, name }, treasurer);
  const prepareSecond = (first: Answer) => {
    story.confirm(first);
    return { replaces: idIn(first, 'itemId'), amount: etb(90) };
  };
  return { story, actor: treasurer, input: { amount: etb(100), ...input }, prepareSecond };
}

const orderedRound = () =>
  new RoundStory()
    .agreed([article('RICE', '8', { aliases: ['1'] }), article('SALT', '2')], { freight: etb(0) })
    .opened()
    .closedWith({ RICE: 10, SALT: 5 })
    .ordered();

const addPerson = (story: Story) => idIn(story.does(RegisterGuest, { name: 'Almaz' }), 'personId') as PersonId;

function withRole(role: 'AUDITOR' | 'CDA', limits: object): Entry {
  const story = new Story();
  const personId = addPerson(story);
  const prepareSecond = () => {
    story.world.tell(story.stream, { type: 'RoleConfirmed', data: { personId, role }, actor: treasurer });
    return { end: daysAfter(morning, 60) };
  };
  return { story, input: { personId, role, end: daysAfter(morning, 30), ...limits }, prepareSecond };
}

const paid = { paidAt: morning, bankAccount: 'bank:savings' };

export const entries: Readonly<Record<string, (field?: string) => Entry>> = {
  EnterPayment: () =>
    inSavingsAccount({ ...paid, party: { kind: 'MEMBER', id: memberId(1) }, direction: 'IN', reference: 'Dues' }),
  EnterIncomeOrExpense: () => inSavingsAccount({ ...paid, account: 'expense:rent', reason: 'January.', evidence }),
  EnterTransfer(field = 'toBankAccount') {
    return inSavingsAccount({ [field]: 'bank:savings', from: 'BANK', to: 'BANK', reason: 'For lending.' });
  },
  ChangeAccessRules: () => ({
    story: new AssetStory(),
    input: { rulesVersion: 1, rules: { ...easyRules, isBilledAsBooked: true, isInvoicedMonthly: true } },
    prepareSecond: () => ({ rulesVersion: 2 }),
  }),
  RecordCampaignCost: () => ({
    story: new CampaignStory().budgets(600),
    input: { line: 'Stands', amount: etb(600), taxRate: '0.2', supplierId, evidence },
    prepareSecond: correcting('costId'),
  }),
  DeclareHireBaseline() {
    const story = new AssetStory();
    const quote = { basis: 'HIRE_RATE', per: 'HOUR', rate: price('200'), source: 'A list', quotedAt: morning };
    const prepareSecond = (first: Answer) => {
      const baselineId = idIn(first, 'baselineId');
      story.does(VerifyHireBaseline, { baselineId }, verifier);
      return { corrects: baselineId };
    };
    return { story, input: { ...quote, includedTaxRate: '0.19', evidence }, prepareSecond };
  },
  SetTariff: () => ({
    story: new AssetStory(withSalesTax),
    input: { ...hourlyTariff, member: price('50'), taxRate: '0.19', startsAt: daysAfter(morning, 60) },
    prepareSecond: () => ({ member: price('60'), startsAt: daysAfter(morning, 90) }),
  }),
  RecordAssetCost: () => ({
    story: new AssetStory({ ...withSalesTax, until: 'REGISTERED' }),
    input: { category: 'MAINTENANCE', variable: false, amount: etb(119), reclaimedTax: etb(19) },
    prepareSecond: correcting('costId'),
  }),
  RecordPastUse: () => ({
    story: new AssetStory({ rules: { pieces: 20 } }).at(tomorrow(12)),
    input: { enterpriseId: memberId(1), startsAt: tomorrow(8), endsAt: tomorrow(10), pieces: 5 },
    actor: custodian,
    prepareSecond: correcting('bookingId'),
  }),
  RecordAcquisition: () => ({
    story: new AssetStory(),
    input: { price: etb(600), salvage: etb(0), lifeYears: 5, donated: etb(200), supplierId },
  }),
  SplitExpense() {
    const story = new SplitStory();
    const rows = story.boxes.rows.map((row) => ({ ...row, extra: etb(2) }));
    const input = { ...story.boxes, rows, refund: etb(10), showsReceipt: true };
    const prepareSecond = ({ events }: Answer) => ({ corrects: parseStreamId(events[0]!.stream).id });
    return { story, input, actor: delegateOf(memberId(1)), prepareSecond };
  },
  RecordJointAction(field = '') {
    const story = new RecordStory({ rules: { salesTax: '0.19' } });
    const rows = story.flour.rows.map((row) => ({ ...row, taxRate: '0.1' }));
    const purchase = { purchaseFee: '0.05', salesTax: '0.19', tax: etb(51), rows };
    const sale = { kind: 'SALE', commission: etb(12) };
    const fair = { kind: 'CAMPAIGN', isTurnover: true };
    const paid = { paidBy: [{ enterpriseId: story.members[0], amount: etb(510) }] };
    const repaid = { ...paid, settlement: 'OUTSIDE', isRepaid: true };
    const debts = { ...paid, settlement: 'OUTSIDE', isDebtOnly: true };
    const terms =
      { commission: sale, isTurnover: fair, paidBy: paid, isRepaid: repaid, isDebtOnly: debts }[field] ?? purchase;
    const prepareSecond = (first: Answer) => {
      story.id = parseStreamId(first.events[0]!.stream).id;
      story.approves();
      return { corrects: story.id };
    };
    const flour = field === 'isDebtOnly' ? omit(story.flour, ['priceAlone']) : story.flour;
    return { story, input: { ...flour, settlement: 'BILLED', ...terms }, prepareSecond };
  },
  AdoptClusterPlan() {
    const story = new Story();
    const newer = { isLowerBetter: true, forWhom: 'Pressers', every: 'YEAR', reporterId: addPerson(story) };
    const targets = [{ name: 'Waste', level: 'IMPACT', value: '5', ...newer }];
    const plan = { vision: 'Clean oil.', endsAt: daysAfter(morning, 365), objectives: [], activities: [], targets };
    return { story, input: { clusterId: oilCluster, ...plan } };
  },
  RecordClusterStudy() {
    const findings = { hindrances: [], strengths: [], weaknesses: [], opportunities: [], threats: [] };
    const demand = [{ buyer: 'Hotels', product: 'Oil' }];
    const capacities = [{ institution: 'Chamber', offers: 'Courses' }];
    return { story: new Story(), input: { clusterId: oilCluster, ...findings, demand, capacities, evidence } };
  },
  CorrectTraining() {
    const story = new Story();
    const course = { clusterId: oilCluster, topic: 'Hygiene', place: 'Adama', heldAt: morning };
    const training = { ...course, enterpriseIds: [memberId(1)], evidence };
    const trainingId = idIn(story.does(RecordTraining, training), 'trainingId');
    return { story, input: { ...training, trainingId, guestIds: [addPerson(story)], trainerId: addPerson(story) } };
  },
  GrantRole(field) {
    if (field === 'clusterIds') return withRole('CDA', { clusterIds: [oilCluster] });
    if (field === 'actionIds') return withRole('CDA', { actionIds: ['purchase_1'] });
    return withRole('AUDITOR', { scope: { purpose: 'Annual audit.', end: morning, coversLateEntries: true } });
  },
  ChangeTerms() {
    const story = new PurchaseStory().open();
    const prepayment = { share: '0.5', dueAt: story.terms.commitmentsCloseAt, waivedForGoodRecord: true };
    const input = { termsVersion: 1, terms: { ...story.terms, ...taxRates, packSize: '25', prepayment } };
    return { story, input, prepareSecond: () => ({ termsVersion: 2 }) };
  },
  BuyAtKnownPrice() {
    const story = new SugarStory();
    const input = story.statement({ ...taxRates, maximumUnitPrice: undefined });
    return { story, input, prepareSecond: (first) => ({ purchaseId: idIn(first, 'purchaseId') }) };
  },
  RecordDelivery() {
    const story = new PurchaseStory().order();
    const input = { quantity: story.kg(50), freeQuantity: story.kg(5) };
    return { story, input, prepareSecond: correcting('deliveryId') };
  },
  RecordInvoice() {
    const story = new PurchaseStory().charge();
    const returned = [{ enterpriseId: memberId(1), quantity: story.kg(1) }];
    const note = { supplierId, number: 'C-1', credits: story.purchase.invoices.keySeq().first(), evidence };
    const input = { ...note, returned, lines: [{ kind: 'GOODS', amount: etb(8) }] };
    return { story, input, actor: treasurer, prepareSecond: correcting('invoiceId') };
  },
  ProposeSupplyTerms() {
    const story = new RoundStory();
    return { story, input: story.proposal([article('RICE', '8')], { slipFrom: etb(20) }) };
  },
  RecordRoundReceipt: () => ({
    story: orderedRound(),
    input: { lines: [{ article: 'RICE', quantity: '11' }], freeGoods: [{ article: 'RICE', quantity: '1' }] },
  }),
  RecordRoundInvoice(field) {
    const story = orderedRound().received();
    const credits = idIn(story.invoice(), 'invoiceId');
    const returned = [{ enterpriseId: memberId(1), article: 'RICE', quantity: '2' }];
    const freeLines = [{ name: 'Bonus', amount: etb(-16), taxRate: '0', borneBy: 'ASSOCIATION', isRebate: true }];
    const figures = field?.startsWith('freeLines') ? { freeLines } : { returned };
    const input = { number: 'C-1', credits, ...figures, lines: [], total: etb(16), evidence };
    return { story, input, actor: treasurer, prepareSecond: correcting('invoiceId') };
  },
  SetSellerDetails: () => ({ story: new Story(), input: { address: 'Market 1', taxNote: 'Not registered' } }),
  CorrectSaleTerms() {
    const story = new SaleStory();
    const { terms } = story.sale;
    const grades = terms.grades.map((name) => ({ name, formerName: name }));
    const input = { ...terms, grades, unitDecimals: 3, taxRate: '0', taxNote: 'Export' };
    return { story, input, prepareSecond: () => ({ target: kg(500) }) };
  },
  RecordSaleLotResult() {
    const story = new SaleStory();
    const prices = [{ grade: 'ordinary', unitPrice: { amount: '2', currency: 'EUR' } }];
    story.promises(1, 100);
    story.gate().offers('1', '1', { prices, exchange: { rate: '60', source: 'Bank' } });
    story.does(ApproveSaleContract, { contractId: idIn(story.proposes(), 'contractId') }, committee);
    const result = { accepted: kg(100), exchange: { rate: '50', source: 'Bank' }, evidence };
    return { story, actor: treasurer, input: { lotId: story.sends(story.delivers(1, 100)), ...result } };
  },
};
