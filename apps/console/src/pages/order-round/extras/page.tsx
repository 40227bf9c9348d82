// The tab with the extras of a round, and with those that earlier rounds had. An extra is an article at a price of its
// own, such as a replacement, leftovers at a lower price, or goods from the shelf.
import { maySend } from '../../../api/mutations';
import { MenuLink, Row, Table } from '../../../components';
import { loadMembers } from '../../../parts/pickers/parties';
import { joinWithDots } from '../../../texts/join';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import { subpage, tabPage, type RoundPage } from '../staff/head';
import type { StaffProps } from '../staff/query';
import { ExtraCorrectionForm, ExtraForm } from './form';
import { extrasDocument, type Extra } from './query';
import { SlipsToSign, WaitingTakings } from './takings';
import { describePrice, describeTakers } from './words';

/**
 * The parameters of this page's address:
 * - `correct` has the code of an extra to correct.
 * - `again` has the code of an extra of this round, to record it again.
 * - `earlier` has the name of an extra of an earlier round, to record it in this round.
 * - `leftovers` has the code of an article whose leftovers are sold at a lower price.
 * - `show` is "delivered" to record an extra that came with the delivery, or "slips" to print the slips to sign.
 */
type Choice = 'correct' | 'again' | 'earlier' | 'leftovers' | 'show';

/** Builds the address of this page with one of these parameters. */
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
    <div>
      <Row>
        {takers.map((taker) => (
          <a href={visit.linkTo('rounds', round.id, 'members', taker.enterprise?.id ?? '')}>
            {describeTakers(visit, [taker], unit)}
          </a>
        ))}
      </Row>
    </div>
  );
}

function Extras({ round, extras }: StaffProps & { readonly extras: readonly Extra[] }) {
  const visit = useMemberVisit();
  const { t } = visit;
  if (extras.length === 0) return null;
  const menu = ({ code }: Extra) => (
    <>
      <MenuLink href={linkToExtra(visit, round.id, 'again', code)} label={t('round.extras.again')} />
      <MenuLink href={linkToExtra(visit, round.id, 'correct', code)} label={t('mend.correct')} />
    </>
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
      }}
      menu={maySend(round, 'recordRoundHandOut') && menu}
    />
  );
}

function EarlierExtras({ round, extras }: StaffProps & { readonly extras: readonly Extra[] }) {
  const visit = useMemberVisit();
  const againLabel = visit.t('round.extras.again');
  if (extras.length === 0) return null;
  const link = ({ name }: Extra) => (
    <a href={linkToExtra(visit, round.id, 'earlier', name)} aria-label={`${againLabel}: ${name}`}>
      {againLabel}
    </a>
  );
  return (
    <Table
      id="earlier"
      title={visit.t('round.extras.earlier')}
      rows={extras}
      hasSearch={extras.length > 12}
      columns={{ article: extraColumn(visit), again: { label: againLabel, cell: link, place: 'end' } }}
    />
  );
}

/** Returns the values with which the form begins, as the address chooses them. */
function findInitialValues(
  { address }: MemberVisit,
  extras: readonly Extra[],
  previousExtras: readonly Extra[],
): Partial<Extra> {
  const readChoice = (choice: Choice) => address.searchParams.get(choice);
  const earlierExtra = previousExtras.find(({ name }) => name === readChoice('earlier'));
  if (earlierExtra) {
    // A code with a plus names another extra of the earlier round, and means nothing in this one.
    const basedOn = earlierExtra.basedOn?.startsWith('+') ? null : earlierExtra.basedOn;
    // The leftovers of an earlier round have gone to the shelf.
    const source = earlierExtra.source === 'LEFTOVERS' ? 'SHELF' : earlierExtra.source;
    return { ...earlierExtra, basedOn, source };
  }
  if (readChoice('show') === 'delivered') return { source: 'DELIVERY' };
  if (readChoice('leftovers')) return { source: 'LEFTOVERS', basedOn: readChoice('leftovers') };
  return extras.find(({ code }) => code === readChoice('again')) ?? {};
}

export const extrasPage: RoundPage = async (visit, round) => {
  const { t, address } = visit;
  const { orderRound } = await visit.query(extrasDocument, { id: round.id });
  if (!orderRound || !round.receivedAt) return undefined;
  if (address.searchParams.get('show') === 'slips')
    return subpage(visit, round, { title: t('round.taking.list') }, <SlipsToSign round={round} />);
  const { extras, earlierExtras } = orderRound;
  // `members` is false if the viewer may not record extras. The page then has no forms.
  const members = maySend(round, 'recordRoundHandOut') && (await loadMembers(visit));
  const extraToCorrect = members && extras.find(({ code }) => code === address.searchParams.get('correct'));
  if (extraToCorrect) {
    const header = {
      title: `${t('mend.correct')}: ${extraToCorrect.name}`,
      note: t('round.extras.correct'),
      isNarrow: true,
    };
    return subpage(visit, round, header, <ExtraCorrectionForm round={round} extras={extras} extra={extraToCorrect} />);
  }
  const initialValues = findInitialValues(visit, extras, earlierExtras);
  const isFormPrefilled = Boolean(initialValues.source);
  const form = members && <ExtraForm round={round} extras={extras} initial={initialValues} members={members} />;
  const previousExtras = earlierExtras.filter(({ name }) => !extras.some((extra) => extra.name === name));
  return tabPage(
    visit,
    round,
    <>
      {/* A form that the address has filled in stands at the top. */}
      {isFormPrefilled && form}
      <WaitingTakings round={round} slips={linkToExtra(visit, round.id, 'show', 'slips')} />
      <Extras round={round} extras={extras} />
      {!isFormPrefilled && form}
      {members && <EarlierExtras round={round} extras={previousExtras} />}
    </>,
  );
};
