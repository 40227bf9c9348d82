import {
  approvalsIn,
  CampaignStory,
  ConsortiumStory,
  coordinator,
  hawi,
  idIn,
  MarkStory,
  officer,
  oilCluster,
  PurchaseStory,
  SaleStory,
  supplierId,
  testAssociation,
} from '../../testing';
import { CorrectEntry } from './commands';

describe('Editing the texts of a register entry or a joint action', () => {
  it('renames the goods of a purchase and keeps their unit', () => {
    const story = new PurchaseStory().open();
    const { item } = story.purchase;
    story.does(CorrectEntry, { id: story.id, goods: 'Noug', specification: 'Dry and clean', collection: 'The hall' });
    expect(story.purchase.item).toEqual({ ...item, name: 'Noug', specification: 'Dry and clean' });
    expect(story.purchase.collection).toBe('The hall');
  });

  it('changes the required quality of a purchase with committed members only after an approval', () => {
    const story = new PurchaseStory().order();
    story.does(CorrectEntry, { id: story.id, collection: 'The hall' });
    const former = { name: 'Niger seed', specification: 'Grade 1' };
    const edit = { id: story.id, ...former, specification: 'Grade 3', former };
    const proposed = story.world.ask(CorrectEntry, edit, coordinator);
    expect([story.purchase.collection, story.purchase.item.specification]).toEqual(['The hall', undefined]);
    story.world.approved(proposed);
    expect(story.purchase.item.specification).toBe('Grade 3');
    const changes = approvalsIn(story.world)
      .at(-1)
      ?.changes.filter(({ field }) => field !== 'command');
    expect(changes).toMatchObject([{ before: [{ value: 'Grade 1' }], after: [{ value: 'Grade 3' }] }]);
  });

  it('records the former wording of each changed text, and nothing for unchanged ones', () => {
    const story = new SaleStory();
    const former = { name: 'Cocoa', goods: 'Cocao' };
    const { events } = story.does(CorrectEntry, { id: story.id, name: 'Cocoa', goods: 'Cocoa beans', former });
    expect(events).toMatchObject([
      { type: 'TextEdited', data: { edited: 'GOODS', text: 'Cocoa beans', formerText: 'Cocao' } },
    ]);
  });

  it('can change the title of a quality mark', () => {
    const story = new MarkStory();
    story.does(CorrectEntry, { id: story.id, name: 'Made in Adama' });
    expect(story.world.state<{ title: string }>(story.stream).title).toBe('Made in Adama');
  });

  it('refuses a field that the entry does not have, such as goods for a cluster', () => {
    const story = new CampaignStory();
    const edits = [
      { id: story.id, goods: 'Oil' },
      { id: oilCluster, purpose: 'To sell.' },
      { id: testAssociation, sector: 'Oil' },
    ];
    expect(edits.map((edit) => story.tries(CorrectEntry, edit).refusal?.code)).toEqual([
      'NO_SUCH_TEXT',
      'NO_SUCH_TEXT',
      'NO_SUCH_TEXT',
    ]);
  });

  it('is allowed to a consortium’s chair only for the consortium’s own title and meetings', () => {
    const story = new ConsortiumStory().elects().knows(hawi);
    const partId = idIn(story.calls([{ subject: 'RESOLUTION', text: 'Do we paint the hall?' }]), 'meetingId');
    story.does(CorrectEntry, { id: story.id, partId, name: 'General meeting, in the school' }, officer);
    story.does(CorrectEntry, { id: story.id, name: 'REOP Ltd' }, officer);
    const { title, meetings } = story.consortium;
    expect([title, meetings.get(partId)?.title]).toEqual(['REOP Ltd', 'General meeting, in the school']);
    expect([
      story.tries(CorrectEntry, { id: oilCluster, name: 'Mine' }, officer).refusal?.code,
      story.tries(CorrectEntry, { id: story.id, partId, name: 'Mine' }, hawi).refusal?.code,
      story.tries(CorrectEntry, { id: story.id, partId: 'meeting_unknown', name: 'None' }).refusal?.code,
    ]).toEqual(['NOT_PERMITTED', 'NOT_PERMITTED', 'NOT_FOUND']);
  });

  it('asks a second person only about those details of a supplier that change', () => {
    const story = new PurchaseStory();
    const former = { name: 'Seed Union', phone: '+251911000001' };
    const { events } = story.does(CorrectEntry, { id: supplierId, ...former, phone: '+251911000002', former });
    expect(events).toMatchObject([{ type: 'CorrectionProposed', data: { detail: 'PHONE' } }]);
  });
});
