// The form in which a coordinator goes through new requests to join. For each, they choose the member that the person
// wants to act for, or a new one, and say whether the person is in the register already. The ticked rows are then
// passed on to a second officer. Field names such as `each.matches.3.enterpriseId` are explained in forms/requests.ts.
import { idsOf } from '@jointly/kernel';
import { Card, Checkbox, CheckboxList, Checks, Field, FieldGroup, Form, MenuForm, Stack } from '../../../components';
import type { Named } from '../../../parts/pickers/parties';
import { joinWithDots } from '../../../texts/join';
import { useMemberVisit, withParameter, type MemberVisit } from '../../../visit';
import { newChoice } from './checks';
import { describeRivals, nameRequest, toRowIndex, type Request } from './query';

interface Props {
  readonly requests: readonly Request[];
  /** All open requests, among which others for the same firm are found. */
  readonly allRequests: readonly Request[];
  readonly members: readonly Named[];
}

/** Above this many options on the page, a row offers only the likely members, and links to a page with all. */
const mostOptions = 10_000;

export function Matching({ requests, allRequests, members }: Props) {
  const { t } = useMemberVisit();
  const offersAll = requests.length * members.length <= mostOptions || requests.length === 1;
  return (
    <Card title={t('joinRequests.match.title')} note={t('joinRequests.match.help')} count={requests.length}>
      <Form
        mutation="matchJoinRequests"
        values={{ 'notice.saysWhoApproves': 'true' }}
        submit={t('joinRequests.match.submit')}
      >
        {requests.length > 1 && <Checkbox name="allRows">{t('joinRequests.tickAll')}</Checkbox>}
        {requests.map((request) => (
          <MatchRow request={request} allRequests={allRequests} members={offersAll ? members : undefined} />
        ))}
      </Form>
    </Card>
  );
}

interface RowProps extends Pick<Props, 'allRequests'> {
  readonly request: Request;
  readonly members: readonly Named[] | undefined;
}

function MatchRow({ request, allRequests, members }: RowProps) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const { id, name, firm, status, suggestion } = request;
  const row = `each.matches.${toRowIndex(request)}.`;
  const choice = new URLSearchParams({ requestId: id, about: name }).toString();
  const likely = suggestion?.enterprises ?? [];
  const options = {
    ...format.namesById([...likely, ...(members ?? [])]),
    [newChoice]: t('joinRequests.newMember', { firm }),
  };
  const isRefused = status === 'REFUSED_BY_FIRM';
  return (
    <FieldGroup label={nameRequest(request)}>
      <Stack isTight>
        <Checkbox name={row} value={choice}>
          {t('joinRequests.match.tick', { name })}
        </Checkbox>
        {!isRefused && <input type="hidden" name={`ifAll.${row}`} value={choice} />}
        <Field
          name={`${row}enterpriseId`}
          label={t('joinRequests.actsFor')}
          options={options}
          {...(likely.length > 1 ? { blank: t('setup.choose') } : { value: likely[0]?.id ?? newChoice })}
        />
        {!members && <a href={withParameter(visit, 'request', id)}>{t('joinRequests.otherMember')}</a>}
        <PersonChoice name={`${row}personId`} request={request} />
        <Checks of={listWarnings(visit, request, allRequests)} />
        {isRefused && <Checkbox name={`${row}overrules`}>{t('joinRequests.overrule')}</Checkbox>}
      </Stack>
    </FieldGroup>
  );
}

function listWarnings(visit: MemberVisit, request: Request, allRequests: readonly Request[]) {
  const { t } = visit;
  const { phone, email, status, suggestion } = request;
  const rivals = describeRivals(visit, request, allRequests);
  const contacts = joinWithDots(phone, email);
  // This finds a contact person of the same name whom the approval can't sign in, usually because they have signed in
  // before.
  const namesake = suggestion?.candidates.find(
    ({ isOfficer, wasSignedIn, signsIn }) => !isOfficer && !wasSignedIn && !signsIn,
  );
  const isRefused = status === 'REFUSED_BY_FIRM';
  return [
    Boolean(contacts) && { text: contacts },
    rivals && { tone: 'bad' as const, text: rivals },
    isRefused && { tone: 'bad' as const, text: t('joinRequests.refusedByFirm') },
    !isRefused && suggestion?.hasSignedInDelegate && { tone: 'wait' as const, text: t('joinRequests.hasDelegate') },
    namesake && { tone: 'bad' as const, text: t('joinRequests.namesake', { name: namesake.name ?? '' }) },
  ];
}

/** Asks who the sender is, if the register has somebody who fits. If that may be an officer, nothing is chosen at first. */
function PersonChoice({ name, request }: { readonly name: string; readonly request: Request }) {
  const { t, format } = useMemberVisit();
  const offered = (request.suggestion?.candidates ?? []).filter(
    ({ isOfficer, wasSignedIn, signsIn }) => isOfficer || wasSignedIn || signsIn,
  );
  if (offered.length === 0) return null;
  const labels = offered.map((person) => {
    const sort = person.isOfficer ? 'officer' : 'known';
    return [person.id, t(`joinRequests.person.${sort}`, { name: format.name(person) })] as const;
  });
  const options = { ...Object.fromEntries(labels), [newChoice]: t('joinRequests.person.new') };
  const likelyId = offered.find(({ isLikely }) => isLikely)?.id;
  const preset = likelyId ? { value: likelyId } : { blank: t('setup.choose') };
  return <Field name={name} label={t('joinRequests.person.label')} options={options} {...preset} />;
}

/** The entry of the page's menu, shown as a button, that dismisses some requests or all. */
export function Dismissing({ requests }: Pick<Props, 'requests'>) {
  const { t } = useMemberVisit();
  const options = Object.fromEntries(requests.map((request) => [request.id, nameRequest(request)]));
  return (
    <MenuForm
      title={t('joinRequests.dismiss')}
      note={t('joinRequests.dismissHelp')}
      mutation="dismissJoinRequests"
      button="plain"
      isDangerous
    >
      {requests.length > 1 && (
        <Checkbox name="all.requestIds" value={JSON.stringify(idsOf(requests))}>
          {t('joinRequests.tickAll')}
        </Checkbox>
      )}
      <CheckboxList name="requestIds" label={t('joinRequests.title')} options={options} />
    </MenuForm>
  );
}
