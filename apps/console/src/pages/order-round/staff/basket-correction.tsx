// The form with which an officer corrects a member's basket after the order was placed. Each line of a basket has the
// `quantity` that the member wants, and the `most` that the member accepts to help fill a case.
import { Input, MenuForm, SignedPaperInput } from '../../../components';
import { keepsBooks, useMemberVisit, type MemberVisit } from '../../../visit';
import { LineInput } from '../article-lines';
import type { Basket } from '../fields.query';
import { isPositive } from '../words';
import { OtherArticles } from './other-articles';
import type { StaffProps, StaffRound } from './query';

type Answer = Pick<Basket, 'status'> & { readonly enterprise: { readonly id: string } | null };

const mayCorrectAnyBasket = (visit: MemberVisit, { phase }: StaffRound): boolean =>
  keepsBooks(visit) && ['ORDERED', 'RECEIVED', 'BILLED'].includes(phase);

/** Whether the viewer may correct this basket. Officers can't correct the basket of an enterprise of their own. */
export function mayCorrectBasket(visit: MemberVisit, round: StaffRound, { status, enterprise }: Answer): boolean {
  if (!mayCorrectAnyBasket(visit, round) || status !== 'FILLED') return false;
  const isViewersOwnBasket = visit.who.me?.enterprises.some(({ id }) => id === enterprise?.id);
  return !isViewersOwnBasket;
}

function WantedInputs({ line, path }: { readonly line: Basket['lines'][number]; readonly path: string }) {
  const { t } = useMemberVisit();
  const { article, quantity, most } = line;
  const { code, name, unit } = article;
  const label = t('round.correctBasket.wanted', { name, unit });
  return (
    <>
      <LineInput
        path={path}
        code={code}
        label={label}
        unit={unit}
        value={quantity}
        expected={null}
        isCorrection
        required
      />
      {most !== quantity && (
        <Input
          name={`${path}.most`}
          label={t('round.correctBasket.most', { name, unit })}
          value={most}
          expected={null}
        />
      )}
    </>
  );
}

export function CorrectBasketForm({ round, basket }: StaffProps & { readonly basket: Basket }) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  if (!mayCorrectBasket(visit, round, basket)) return null;
  // A line whose `most` is zero has goods that the member took without ordering them.
  const lines = basket.lines.filter(({ most }) => isPositive(most));
  const title = t('round.correctBasket.title');
  const note = t(round.phase === 'ORDERED' ? 'round.correctBasket.ordered' : 'round.correctBasket.delivered');
  return (
    <MenuForm
      title={title}
      heading={t('frame.mendingTitle', { way: title, name: visit.format.name(basket.enterprise) })}
      note={note}
      mutation="correctBasket"
      values={{ roundId: round.id, enterpriseId: basket.enterprise?.id }}
      submit={t('round.correctBasket.submit')}
      then={linkTo('rounds', round.id, 'baskets')}
    >
      {lines.map((line, row) => (
        <WantedInputs line={line} path={`lines.${row}`} />
      ))}
      <OtherArticles title={t('round.correctBasket.other')} list="lines" start={lines.length} articles={undefined} />
      <SignedPaperInput />
    </MenuForm>
  );
}
