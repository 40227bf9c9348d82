// Opens the next round of an agreement: as last time with one button, or with other details.
import { allOf } from '../../../api/all';
import { graphql } from '../../../api/graphql';
import { Card, Form, Input, PageHeader } from '../../../components';
import type { PageContent } from '../../../frame';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import type { Agreement } from './agreement.query';

const document = graphql(`
  query ClustersOfRound($after: String) {
    clusters(first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        name
      }
    }
  }
`);

function formFor({ t, linkTo }: MemberVisit, { id, code, nextRound: { number } }: Agreement, values = {}) {
  const submit = t('round.open.submit', { reference: `${code}-${number}` });
  return {
    mutation: 'openOrderRound',
    submit,
    then: linkTo('rounds', '{id}'),
    values: { agreementId: id, number, ...values },
  } as const;
}

export function OpenAsUsual({ agreement }: { readonly agreement: Agreement }) {
  const visit = useMemberVisit();
  const { closesAt, deliveryAt, pickUp, cluster } = agreement.nextRound;
  const usual = { closesAt, deliveryAt: deliveryAt ?? undefined, pickUp: pickUp ?? undefined, clusterId: cluster?.id };
  return <Form {...formFor(visit, agreement, usual)} />;
}

export async function openPage(visit: MemberVisit, agreement: Agreement): Promise<PageContent> {
  const { t, format, linkTo, query } = visit;
  const { closesAt, deliveryAt, pickUp, cluster } = agreement.nextRound;
  const clusters = await allOf(async (after) => (await query(document, { after })).clusters);
  const [title, back] = [t('round.open.title'), linkTo('rounds', agreement.id)];
  const body = (
    <>
      <PageHeader title={title} back={[back, format.name(agreement.supplier)]} />
      <Card>
        <Form {...formFor(visit, agreement, clusters.length > 1 ? {} : { clusterId: cluster?.id })} cancel={back}>
          <Input name="title" label={t('round.open.name')} hint={t('round.open.nameHint')} />
          {clusters.length > 1 && (
            <Input name="clusterId" label={t('round.open.cluster')} options={clusters} value={cluster?.id} />
          )}
          <Input name="closesAt" value={closesAt} />
          <Input name="deliveryAt" label={t('round.open.deliveryAt')} value={deliveryAt} />
          <Input name="pickUp" label={t('round.pickUp')} hint={t('round.open.pickUpHint')} value={pickUp} />
        </Form>
      </Card>
    </>
  );
  return { title, body, isNarrow: true };
}
