import { systemActor } from '@jointly/kernel';
import { PostObligation } from '../../accounts';
import { etb, given, PurchaseStory, associationWith, stranger, supplierId, supplierRegistered } from '../../testing';
import { EraseEntry } from '../entry/erasure';
import { DeactivateSupplier, RegisterSupplier } from './commands';

const known = { association: associationWith() };
const adama = { name: 'Adama Oilseed Traders' };

describe('a supplier', () => {
  it('is registered by a coordinator, and a repeated command records nothing', () => {
    const outcome = given().known(known).when(RegisterSupplier, adama);
    outcome.then({
      type: 'SupplierRegistered',
      data: { supplierId: expect.stringMatching(/^supplier_[0-9a-f]{32}$/) as string, ...adama },
    });
    outcome.next.when(RegisterSupplier, adama).then();
    given().known(known).when(RegisterSupplier, adama, { actor: stranger }).refuses('NOT_PERMITTED');
  });

  it('can be deactivated, and a second deactivation changes nothing', () => {
    const data = { supplierId: 'supplier_adama', reason: 'Late three times.' };
    const outcome = given(supplierRegistered('supplier_adama')).known(known).when(DeactivateSupplier, data);
    outcome.then({ type: 'SupplierDeactivated', data });
    outcome.next.when(DeactivateSupplier, data, { key: 'again' }).then();
  });

  it('can’t be deactivated if it is not registered', () => {
    given().known(known).when(DeactivateSupplier, { supplierId: 'supplier_x' }).refuses('NOT_FOUND');
  });

  it('can be erased by a coordinator only after it is deactivated', () => {
    const erasure = { id: 'supplier_adama', reason: 'NO_LONGER_NEEDED' as const };
    const registered = supplierRegistered('supplier_adama');
    const gone = { type: 'SupplierDeactivated', data: { supplierId: 'supplier_adama' } };
    const start = given(registered, gone).known(known);
    start.when(EraseEntry, erasure, { actor: stranger }).refuses('NOT_PERMITTED');
    given(registered).known(known).when(EraseEntry, erasure).refuses('SUPPLIER_ACTIVE');
    given().known(known).when(EraseEntry, erasure).refuses('NOT_FOUND');
    const outcome = start.when(EraseEntry, erasure);
    outcome.then({ type: 'EntryErased', data: { subjectId: 'supplier_adama', reason: 'NO_LONGER_NEEDED' } });
    outcome.next.when(EraseEntry, erasure, { key: 'again' }).then();
    outcome.next.when(DeactivateSupplier, { supplierId: 'supplier_adama', reason: 'Late.' }).then();
  });

  it('can’t be erased until its account is settled', () => {
    const story = new PurchaseStory();
    const party = { kind: 'SUPPLIER' as const, id: supplierId };
    const action = { kind: 'campaign', id: 'campaign_1' } as const;
    story.does(PostObligation, { party, itemId: 'invoice_1', action, amount: etb(-1000) }, systemActor);
    story.does(DeactivateSupplier, { supplierId });
    const code = () => story.tries(EraseEntry, { id: supplierId, reason: 'NO_LONGER_NEEDED' }).refusal?.code;
    expect(code()).toBe('ACCOUNT_OPEN');
    const entered = story.enter(supplierId, 1000_00);
    expect(code()).toBe('ACCOUNT_OPEN');
    story.confirm(entered);
    expect(code()).toBeUndefined();
  });
});
