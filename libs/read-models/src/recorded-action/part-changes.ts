// Finds what each decision on a record meant for each member, so that only those concerned are told.
import { differenceBy, isEqual, omit, pick } from 'es-toolkit';
import { listAskedMembers, recordShareFields } from '@jointly/domain';
import type { EnterpriseId, Instant } from '@jointly/kernel';
import type { RecordedActionDocument, RecordVersionDocument as Version } from './documents';

type Part = Version['parts'][number];

export interface PartChange extends Pick<
  Version,
  'title' | 'kind' | 'happenedAt' | 'unit' | 'splitBy' | 'sealedTexts'
> {
  readonly recordId: string;
  readonly change: 'ENTERED' | 'CORRECTED' | 'UPHELD' | 'REMOVED';
  readonly at: Instant;
  readonly part: Part;
  readonly isAskedToConfirm: boolean;
}

const figuresOf = (part: Part) => pick(part, Object.keys(recordShareFields) as (keyof Part)[]);

function compareParts(before: Part | undefined, after: Part): PartChange['change'] | undefined {
  if (!before) return 'ENTERED';
  if (before.answer === 'OBJECTED' && after.answer === 'UPHELD') return 'UPHELD';
  // A member is asked again after a change of the day or of the billing too.
  const isAskedAgain = after.answer !== 'OBJECTED' && before.objectionEndsAt !== after.objectionEndsAt;
  return isAskedAgain || !isEqual(figuresOf(before), figuresOf(after)) ? 'CORRECTED' : undefined;
}

/** A member is told of a split once. It hears of a change only if it ever confirmed, so corrections can't pester it. */
function isToldOfSplit(
  member: EnterpriseId,
  { splitBy, isAsTyped }: Version,
  earlierVersions: readonly Version[],
): boolean {
  if (member === splitBy) return !isAsTyped;
  const earlierParts = earlierVersions.map(({ parts }) => parts.find(({ enterpriseId }) => enterpriseId === member));
  return earlierParts.some((part) => part?.answer === 'CONFIRMED') || earlierParts.every((part) => !part);
}

/** Returns the changes of all versions, the oldest first. A withdrawal counts as a version without parts. */
export function listPartChanges(record: RecordedActionDocument): PartChange[] {
  const withdrawal: Version[] = record.withdrawnAt
    ? [{ ...omit(record, ['isAsTyped']), parts: [], approvedAt: record.withdrawnAt }]
    : [];
  const versions = [...record.earlierVersions, record, ...withdrawal];
  return versions.flatMap((version, index) => {
    const { approvedAt: at, parts } = version;
    if (!at) return [];
    const earlierParts = versions[index - 1]?.parts ?? [];
    const earlierByMember = new Map(earlierParts.map((part) => [part.enterpriseId, part]));
    const subject = pick(version, ['title', 'kind', 'happenedAt', 'unit', 'splitBy', 'sealedTexts']);
    const isTold = ({ enterpriseId }: Part) =>
      !version.splitBy || isToldOfSplit(enterpriseId, version, versions.slice(0, index));
    const asked = listAskedMembers(version);
    const describe = (part: Part, change: PartChange['change'] | undefined): PartChange[] => {
      const isAskedToConfirm = asked.includes(part.enterpriseId);
      return change && isTold(part) ? [{ recordId: record.id, ...subject, change, at, part, isAskedToConfirm }] : [];
    };
    const removedParts = differenceBy(earlierParts, parts, ({ enterpriseId }) => enterpriseId);
    return [
      ...parts.flatMap((part) => describe(part, compareParts(earlierByMember.get(part.enterpriseId), part))),
      ...removedParts.flatMap((part) => describe(part, 'REMOVED')),
    ];
  });
}
