import { AllowArchive, CloseAssociation } from '@jointly/domain';
import type { JsonObject, StoredEvent } from '@jointly/kernel';

/**
 * Splits, payers, fairs and the rule `membersMayStart` use event types of 0.6. A server of that version would fail on a split
 * or the rule, and post a payer's outlay as its share. So they also wait for an event type that came with them.
 * So do the proposals to leave and an opening list with tax, which such a server could not decide.
 */
export function listImpliedTypes({ type, data }: Pick<StoredEvent, 'type' | 'data'>): string[] {
  const { said, command, rules } = data as { said?: JsonObject; command?: string; rules?: JsonObject };
  const opensTax = type === 'OpeningListProposed' && (data['lines'] as JsonObject[]).some(({ kind }) => kind === 'TAX');
  if (opensTax || command === AllowArchive.type || command === CloseAssociation.type) return ['AssociationClosed.v1'];
  const payers = said?.['paidBy'];
  const hasPayers = command === 'SplitExpense' || (Array.isArray(payers) && payers.length > 0);
  const hasPayersOrRule = type === 'ChangeProposed' ? hasPayers : rules?.['membersMayStart'] !== undefined;
  const isOfFair = 'fair' in data || (command === 'EndCampaign' && said?.['costs'] !== undefined);
  return hasPayersOrRule || isOfFair ? ['RepaymentMarked.v1'] : [];
}
