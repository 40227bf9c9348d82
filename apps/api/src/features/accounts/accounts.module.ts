import { Module } from '@nestjs/common';
import { accounts } from '@jointly/read-models';
import { byIds, RegisterEntities } from '../../core/queries/register-entities';
import { RegisterTasks } from '../joint-actions/to-do';
import { PapersModule } from '../papers/papers.module';
import { accountMutations } from './account.mutations';
import { itemsShownTo } from './account.queries';
import { accountResolvers } from './account.resolver';
import { bankComparisonResolver } from './bank-comparison.resolver';
import { bankRowResolvers } from './bank-rows.resolver';
import { cashBookResolvers } from './cash-book.resolver';
import { findBillsToPay, findPaymentsToCheck } from './tasks';
import { findPaymentsToEnter } from './to-enter';

/** Debts and payments, and the bank’s lists of them. */
@Module({
  imports: [PapersModule],
  providers: [
    ...accountMutations,
    ...accountResolvers,
    ...bankRowResolvers,
    ...cashBookResolvers,
    bankComparisonResolver,
  ],
})
@RegisterEntities({ type: 'AccountItem', idPrefix: 'item', query: byIds([accounts], itemsShownTo) })
@RegisterTasks([accounts.name], findBillsToPay, findPaymentsToEnter, findPaymentsToCheck)
export class AccountsModule {}
