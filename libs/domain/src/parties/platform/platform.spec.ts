import { platform, systemActor } from '@jointly/kernel';
import { given, operator, operatorAppointed, personRegistered, stranger } from '../../testing';
import { AppointOperator } from './commands';

const at = { association: platform };
const known = { person: [personRegistered(stranger)] };
const appointed = { type: 'OperatorAppointed', data: { personId: stranger } };

describe('an operator', () => {
  it('is first appointed by the installation itself', () => {
    given()
      .known(known)
      .when(AppointOperator, { personId: stranger }, { ...at, actor: systemActor })
      .then(appointed);
  });

  it('is then appointed by another operator', () => {
    given(operatorAppointed)
      .known(known)
      .when(AppointOperator, { personId: stranger }, { ...at, actor: operator })
      .then(appointed);
  });

  it('is not appointed by anybody else', () => {
    given(operatorAppointed)
      .known(known)
      .when(AppointOperator, { personId: stranger }, { ...at, actor: stranger })
      .refuses('NOT_PERMITTED');
  });

  it('has to be registered first', () => {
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
