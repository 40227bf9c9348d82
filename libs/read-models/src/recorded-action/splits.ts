// Keeps what a member typed for its split. Its texts stay sealed, so that they are erased with the member.
import { omit, pick } from 'es-toolkit';
import { findSplitAuthor, splitTitle, type SplitInput } from '@jointly/domain';
import type { SealedAt } from '@jointly/kernel';
import type { RecordedActionDocument, RecordVersionDocument as Version, SplitEntryDocument } from './documents';

export type SealedSplit = SplitEntryDocument & Pick<SplitInput, 'enterpriseId' | 'splitNumber'>;

/** Notes on a split who sent its latest request. `entry` is undefined if an officer did. */
export function withRequest(record: RecordedActionDocument, entry: SealedSplit | undefined): RecordedActionDocument {
  if (!entry) return record.split ? { ...record, split: { ...record.split, isLastToAsk: false } } : record;
  const split = { by: entry.enterpriseId, number: entry.splitNumber ?? 0, ...record.split, isLastToAsk: true };
  return { ...record, split, splitEntry: entry };
}

export const withTypedTexts = (version: Version, entry: SplitEntryDocument): Version => ({
  ...version,
  ...pick(entry, ['payTo']),
  isAsTyped: true,
  sealedTexts: pick(entry, ['title', 'partyName']),
});

/** The officers' correction of a split keeps the member's texts and receipt, unless it has its own. */
export function withKeptSplit(version: Version, record: RecordedActionDocument | undefined): Version {
  const splitBy = findSplitAuthor(record, version);
  if (!record || !splitBy) return version;
  const hasSamePayer = version.paidBy?.every(({ enterpriseId }) => enterpriseId === splitBy);
  const sealedTexts = omit({ ...record.sealedTexts }, [
    ...(version.title === splitTitle ? [] : (['title'] as const)),
    ...((version.partyName ?? version.supplierId) ? (['partyName'] as const) : []),
  ]);
  return {
    ...pick(record, ['evidence']),
    ...(hasSamePayer && pick(record, ['payTo'])),
    ...version,
    splitBy,
    sealedTexts,
  };
}

/** Puts a member's own title and shop into a version. After an erasure, the neutral title stays. */
export function withOpenedTexts<Titled extends Pick<Version, 'title' | 'sealedTexts'>>(
  version: Titled,
  opener: { name(sealed: SealedAt | null): string | null },
): Titled {
  if (!version.sealedTexts) return version;
  const title = opener.name(version.sealedTexts.title ?? null) ?? version.title;
  const partyName = opener.name(version.sealedTexts.partyName ?? null);
  return { ...version, title, ...(partyName && { partyName }) };
}
