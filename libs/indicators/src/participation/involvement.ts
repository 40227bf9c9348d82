// Folds facts into the state of the participation indicator: how far each enterprise got in each joint action.
import type { ActionRef, EnterpriseId, Fact, Instant } from '@jointly/kernel';
import { noteDuty, type Duties, isMissed, type Duty } from './duties';
import { actionKey, type ByParty } from '../scope';

/**
 * One enterprise's steps in one joint action, from the invitation or its first step on. If the action has parts, such
 * as bookings, there is one involvement for each part.
 */
export interface Involvement {
  readonly action: ActionRef;
  readonly enterprise: EnterpriseId;
  readonly response: 'JOINED' | 'DECLINED' | null;
  readonly declineReason: string | null;
  /** Whether the enterprise declared a demand. This never counts as a commitment. */
  readonly intended: boolean;
  readonly committed: boolean;
  /** Whether a commitment ended before it was due. This counts neither against the enterprise nor as participation. */
  readonly withdrawn: boolean;
  readonly obligations: Duties;
  readonly wasInvited?: boolean;
  /** Whether its answers were entered for this enterprise by mistake, and have been moved to the right enterprise. */
  readonly isMoved?: boolean;
  /** Whether the enterprise was registered twice, and this entry was merged into the other one. */
  readonly isDuplicate?: boolean;
  /** Only in a record: the days on which it took part. A record has none of the other steps. */
  readonly recordedDays?: readonly Instant[];
}

export type ParticipationState = ByParty<Involvement>;

/** Notes what a fact says about the part of an enterprise in a joint action. */
export function noteInvolvement(state: ParticipationState, fact: Fact): ParticipationState {
  if (!('enterprise' in fact)) return state;
  const key = involvementKey(fact);
  const involvement = evolveInvolvement(state[key], fact);
  return involvement && involvement !== state[key] ? { ...state, [key]: involvement } : state;
}

type Subject = Pick<Involvement, 'action' | 'enterprise'>;

export const involvementKey = ({ action, enterprise }: Subject): string => `${actionKey(action)}/${enterprise}`;

/** Returns the involvement after a fact about it. A fact that says nothing about taking part leaves it as it is. */
export function evolveInvolvement(before: Involvement | undefined, fact: Fact & Subject): Involvement | undefined {
  const changes = deriveChanges(fact, before);
  return changes ? { ...(before ?? withoutSteps(fact)), ...changes } : before;
}

const withoutSteps = ({ action, enterprise }: Subject): Involvement => ({
  action,
  enterprise,
  response: null,
  declineReason: null,
  intended: false,
  committed: false,
  withdrawn: false,
  obligations: {},
  wasInvited: false,
  isMoved: false,
});

/** Returns the fields that a fact changes, or undefined if the fact says nothing about taking part. */
function deriveChanges(fact: Fact, involvement: Involvement | undefined): Partial<Involvement> | undefined {
  switch (fact.fact) {
    case 'invited':
      return { wasInvited: true };
    case 'duplicate':
      if (!involvement) return undefined;
      return { isDuplicate: fact.isJoined };
    case 'responded': {
      // NONE takes back an answer that was entered for the wrong enterprise.
      if (fact.response === 'NONE') return { response: null, declineReason: null, intended: false, isMoved: true };
      const declineReason = fact.response === 'DECLINED' ? (fact.reason ?? '') : null;
      return { response: fact.response, declineReason, isMoved: false };
    }
    case 'recorded':
      return { recordedDays: fact.times };
    case 'intended':
      return { intended: true };
    case 'committed': {
      // A fact that is not `binding` says that the commitment was withdrawn.
      const changes = { committed: fact.binding, withdrawn: !fact.binding };
      const commitsAfterMove = fact.binding && involvement?.isMoved === true;
      return commitsAfterMove ? { ...changes, isMoved: false } : changes;
    }
    case 'obligationDue':
    case 'obligationDischarged':
      return { obligations: noteDuty(involvement?.obligations ?? {}, fact) };
    case 'obligationSetAside':
      // This fact creates no involvement. The dispute may be about dues, which belong to no joint action.
      if (!involvement) return undefined;
      return { obligations: noteDuty(involvement.obligations, fact) };
    default:
      return undefined;
  }
}

/**
 * Whether the involvement exists only through a mistake that was corrected. An enterprise whose answers were moved
 * away still counts as involved if it was invited itself.
 */
export const isMistaken = ({ isDuplicate = false, isMoved = false, wasInvited }: Involvement): boolean =>
  isDuplicate || (isMoved && !wasInvited);

/**
 * Lists the obligations through which an enterprise can become a participant: meeting one of them is enough. The list
 * is empty if the enterprise withdrew. It is also empty if the enterprise stayed away, such as from a booking, because
 * its payment is then only a fee for not coming.
 */
export function listQualifyingDuties({ withdrawn, obligations }: Involvement): Duty[] {
  if (withdrawn) return [];
  const duties = Object.values(obligations);
  const nonPayments = duties.filter((duty) => duty.of !== 'PAYMENT');
  const hasStayedAway = nonPayments.some(isMissed) && nonPayments.every((duty) => duty.metAt === null);
  return hasStayedAway ? [] : duties;
}

/** Counts the joint actions. A record counts only while somebody's part in it does. */
export function countActions(involvements: readonly Involvement[]): number {
  const standing = involvements.filter(({ recordedDays }) => recordedDays?.length !== 0);
  return new Set(standing.map(({ action }) => action.id)).size;
}
