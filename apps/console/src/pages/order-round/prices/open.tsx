// The page that opens the next round of a supply agreement. Its form lets the officer change the suggested title,
// cluster, deadline and collection.
import { Form, Input } from '../../../components';
import type { PageContent } from '../../../frame';
import type { MemberVisit } from '../../../visit';
import { CollectionFields } from '../collection';
import type { Agreement } from './agreement.query';
import { loadClusters } from '../../../parts/pickers/clusters';
import { formToOpen, NewerPricesWait } from '../../../parts/rounds/next-rounds';
import { formPage } from '../../../parts/page-content';

export async function openPage(visit: MemberVisit, agreement: Agreement): Promise<PageContent> {
  const { t, format, linkTo } = visit;
  const { closesAt, cluster } = agreement.nextRound;
  const clusters = await loadClusters(visit);
  const title = t('round.open.title');
  const back = linkTo('rounds', agreement.id);
  const asksForCluster = clusters.length > 1;
  const fixedValues = asksForCluster ? {} : { clusterId: cluster?.id };
  return formPage(
    { title, back: [back, format.name(agreement.supplier)] },
    <Form {...formToOpen(visit, agreement, fixedValues)} cancel={back}>
      <NewerPricesWait agreement={agreement} />
      <Input name="title" label={t('round.open.name')} hint={t('round.open.nameHint')} />
      {asksForCluster && (
        <Input name="clusterId" label={t('round.open.cluster')} options={clusters} value={cluster?.id} />
      )}
      <Input name="closesAt" value={closesAt} />
      <CollectionFields of={agreement.nextRound} />
    </Form>,
  );
}
