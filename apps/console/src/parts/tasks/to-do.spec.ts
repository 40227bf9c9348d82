import { visitBy } from '../../shown-pages.fixture';
import { listToDos } from './to-do';
import type { Waiting } from './to-do.query';

const sale = { __typename: 'JointSale', id: 'sale_1', title: 'Sesame' };
const list = (...tasks: object[]) => listToDos(visitBy([]), tasks as Waiting[]);

describe('listToDos', () => {
  it('titles an officer’s task with what is to be done, such as "Send a lot to the buyer"', () => {
    expect(list({ command: 'sendSaleLot', subject: sale })).toMatchObject([
      { title: 'Send a lot to the buyer', as: 'Sesame', href: 'sales/sale_1' },
    ]);
  });

  it('titles a member’s task with the name of the joint action', () => {
    const enterprise = { id: 'enterprise_1', name: 'Hawi Farm' };
    expect(list({ command: 'promiseToSell', subject: sale, enterprise })).toMatchObject([
      { title: 'Sesame', go: 'Send your answer', as: 'Hawi Farm' },
    ]);
  });

  it.each([false, true])('leaves the whole due day for a joint action’s payments (payouts: %s)', (isPayout) => {
    expect(list({ command: 'enterPayments', subject: sale, isPayout })).toMatchObject([{ isDueByDay: true }]);
    expect(list({ command: 'sendSaleLot', subject: sale })).toMatchObject([{ isDueByDay: false }]);
  });

  it('names the change that waits for approval', () => {
    const subject = { __typename: 'Proposal', kind: 'CHANGE', terms: [{ field: 'command', value: 'RetireAsset' }] };
    expect(list({ command: 'decide', subject })).toMatchObject([{ title: 'Retire this equipment?' }]);
  });

  it('shows payments to approve as one entry', () => {
    const payment = { command: 'decide', subject: { __typename: 'Proposal', kind: 'PAYMENT', terms: [] } };
    expect(list(payment, payment)).toMatchObject([{ title: 'Approve 2 payments', href: 'money/confirm' }]);
  });
});
