// Opens the next round of an agreement: as last time with one button, or with other details.
import { isNull, omitBy } from 'es-toolkit';
import { Form, Input, Notice } from '../../../components';
import type { PageContent } from '../../../frame';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import { CollectionFields } from '../collection';
import { versionWith, type Agreement } from './agreement.query';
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

/** A round keeps the prices with which it was opened. */
function NewerPricesWait({ agreement }: { readonly agreement: Agreement }) {
  const { t, linkTo } = useMemberVisit();
  if (!versionWith(agreement, 'PROPOSED')) return null;
  return (
    <Notice tone="wait">
      {t('round.open.pricesWait')} <a href={linkTo('rounds', agreement.id)}>{t('round.open.viewPrices')}</a>
    </Notice>
  );
}

export function OpenAsUsual({ agreement }: { readonly agreement: Agreement }) {
  const visit = useMemberVisit();
  const { closesAt, deliveryAt, pickUp, deliveryAddress, cluster } = agreement.nextRound;
  const usual = { closesAt, clusterId: cluster?.id, ...omitBy({ deliveryAt, pickUp, deliveryAddress }, isNull) };
  return (
    <Form {...formFor(visit, agreement, usual)}>
      <NewerPricesWait agreement={agreement} />
    </Form>
  );
}

export async function openPage(visit: MemberVisit, agreement: Agreement): Promise<PageContent> {
  const { t, format, linkTo } = visit;
  const { closesAt, cluster } = agreement.nextRound;
  const clusters = await loadClusters(visit);
  const [title, back] = [t('round.open.title'), linkTo('rounds', agreement.id)];
  return formPage(
    { title, back: [back, format.name(agreement.supplier)] },
    <Form {...formFor(visit, agreement, clusters.length > 1 ? {} : { clusterId: cluster?.id })} cancel={back}>
      <NewerPricesWait agreement={agreement} />
      <Input name="title" label={t('round.open.name')} hint={t('round.open.nameHint')} />
      {clusters.length > 1 && (
        <Input name="clusterId" label={t('round.open.cluster')} options={clusters} value={cluster?.id} />
      )}
      <Input name="closesAt" value={closesAt} />
      <CollectionFields of={agreement.nextRound} />
    </Form>,
  );
}
