// Moves a basket that was entered for the wrong member.
import { Card, Form, Input, SignedPaperInput } from '../../../components';
import { membersByName } from '../../../parts/pickers/members-by-name';
import { keepsBooks, useMemberVisit, type MemberVisit } from '../../../visit';
import { subpage, type RoundPage } from './head';
import { loadAnswers } from './answers.query';
import type { StaffProps, StaffRound } from './query';

export const mayMoveBaskets = (visit: MemberVisit, { phase }: StaffRound): boolean =>
  keepsBooks(visit) && phase !== 'CANCELLED' && phase !== 'FAILED';

type Answer = Awaited<ReturnType<typeof loadAnswers>>[number];

export function MoveBasket({ round, answer: { enterprise, status } }: StaffProps & { readonly answer: Answer }) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  if (!enterprise || status !== 'FILLED' || !mayMoveBaskets(visit, round)) return null;
  const label = `${t('purchase.move.link')} ${format.name(enterprise)}`;
  return (
    <a href={linkTo('rounds', round.id, 'move', enterprise.id)} aria-label={label}>
      {t('purchase.move.link')}
    </a>
  );
}

export const movePage: RoundPage = async (visit, round, fromEnterpriseId = '') => {
  const { t, format, linkTo } = visit;
  if (!mayMoveBaskets(visit, round)) return undefined;
  const buyers = (await loadAnswers(visit, round.id)).filter(({ status }) => status === 'FILLED');
  const wrong = buyers.find(({ enterprise }) => enterprise?.id === fromEnterpriseId)?.enterprise;
  if (!wrong) return undefined;
  const excluded = new Set(buyers.map(({ enterprise }) => enterprise?.id));
  const receivers = (await membersByName(visit)).filter(({ id }) => !excluded.has(id));
  const baskets = linkTo('rounds', round.id, 'baskets');
  const title = t('purchase.move.title', { name: format.name(wrong) });
  return subpage(
    visit,
    round,
    { title, note: t('round.move.note'), back: [baskets, round.title], isNarrow: true },
    <Card>
      {receivers.length === 0 ? (
        <p>{t('purchase.move.nobodyElse')}</p>
      ) : (
        <Form
          mutation="moveRoundBasket"
          values={{ roundId: round.id, fromEnterpriseId }}
          submit={t('purchase.move.submit')}
          then={baskets}
          cancel={baskets}
        >
          <Input name="enterpriseId" label={t('purchase.move.rightMember')} options={receivers} blank="–" required />
          <SignedPaperInput />
        </Form>
      )}
    </Card>,
  );
};
