import { Module } from '@nestjs/common';
import { consortia } from '@jointly/read-models';
import { collectFields } from '../../core/fields/define-field';
import * as annualStatementFields from './annual-statement.fields';
import * as closingCheckpointFields from './closing-checkpoint.fields';
import * as summaryFields from './summary.fields';
import { RegisterTasks } from '../joint-actions/to-do.queries';
import { waitsFor } from './book-years';
import { findYearsToClose } from './tasks';
import * as unfinishedFields from './unfinished.fields';
import { yearMutations } from './year.mutations';
import * as yearFields from './year.fields';

/** Closing and reopening a year, its statement, and the journal for an accountant. */
@Module({
  providers: [
    ...yearMutations,
    ...collectFields(annualStatementFields, closingCheckpointFields, summaryFields, unfinishedFields, yearFields),
  ],
})
@RegisterTasks([...waitsFor, consortia], findYearsToClose)
export class FinancialYearsModule {}
