import { given, hawi, identityOf, personRegistered, stranger } from '../../testing';
import { LinkIdentity } from './commands';

const link = { identity: identityOf(hawi), personId: hawi };
const linked = { type: 'IdentityLinked', data: { personId: hawi } };
const known = { person: [personRegistered(hawi)] };

describe('a login identity', () => {
  it('is linked only once, to the person who was registered with it', () => {
    given().known(known).when(LinkIdentity, link).then(linked);
    given(linked).known(known).when(LinkIdentity, link).then();
  });

  it('is never linked to another person', () => {
    given({ type: 'IdentityLinked', data: { personId: stranger } })
      .known(known)
      .when(LinkIdentity, link)
      .refuses('IDENTITY_TAKEN');
  });

  it('is not linked to a person who was registered with another login', () => {
    const other = { ...link, identity: identityOf(stranger) };
    given().known(known).when(LinkIdentity, other).then();
    given().known({ person: [] }).when(LinkIdentity, link).then();
  });
});
