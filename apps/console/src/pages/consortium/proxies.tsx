import { compact } from 'es-toolkit';
import { maySend } from '../../api/mutations';
import { Form, Input, MenuForm, Notice, Row } from '../../components';
import { useVisit, type Firm } from '../../visit';
import type { MeetingWithConsortium } from './query';

interface ProxiesProps {
  readonly meeting: MeetingWithConsortium;
  readonly firm: Firm;
}

/**
 * Shows who votes for the firm as its proxy, and for which members the firm is the proxy. Below that is the form that
 * names or withdraws the firm's proxy.
 */
export function Proxies({ meeting, firm }: ProxiesProps) {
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
  const hasBegun = ballots.length > 0;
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
        <Row>
          <MenuForm
            button={hasBegun ? undefined : 'plain'}
            title={t('meeting.proxy.title')}
            mutation="giveProxy"
            values={ids}
            submit={t('meeting.proxy.submit', { firm: firm.name })}
          >
            <Input name="holderId" label={t('meeting.proxy.holder')} options={possibleHolders} />
          </MenuForm>
        </Row>
      )}
    </>
  );
}
