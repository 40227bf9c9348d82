import type { EnterpriseId } from '@jointly/kernel';
import { given, press, associationWith, stranger } from '../../testing';
import { ReserveLegalIdentity } from './commands';
import type { LegalIdentityState } from '../../party-states/legal-identity/state';

const reservation = { legalIdentity: 'r'.repeat(43), enterpriseId: press };
const known = { association: associationWith() };

describe('the legal identity of an enterprise', () => {
  it('is reserved for one enterprise record', () => {
    given()
      .known(known)
      .when(ReserveLegalIdentity, reservation)
      .then({ type: 'LegalIdentityReserved', data: { enterpriseId: press } });
  });

  it('stays with the first enterprise if another one tries to reserve it', () => {
    const other = { ...reservation, enterpriseId: 'enterprise_other' as EnterpriseId };
    const again = given().known(known).when(ReserveLegalIdentity, reservation).next.when(ReserveLegalIdentity, other);
    again.then();
    expect(again.state<LegalIdentityState>().enterpriseId).toBe(press);
  });

  it('is reserved by a coordinator', () => {
    given().known(known).when(ReserveLegalIdentity, reservation, { actor: stranger }).refuses('NOT_PERMITTED');
  });
});
