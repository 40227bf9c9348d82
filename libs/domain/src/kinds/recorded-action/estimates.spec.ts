import { WithdrawRecordedAction } from '.';
import { coordinator, etb, memberId, RecordStory, secondTreasurer, treasurer } from '../../testing';

const withTwoOwners = () => new RecordStory().owns(coordinator, 1).owns(treasurer, 2);
const withoutPapers = { evidence: undefined, comparisonEvidence: undefined };
const estimate = { ...withoutPapers, isEstimate: true };
const ownSupply = { partyMemberId: memberId(1) };
const stillWaits = ({ record }: RecordStory) => Object.keys(record.changes ?? {}).length > 0;

describe('If both officers own firms, an estimate', () => {
  const ownPrice = [
    { enterpriseId: memberId(1), quantity: '300', amount: etb(10) },
    { enterpriseId: memberId(2), quantity: '300' },
  ];

  it.each([
    ['both sell', { kind: 'SALE' }],
    ['one lets the machine', { kind: 'MACHINE', ...ownSupply }],
    ['one has its own price', { kind: 'CAMPAIGN', rows: ownPrice }],
    ['one is the only participant', { rows: ownPrice.slice(1) }],
  ] as const)('is entered, corrected and withdrawn by the two, although %s', (_title, stake) => {
    expect(stillWaits(withTwoOwners().records({ ...stake, ...withoutPapers }))).toBe(true);
    const story = withTwoOwners().records({ ...stake, ...estimate });
    story.corrects({ ...stake, ...estimate, amount: etb(400) });
    expect(story.record.current).toMatchObject({ version: 2, isHard: false, postings: [] });
    story.does(WithdrawRecordedAction, { reason: 'A mistake.' });
    story.approves();
    expect(story.record.current).toBeUndefined();
  });

  it.each([
    ['papers', {}],
    ['bills', { settlement: 'BILLED', comparisonEvidence: undefined }],
  ] as const)('needs a third person to get or replace %s', (_title, more) => {
    const story = withTwoOwners().records({ ...ownSupply, ...estimate });
    expect(stillWaits(story.corrects({ ...ownSupply, ...more }))).toBe(true);
    story.approves(secondTreasurer);
    expect(stillWaits(story)).toBe(false);
    expect(stillWaits(story.corrects({ ...ownSupply, ...estimate }))).toBe(true);
  });

  it.each([
    { evidence: undefined },
    { comparisonEvidence: undefined },
    { ...withoutPapers, settlement: 'BILLED' },
  ] as const)('is refused with a paper or bills (%#)', (more) => {
    expect(withTwoOwners().enters({ ...more, isEstimate: true }).refusal).toMatchObject({ field: 'isEstimate' });
  });

  it('is not approved by its author, who can send it again with papers', () => {
    const story = withTwoOwners();
    story.enters(estimate);
    expect(story.approves(coordinator).refusal).toBeDefined();
    expect(story.enters().refusal).toBeUndefined();
  });
});
