import { Module } from '@nestjs/common';
import { accounts, itemShape } from '@jointly/read-models';
import { entityQuery } from '../../core/entities/entity-registry';
import { collectFields } from '../../core/fields/define-field';
import { RegisterEntities } from '../../core/entities/register-entities';
import { RegisterTasks } from '../joint-actions/to-do.queries';
import { PapersModule } from '../papers/papers.module';
import { accountMutations } from './account.mutations';
import * as accountFields from './account.fields';
import * as bankComparisonFields from './bank-comparison.fields';
import * as bankQuestionsFields from './bank-questions.fields';
import * as bankRowsFields from './bank-rows.fields';
import * as cashBookFields from './cash-book.fields';
import * as debtFields from './debt.fields';
import * as doubtsFields from './doubts.fields';
import * as itemListFields from './item-list.fields';
import * as openItemsFields from './open-items.fields';
import * as toPayFields from './to-pay.fields';
import { findBillsToPay, findPaymentsToCheck } from './tasks';
import { findPaymentsToEnter } from './to-enter';
import { itemsShownTo } from './item.queries';
import * as debtorFields from './debtors.fields';

/** Debts and payments, and the bank’s lists of them. */
@Module({
  imports: [PapersModule],
  providers: [
    ...accountMutations,
    ...collectFields(
      debtorFields,
      accountFields,
      bankComparisonFields,
      bankQuestionsFields,
      bankRowsFields,
      cashBookFields,
      debtFields,
      doubtsFields,
      itemListFields,
      openItemsFields,
      toPayFields,
    ),
  ],
})
@RegisterEntities({
  shape: itemShape,
  idPrefix: 'item',
  linkedAs: [
    'item',
    'charge',
    'credit',
    'adjustment',
    'undoes',
    'settles',
    'difference',
    'furtherBill',
    'repeats',
    'recordedPart',
    'replaces',
    'returns',
    'correction',
  ],
  query: entityQuery([accounts], itemsShownTo),
})
@RegisterTasks([accounts], findBillsToPay, findPaymentsToEnter, findPaymentsToCheck)
export class AccountsModule {}
