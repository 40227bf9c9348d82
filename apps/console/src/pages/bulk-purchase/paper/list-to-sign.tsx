import { PrintSheet, Table } from '../../../components';
import type { PageContent } from '../../../frame';
import { nameColumn } from '../../../parts/members/member-column';
import { joinWithDots } from '../../../texts/join';
import type { MemberVisit } from '../../../visit';
import { priceToSign } from '../staff/held-back';
import { membersCanAnswer } from '../stage';
import { loadStaffData, type Participant, type StaffPurchase } from '../staff/data';
import { listSpecialTerms } from '../terms-to-note';
import { printPage } from '../../../parts/page-content';
import { beforeTax } from '../../../parts/money/registered';

/**
 * The list on which members sign for their answers at a meeting or, after the delivery, for their goods. Each row says
 * what its member signs, so that the list can be cut into slips if members shall not see what others buy.
 */
export async function listToSign(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, linkTo, who } = visit;
  const purchase = (await loadStaffData(visit, id, 'NAME'))?.purchase;
  if (!purchase) return undefined;
  const { title, item } = purchase;
  const isHandOut = !membersCanAnswer(purchase);
  const rows = purchase.participants.filter(({ acceptedQuantity }) => !isHandOut || acceptedQuantity);
  const page = printPage(
    { back: [linkTo('purchases', id), title], title: t('common.listToSign'), note: t('purchase.listToSign.help') },
    <PrintSheet
      from={purchase.book?.title ?? who.association?.name}
      title={title}
      details={!isHandOut && listSpecialTerms(visit, purchase).join(' · ')}
    >
      <Table
        name={title}
        isBare
        rows={rows}
        pageSize={Infinity}
        columns={{
          name: {
            ...nameColumn(visit),
            note: (member) => describeSlip(visit, purchase, member),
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

/** Says what one member signs for: the purchase, the goods, the day, its quantity so far and its highest price. */
function describeSlip(visit: MemberVisit, purchase: StaffPurchase, member: Participant): string {
  const { t, format } = visit;
  const { title, item, phase } = purchase;
  const isHandOut = !membersCanAnswer(purchase);
  const price = phase === 'COMMITTING' && priceToSign(purchase, member.enterprise?.id);
  const priceText =
    price && `${t('common.youPayAtMost')} ${beforeTax(visit, purchase, format.perUnit(price, item.unit))}`;
  const quantity = isHandOut ? member.acceptedQuantity : member.demand?.quantity;
  const quantityLabel = t(isHandOut ? 'purchase.handOut.share' : 'purchase.status.requested');
  const quantityText = quantity && `${quantityLabel} ${format.quantity(quantity)}`;
  return joinWithDots(title, item.name, format.dayAndYear(format.now), quantityText, priceText);
}
