import type { EnterpriseId } from '@jointly/kernel';
import { listProposalChanges } from '../../catalogue/changes';
import { enterpriseStream, legalIdentityStream } from '../../framework/streams';
import { coordinator, delegateOf, idIn, memberId, PurchaseStory, testAssociation, treasurer } from '../../testing';
import { ConfirmJoin, JoinEntries } from '../duplicates/commands';
import { ReclassifyEnterprise } from '../enterprise/commands';
import type { RegisteredEnterprise } from '../../party-states/enterprise/state';
import { ReserveLegalIdentity } from '../legal-identity/commands';
import { hasReservedNumber } from '../../party-states/legal-identity/owning';
import type { LegalIdentityState } from '../../party-states/legal-identity/state';
import { CorrectEntry } from './commands';
import { ConfirmCorrection, RejectCorrection } from './confirming';

const firm = memberId(1);
const other = memberId(2);
const wrong = 'w'.repeat(43);
const right = 'r'.repeat(43);
const correction = { id: firm, registrationNumber: 'ET-4711', legalIdentity: right };

function register() {
  const story = new PurchaseStory();
  const entry = (): RegisteredEnterprise => story.world.state(enterpriseStream(testAssociation, firm));
  /** Tries to reserve the number, and returns who has it then. */
  const reserve = (legalIdentity: string, enterpriseId: EnterpriseId) => {
    story.does(ReserveLegalIdentity, { legalIdentity, enterpriseId });
    return story.world.state<LegalIdentityState>(legalIdentityStream(testAssociation, legalIdentity)).enterpriseId;
  };
  const propose = () => {
    const correctionId = idIn(story.does(CorrectEntry, correction), 'correctionId');
    reserve(right, firm);
    return { subjectId: firm, detail: 'REGISTRATION_NUMBER', correctionId } as const;
  };
  reserve(wrong, firm);
  return {
    story,
    entry,
    reserve,
    propose,
    numbers: () => [wrong, right].filter((number) => hasReservedNumber(entry(), number)),
  };
}

describe('A corrected registration number', () => {
  it('replaces the wrong one once a second person confirms it, and the wrong one becomes free', () => {
    const { story, reserve, propose, numbers } = register();
    const proposed = propose();
    expect([numbers(), reserve(wrong, other), reserve(right, other)]).toEqual([[wrong], firm, firm]);
    expect(story.tries(ConfirmCorrection, proposed, coordinator).refusal?.code).toBe('SAME_PERSON');
    story.does(ConfirmCorrection, proposed, treasurer);
    expect([numbers(), reserve(wrong, other), reserve(right, other)]).toEqual([[right], other, firm]);
  });

  it('is free for other enterprises again if the correction is rejected', () => {
    const { story, reserve, propose, numbers } = register();
    story.does(RejectCorrection, propose(), treasurer);
    expect([numbers(), reserve(wrong, other), reserve(right, other)]).toEqual([[wrong], firm, other]);
  });

  it('records no proposal if it equals the enterprise’s present number', () => {
    expect(register().story.does(CorrectEntry, { ...correction, legalIdentity: wrong }).events).toEqual([]);
  });

  it('is refused if another entry has that number, until the two entries are merged', () => {
    const { story, reserve, propose } = register();
    reserve(right, other);
    expect(story.tries(CorrectEntry, correction).refusal?.code).toBe('NUMBER_TAKEN');
    const pair = { duplicateId: other, originalId: firm };
    const joinId = idIn(
      story.does(JoinEntries, { ...pair, personIds: [delegateOf(other)], enterpriseIds: [] }),
      'joinId',
    );
    story.does(ConfirmJoin, { ...pair, joinId }, treasurer);
    story.does(ConfirmCorrection, propose(), treasurer);
    expect(reserve(right, other)).toBe(firm);
  });
});

describe('The kind of an enterprise', () => {
  it('is shown to the approver with its present and its proposed value when a change is proposed', () => {
    const { story, entry } = register();
    const { kind, clusterId } = entry();
    story.tries(ReclassifyEnterprise, { enterpriseId: firm, size: 'MICRO', clusterId, kind: 'FAMILY' });
    const proposal = story.world.log.findLast(({ type }) => type === 'ChangeProposed');
    const changes = proposal && listProposalChanges(proposal, { state: { kind, clusterId }, now: story.world.now });
    const shown = changes?.map(({ field, before, after }) => [field, before[0]?.value, after[0]?.value]);
    expect(shown).toContainEqual(['kind', kind, 'FAMILY']);
  });

  it('can be corrected, but never changed to a consortium', () => {
    const { story, entry } = register();
    const same = { enterpriseId: firm, size: 'MICRO', clusterId: entry().clusterId } as const;
    story.does(ReclassifyEnterprise, { ...same, kind: 'FAMILY' });
    story.does(ReclassifyEnterprise, same);
    expect(entry().kind).toBe('FAMILY');
    expect(story.tries(ReclassifyEnterprise, { ...same, kind: 'CONSORTIUM' }).refusal?.code).toBe(
      'CONSORTIUM_KEEPS_KIND',
    );
  });
});
