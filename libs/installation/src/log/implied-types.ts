// Servers of two releases can share a log during an upgrade. A new event type is written only once all of them can read
// it. But some new features put new content into old event types, which a server of release 0.6 would misread. Such an
// event "implies" a new event type, and so waits until all servers know that type.
import { AllowArchive, CloseAssociation } from '@jointly/domain';
import type { JsonObject, StoredEvent } from '@jointly/kernel';

function hasNewerFields(command: string | undefined, said: JsonObject = {}): boolean {
  if (command !== 'SplitExpense') return command === 'EraseEntry';
  const hasExtras = (said['rows'] as JsonObject[] | undefined)?.some((row) => 'extra' in row);
  return hasExtras || ['refund', 'showsReceipt', 'keepsTextsOf'].some((field) => field in said);
}

/**
 * Lists the types that an event implies. Each is only a sign that a server is new enough.
 * - `AssociationClosed` stands for the proposals to leave the host, and for an opening list with tax.
 * - `RepaymentMarked` stands for split expenses, members who paid for others, fairs, and the rule `membersMayStart`.
 * - `SplitEntered` stands for the rule `splitsAtOnce`, a split's newer fields, and an erasure that waives debts.
 */
export function listImpliedTypes({ type, data }: Pick<StoredEvent, 'type' | 'data'>): string[] {
  // In a proposal, `command` is the command that waits for approval, and `said` is its input.
  const { said, command, rules } = data as { said?: JsonObject; command?: string; rules?: JsonObject };
  const opensTax = type === 'OpeningListProposed' && (data['lines'] as JsonObject[]).some(({ kind }) => kind === 'TAX');
  if (opensTax || command === AllowArchive.type || command === CloseAssociation.type) return ['AssociationClosed.v1'];
  if (rules?.['splitsAtOnce'] !== undefined || hasNewerFields(command, said)) return ['SplitEntered.v1'];
  const payers = said?.['paidBy'];
  const hasPayers = command === 'SplitExpense' || (Array.isArray(payers) && payers.length > 0);
  const hasPayersOrRule = type === 'ChangeProposed' ? hasPayers : rules?.['membersMayStart'] !== undefined;
  const isOfFair = 'fair' in data || (command === 'EndCampaign' && said?.['costs'] !== undefined);
  return hasPayersOrRule || isOfFair ? ['RepaymentMarked.v1'] : [];
}
