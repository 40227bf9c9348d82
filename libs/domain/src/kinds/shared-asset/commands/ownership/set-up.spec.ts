import { daysBefore } from '@jointly/kernel';
import { ApproveBatch, ProposeOpeningList, WriteOff } from '../../../../accounts';
import {
  AssetStory,
  coordinator,
  etb,
  hourlyTariff,
  memberId,
  monday,
  paper,
  price,
  supplierId,
  treasurer,
  idIn,
  verifier,
} from '../../../../testing';
import {
  ApproveAssetPrice,
  CommissionAsset,
  DeclareHireBaseline,
  RecordAcquisition,
  RetireAsset,
  VerifyHireBaseline,
} from '..';

const now = monday('08:00');
const twoYearsAgo = daysBefore(now, 731);
const press = { price: etb(3000), salvage: etb(0), lifeYears: 10 };
const acquisition = { ...press, acquiredAt: twoYearsAgo, isAlreadyOwned: true };
const hireRate = { per: 'HOUR', rate: price('300'), quotedAt: now } as const;
const setUp = { acquisition, tariff: hourlyTariff, hireRate };

const registered = () => new AssetStory({ until: 'REGISTERED' });

function owned(more: object = {}): AssetStory {
  const story = registered();
  story.does(CommissionAsset, { ...setUp, ...more });
  return story;
}

function record(story: AssetStory, change: object): AssetStory {
  story.does(RecordAcquisition, { ...press, ...change }, coordinator, twoYearsAgo);
  if (story.asset.recorded) story.does(ApproveAssetPrice, {}, treasurer);
  return story;
}

/** The balances that are not zero, in birr. Debits are positive. */
function readBooks(story: AssetStory) {
  const accounts = ['asset', 'opening', 'party', 'cost', 'grant', 'loss', 'bank'];
  const balances = accounts.map((account) => [account, story.balance(new RegExp(`^${account}`)) / 100]);
  return Object.fromEntries(balances.filter(([, balance]) => balance !== 0));
}

describe('The set-up of a machine', () => {
  it('takes no effect before another person approves it', () => {
    const story = registered();
    story.approvesChanges = false;
    expect(story.does(CommissionAsset, setUp).events).toMatchObject([{ type: 'ChangeProposed' }]);
  });

  it.each([
    ['tariff', { tariff: undefined }],
    ['tariff.basis', { tariff: { ...hourlyTariff, basis: 'METER' } }],
    ['acquisition.supplierId', { acquisition: { ...acquisition, supplierId } }],
    ['acquisition.salvage', { acquisition: { ...acquisition, salvage: etb(4000) } }],
    ['acquisition.acquiredAt', { acquisition: { ...acquisition, acquiredAt: monday('20:00') } }],
    ['hireRate.quotedAt', { hireRate: { ...hireRate, quotedAt: monday('20:00') } }],
  ])('is refused for a wrong %s', (field, change: object) => {
    expect(registered().tries(CommissionAsset, { ...setUp, ...change }).refusal?.field).toBe(field);
  });

  it('needs the first reading of a meter', () => {
    const story = new AssetStory({ until: 'REGISTERED', meterUnit: 'km' });
    expect(story.tries(CommissionAsset, setUp).refusal?.code).toBe('READING_NEEDED');
  });

  it.each([
    ['HARD', 'a recent quote', { comparisonEvidence: paper }],
    ['SOFT', 'no quote', {}],
    ['SOFT', 'the invoice as its quote', { evidence: paper, comparisonEvidence: paper }],
    ['SOFT', 'an old quote', { comparisonEvidence: paper, hireRate: { ...hireRate, quotedAt: daysBefore(now, 31) } }],
  ])('gives %s savings with %s', (proof, _title, papers) => {
    const story = owned(papers);
    story.uses(1, monday('10:00'), monday('12:00'));
    expect(story.facts('saving')).toMatchObject([{ class: proof, baselineCost: etb(600) }]);
    expect(story.owes(memberId(1))).toBe(400_00);
  });

  it('gives hard savings for earlier uses once the quote is added', () => {
    const story = owned();
    story.uses(1, monday('10:00'), monday('12:00'));
    const [corrects = ''] = story.asset.baselines.keys();
    const quote = { ...hireRate, basis: 'HIRE_RATE', source: 'A firm', evidence: paper, corrects } as const;
    story.does(
      VerifyHireBaseline,
      { baselineId: idIn(story.does(DeclareHireBaseline, quote), 'baselineId') },
      verifier,
    );
    expect(story.facts('saving')).toMatchObject([{ class: 'SOFT' }, { class: 'HARD' }]);
  });
});

describe('A press of 3,000 that the association has owned for two years', () => {
  const rightBooks = { asset: 2400, opening: -2400 };
  const withWrongDebt = () => record(registered(), { supplierId });

  it('is an asset and no debt, and changes no earlier year', () => {
    const story = owned();
    expect(readBooks(story)).toEqual(rightBooks);
    expect(story.of(/^account-/).flatMap(({ data }) => data['datedAt'] ?? [])).toEqual([now, now]);
  });

  it('counts once beside an opening list with the unpaid rest of its price', () => {
    const story = owned();
    const rest = {
      kind: 'PAYABLE',
      party: { kind: 'SUPPLIER', id: supplierId },
      amount: etb(500),
      dueAt: now,
    } as const;
    const proposed = story.does(ProposeOpeningList, { datedAt: now, lines: [rest] }, treasurer);
    story.does(ApproveBatch, { batchId: idIn(proposed, 'batchId') }, coordinator);
    expect(readBooks(story)).toEqual({ ...rightBooks, party: -500 });
  });

  it('stays without debt when its value is corrected', () => {
    expect(readBooks(record(owned(), { price: etb(5000) }))).toEqual({ asset: 4000, opening: -4000 });
  });

  it('becomes a debt when the choice is corrected, and none when that is corrected again', () => {
    const story = record(owned(), { isAlreadyOwned: false, supplierId });
    expect(readBooks(story)).toEqual({ asset: 2400, opening: 600, party: -3000 });
    expect(readBooks(record(story, { isAlreadyOwned: true }))).toEqual(rightBooks);
  });

  it('loses a wrong debt that was written off, with the write-off', () => {
    const story = withWrongDebt();
    const debt = { party: { kind: 'SUPPLIER', id: supplierId }, itemId: `${story.id}_price` } as const;
    story.confirm(story.does(WriteOff, { ...debt, reason: 'It was paid long ago.', beforeDue: true }, treasurer));
    expect(readBooks(record(story, { isAlreadyOwned: true }))).toEqual(rightBooks);
  });

  it('loses a wrong debt after its retirement too, which costs its remaining value', () => {
    const story = withWrongDebt();
    story.does(RetireAsset, { reason: 'It is broken.' });
    expect(story.tries(RecordAcquisition, press).refusal?.code).toBe('ASSET_RETIRED');
    expect(readBooks(record(story, { isAlreadyOwned: true }))).toEqual({ cost: 2400, opening: -2400 });
  });
});
