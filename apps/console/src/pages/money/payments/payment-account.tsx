// The account that members pay to. A second person approves each change.
import { graphql } from '../../../api/graphql';
import { Card, Facts, Form, Input, Notice } from '../../../components';
import type { MemberVisit } from '../../../visit';
import { Changes } from '../../../parts/approvals/changes';
import { ProposalsToDecide, proposalFields } from '../../../parts/approvals/decisions';
import type { Book } from '../book';
import { withHeader } from '../../../parts/page-content';

const document = graphql(
  `
    query ProposedAccount {
      association {
        proposedPaymentAccount {
          ...ProposalFields
          waitsFor {
            id
            name
          }
        }
      }
    }
  `,
  [proposalFields],
);

const fields = ['provider', 'number', 'holder'] as const;

export async function paymentDetails(visit: MemberVisit, book: Book) {
  const { t, format, linkTo, who } = visit;
  const proposal = (await visit.query(document)).association?.proposedPaymentAccount;
  const account = who.association?.paymentAccount;
  const waitsForViewer = proposal?.waitsFor.some(({ id }) => id === who.me?.person?.id);
  const approvers = proposal?.waitsFor.map(format.name) ?? [];
  const formTitle = t(account ? 'money.paymentAccount.change' : 'money.paymentAccount.add');
  return withHeader(
    { back: book.back, title: t('money.paymentAccount.details'), note: t('money.paymentAccount.help'), isNarrow: true },
    <>
      {proposal && waitsForViewer && <ProposalsToDecide all={[proposal]} />}
      {proposal && !waitsForViewer && (
        <Card title={t('money.status.waiting')}>
          <Changes of={proposal} />
          <Notice tone="wait">
            {approvers.length > 0 ? (
              t('money.paymentAccount.approvers', { names: format.either(approvers) })
            ) : (
              <a href={linkTo('people')}>{t('money.paymentAccount.noApprover')}</a>
            )}
          </Notice>
        </Card>
      )}
      {account && (
        <Card title={t('money.paymentAccount.title')}>
          <Facts of={fields.map((name) => [t(`money.accountFields.${name}`), account[name]])} />
        </Card>
      )}
      <Card title={formTitle}>
        <Form
          mutation="proposePaymentAccount"
          submit={t('common.sendForApproval')}
          look={proposal ? 'plain' : 'primary'}
          done={t('money.paymentAccount.done')}
        >
          {fields.map((name) => (
            <Input name={name} label={t(`money.accountFields.${name}`)} value={account?.[name]} />
          ))}
        </Form>
      </Card>
    </>,
  );
}
