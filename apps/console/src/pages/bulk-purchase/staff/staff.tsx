import { maySend } from '../../../api/mutations';
import { LinkButton, MenuLink, Notice } from '../../../components';
import type { PageContent } from '../../../frame';
import { isCoordinator, useMemberVisit, type MemberVisit } from '../../../visit';
import { proposalsAbout, ProposalsToDecide } from '../../../parts/approvals/decisions';
import { WithSupplierSearch } from '../../../parts/pickers/find-supplier';
import { GroupMessage } from '../../../parts/deals/group-message';
import { RejectedPapers } from '../../../parts/approvals/rejected-papers';
import { Invited } from '../tender/invited';
import { Answers } from './answers';
import { Conflicts } from './conflicts';
import { Ended } from '../ended';
import { AfterOrder, BeforeOrder } from './figures';
import { HeldBack } from './held-back';
import { Offers } from './offers';
import { Order } from './order';
import { loadOutcome } from '../outcome.query';
import { PurchaseRecord } from './record';
import { comparesOffers, isOver, membersCanAnswer, PurchaseStages, ExpectedDelivery } from '../stage';
import { loadStaffData, waitingAnswers, type OfPurchase, isHandOutWaiting } from './data';
import { Steps } from './steps';
import { listSpecialTerms } from '../terms-to-note';
import { withHeader } from '../../../parts/page-content';
import { MoveDates } from '../mending/terms';
import { PurchaseWaiting } from './waiting';
import { CorrectionStep } from '../known-price/correction-step';
import { seesCostPage } from './further-cost';
import { seesReturnPage } from '../mending/return';
import { describePurchase } from '../../../parts/deals/deal';

/** The page of a purchase for officers. It shows the current stage, the next step, and each member's answer. */
export async function staffPurchase(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const data = await loadStaffData(visit, id);
  if (!data) return undefined;
  const { t, linkTo } = visit;
  const { purchase } = data;
  const { title, item, phase } = purchase;
  const { saving, invoices } = await loadOutcome(visit, purchase);
  const waitingAnswerCount = membersCanAnswer(purchase) ? waitingAnswers(purchase).length : 0;
  const specialTerms = isOver(phase) ? [] : listSpecialTerms(visit, purchase);
  const isChoosingOffer = comparesOffers(phase) && !purchase.knownPrice;
  return withHeader(
    {
      back: [linkTo('purchases'), t('navigation.to.purchases')],
      title,
      note: [item.name, ...specialTerms].filter((text) => text !== title).join(' · '),
      actions: <Actions purchase={purchase} />,
    },
    <>
      <PurchaseStages of={purchase} />
      <ExpectedDelivery purchase={purchase} />
      <MoveDates purchase={purchase} />
      <Ended purchase={purchase} />
      <CorrectionStep purchase={purchase} />
      <HeldBack purchase={purchase} />
      {waitingAnswerCount > 0 && (
        <Notice tone="wait">{t('purchase.onPaper.waiting', { count: waitingAnswerCount })}</Notice>
      )}
      {isHandOutWaiting(purchase) && <Notice tone="wait">{t('purchase.handOut.waiting')}</Notice>}
      {purchase.confirmation ? <AfterOrder purchase={purchase} saving={saving} /> : <BeforeOrder purchase={purchase} />}
      <Conflicts purchase={purchase} />
      {isChoosingOffer && <Offers purchase={purchase} />}
      <ProposalsToDecide all={proposalsAbout(id, data.proposals)} />
      <PurchaseWaiting purchase={purchase} />
      <RejectedPapers of={purchase} />
      <Invited purchase={purchase} />
      <Order purchase={purchase} />
      <WithSupplierSearch of={data.foundSuppliers} forms={['recordOffer', 'inviteSuppliers']}>
        <Steps data={data} />
      </WithSupplierSearch>
      <Answers purchase={purchase} invoices={invoices} />
      {!isChoosingOffer && <Offers purchase={purchase} />}
      <PurchaseRecord purchase={purchase} />
    </>,
  );
}

/** The steps that have a page of their own. Each is a button in its usual phase, and otherwise in the page's menu. */
function Actions({ purchase }: OfPurchase) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const { id, phase } = purchase;
  const entry = (subpage: string, label: string) => <MenuLink href={linkTo('purchases', id, subpage)} label={label} />;
  const button = (subpage: string, label: string) => (
    <LinkButton href={linkTo('purchases', id, subpage)}>{label}</LinkButton>
  );
  const showHandOut = isOver(phase) ? entry : button;
  const showRepeat = isOver(phase) ? button : entry;
  const canBeRepeated = isOver(phase) || purchase.confirmation !== null;
  return (
    <>
      {membersCanAnswer(purchase) && isCoordinator(visit) && button('answers', t('purchase.onPaper.title'))}
      {membersCanAnswer(purchase) && <GroupMessage deal={describePurchase(visit, purchase)} />}
      {maySend(purchase, 'recordHandOut') && showHandOut('hand-out', t('purchase.handOut.title'))}
      {seesCostPage(visit, purchase) && entry('cost', t('purchase.cost.title'))}
      {seesReturnPage(visit, purchase) && entry('return', t('returns.title'))}
      {canBeRepeated && isCoordinator(visit) && showRepeat('repeat', t('purchase.known.again'))}
      {maySend(purchase, 'changeTerms') && entry('terms', t('purchase.editTerms.title'))}
    </>
  );
}
