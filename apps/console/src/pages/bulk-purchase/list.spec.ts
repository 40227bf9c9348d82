import { translatorFor } from '@jointly/languages';
import type { MemberVisit } from '../../visit';
import { purchaseList } from './list';

it('The table of joint actions has the consortia that the page shows', async () => {
  const data = { consortia: { nodes: [{ id: 'consortium_1', title: 'Pressers of Ambo', phase: 'ACTIVE' }] } };
  const visit = { t: translatorFor('en'), linkTo: String, who: { me: null }, query: () => Promise.resolve(data) };
  const { table } = await purchaseList(visit as unknown as MemberVisit);
  expect(table?.rows).toEqual([['Pressers of Ambo', 'Registered']]);
});
