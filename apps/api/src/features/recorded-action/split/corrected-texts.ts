// A split is an expense that a member entered. Its title, shop and receipt are that member's personal data, and can be
// erased. What officers enter stays in the log for ever.
import { omit } from 'es-toolkit';
import { splitTitle, type RecordInput } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';

/**
 * Takes a member's unchanged texts out of the officers' correction of its split, where they could not be erased. The
 * record goes on showing them. A receipt that supports bills or a proven saving becomes the association's own paper.
 */
export async function withoutMembersTexts(correction: RecordInput, models: ReadModels): Promise<RecordInput> {
  const { corrects, title, partyName, evidence, comparisonEvidence, settlement } = correction;
  const [record] = corrects ? await models.recordedActions.recordsById([corrects]) : [];
  if (!record?.sealedTexts) return correction;
  const keepsTitle = title === models.name(record.sealedTexts.title ?? null);
  const keepsShop = partyName === models.name(record.sealedTexts.partyName ?? null);
  const staysSplit = record.splitBy && settlement === 'OUTSIDE';
  const keepsReceipt = staysSplit && !comparisonEvidence && evidence?.sha256 === record.evidence?.sha256;
  return {
    ...omit(correction, ['partyName', 'evidence']),
    ...(keepsTitle && { title: splitTitle }),
    ...(partyName && !keepsShop && { partyName }),
    ...(evidence && !keepsReceipt && { evidence }),
  };
}
