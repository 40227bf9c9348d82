// How far each enterprise got in each joint action.
import type { ActionRef, EnterpriseId, Fact } from '@jointly/kernel';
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
  /** Whether it declared a demand. This never counts as a commitment. */
  readonly intended: boolean;
  readonly committed: boolean;
  /** Whether a commitment ended before it was due. This counts neither against the enterprise nor as participation. */
  readonly withdrawn: boolean;
  readonly obligations: Duties;
  readonly wasInvited?: boolean;
  /** Whether all that it answered was entered for it by mistake, and has been moved to the right enterprise. */
  readonly isMoved?: boolean;
  /** Whether the enterprise was joined to another entry. */
  readonly isDuplicate?: boolean;
}

export type ParticipationState = ByParty<Involvement>;

/** Notes what a fact says about the part of an enterprise in a joint action. */
export function noteInvolvement(state: ParticipationState, fact: Fact): ParticipationState {
  if (!('enterprise' in fact)) return state;
  const { action, enterprise } = fact;
  const key = `${actionKey(action)}/${enterprise}`;
  const changes = changesBy(fact, state[key]);
  return changes ? { ...state, [key]: { ...(state[key] ?? { action, enterprise, ...noSteps }), ...changes } } : state;
}

const noSteps = {
  response: null,
  declineReason: null,
  intended: false,
  committed: false,
  withdrawn: false,
  obligations: {},
};

/** Undefined if the fact says nothing about taking part. */
function changesBy(fact: Fact, known: Involvement | undefined): Partial<Involvement> | undefined {
  switch (fact.fact) {
    case 'invited':
      return { wasInvited: true };
    case 'duplicate':
      return known && { isDuplicate: fact.isJoined };
    case 'responded': {
      if (fact.response === 'NONE') return { response: null, declineReason: null, intended: false, isMoved: true };
      const declineReason = fact.response === 'DECLINED' ? (fact.reason ?? '') : null;
      return { response: fact.response, declineReason, isMoved: false };
    }
    case 'intended':
      return { intended: true };
    case 'committed':
      // A fact that is not `binding` says that the commitment was withdrawn.
      return {
        committed: fact.binding,
        withdrawn: !fact.binding,
        ...(fact.binding && known?.isMoved && { isMoved: false }),
      };
    case 'obligationDue':
    case 'obligationDischarged':
      return { obligations: noteDuty(known?.obligations ?? {}, fact) };
    case 'obligationSetAside':
      // A dispute about dues involves nobody in a joint action.
      return known && { obligations: noteDuty(known.obligations, fact) };
    default:
      return undefined;
  }
}

/** Whether the enterprise is in the action only by a mistake that was mended. A real invitation stays. */
export const isMistaken = ({ isDuplicate = false, isMoved = false, wasInvited }: Involvement): boolean =>
  isDuplicate || (isMoved && !wasInvited);

/**
 * The obligations by which an enterprise takes part once it has met them. There are none if it withdrew. A payment is
 * none if the enterprise met nothing else that it owed, such as a booking: it then pays a fee for staying away.
 */
export function dutiesOfTakingPart({ withdrawn, obligations }: Involvement): Duty[] {
  const duties = withdrawn ? [] : Object.values(obligations);
  const deeds = duties.filter(({ of }) => of !== 'PAYMENT');
  return deeds.some(isMissed) && deeds.every(({ metAt }) => metAt === null) ? [] : duties;
}
