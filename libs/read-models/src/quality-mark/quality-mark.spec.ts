import { MarkStory, memberId } from '@jointly/domain/testing';
import { lookAt } from '../testing/look-at';

const page = { first: 10 };

describe('The read model of a quality mark', () => {
  it('shows its criteria, the licence holders, and the audits with their answers', async () => {
    const story = new MarkStory().licenses(1).renews(2);
    story.audits(1, 'LICENCE', false);
    story.applies(1, ['Boots'], 2);
    story.audits(1, 'APPLICATION', true);
    story.answers(1);
    story.applies(2, ['Slippers'], 2);
    await lookAt(story, async ({ qualityMarks, proposals }, { acrossAssociations }) => {
      const [mark] = (await qualityMarks.marks(page)).entries;
      expect(mark).toMatchObject({ title: 'Made in the Medina', criteria: [{ years: 3 }, { version: 2, years: 2 }] });
      const { entries } = await qualityMarks.holders(story.id, page);
      expect(entries).toMatchObject([
        {
          enterpriseId: memberId(1),
          licences: [{ standing: 'VALID' }],
          application: { products: ['Boots'] },
          audits: [{ decision: 'GRANT' }, { decision: 'SUSPEND', reply: expect.anything() }, { decision: 'GRANT' }],
        },
        { enterpriseId: memberId(2), licences: [], application: { products: ['Slippers'] }, audits: [] },
      ]);
      expect(entries[0]!.audits![2]).not.toHaveProperty('reply');
      expect((await acrossAssociations.markHolderByCode(entries[0]!.code!))?.enterpriseId).toBe(memberId(1));
      expect((await proposals.open({ first: 10 })).entries).toMatchObject([
        { kind: 'MARK', terms: [{ value: 'SUSPEND' }] },
        { kind: 'MARK', terms: [{ value: 'GRANT' }] },
      ]);
    });
  });

  it('has no open proposal after an application is withdrawn or a later audit is passed', async () => {
    const story = new MarkStory().licenses(1);
    story.audits(1, 'LICENCE', false);
    story.audits(1, 'LICENCE', true);
    story.applies(2);
    story.audits(2, 'APPLICATION', true);
    story.applies(2, []);
    await lookAt(story, async ({ proposals }) => expect((await proposals.open({ first: 10 })).entries).toEqual([]));
  });
});
