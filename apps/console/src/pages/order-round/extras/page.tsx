// The goods of a round that have a price of their own, and those that earlier rounds had.
import { maySend } from '../../../api/mutations';
import { LinkButton, Row, Table } from '../../../components';
import { FormsInCell } from '../../../parts/corrections/row-forms';
import { loadMembers } from '../../../parts/pickers/parties';
import { joinWithDots } from '../../../texts/join';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import { CorrectLink } from '../staff/correct-link';
import { subpage, tabPage, type RoundPage } from '../staff/head';
import type { StaffProps } from '../staff/query';
import { ExtraCorrectionForm, ExtraForm } from './form';
import { extrasDocument, type Extra } from './query';
import { SlipsToSign, WaitingTakings } from './takings';
import { describePrice, describeTakers } from './words';

type Choice = 'correct' | 'again' | 'earlier' | 'leftovers' | 'show';

/** The address of this page with its form filled in. */
export function linkToExtra({ linkTo, address }: MemberVisit, roundId: string, choice: Choice, value: string): string {
  const link = new URL(linkTo('rounds', roundId, 'extras'), address);
  link.searchParams.set(choice, value);
  return link.pathname + link.search;
}

const extraColumn = (visit: MemberVisit) => ({
  label: visit.t('round.article'),
  value: ({ name }: Extra) => name,
  note: (extra: Extra) => joinWithDots(describePrice(visit, extra), visit.t(`round.extras.source.${extra.source}`)),
});

function Takers({ round, extra: { takers, unit } }: StaffProps & { readonly extra: Extra }) {
  const visit = useMemberVisit();
  return (
    <FormsInCell>
      {takers.map((taker) => (
        <a href={visit.linkTo('rounds', round.id, 'members', taker.enterprise?.id ?? '')}>
          {describeTakers(visit, [taker], unit)}
        </a>
      ))}
    </FormsInCell>
  );
}

function Extras({ round, extras }: StaffProps & { readonly extras: readonly Extra[] }) {
  const visit = useMemberVisit();
  const { t } = visit;
  if (extras.length === 0) return null;
  const links = ({ code, name }: Extra) => (
    <FormsInCell>
      <a href={linkToExtra(visit, round.id, 'again', code)} aria-label={`${t('round.extras.again')}: ${name}`}>
        {t('round.extras.again')}
      </a>
      <CorrectLink href={linkToExtra(visit, round.id, 'correct', code)} name={name} />
    </FormsInCell>
  );
  return (
    <Table
      id="extras"
      title={t('round.extras.title')}
      note={t('round.extras.listed')}
      rows={extras}
      columns={{
        article: extraColumn(visit),
        takers: { label: t('round.taken'), cell: (extra) => <Takers round={round} extra={extra} />, place: 'full' },
        correct: maySend(round, 'recordRoundHandOut') && { label: t('mend.correct'), cell: links, place: 'end' },
      }}
    />
  );
}

function EarlierExtras({ round, extras }: StaffProps & { readonly extras: readonly Extra[] }) {
  const visit = useMemberVisit();
  const again = visit.t('round.extras.again');
  if (extras.length === 0) return null;
  const link = ({ name }: Extra) => (
    <a href={linkToExtra(visit, round.id, 'earlier', name)} aria-label={`${again}: ${name}`}>
      {again}
    </a>
  );
  return (
    <Table
      id="earlier"
      title={visit.t('round.extras.earlier')}
      rows={extras}
      hasSearch={extras.length > 12}
      columns={{ article: extraColumn(visit), again: { label: again, cell: link, place: 'end' } }}
    />
  );
}

/** What the form begins with. The leftovers of an earlier round are on the shelf by now. */
function findFirstValues(
  { address }: MemberVisit,
  extras: readonly Extra[],
  earlier: readonly Extra[],
): Partial<Extra> {
  const chosen = (choice: Choice) => address.searchParams.get(choice);
  const former = earlier.find(({ name }) => name === chosen('earlier'));
  if (former) {
    const basedOn = former.basedOn?.startsWith('+') ? null : former.basedOn;
    return { ...former, basedOn, source: former.source === 'LEFTOVERS' ? 'SHELF' : former.source };
  }
  if (chosen('show') === 'delivered') return { source: 'DELIVERY' };
  if (chosen('leftovers')) return { source: 'LEFTOVERS', basedOn: chosen('leftovers') };
  return extras.find(({ code }) => code === chosen('again')) ?? {};
}

export const extrasPage: RoundPage = async (visit, round) => {
  const { t, address, linkTo } = visit;
  const { orderRound } = await visit.query(extrasDocument, { id: round.id });
  if (!orderRound || !round.receivedAt) return undefined;
  if (address.searchParams.get('show') === 'slips')
    return subpage(visit, round, { title: t('round.taking.list') }, <SlipsToSign round={round} />);
  const { extras, earlierExtras } = orderRound;
  const members = maySend(round, 'recordRoundHandOut') && (await loadMembers(visit));
  const corrected = members && extras.find(({ code }) => code === address.searchParams.get('correct'));
  if (corrected) {
    const header = {
      title: `${t('mend.correct')}: ${corrected.name}`,
      note: t('round.extras.correct'),
      isNarrow: true,
    };
    return subpage(visit, round, header, <ExtraCorrectionForm round={round} extras={extras} extra={corrected} />);
  }
  const first = findFirstValues(visit, extras, earlierExtras);
  const form = members && <ExtraForm round={round} extras={extras} first={first} members={members} />;
  const earlier = earlierExtras.filter(({ name }) => !extras.some((extra) => extra.name === name));
  return tabPage(
    visit,
    round,
    <>
      {first.source && form}
      <WaitingTakings round={round} slips={linkToExtra(visit, round.id, 'show', 'slips')} />
      <Extras round={round} extras={extras} />
      {!first.source && form}
      {members && <EarlierExtras round={round} extras={earlier} />}
      {round.depositArticles.length === 0 && (
        <Row>
          <LinkButton href={linkTo('rounds', round.id, 'empties')}>{t('round.empties.title')}</LinkButton>
        </Row>
      )}
    </>,
  );
};
