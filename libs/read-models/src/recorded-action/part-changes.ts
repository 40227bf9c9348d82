// Compares the versions of a recorded action, to find what each changed in a member's part. Only members with a change
// are told. A "split" is a record that a member (`splitBy`) entered to share an expense.
import { differenceBy, isEqual, omit, pick } from 'es-toolkit';
import { listAskedMembers, recordShareFields } from '@jointly/domain';
import { indexBy, type Instant } from '@jointly/kernel';
import type { RecordedActionDocument, RecordVersionDocument as Version } from './documents';

type Part = Version['parts'][number];

export interface PartChange extends Pick<
  Version,
  'title' | 'kind' | 'happenedAt' | 'unit' | 'splitBy' | 'sealedTexts' | 'payingMemberIds'
> {
  readonly recordId: string;
  readonly change: 'ENTERED' | 'CORRECTED' | 'UPHELD' | 'REMOVED';
  readonly at: Instant;
  readonly part: Part;
  readonly isAskedToConfirm: boolean;
}

const figuresOf = (part: Part) => pick(part, Object.keys(recordShareFields) as (keyof Part)[]);

function compareParts(before: Part | undefined, after: Part, { splitBy }: Version): PartChange['change'] | undefined {
  if (!before) return 'ENTERED';
  if (before.answer === 'OBJECTED' && after.answer === 'UPHELD') return 'UPHELD';
  // A new time to object shows that the member is asked again, as after a change of the day or of the billing. A member
  // whose objection stands is told only in a split: it may still owe its share, and has to know where to pay.
  const isAskedAgain =
    (splitBy !== undefined || after.answer !== 'OBJECTED') && before.objectionEndsAt !== after.objectionEndsAt;
  return isAskedAgain || !isEqual(figuresOf(before), figuresOf(after)) ? 'CORRECTED' : undefined;
}

/**
 * A member is told of a split once, so corrections can't pester it. It hears of a change only if it ever confirmed, if
 * it has repaid, or if the change ends its objection.
 */
function isToldOfSplit(
  { enterpriseId: member, answer }: Part,
  { splitBy, isAsTyped }: Version,
  earlierVersions: readonly Version[],
): boolean {
  // The author is told only of what officers have changed.
  if (member === splitBy) return !isAsTyped;
  const earlierParts = earlierVersions.flatMap(({ parts }) =>
    parts.filter(({ enterpriseId }) => enterpriseId === member),
  );
  const hasConfirmed = earlierParts.some((part) => part.answer === 'CONFIRMED' || part.hasConfirmedDebt);
  const hasRepaid = (earlierVersions.at(-1)?.repayments ?? []).some(({ debtorId }) => debtorId === member);
  const endsObjection = earlierParts.at(-1)?.answer === 'OBJECTED' && answer === 'NONE';
  return earlierParts.length === 0 || hasConfirmed || hasRepaid || endsObjection;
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
    const earlierByMember = indexBy(earlierParts, 'enterpriseId');
    const subject = pick(version, ['title', 'kind', 'happenedAt', 'unit', 'splitBy', 'sealedTexts', 'payingMemberIds']);
    const isTold = (part: Part) => !version.splitBy || isToldOfSplit(part, version, versions.slice(0, index));
    const asked = listAskedMembers(version);
    const describe = (part: Part, change: PartChange['change'] | undefined): PartChange[] => {
      const isAskedToConfirm = asked.includes(part.enterpriseId);
      return change && isTold(part) ? [{ recordId: record.id, ...subject, change, at, part, isAskedToConfirm }] : [];
    };
    const removedParts = differenceBy(earlierParts, parts, ({ enterpriseId }) => enterpriseId);
    return [
      ...parts.flatMap((part) => describe(part, compareParts(earlierByMember.get(part.enterpriseId), part, version))),
      ...removedParts.flatMap((part) => describe(part, 'REMOVED')),
    ];
  });
}
