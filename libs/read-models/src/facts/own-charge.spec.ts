import { RecordSaleCost } from '@jointly/domain';
import { etb, SaleStory, treasurer } from '@jointly/domain/testing';
import { addUpResults } from '@jointly/indicators';
import { lookAt } from '../testing/look-at';

test('What the association charges a sale changes no saving, before and after it is shared', async () => {
  const story = new SaleStory().contracts(100);
  const total = async () => addUpResults(await lookAt(story, ({ results }) => results.lines()), 'ETB');
  story.judges(story.sends(story.delivers(1, 100)), 100);
  story.buyerPays().ends().shares();
  const { saved } = await total();
  expect(saved).toEqual(etb(100));
  story.does(RecordSaleCost, { what: 'Storage', amount: etb(10), borneBy: 'ALL' }, treasurer);
  expect(await total()).toMatchObject({ saved, borneByAssociation: etb(0) });
  story.shares();
  expect(await total()).toMatchObject({ saved, borneByAssociation: etb(-10) });
});
