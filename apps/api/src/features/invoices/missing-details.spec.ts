import { memberId, PurchaseStory, testAssociation } from '@jointly/domain/testing';
import type { ReadModels } from '@jointly/installation';
import type { Viewer } from '../../core/rights/viewer';
import { missingInvoiceDetails } from './missing-details.fields';

it.each([
  [{}, ['memberAddress']],
  [{ released: true } as const, []],
])('A purchase needs a member’s address unless its commitment was released: %j', async (change, missing) => {
  const { commitments, purchaseId: id } = new PurchaseStory().commit().purchase;
  const member = memberId(1);
  const state = {
    rules: { salesTax: '0.15' },
    commitments: commitments.set(member, { ...commitments.get(member)!, ...change }),
  };
  const models = {
    association: testAssociation,
    load: () => Promise.resolve({ state }),
    memberInvoices: {
      party: () => ({ address: 'Mill Road', taxNumber: '1', paymentAccount: '2' }),
      haveAddresses: (ids: string[]) => !ids.includes(member),
    },
  } as unknown as ReadModels;
  const [, ofPurchase] = missingInvoiceDetails;
  expect(await ofPurchase!.answer({ seesMembers: true } as Viewer, { id }, models)).toEqual(missing);
});
