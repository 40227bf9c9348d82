// Opens the next round of an agreement: as last time with one button, or with other details.
import { Form, Input } from '../../../components';
import type { PageContent } from '../../../frame';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import type { Agreement } from './agreement.query';
import { loadClusters } from '../../../parts/pickers/clusters';
import { formPage } from '../../../parts/page-content';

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
  const { t, format, linkTo } = visit;
  const { closesAt, deliveryAt, pickUp, cluster } = agreement.nextRound;
  const clusters = await loadClusters(visit);
  const [title, back] = [t('round.open.title'), linkTo('rounds', agreement.id)];
  return formPage(
    { title, back: [back, format.name(agreement.supplier)] },
    <Form {...formFor(visit, agreement, clusters.length > 1 ? {} : { clusterId: cluster?.id })} cancel={back}>
      <Input name="title" label={t('round.open.name')} hint={t('round.open.nameHint')} />
      {clusters.length > 1 && (
        <Input name="clusterId" label={t('round.open.cluster')} options={clusters} value={cluster?.id} />
      )}
      <Input name="closesAt" value={closesAt} />
      <Input name="deliveryAt" label={t('round.open.deliveryAt')} value={deliveryAt} />
      <Input name="pickUp" label={t('round.pickUp')} hint={t('round.open.pickUpHint')} value={pickUp} />
    </Form>,
  );
}
