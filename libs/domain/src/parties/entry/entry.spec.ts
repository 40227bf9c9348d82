import {
  AssetStory,
  clusterCreated,
  ConsortiumStory,
  coordinator,
  given,
  hawi,
  identityOf,
  idIn,
  oilCluster,
  personRegistered,
  PurchaseStory,
  testAssociation,
  associationWith,
  SaleStory,
  stranger,
  supplierId,
  supplierRegistered,
  treasurer,
} from '../../testing';
import { identityStream } from '../../framework/streams';
import type { IdentityState } from '../identity/state';
import { ConfirmLogin } from '../person/commands';
import { CorrectEntry } from './commands';
import { EraseEntry } from './erasure';
import { ConfirmCorrection, RejectCorrection } from './confirming';

describe('a wrong entry in the register', () => {
  const known = { association: associationWith() };
  const correction = { id: hawi, name: 'Hawi Tolosa', phone: '+251911223344' };
  const correctionId = expect.stringMatching(/^correction_/) as string;
  const erased = { type: 'EntryErased', data: { subjectId: hawi, reason: 'OBJECTION' } };

  it('waits for confirmation when a coordinator corrects a person’s name and phone number', () => {
    const { id: subjectId, name, phone } = correction;
    const corrected = { type: 'CorrectionProposed', data: { subjectId, detail: 'NAME', correctionId, name } };
    const contactId = expect.stringMatching(/^contact_/) as string;
    given(personRegistered(hawi))
      .known(known)
      .when(CorrectEntry, correction)
      .then(corrected, { type: 'ContactProposed', data: { personId: hawi, contactId, phone } });
    given(personRegistered(hawi))
      .known(known)
      .when(CorrectEntry, correction, { actor: stranger })
      .refuses('NOT_PERMITTED');
  });

  it('can’t be corrected for an erased person', () => {
    given(personRegistered(hawi), erased).known(known).when(CorrectEntry, correction).refuses('NOT_FOUND');
  });

  it('is corrected for a supplier only after approval', () => {
    const supplier = given(supplierRegistered(supplierId)).known(known);
    const { name, phone } = correction;
    supplier
      .when(CorrectEntry, { ...correction, id: supplierId })
      .then(
        { type: 'CorrectionProposed', data: { subjectId: supplierId, detail: 'NAME', correctionId, name } },
        { type: 'CorrectionProposed', data: { subjectId: supplierId, detail: 'PHONE', correctionId, phone } },
      );
    supplier.when(CorrectEntry, { id: supplierId, yearOfBirth: '1980' }).refuses('NO_CONTACT');
  });

  it('is corrected only once another officer confirms exactly the proposed change', () => {
    const story = new AssetStory().knows(hawi);
    const proposes = (name: string) => {
      const id = idIn(story.does(CorrectEntry, { id: hawi, name }), 'correctionId');
      return { subjectId: hawi, detail: 'NAME' as const, correctionId: id };
    };
    const seen = proposes('Hawi Tolosa');
    const latest = proposes('Tola Bekele');
    const confirms = (which: typeof seen, by: typeof hawi) => story.tries(ConfirmCorrection, which, by).refusal?.code;
    expect([confirms(latest, coordinator), confirms(latest, stranger), confirms(seen, treasurer)]).toEqual([
      'SAME_PERSON',
      'NOT_PERMITTED',
      'NOT_FOUND',
    ]);
    expect([confirms(latest, treasurer), confirms(latest, treasurer)]).toEqual([undefined, 'NOT_FOUND']);
    const rejected = proposes('Hawi');
    story.does(RejectCorrection, rejected, treasurer);
    expect(confirms(rejected, treasurer)).toBe('NOT_FOUND');
  });

  it('gets a corrected title at once if it is a joint action, a cluster or the association', () => {
    const title = 'Niger seed for the rainy season';
    const story = new PurchaseStory().open();
    const { world } = story;
    const consortium = new ConsortiumStory({ until: 'PROPOSED' }, world);
    const ids = [story, new AssetStory({}, world), new SaleStory({}, world), consortium].map(({ id }) => id);
    ids.push(oilCluster, testAssociation);
    for (const id of ids) {
      const { events } = story.does(CorrectEntry, { id, name: title });
      expect(events).toMatchObject([{ type: 'TitleCorrected', data: { subjectId: id, title } }]);
      expect(story.tries(EraseEntry, { id, reason: 'OBJECTION' }).refusal?.code).toBe('NOT_FOUND');
    }
    expect([story.purchase.title, consortium.consortium.title]).toEqual([title, title]);
    given(clusterCreated)
      .known(known)
      .when(CorrectEntry, { id: oilCluster, name: title }, { actor: stranger })
      .refuses('NOT_PERMITTED');
  });
});

describe('a login that was entered wrong', () => {
  const right = 'identity_of_hawi_herself';
  const story = new AssetStory().knows(hawi);
  const corrects = (identity: string) => story.tries(CorrectEntry, { id: hawi, identity }).refusal?.code;
  const confirms = (actor: typeof hawi, identity = right) =>
    story.tries(ConfirmLogin, { personId: hawi, identity }, actor).refusal?.code;
  const whose = (identity: string) =>
    story.world.state<IdentityState>(identityStream(testAssociation, identity)).personId;

  it('is corrected only when two people both state the right login', () => {
    expect([confirms(treasurer), corrects(right)]).toEqual(['NOT_FOUND', undefined]);
    expect(whose(right)).toBeUndefined();
    expect([confirms(coordinator), confirms(stranger), confirms(treasurer, identityOf(hawi))]).toEqual([
      'SAME_PERSON',
      'NOT_PERMITTED',
      'SIGNS_IN_OTHERWISE',
    ]);
    expect([confirms(treasurer), whose(right)]).toEqual([undefined, hawi]);
  });

  it('is no longer linked to the person once it is corrected', () => {
    corrects(identityOf(hawi));
    confirms(treasurer, identityOf(hawi));
    expect([whose(right), whose(identityOf(hawi))]).toEqual([undefined, hawi]);
    story.knows(stranger);
    expect(story.tries(CorrectEntry, { id: stranger, identity: identityOf(hawi) }).refusal?.code).toBe(
      'IDENTITY_TAKEN',
    );
  });
});
