import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Field, MutationForm } from '../../forms';
import type { MemberVisit } from '../../visit';
import { ProposalsToDecide, proposalFields } from '../decisions';

export const proposedAccountFields = graphql(
  `
    fragment ProposedAccountFields on Association {
      proposedPaymentAccount {
        ...ProposalFields
        waitsFor {
          id
          name
        }
      }
    }
  `,
  [proposalFields],
);

type Proposed = ResultOf<typeof proposedAccountFields>['proposedPaymentAccount'];

interface PaymentAccountProps {
  readonly visit: MemberVisit;
  readonly proposed: Proposed | undefined;
}

/**
 * The account that members pay to, for people who keep the accounts, with a form to change it. Another person confirms
 * each change.
 */
export function PaymentAccount({ visit, proposed }: PaymentAccountProps) {
  const { t, who } = visit;
  const account = who.association?.paymentAccount;
  return (
    <>
      <section>
        <h2>{t('money.paymentAccount.title')}</h2>
        <p>
          {account ? `${account.number}, ${account.provider}, ${account.holder}` : t('money.paymentAccount.missing')}
        </p>
        <details open={!account && !proposed}>
          <summary>{account ? t('money.paymentAccount.change') : t('money.paymentAccount.add')}</summary>
          <MutationForm mutation="proposePaymentAccount" class="line">
            <Field name="provider" label={t('money.paymentAccount.provider')} size={24} required />
            <Field name="number" label={t('money.paymentAccount.number')} size={20} required />
            <Field name="holder" label={t('money.paymentAccount.holder')} size={24} required />
            <button>{t('common.save')}</button>
            <p class="small wide">{t('money.paymentAccount.help')}</p>
          </MutationForm>
        </details>
      </section>
      {proposed && <ProposedAccount visit={visit} proposed={proposed} />}
    </>
  );
}

/** The proposed account. People who may confirm it see the buttons for this, and others see who these people are. */
function ProposedAccount({
  visit,
  proposed,
}: {
  readonly visit: MemberVisit;
  readonly proposed: NonNullable<Proposed>;
}) {
  const { t, format, linkTo, who } = visit;
  const { terms, waitsFor } = proposed;
  // `terms` has the proposed values, each with the name of its field.
  const term = (name: string) => terms.find(({ field }) => field === name)?.value;
  if (waitsFor.some(({ id }) => id === who.me?.person?.id)) return <ProposalsToDecide visit={visit} all={[proposed]} />;
  return (
    <section>
      <h2>{t('money.paymentAccount.awaitingApproval')}</h2>
      <p>
        <b>{['number', 'provider', 'holder'].map(term).join(', ')}</b>
      </p>
      <p>
        {waitsFor.length > 0 ? (
          t('money.paymentAccount.approvers', {
            names: format.either(waitsFor.map(({ name }) => name ?? t('common.erasedName'))),
          })
        ) : (
          <a href={linkTo('people')}>{t('money.paymentAccount.noApprover')}</a>
        )}
      </p>
    </section>
  );
}
