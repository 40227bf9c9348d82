// The auditor's review marks entries that deserve a look. This file reads the fields that decide these marks from an
// entry's event. In an item, `against` and `to` are accounts of the book, and money that comes in is below zero.
import { absoluteAmount, isBankAccount, isAddedBankAccount, type AccountEvent } from '@jointly/domain';
import type { DataOfType, Money } from '@jointly/kernel';
import type { Recorded } from '@jointly/projections';
import type { MarkFacts } from './mark-documents';

type Item = DataOfType<AccountEvent, 'ItemEntered'>;

const hasStatement = (account: string | undefined): boolean => isBankAccount(account) || account === 'mobile';

/**
 * An "own matter" is an entry in which an officer has an interest. This returns why the item would then deserve a look,
 * or undefined for a payment with the bank's evidence. A payout needs no further check here: an account pays out only
 * what it owes, or an advance.
 */
function findOwnMatter(item: Item): MarkFacts['ownMatter'] {
  const isCorrection = Boolean(item.undoes ?? item.replaces ?? item.correctedFrom);
  if (isCorrection) return 'CORRECTION';
  if (item.kind !== 'PAYMENT') return 'OTHER';
  const isPayoutForJointAction = item.amount.minor > 0 && Boolean(item.action);
  if (isPayoutForJointAction) return 'ADVANCE';
  if (!hasStatement(item.against ?? 'bank')) return 'CASH';
  return item.evidence ? undefined : 'NO_PAPER';
}

export function readMarkFacts({ type, data }: Recorded): MarkFacts {
  const total = (data['total'] ?? data['amount']) as Money | undefined;
  const billed = total && absoluteAmount(total);
  if (type !== 'ItemEntered') return { billed, ownMatter: 'OTHER' };
  const item = data as Item;
  const { kind, against = 'bank', to } = item;
  const isBill = kind === 'OBLIGATION';
  const raisesCash = against === 'cash' && item.amount.minor < 0;
  const isFromBank = hasStatement(to);
  return {
    account: isBill ? against : to,
    isOnStatement: !isBill && [against, to].some(hasStatement),
    ...(isAddedBankAccount(against) && { bankAccount: against }),
    isCashIn: raisesCash && !item.undoes && !isFromBank,
    billed: isBill ? billed : undefined,
    ownMatter: findOwnMatter(item),
  };
}
