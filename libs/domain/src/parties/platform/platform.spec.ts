import { platform, systemActor } from '@jointly/kernel';
import { given, operator, operatorAppointed, personRegistered, stranger } from '../../testing';
import { AppointOperator } from './commands';

const at = { association: platform };
const known = { person: [personRegistered(stranger)] };
const appointed = { type: 'OperatorAppointed', data: { personId: stranger } };

describe('an operator', () => {
  it('is appointed by the installation itself if there is no operator yet', () => {
    given()
      .known(known)
      .when(AppointOperator, { personId: stranger }, { ...at, actor: systemActor })
      .then(appointed);
  });

  it('can be appointed by an existing operator', () => {
    given(operatorAppointed)
      .known(known)
      .when(AppointOperator, { personId: stranger }, { ...at, actor: operator })
      .then(appointed);
  });

  it('can’t be appointed by a person who is no operator', () => {
    given(operatorAppointed)
      .known(known)
      .when(AppointOperator, { personId: stranger }, { ...at, actor: stranger })
      .refuses('NOT_PERMITTED');
  });

  it('can’t be appointed without being registered as a person', () => {
    given(operatorAppointed)
      .when(AppointOperator, { personId: stranger }, { ...at, actor: operator })
      .refuses('NOT_FOUND');
  });

  it('is not appointed a second time', () => {
    given(operatorAppointed)
      .known({ person: [personRegistered(operator)] })
      .when(AppointOperator, { personId: operator }, { ...at, actor: operator })
      .then();
  });
});
