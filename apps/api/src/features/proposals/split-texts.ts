// A split is an expense that one member paid and shares with others. If the member corrects it, the approver sees the
// old title, shop and payment details beside the new ones.
import { differenceBy } from 'es-toolkit';
import type { FieldChange } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import type { ProposalDocument } from '@jointly/read-models';

/**
 * Adds the old texts to the changes. They are encrypted, so the record's state lacks them, and the read model is asked.
 */
export async function withReplacedTexts(
  changes: readonly FieldChange[],
  { mutation, status, recordedActionId }: ProposalDocument,
  models: ReadModels,
): Promise<readonly FieldChange[]> {
  if (mutation !== 'splitExpense' || status !== 'OPEN' || !recordedActionId) return changes;
  const [record] = await models.recordedActions.recordsById([recordedActionId]);
  if (record?.phase !== 'RECORDED') return changes;
  const replaced = Object.entries({ ...record.sealedTexts, payTo: record.payTo }).flatMap(([field, sealed]) => {
    const value = models.name(sealed ?? null);
    const after = changes.find((change) => change.field === field)?.after ?? [];
    return value ? [{ field, before: [{ field, type: 'TEXT' as const, value }], after }] : [];
  });
  return [...differenceBy(changes, replaced, ({ field }) => field), ...replaced];
}
