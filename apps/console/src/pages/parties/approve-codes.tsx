import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { MutationForm } from '../../forms';
import type { MemberVisit } from '../../visit';
import { RejectForm } from '../decisions';
import { tellApart } from './tell-apart';

/** People who will get a code each, and the viewer's half of every code. */
export const sheetFields = graphql(`
  fragment SheetFields on SignInSheet {
    expiresAt
    preparedBy {
      id
      name
    }
    proposal {
      id
      proposedAt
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
      isUsed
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

interface ApproveCodesProps {
  readonly visit: MemberVisit;
  readonly sheets: readonly Sheet[];
}

/**
 * Codes that another person asked for. The viewer checks who will get one and agrees. After that, the viewer sends the
 * other halves.
 */
export const ApproveCodes = ({ visit: { t, format, linkTo, who }, sheets }: ApproveCodesProps) => (
  <>
    {sheets.map((sheet) => {
      const { proposal, preparedBy, persons } = sheet;
      if (!proposal || preparedBy?.id === who.me?.person?.id) return null;
      const unchecked = persons.filter(({ phone, confirmedContacts }) => phone && !confirmedContacts.includes('PHONE'));
      const areAllUnchecked = unchecked.length > 0 && unchecked.length === persons.filter(({ phone }) => phone).length;
      return (
        <section>
          <h2>{t('people.confirm.kinds.SIGN_IN', { count: persons.length })}</h2>
          <p class="small">
            {t('people.confirm.codesRequestedBy', {
              name: preparedBy?.name ?? t('common.erasedName'),
              day: format.day(proposal.proposedAt),
            })}
          </p>
          {areAllUnchecked && <p class="small">{t('people.uncheckedContact')}</p>}
          <ul class="rows large">
            {persons.map((person) => (
              <li>
                <span>
                  {person.name ?? t('common.erasedName')}
                  <small>{tellApart(t, { name: person.name }, representedBy(sheet, person.id))}</small>
                  {!areAllUnchecked && unchecked.includes(person) && <small>{t('people.uncheckedContact')}</small>}
                </span>
                <span>{person.phone}</span>
              </li>
            ))}
          </ul>
          <MutationForm
            mutation="decide"
            class="foot"
            values={{ 'decisions.0.proposalId': proposal.id, 'decisions.0.verdict': 'FOR' }}
            then={linkTo('people', 'codes')}
          >
            <button class="do">{t('people.confirm.approveCodes')}</button>
          </MutationForm>
          <RejectForm id={proposal.id} title={t('people.confirm.reject')} />
        </section>
      );
    })}
  </>
);
