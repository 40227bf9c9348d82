// Says whose shares of a split count in the results. A split is an expense that a member paid and entered itself, to
// share it with others. One person must not be able to invent joint actions. So a share counts only once its member
// confirms it, and only while two of the agreeing firms have no delegate in common. A split that nobody
// approved also needs an officer's check.
import { uniq } from 'es-toolkit';
import type { EnterpriseId, PersonId } from '@jointly/kernel';
import { everMandated, type EnterpriseState } from '../../../party-states/enterprise/state';

/** For each member that confirmed: the firms of the split with which it had a common delegate at that time. */
export type LinkedFirms = Readonly<Record<string, readonly EnterpriseId[]>>;

interface Answered {
  readonly enterpriseId: EnterpriseId;
  readonly answer: string;
}
interface Authored {
  /** The member that entered the split. Absent in a record that officers entered. */
  readonly splitBy?: EnterpriseId;
}
type NewVersion = Authored & { readonly settlement: string };
export interface Checks {
  /** Set if nobody approved the split. Its saving needs this many checks. */
  readonly checksNeeded?: number;
  /** For each officer who checked this version: whether it may count. */
  readonly checks?: Readonly<Record<string, boolean>>;
}
interface Version<Part> extends Authored, Checks {
  readonly parts: readonly Part[];
  readonly isRefunded?: boolean;
}

export const countChecks = ({ checks = {} }: Checks): number => Object.values(checks).filter(Boolean).length;

/** Whether an officer has approved or checked it. From then on, its author can't change the results alone. */
export const isVouchedFor = (version: Checks): boolean => !version.checksNeeded || countChecks(version) > 0;

/** Whether officers stand behind the saving, by their approval or their checks. */
export const hasAllChecks = (version: Checks): boolean => countChecks(version) >= (version.checksNeeded ?? 0);

/** Lists the parts of a record that count in results. Until a split has all its checks, they have no saving. */
export function listCountedParts<Part extends Answered>(version: Version<Part>, links?: LinkedFirms): Part[] {
  if (hasAllChecks(version)) return listAgreedParts(version, links);
  if (!isVouchedFor(version)) return [];
  return listAgreedParts(version, links).map((part) => ({ ...part, alone: undefined, saved: undefined }));
}

/** Lists the parts that count as far as the members' answers go. */
export function listAgreedParts<Part extends Answered>(
  { splitBy, parts, isRefunded }: Version<Part>,
  links: LinkedFirms = {},
): Part[] {
  if (isRefunded) return [];
  if (!splitBy) return parts.filter(({ answer }) => answer !== 'OBJECTED');
  const confirmedParts = parts.filter(({ answer }) => answer === 'CONFIRMED');
  const hasAuthorRow = parts.some(({ enterpriseId }) => enterpriseId === splitBy);
  // An author without a share has nothing to confirm, and counts as agreeing.
  const firms = [...confirmedParts.map(({ enterpriseId }) => enterpriseId), ...(hasAuthorRow ? [] : [splitBy])];
  const areIndependent = (firm: EnterpriseId, partner: EnterpriseId) =>
    firm !== partner && !links[firm]?.includes(partner) && !links[partner]?.includes(firm);
  return firms.some((firm) => firms.some((partner) => areIndependent(firm, partner))) ? confirmedParts : [];
}

export const listSplitFirms = ({ splitBy, parts }: Version<Answered>): EnterpriseId[] =>
  splitBy ? uniq([splitBy, ...parts.map(({ enterpriseId }) => enterpriseId)]) : [];

/**
 * Lists the other firms for which one of this member's delegates ever acted. A network's elected leader acts for all
 * its firms, and links them only by confirming in person.
 */
export function listLinkedFirms(
  member: EnterpriseId,
  confirmer: PersonId,
  firms: readonly EnterpriseId[],
  stateOf: (id: EnterpriseId) => EnterpriseState,
): EnterpriseId[] {
  const listDelegates = (id: EnterpriseId) => {
    const firm = stateOf(id);
    const mandates = firm.status === 'ABSENT' ? [] : [...firm.mandates.values()];
    // A mandate has `awaits` until a second person confirms it.
    return mandates.filter(({ isElected, awaits }) => !isElected && !awaits).map(({ personId }) => personId);
  };
  const delegates = listDelegates(member);
  const isLinked = (id: EnterpriseId) =>
    everMandated(stateOf(id), confirmer) || listDelegates(id).some((person) => delegates.includes(person));
  return firms.filter((id) => id !== member && isLinked(id));
}

/** The author of a split after a new version. If officers bill a split, it becomes an ordinary record without one. */
export const findSplitAuthor = (before: Authored | undefined, after: NewVersion): EnterpriseId | undefined =>
  after.splitBy ?? (after.settlement === 'OUTSIDE' ? before?.splitBy : undefined);

/** The fields that mark a new version as a split. */
export function describeSplit(before: Authored | undefined, after: NewVersion) {
  const splitBy = findSplitAuthor(before, after);
  return splitBy ? { splitBy, ...(!after.splitBy && { isCorrectedByOfficers: true as const }) } : {};
}
