import { etb, SaleStory, supplierId, treasurer, verifier } from '../../testing';
import { RecordSaleCost, VerifySaleGain } from './commands';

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
