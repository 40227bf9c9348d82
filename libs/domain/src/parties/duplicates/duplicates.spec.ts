import type { EnterpriseId, PersonId } from '@jointly/kernel';
import { enterpriseStream } from '../../framework/streams';
import {
  bills,
  coordinator,
  delegateOf,
  idIn,
  memberId,
  PurchaseStory,
  testAssociation,
  treasurer,
} from '../../testing';
import { AdmitMember, EndMembership } from '../enterprise/commands';
import { actsFor, isMember, type EnterpriseState } from '../../party-states/enterprise/state';
import { ConfirmJoin, JoinEntries, RejectJoin, SeparateEntries } from './commands';

const originalId = memberId(1);
const duplicateId = memberId(2);
const firms = { duplicateId, originalId, personIds: [delegateOf(duplicateId)], enterpriseIds: [] };

function register() {
  const story = new PurchaseStory();
  const entry = (id: EnterpriseId): EnterpriseState => story.world.state(enterpriseStream(testAssociation, id));
  const acts = (person: PersonId, id: EnterpriseId) => actsFor(entry(id), person, story.world.now);
  const proposed = () => ({ joinId: idIn(story.does(JoinEntries, firms), 'joinId'), duplicateId, originalId });
  return { story, entry, acts, proposed };
}

describe('Duplicate entries of one enterprise', () => {
  it('are merged once a second officer confirms, and the duplicate’s delegate then acts for the original', () => {
    const { story, entry, acts, proposed } = register();
    const join = proposed();
    expect(story.tries(ConfirmJoin, join, coordinator).refusal?.code).toBe('SAME_PERSON');
    expect(acts(delegateOf(duplicateId), originalId)).toBe(false);
    story.does(ConfirmJoin, join, treasurer);
    expect([originalId, duplicateId].map((id) => acts(delegateOf(duplicateId), id))).toEqual([true, false]);
    expect(isMember(entry(duplicateId))).toBe(false);
    expect(story.tries(AdmitMember, { enterpriseId: duplicateId }).refusal?.code).toBe('ENTRY_IS_DUPLICATE');
  });

  it('can be separated again, and stay separate when the processes replay the log', () => {
    const { story, acts, proposed } = register();
    story.does(ConfirmJoin, proposed(), treasurer);
    story.does(SeparateEntries, { duplicateId });
    story.does(AdmitMember, { enterpriseId: duplicateId });
    const { length } = story.world.log;
    story.world.startOver();
    expect([acts(delegateOf(duplicateId), originalId), story.world.log.length]).toEqual([false, length]);
  });

  it('are not merged if the duplicate was billed while the proposal waited', () => {
    const { story, proposed } = register();
    const { joinId } = proposed();
    bills(story, duplicateId, 100_00, 30);
    const { refusal } = story.tries(ConfirmJoin, { joinId, duplicateId, originalId }, treasurer);
    expect(refusal?.code).toBe('DUPLICATE_HAS_ITEMS');
    story.does(RejectJoin, { joinId, duplicateId }, treasurer);
  });

  it('can’t be merged in both directions, each into the other', () => {
    const { story, proposed } = register();
    const back = { duplicateId: originalId, originalId: duplicateId };
    const joinId = idIn(story.does(JoinEntries, { ...firms, ...back }), 'joinId');
    story.does(ConfirmJoin, proposed(), treasurer);
    expect(story.tries(ConfirmJoin, { joinId, ...back }, treasurer).refusal?.code).toBe('ENTRY_IS_DUPLICATE');
  });

  it('are refused a merge if the target is the same entry, a person, or an enterprise whose membership has ended', () => {
    const { story } = register();
    story.does(EndMembership, { enterpriseId: originalId, reason: 'Expelled.' });
    const codes = [duplicateId, treasurer, originalId].map(
      (id) => story.tries(JoinEntries, { ...firms, originalId: id }).refusal?.code,
    );
    expect(codes).toEqual(['NOT_JOINABLE', 'NOT_JOINABLE', 'ORIGINAL_IS_NO_MEMBER']);
  });
});
