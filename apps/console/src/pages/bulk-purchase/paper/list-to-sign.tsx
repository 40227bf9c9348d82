import { PrintSheet, Table } from '../../../components';
import type { PageContent } from '../../../frame';
import { joinWithDots } from '../../../texts/join';
import type { MemberVisit } from '../../../visit';
import { priceToSign } from '../staff/held-back';
import { membersCanAnswer } from '../stage';
import { loadStaffData, type Participant } from '../staff/data';
import { termsToNote } from '../terms-to-note';
import { printPage } from '../../../parts/page-content';

/**
 * The list on which members sign for their answers at a meeting or, after the delivery, for their goods. Each row says
 * what its member signs, so that the list can be cut into slips if members shall not see what others buy.
 */
export async function listToSign(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, format, linkTo, who } = visit;
  const purchase = (await loadStaffData(visit, id, 'NAME'))?.purchase;
  if (!purchase) return undefined;
  const { title, item, phase } = purchase;
  const isHandOut = !membersCanAnswer(purchase);
  const rows = purchase.participants.filter(({ acceptedQuantity }) => !isHandOut || acceptedQuantity);
  const signedFor = ({ enterprise, acceptedQuantity, demand }: Participant): string => {
    const price = phase === 'COMMITTING' && priceToSign(purchase, enterprise?.id);
    const most = price && `${t('common.youPayAtMost')} ${format.perUnit(price, item.unit)}`;
    const quantity = isHandOut ? acceptedQuantity : demand?.quantity;
    const known =
      quantity &&
      `${t(isHandOut ? 'purchase.handOut.share' : 'purchase.status.requested')} ${format.quantity(quantity)}`;
    return joinWithDots(title, item.name, format.dayAndYear(format.now), known, most);
  };
  const page = printPage(
    { back: [linkTo('purchases', id), title], title: t('common.listToSign'), note: t('purchase.listToSign.help') },
    <PrintSheet
      from={purchase.book?.title ?? who.association?.name}
      title={title}
      details={!isHandOut && termsToNote(visit, purchase).join(' · ')}
    >
      <Table
        name={title}
        isBare
        rows={rows}
        pageSize={Infinity}
        columns={{
          name: {
            label: t('common.member'),
            value: ({ enterprise }) => format.name(enterprise),
            note: signedFor,
          },
          quantity: {
            label: t(isHandOut ? 'purchase.handOut.taken' : 'purchase.fields.quantity', { unit: item.unit }),
            place: 'sign',
          },
          signature: { label: t('purchase.onPaper.signature'), place: 'sign' },
        }}
      />
    </PrintSheet>,
  );
  return { ...page, title };
}
