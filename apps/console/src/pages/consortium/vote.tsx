import { compact } from 'es-toolkit';
import { maySend } from '../../api/mutations';
import { FoldedForm, Form, Input, MutationForm, Notice, Row } from '../../components';
import { useVisit, type Firm } from '../../visit';
import type { Item, MeetingWithConsortium } from './query';

interface BallotProps {
  readonly meeting: MeetingWithConsortium;
  readonly item: Item;
  readonly firm: Firm;
}

/** The buttons with which a firm votes on an item. The vote also counts for members that named the firm as proxy. */
export function Ballot({ meeting, item, firm }: BallotProps) {
  const { t, format } = useVisit();
  const { consortium, endsAt, byTellers } = meeting;
  const ballot = item.ballots.find(({ enterprise }) => enterprise?.id === firm.id);
  const isVoteOpen = Boolean(item.standing);
  // If tellers count the votes in the room, nobody votes here.
  if (!ballot || byTellers || !isVoteOpen || !maySend(consortium, 'castBallot')) return null;
  const representedNames = item.ballots
    .filter(({ proxy, choice }) => proxy?.id === firm.id && !choice)
    .map(({ enterprise }) => format.name(enterprise));
  return (
    <MutationForm mutation="castBallot" values={{ itemId: item.id, enterpriseId: firm.id }} class="form">
      <fieldset>
        <legend>{t('meeting.vote.title', { firm: firm.name })}</legend>
        <Row>
          {(['FOR', 'AGAINST', 'ABSTAIN'] as const).map((choice) => {
            const id = `${item.id}-${firm.id}-${choice}`;
            return (
              <button
                id={id}
                // A screen reader reads the buttons one by one, and "Yes" alone says nothing. So the label includes the
                // question.
                aria-labelledby={`${id} ${item.id}`}
                name="choice"
                value={choice}
                class={ballot.choice === choice ? 'primary' : undefined}
              >
                {ballot.choice === choice && '✓ '}
                {t(`meeting.choices.${choice}`)}
              </button>
            );
          })}
        </Row>
      </fieldset>
      <small>
        {representedNames.length > 0 && `${t('meeting.vote.alsoFor', { firms: format.list(representedNames) })} `}
        {ballot.choice && t('meeting.vote.changeUntil', { time: format.end(endsAt, format.now) })}
      </small>
    </MutationForm>
  );
}

/**
 * Shows who votes for the firm as its proxy, and for which members the firm is the proxy. Below that is the form that
 * names or withdraws the firm's proxy.
 */
export function Proxies({ meeting, firm }: Omit<BallotProps, 'item'>) {
  const { t, format } = useVisit();
  const { id, consortium, endsAt, items } = meeting;
  // The statutes limit how many members one proxy may represent, and only the first members count. For each further
  // member the proxy is void, and that member's ballots name no proxy.
  const ballots = items.flatMap((item) => item.ballots);
  const isProxyVoid = (enterpriseId: string | undefined): boolean =>
    ballots.some(({ enterprise, choice, proxy }) => enterprise?.id === enterpriseId && !choice && !proxy);
  const validProxies = meeting.proxies.filter(({ enterprise }) => !isProxyVoid(enterprise?.id));
  const ownProxy = validProxies.find(({ enterprise }) => enterprise?.id === firm.id);
  const proxiesInvolvingFirm = validProxies.filter((entry) => entry === ownProxy || entry.proxy?.id === firm.id);
  const mayChange = !meeting.isCancelled && endsAt > format.now && maySend(consortium, 'giveProxy');
  const ids = { consortiumId: consortium.id, meetingId: id, enterpriseId: firm.id };
  const shareholders = compact(consortium.capTable.map(({ enterprise }) => enterprise));
  const possibleHolders = shareholders.filter((shareholder) => shareholder.id !== firm.id);
  return (
    <>
      {proxiesInvolvingFirm.map(({ enterprise, proxy }) => (
        <Notice>
          {t('meeting.proxy.given', {
            holder: format.name(proxy),
            firm: format.name(enterprise),
          })}
        </Notice>
      ))}
      {/* Without a holder, the mutation withdraws the proxy. */}
      {ownProxy && mayChange && (
        <Form mutation="giveProxy" values={ids} submit={t('meeting.proxy.revoke', { firm: firm.name })} look="plain" />
      )}
      {!ownProxy && mayChange && possibleHolders.length > 0 && (
        <FoldedForm
          title={t('meeting.proxy.title')}
          mutation="giveProxy"
          values={ids}
          submit={t('meeting.proxy.submit', { firm: firm.name })}
        >
          <Input name="holderId" label={t('meeting.proxy.holder')} options={possibleHolders} />
        </FoldedForm>
      )}
    </>
  );
}
