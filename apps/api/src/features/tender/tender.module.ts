import { Module } from '@nestjs/common';
import { collectFields } from '../../core/fields/define-field';
import { Bidding } from './bidding.service';
import * as supplierRecordFields from './supplier-record.fields';
import * as tenderFields from './tender.fields';
import { tenderMutations } from './tender.mutations';

/** Suppliers send sealed bids for a purchase. */
@Module({
  providers: [...tenderMutations, Bidding, ...collectFields(supplierRecordFields, tenderFields)],
  exports: [Bidding],
})
export class TenderModule {}
