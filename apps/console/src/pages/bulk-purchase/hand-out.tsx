import { maySend } from '../../api/mutations';
import { EvidenceField, Form, Hidden, LinkButton, Notice, PageHeader, QuantityField, Table } from '../../components';
import type { PageContent } from '../../frame';
import type { MemberVisit } from '../../visit';
import { byName, staffDataOf, type OfPurchase } from './staff-data';

/** Records what members really took, where it differs from their share. Their bills follow once it is approved. */
export async function handOut(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, linkTo } = visit;
  const purchase = (await staffDataOf(visit, id))?.purchase;
  if (!purchase || !(maySend(purchase, 'recordHandOut') || visit.refused)) return undefined;
  const [title, back] = [t('purchase.handOut.title'), linkTo('purchases', id)];
  const body = (
    <>
      <PageHeader
        back={[back, purchase.title]}
        title={title}
        note={t('purchase.handOut.help')}
        actions={
          <LinkButton href={linkTo('purchases', id, 'list')} icon="print">
            {t('purchase.listToSign.open')}
          </LinkButton>
        }
      />
      {purchase.waiting.some(({ kind }) => kind === 'HAND_OUT') && (
        <Notice tone="wait">{t('purchase.handOut.replaces')}</Notice>
      )}
      {/* Members can't open the photo of a signed list, since it shows what the others took. */}
      <Form
        mutation="recordHandOut"
        values={{ purchaseId: id, isSignedList: 'true' }}
        submit={t('purchase.handOut.submit')}
        then={back}
        cancel={back}
      >
        <Taken visit={visit} purchase={purchase} />
        <EvidenceField label={t('purchase.onPaper.photo')} hint={t('purchase.onPaper.photoHint')} />
      </Form>
    </>
  );
  return { title, body, isNarrow: true };
}

/** A hand-out replaces the earlier one, so the quantities of that one are filled in. */
function Taken({ visit, purchase }: OfPurchase) {
  const { t, format } = visit;
  const { unit } = purchase.item;
  const rows = byName(visit, purchase)
    .filter(({ acceptedQuantity }) => acceptedQuantity)
    .map((member, place) => ({ ...member, field: `members.${place}` }));
  return (
    <Table
      name={t('purchase.handOut.title')}
      rows={rows}
      pageSize={Infinity}
      columns={{
        name: { label: t('purchase.fields.member'), value: ({ name }) => name },
        share: { label: t('purchase.handOut.share'), value: (row) => row.acceptedQuantity, total: true, place: 'key' },
        taken: {
          label: t('purchase.handOut.taken', { unit }),
          place: 'full',
          cell: ({ field, name, enterprise, acceptedQuantity, isHandedOut }) => (
            <>
              <Hidden values={{ [`${field}.enterpriseId`]: enterprise?.id }} />
              <QuantityField
                name={`${field}.quantity`}
                label={`${name}: ${t('purchase.handOut.taken', { unit })}`}
                isLabelHidden
                unit={unit}
                value={isHandedOut ? format.typed(acceptedQuantity!.value) : undefined}
              />
            </>
          ),
        },
      }}
    />
  );
}
