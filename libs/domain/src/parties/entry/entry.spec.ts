import {
  AssetStory,
  clusterCreated,
  ConsortiumStory,
  coordinator,
  given,
  hawi,
  identityOf,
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
import { CorrectEntry, EraseEntry } from './commands';

describe('what was entered wrong', () => {
  const known = { association: associationWith() };
  const correction = { id: hawi, name: 'Hawi Tolosa', phone: '+251911223344' };
  const erased = { type: 'EntryErased', data: { subjectId: hawi, reason: 'OBJECTION' } };

  it('is corrected by a coordinator, under the person’s own id', () => {
    const { id: subjectId, name, phone } = correction;
    const corrected = { type: 'EntryCorrected', data: { subjectId, name } };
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

  it('is not entered anew of somebody who was erased', () => {
    given(personRegistered(hawi), erased).known(known).when(CorrectEntry, correction).refuses('NOT_FOUND');
  });

  it('is also a supplier’s telephone number, which nobody has to confirm since nobody signs in by it', () => {
    const supplier = given(supplierRegistered(supplierId)).known(known);
    const { id: _, ...corrected } = correction;
    supplier
      .when(CorrectEntry, { ...correction, id: supplierId })
      .then({ type: 'EntryCorrected', data: { subjectId: supplierId, ...corrected } });
    supplier.when(CorrectEntry, { id: supplierId, yearOfBirth: '1980' }).refuses('NO_CONTACT');
  });

  it('is also a title, which leaves everything else as it is, and can’t be erased', () => {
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

  it('is corrected by the word of two, who both know the right one', () => {
    expect([confirms(treasurer), corrects(right)]).toEqual(['NOT_FOUND', undefined]);
    expect(whose(right)).toBeUndefined();
    expect([confirms(coordinator), confirms(stranger), confirms(treasurer, identityOf(hawi))]).toEqual([
      'SAME_PERSON',
      'NOT_PERMITTED',
      'SIGNS_IN_OTHERWISE',
    ]);
    expect([confirms(treasurer), whose(right)]).toEqual([undefined, hawi]);
  });

  it('is free for whoever it belongs to, and one that somebody has is not', () => {
    corrects(identityOf(hawi));
    confirms(treasurer, identityOf(hawi));
    expect([whose(right), whose(identityOf(hawi))]).toEqual([undefined, hawi]);
    story.knows(stranger);
    expect(story.tries(CorrectEntry, { id: stranger, identity: identityOf(hawi) }).refusal?.code).toBe(
      'IDENTITY_TAKEN',
    );
  });
});
