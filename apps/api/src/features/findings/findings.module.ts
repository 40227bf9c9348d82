import { Module } from '@nestjs/common';
import { collectFields } from '../../core/fields/define-field';
import * as comparisonFields from './comparison.fields';
import * as joinedFields from './joined.fields';
import { findingMutations } from './finding.mutations';
import * as findingFields from './finding.fields';
import * as reviewFields from './review.fields';

/** The review of the money, unusual patterns in the log, officers' notes on them, and warnings to people who approve. */
@Module({
  providers: [...findingMutations, ...collectFields(findingFields, reviewFields, comparisonFields, joinedFields)],
})
export class FindingsModule {}
