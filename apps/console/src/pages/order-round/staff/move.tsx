// Moves a basket that was entered for the wrong member to the right one, which must not have a basket yet.
import { loadAll } from '../../../api/all';
import { graphql } from '../../../api/graphql';
import { Card, Form, Input, MenuLink, SignedPaperInput } from '../../../components';
import { membersByName } from '../../../parts/pickers/members-by-name';
import { keepsBooks, useMemberVisit, type MemberVisit } from '../../../visit';
import { subpage, type RoundPage } from './head';
import type { loadAnswers } from './answers.query';
import type { StaffProps, StaffRound } from './query';

const buyersDocument = graphql(`
  query BuyersOfRound($id: ID!, $after: String) {
    orderRound(id: $id) {
      baskets(first: 100, after: $after, status: FILLED) {
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          enterprise {
            id
            name
          }
        }
      }
    }
  }
`);

export const mayMoveBaskets = (visit: MemberVisit, { phase }: StaffRound): boolean =>
  keepsBooks(visit) && phase !== 'CANCELLED' && phase !== 'FAILED';

type Answer = Awaited<ReturnType<typeof loadAnswers>>[number];

/** The entry of a basket's menu that leads to `movePage`. */
export function MoveBasket({ round, answer: { enterprise, status } }: StaffProps & { readonly answer: Answer }) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  if (!enterprise || status !== 'FILLED' || !mayMoveBaskets(visit, round)) return null;
  return <MenuLink href={linkTo('rounds', round.id, 'move', enterprise.id)} label={t('purchase.move.link')} />;
}

export const movePage: RoundPage = async (visit, round, fromEnterpriseId = '') => {
  const { t, format, linkTo, query } = visit;
  if (!mayMoveBaskets(visit, round)) return undefined;
  const buyers = await loadAll(
    async (after) => (await query(buyersDocument, { id: round.id, after })).orderRound?.baskets,
  );
  const wrongMember = buyers.find(({ enterprise }) => enterprise?.id === fromEnterpriseId)?.enterprise;
  if (!wrongMember) return undefined;
  const idsWithBasket = new Set(buyers.map(({ enterprise }) => enterprise?.id));
  const receivers = (await membersByName(visit)).filter(({ id }) => !idsWithBasket.has(id));
  const basketsTab = linkTo('rounds', round.id, 'baskets');
  const title = t('purchase.move.title', { name: format.name(wrongMember) });
  return subpage(
    visit,
    round,
    { title, note: t('round.move.note'), back: [basketsTab, round.title], isNarrow: true },
    <Card>
      {receivers.length === 0 ? (
        <p>{t('purchase.move.nobodyElse')}</p>
      ) : (
        <Form
          mutation="moveRoundBasket"
          values={{ roundId: round.id, fromEnterpriseId }}
          submit={t('purchase.move.submit')}
          then={basketsTab}
          cancel={basketsTab}
        >
          <Input name="enterpriseId" label={t('purchase.move.rightMember')} options={receivers} blank="–" required />
          <SignedPaperInput />
        </Form>
      )}
    </Card>,
  );
};
