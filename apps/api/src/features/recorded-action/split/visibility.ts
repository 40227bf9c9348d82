// What members see of a split, which is an expense that one member paid and shares with others. Its author sees what it
// typed. The others see their own row, the payer and where to pay (`payTo`). Officers can correct a split, so only a
// version with `isAsTyped` is the author's own.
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
  ...withOwnReceipt(pick(version, ['amount', 'tax', 'total', 'saved', 'rows', 'paidBy', 'evidence'])),
  parts: version.parts.map((part) => (own.includes(part.enterpriseId) ? part : omit(part, ['objection']))),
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
    return isNamedIn(version, own) ? shown : (omit(shown, ['payTo']) as Shown);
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
