// Moves a promise that was entered for the wrong member.
import { Form, Input, MenuLink, SignedPaperInput } from '../../components';
import { formPage } from '../../parts/page-content';
import { keepsBooks, useMemberVisit, type MemberVisit } from '../../visit';
import { loadStaffData, type OfSale, type StaffSale } from './staff.query';

const mayMovePromises = (visit: MemberVisit, { phase }: StaffSale): boolean =>
  keepsBooks(visit) && phase !== 'CANCELLED';

/** The entry in a member's menu that leads to `movePromisePage`. */
export function MovePromise({ sale, part }: OfSale & { readonly part: StaffSale['parts'][number] }) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const { enterprise, promised } = part;
  if (!enterprise || promised.length === 0 || !mayMovePromises(visit, sale)) return null;
  return <MenuLink href={linkTo('sales', sale.id, 'move', enterprise.id)} label={t('purchase.move.link')} />;
}

/** The page on which an officer chooses the right member. Only a member without a promise can be chosen. */
export async function movePromisePage(visit: MemberVisit, saleId: string, fromEnterpriseId = '') {
  const { t, format, linkTo } = visit;
  const data = keepsBooks(visit) ? await loadStaffData(visit, saleId) : undefined;
  if (!data || !mayMovePromises(visit, data.sale)) return undefined;
  const partsWithPromise = data.sale.parts.filter(({ promised }) => promised.length > 0);
  const sellers = partsWithPromise.flatMap(({ enterprise }) => enterprise ?? []);
  const wrongMember = sellers.find(({ id }) => id === fromEnterpriseId);
  if (!wrongMember) return undefined;
  const sellerIds = new Set(sellers.map(({ id }) => id));
  const membersWithoutPromise = data.members.filter(({ id }) => !sellerIds.has(id));
  const salePage = linkTo('sales', saleId);
  const title = t('purchase.move.title', { name: format.name(wrongMember) });
  return formPage(
    { title, note: t('sale.move.note'), back: [salePage, data.sale.title] },
    membersWithoutPromise.length === 0 ? (
      <p>{t('purchase.move.nobodyElse')}</p>
    ) : (
      <Form
        mutation="moveSalePromise"
        values={{ saleId, fromEnterpriseId }}
        submit={t('purchase.move.submit')}
        then={salePage}
        cancel={salePage}
      >
        <Input
          name="enterpriseId"
          label={t('purchase.move.rightMember')}
          options={membersWithoutPromise}
          blank="–"
          required
        />
        <SignedPaperInput />
      </Form>
    ),
  );
}
