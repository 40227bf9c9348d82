// What members see of a split, which is an expense that one member paid and shares with others. Its author sees what it
// typed. The others see their own row, the payer and where to pay (`payTo`), the total if all shares are equal, and
// the receipt if the author shows it. Officers can correct a split, so only a version with `isAsTyped` is the author's own.
import { omit, pick } from 'es-toolkit';
import type { EnterpriseId } from '@jointly/kernel';
import {
  listNamed,
  type RecordedActionDocument as Document,
  type RecordVersionDocument as Version,
} from '@jointly/read-models';

type Own = readonly EnterpriseId[];

const isNamedIn = (version: Version, own: Own): boolean => listNamed(version).some((id) => own.includes(id));

/** Members can't open a paper about several members, such as this receipt. `seesLists` lets the author open it. */
const withOwnReceipt = <Cited extends Pick<Version, 'evidence'>>(cited: Cited): Cited =>
  cited.evidence ? { ...cited, evidence: { ...cited.evidence, seesLists: true } } : cited;

const pickTypedFigures = (version: Version, own: Own) => ({
  ...withOwnReceipt(
    pick(version, ['amount', 'tax', 'total', 'saved', 'rows', 'shareAdjustments', 'paidBy', 'evidence']),
  ),
  parts: version.parts.map((part) =>
    own.includes(part.enterpriseId) || part.objectedToPayerAt ? part : omit(part, ['objection']),
  ),
});

/** Equal shares differ by the odd cents of price and tax at most. The total then says nothing about any other member. */
function hasEqualShares({ parts }: Version): boolean {
  const shares = parts.map(({ amount, tax }) => amount.minor + tax.minor);
  return Math.max(...shares) - Math.min(...shares) <= 2;
}

/** Only the present version shows its receipt, so that a correction can hide it again. */
const pickSharedFigures = (version: Version, isPresent: boolean) => ({
  ...(hasEqualShares(version) && !version.isRefunded && pick(version, ['total'])),
  ...(isPresent && version.showsReceipt && withOwnReceipt(pick(version, ['evidence']))),
});

/**
 * Adds to `visible` what the author has typed. For other members, it removes `payTo` from versions that don't name
 * them.
 * @param visible the record as the general rules show it to the viewer
 * @param own the enterprises for which the viewer acts
 */
export function showSplit(record: Document, visible: Document, own: Own): Document {
  const isOwnSplit = record.split && own.includes(record.split.by);
  const show = <Shown extends Version>(version: Version, shown: Shown): Shown => {
    if (isOwnSplit) return version.isAsTyped ? { ...shown, ...pickTypedFigures(version, own) } : shown;
    if (!isNamedIn(version, own)) return omit(shown, ['payTo']) as Shown;
    return version.isAsTyped ? { ...shown, ...pickSharedFigures(version, version === record) } : shown;
  };
  const earlierVersions = visible.earlierVersions.map((shown, index) =>
    show(record.earlierVersions[index] ?? shown, shown),
  );
  const split = { ...show(record, visible), earlierVersions };
  if (!isOwnSplit) return split;
  const { correction, splitEntry } = record;
  return {
    ...split,
    ...(splitEntry && { splitEntry: withOwnReceipt(splitEntry) }),
    ...(correction?.isAsTyped && { correction: withOwnReceipt(correction) }),
    // The author learns the reason for a rejection only if the last request was its own, and not an officer's.
    ...(record.split?.isLastToAsk && pick(record, ['rejectionReason'])),
  };
}
