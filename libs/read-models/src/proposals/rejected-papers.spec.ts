import { allCommands, MakeCommitment } from '@jointly/domain';
import { coordinator, idIn, kg, memberId, paper, PurchaseStory, treasurer } from '@jointly/domain/testing';
import { lookAt } from '../testing/look-at';

const reject = allCommands.find(({ type }) => type === 'TurnDownBulkPurchaseWord')!;

it('Rejected entries that were made from members’ signed forms are listed with the reason, the latest first', async () => {
  const story = new PurchaseStory().award();
  const commits = (member: number, quantity: string) => {
    const maximumLandedUnitPrice = story.price('95');
    const commitment = { quantity: kg(quantity), maximumLandedUnitPrice, termsVersion: 1, evidence: paper };
    return idIn(story.does(MakeCommitment, { enterpriseId: memberId(member), ...commitment }), 'wordId');
  };
  const rejects = (member: number, wordId: string, reason: string, actor = treasurer) =>
    story.does(reject, { enterpriseId: memberId(member), wordId, reason }, actor);
  rejects(1, commits(1, '500'), 'The paper says 50 kg.');
  rejects(2, commits(2, '200'), 'I mistyped it.', coordinator);
  // The second record replaces the first one, which nobody rejected.
  commits(3, '300');
  rejects(3, commits(3, '30'), 'It is not signed.');
  commits(1, '50');
  const found = await lookAt(story, ({ proposals }) => proposals.rejectedPapers(story.id));
  expect(found.map(({ enterpriseId, reason }) => [enterpriseId, reason?.field.ciphertext])).toEqual([
    [memberId(3), 'It is not signed.'],
    [memberId(1), 'The paper says 50 kg.'],
  ]);
});
