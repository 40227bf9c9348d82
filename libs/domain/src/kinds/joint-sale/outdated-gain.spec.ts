import { etb, SaleStory, supplierId, treasurer, verifier } from '../../testing';
import { RecordSaleCost, ShareSaleProceeds, VerifySaleGain } from './commands';

it('The gain of a sale is not confirmed if the sale has changed since it was calculated', () => {
  const story = new SaleStory().contracts(100);
  const day = story.world.now;
  story.judges(story.sends(story.delivers(1, 100)), 100);
  story.buyerPays().ends().shares();
  const verifies = (shareId: string) => story.tries(VerifySaleGain, { shareId }, verifier).refusal?.code;
  const shareId = story.sale.shared!.shareId!;
  story.gate('2', '2', day);
  expect(verifies(shareId)).toBe('GAIN_OUTDATED');
  story.does(RecordSaleCost, { what: 'Transport', amount: etb(10), borneBy: 'ALL', supplierId }, treasurer);
  expect(verifies(shareId)).toBe('GAIN_OUTDATED');
  story.shares();
  expect(verifies(story.sale.shared!.shareId!)).toBeUndefined();
});

it('A corrected gate price reopens a closed sale, until another person has shared the proceeds again', () => {
  const story = new SaleStory().contracts(100);
  const day = story.world.now;
  story.judges(story.sends(story.delivers(1, 100)), 100);
  story.buyerPays().ends().shares();
  story.pay(story.members[0]!, 260_00, { direction: 'OUT' });
  story.wait(60).gate('2', '2', day).grant(verifier, 'TREASURER');
  expect([story.phase, story.tries(ShareSaleProceeds, {}, verifier).refusal?.code]).toEqual(['PAID', 'SAME_PERSON']);
  story.shares();
  expect(story.phase).toBe('CLOSED');
});
