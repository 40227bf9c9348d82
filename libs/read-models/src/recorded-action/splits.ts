// A split is a recorded action that a member enters itself, to share an expense that it paid. This file keeps what the
// member typed. Its texts stay encrypted ("sealed"), so that they are erased with the member. In their place, the
// record has the neutral `splitTitle`.
import { isEqual, pick } from 'es-toolkit';
import { findSplitAuthor, listShareAdjustments, splitTitle, type SplitInput } from '@jointly/domain';
import type { Instant, PersonId, SealedAt } from '@jointly/kernel';
import type { RecordedActionDocument, RecordVersionDocument as Version, SplitEntryDocument } from './documents';

export type SealedSplit = SplitEntryDocument & Pick<SplitInput, 'enterpriseId' | 'splitNumber'>;

/**
 * Notes whether the latest request for approval came from the split's author (`isLastToAsk`).
 * @param entry what the author typed. Undefined if an officer sent the request.
 */
export function withRequest(
  record: RecordedActionDocument,
  entry?: SealedSplit,
  commandId?: string,
): RecordedActionDocument {
  if (!entry) return record.split ? { ...record, split: { ...record.split, isLastToAsk: false } } : record;
  const firstRequest = { commandId, happenedAt: entry.happenedAt };
  // A later request keeps the author, number and `firstRequest` that `record.split` has already.
  const split = {
    by: entry.enterpriseId,
    number: entry.splitNumber ?? 0,
    firstRequest,
    ...record.split,
    isLastToAsk: true,
  };
  return { ...record, split, splitEntry: entry };
}

/** Notes when somebody else rejected what the author had sent, so that the author is told. */
export function withRejection(
  record: RecordedActionDocument,
  actor: PersonId,
  rejectedAt: Instant,
): RecordedActionDocument {
  const isToBeTold = record.split?.isLastToAsk && actor !== (record.correction ?? record).enteredById;
  return isToBeTold ? { ...record, split: { ...record.split, rejectedAt } } : record;
}

export const withTypedTexts = (version: Version, entry: SealedSplit): Version => ({
  ...version,
  ...pick(entry, ['payTo', 'showsReceipt']),
  isAsTyped: true,
  shareAdjustments: listShareAdjustments(entry as unknown as SplitInput),
  sealedTexts: pick(entry, ['title', 'partyName']),
});

/** The officers' correction of a split keeps the member's texts and receipt, unless it has its own. */
export function withKeptSplit(version: Version, record: RecordedActionDocument | undefined): Version {
  if (!record?.sealedTexts) return version;
  const sealedTexts = {
    ...(version.title === splitTitle && pick(record.sealedTexts, ['title'])),
    ...(!version.partyName && !version.supplierId && pick(record.sealedTexts, ['partyName'])),
  };
  const splitBy = findSplitAuthor(record, version);
  if (!splitBy) return { ...version, sealedTexts };
  const payTo = isEqual(version.payingMemberIds, [splitBy]) && pick(record, ['payTo']);
  // A receipt that helps to prove a saving is not inherited. Such a correction cites it as the association's own paper.
  const receipt = !version.comparisonEvidence && pick(record, ['evidence']);
  return { ...receipt, ...payTo, ...version, splitBy, sealedTexts };
}

/**
 * Decrypts the member's own title and shop, and puts them into a version. After an erasure, the neutral title stays.
 */
export function withOpenedTexts<Titled extends Pick<Version, 'title' | 'sealedTexts'>>(
  version: Titled,
  opener: { name(sealed: SealedAt | null): string | null },
): Titled {
  if (!version.sealedTexts) return version;
  const title = opener.name(version.sealedTexts.title ?? null) ?? version.title;
  const partyName = opener.name(version.sealedTexts.partyName ?? null);
  return { ...version, title, ...(partyName && { partyName }) };
}
