import { Module } from '@nestjs/common';
import { collectFields } from '../../core/fields/define-field';
import { recordMutations } from './record.mutations';
import * as recordFields from './record.fields';

/** Members' signed records of their payments, for lenders. */
@Module({
  providers: [...recordMutations, ...collectFields(recordFields)],
})
export class LenderRecordModule {}
