import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Approval, Checks } from '../../components';
import { type MemberVisit } from '../../visit';
import { Changes } from './changes';
import type { Proposal } from './decisions';
import type { ApprovalRequest } from './queue';

/**
 * A sign-in sheet lists people who each get a code to sign in. Two officers each hand out one half of every code.
 * `half` is the half that the viewer hands out.
 */
export const sheetFields = graphql(`
  fragment SheetFields on SignInSheet {
    id
    expiresAt
    preparedBy {
      id
      name
    }
    proposal {
      id
    }
    persons {
      id
      name
      phone
      confirmedContacts
    }
    mandates {
      person {
        id
      }
      enterprise {
        name
        memberNumber
      }
    }
    codes {
      half
      hasSignedIn
      hasFailed
      isSent
      person {
        id
        name
        phone
        email
      }
    }
  }
`);

export type Sheet = ResultOf<typeof sheetFields>;

/** The members that a person on a sheet speaks for. */
export const representedBy = ({ mandates }: Sheet, id: string | undefined) =>
  mandates.filter(({ person }) => person?.id === id).map(({ enterprise }) => enterprise);

/** A request for sign-in codes. After approving, the viewer goes on to send their halves. */
export function toCodesRequest(visit: MemberVisit, proposal: Proposal, sheets: readonly Sheet[]): ApprovalRequest {
  const { t, linkTo } = visit;
  const sheet = sheets.find((candidate) => candidate.proposal?.id === proposal.id);
  const count = (proposal.changes ?? []).filter(({ field }) => field === 'people').length;
  const warning = sheet && warnOfUnchecked(visit, sheet);
  const title = t('people.confirm.kinds.SIGN_IN', { count });
  const card = (
    <Approval
      proposal={proposal}
      title={title}
      approve={t('people.confirm.approveCodes')}
      then={linkTo('people', 'codes')}
      aside={<Checks of={[warning && { tone: 'bad', text: warning }, { text: t('people.codes.twoPeopleHelp') }]} />}
    >
      <Changes of={proposal} />
    </Approval>
  );
  return { proposals: [proposal], title, card };
}

/** Warns of phone numbers that no second person has checked. It names the people, unless all numbers are unchecked. */
function warnOfUnchecked({ t, format }: MemberVisit, { persons }: Sheet): string | undefined {
  const peopleWithPhone = persons.filter(({ phone }) => phone);
  const uncheckedPeople = peopleWithPhone.filter(({ confirmedContacts }) => !confirmedContacts.includes('PHONE'));
  if (uncheckedPeople.length === 0) return undefined;
  const names = format.list(uncheckedPeople.map(format.name));
  return uncheckedPeople.length === peopleWithPhone.length
    ? t('people.uncheckedContact')
    : t('people.uncheckedContactOf', { names });
}
