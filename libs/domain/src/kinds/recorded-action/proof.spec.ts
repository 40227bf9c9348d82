import { price, RecordStory, secondTreasurer, treasurer } from '../../testing';

test('A proven sale stays proven if a seller approves its new title, but not a new price', () => {
  const story = new RecordStory().owns(treasurer, 1);
  story.enters({ kind: 'SALE' });
  story.approves(secondTreasurer);
  expect(story.corrects({ kind: 'SALE', title: 'Rye' }).record.current).toMatchObject({ version: 2, isHard: true });
  expect(story.corrects({ kind: 'SALE', priceAlone: price('0.1') }).record.current?.isHard).toBe(false);
});
