// What officers can change about a supplier or a buyer.
import { graphql, type ResultField } from '../../api/graphql';
import { Badge, Card, Form, Input, MenuFormWithReason } from '../../components';
import type { PageContent } from '../../frame';
import { interestFields, Interests } from '../../parts/members/interests';
import { changesOnly } from '../../parts/members/send-changes';
import { getStakeholderOptions } from '../../parts/members/stakeholders';
import { withHeader } from '../../parts/page-content';
import { isCoordinator, keepsBooks, useMemberVisit, type MemberVisit } from '../../visit';
import { Erase } from './erase';

const document = graphql(
  `
    query SupplierDetails($id: ID!) {
      node(id: $id) {
        __typename
        ... on Supplier {
          id
          name
          phone
          email
          isBuyer
          institution
          status
          ...InterestFields
        }
      }
    }
  `,
  [interestFields],
);

type Supplier = Extract<ResultField<typeof document, 'node'>, { __typename: 'Supplier' }>;

export async function supplier(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, linkTo } = visit;
  const { node } = keepsBooks(visit) ? await visit.query(document, { id }) : { node: null };
  if (node?.__typename !== 'Supplier' || node.name === null) return undefined;
  const list = node.isBuyer ? 'buyers' : 'suppliers';
  const isActive = node.status === 'ACTIVE';
  return withHeader(
    {
      back: [linkTo('members', list), t(`people.${list}.title`)],
      title: node.name,
      badge: !isActive && <Badge>{t('people.suppliers.inactive')}</Badge>,
      isNarrow: true,
    },
    <>
      <Interests of={node} mayEnd={(agreementId) => !agreementId || isCoordinator(visit)} />
      <MenuFormWithReason
        title={t('round.interest.state')}
        note={t('people.suppliers.interestHelp')}
        mutation="recordPartyInterest"
        values={{ supplierId: id }}
      />
      <Card note={t('people.suppliers.editHelp')} title={t('common.editDetails')}>
        <Details of={node} then={linkTo('members', list)} />
        {isCoordinator(visit) && !isActive && <Erase of={[node]} then={linkTo('members', list)} />}
      </Card>
    </>,
  );
}

function Details({ of: details, then }: { readonly of: Supplier; readonly then: string }) {
  const { t } = useMemberVisit();
  const { id, name, phone, email, isBuyer, institution } = details;
  return (
    <Form mutation="correctEntry" values={{ id, ...changesOnly }} submit={t('common.save')} then={then} cancel={then}>
      <Input name="name" value={name} size={32} required />
      <Input name="phone" type="tel" label={t('people.phone')} value={phone} size={20} required={phone !== null} />
      <Input name="email" label={t('people.email')} value={email} size={24} required={email !== null} />
      <Input
        name="isBuyer"
        label={t('people.suppliers.listedUnder')}
        options={{ false: t('people.suppliers.weBuy'), true: t('people.suppliers.weSell') }}
        value={String(isBuyer === true)}
        required
      />
      {!isBuyer && (
        <Input
          name="institution"
          label={t('people.suppliers.institution')}
          options={getStakeholderOptions(t)}
          value={institution}
          required={institution !== null}
        />
      )}
    </Form>
  );
}
