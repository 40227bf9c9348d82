import { etb, Story } from '@jointly/domain/testing';
import { instant } from '@jointly/kernel';
import { newPaper } from '../findings.fixture';
import { review, reverseOwn, spend } from './review.fixture';

const firstHalf = ['01-20', '02-20', '03-20', '04-20', '05-20', '06-20'];

/** Expenses of 2,500 with a paper each, as "month-day category". The category is the rent if it is left out. */
function spent(days: readonly string[]) {
  const story = new Story();
  const ids = days.toSorted().map((text) => {
    const [day, category = 'RENT'] = text.split(' ');
    story.world.now = instant(`2026-${day}T08:00:00Z`);
    return spend(story, 2_500, { category, reason: text, evidence: newPaper() });
  });
  return { story, ids };
}

const markedIn = async (story: Story) => (await review(story)).filter(({ marks }) => marks.length > 0);

describe('The audit warning about an extra payment beside a regular one (ONE_TOO_MANY)', () => {
  it.each(['03-22', '03-29 OFFICE', '03-22 STAFF', '07-02 OTHER'])(
    'is given to an extra expense of the same amount as the monthly rent, paid on %s',
    async (day) => {
      const { story } = spent([...firstHalf, day]);
      expect(await markedIn(story)).toMatchObject([{ purpose: day, marks: ['ONE_TOO_MANY'] }]);
    },
  );

  it('names the nearest regular payment, and disappears when the extra expense is reversed', async () => {
    const { story, ids } = spent([...firstHalf, '03-29 OFFICE']);
    expect(await markedIn(story)).toMatchObject([{ markDetails: [{ subject: '03-20', amount: etb(2_500) }] }]);
    reverseOwn(story, ids[3] ?? '');
    expect(await markedIn(story)).toEqual([]);
  });

  it.each([
    ['a late rent', ['01-20', '02-20', '04-02', '04-20', '05-20']],
    ['two guards with one wage', [...firstHalf, ...firstHalf].map((day) => `${day} STAFF`)],
    ['a wage as high as the rent', [...firstHalf, ...firstHalf.slice(3).map((day) => `${day} STAFF`)]],
    ['the same amount long after the last rent', [...firstHalf, '09-01 OFFICE']],
    ['equal fares', [...firstHalf, '03-22'].map((day) => `${day} TRAVEL`)],
  ])('is not given for %s', async (_, days) => {
    expect(await markedIn(spent(days).story)).toEqual([]);
  });
});
