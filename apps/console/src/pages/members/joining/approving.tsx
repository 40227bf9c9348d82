// The cards for requests to join that a coordinator has matched with a member, and so "passed on". A delegate, who
// already acts for that member, can agree or refuse. A second officer approves a request by typing the four digits that
// its sender was shown. Fields such as `each.decisions.3.number` belong to one row of the form (see forms/requests.ts).
import { Card, Checks, Field, FieldGroup, Form, MenuForm, Row, RowMenu, Stack, Table } from '../../../components';
import { isSameName } from '../../../parts/members/same-name';
import { joinWithDots } from '../../../texts/join';
import { isViewer, useMemberVisit, type MemberVisit } from '../../../visit';
import { describeRivals, nameRequest, toRowIndex, type PassedOn, type Request } from './query';

interface Props {
  readonly requests: readonly PassedOn[];
  /** All open requests, among which others for the same firm are found. */
  readonly allRequests: readonly Request[];
}

const decision = ({ match }: PassedOn, verdict: 'AGAINST' | 'WITHDRAW') =>
  ({
    mutation: 'decide',
    values: { 'decisions.0.proposalId': match.id, 'decisions.0.verdict': verdict },
  }) as const;

export function Approving({ requests, allRequests }: Props) {
  const { t } = useMemberVisit();
  return (
    <Card title={t('joinRequests.approve.title')} note={t('joinRequests.approve.help')} count={requests.length}>
      <Form
        mutation="decide"
        values={{ form: 'numbers' }}
        submit={t('joinRequests.approve.submit')}
        done={t('joinRequests.approve.done')}
      >
        {requests.map((request) => (
          <NumberRow request={request} allRequests={allRequests} />
        ))}
      </Form>
    </Card>
  );
}

function NumberRow({ request, allRequests }: { readonly request: PassedOn } & Pick<Props, 'allRequests'>) {
  const visit = useMemberVisit();
  const { name, match } = request;
  const row = `each.decisions.${toRowIndex(request)}.`;
  const choice = new URLSearchParams({ proposalId: match.id, verdict: 'FOR', about: name });
  return (
    <FieldGroup label={nameRequest(request)}>
      <Stack isTight>
        <input type="hidden" name={row} value={choice.toString()} />
        <Checks of={listEffects(visit, request, allRequests)} />
        <Row>
          <Field
            name={`${row}number`}
            label={visit.t('joinRequests.number', { name })}
            inputMode="numeric"
            autocomplete="off"
            enterKeyHint="next"
            size={6}
          />
          <RowMenu about={nameRequest(request)}>
            <Ending request={request} />
          </RowMenu>
        </Row>
      </Stack>
    </FieldGroup>
  );
}

/** Lists all that the approval does beyond letting the person act for the member, and what speaks against it. */
function listEffects(visit: MemberVisit, request: PassedOn, allRequests: readonly Request[]) {
  const { t, format } = visit;
  const { name, firm, phone, email, match } = request;
  const { admits, signsIn, otherFirms, replacedContacts, removedDelegates, isAgreed, overrules } = match;
  const person = match.personName ?? '';
  const contacts = joinWithDots(phone, email);
  const rivals = describeRivals(visit, request, allRequests);
  return [
    !isSameName(firm, format.name(match.enterprise)) && { text: t('joinRequests.effect.typedFirm', { firm }) },
    admits && { text: t('joinRequests.effect.admits', { firm: format.name(match.enterprise) }) },
    signsIn && !isSameName(name, person) && { text: t('joinRequests.effect.signsInAs', { person }) },
    signsIn &&
      otherFirms.length > 0 && {
        tone: 'wait' as const,
        text: t('joinRequests.effect.otherFirms', { firms: format.list(otherFirms) }),
      },
    signsIn && Boolean(contacts) && { text: t('joinRequests.effect.contacts', { contacts }) },
    replacedContacts.length > 0 && {
      tone: 'bad' as const,
      text: t('joinRequests.effect.replaces', { contacts: joinWithDots(...replacedContacts) }),
    },
    !signsIn && { text: t('joinRequests.effect.onlyMandate', { person }) },
    removedDelegates.length > 0 && {
      tone: 'bad' as const,
      text: t('joinRequests.effect.removed', { names: format.list(removedDelegates) }),
    },
    isAgreed && { tone: 'good' as const, text: t('joinRequests.effect.agreed') },
    overrules && {
      tone: 'bad' as const,
      text: t('joinRequests.effect.overrules', { name: format.name(match.matchedBy) }),
    },
    rivals && { tone: 'bad' as const, text: rivals },
  ];
}

/** The coordinator who passed a request on takes it back to match it again. Every other officer rejects it. */
function Ending({ request }: { readonly request: PassedOn }) {
  const { t, who } = useMemberVisit();
  if (isViewer(who, request.match.matchedBy))
    return (
      <MenuForm
        title={t('joinRequests.takeBack')}
        note={t('joinRequests.takeBackHelp')}
        {...decision(request, 'WITHDRAW')}
        done={t('joinRequests.takenBack')}
      />
    );
  return (
    <MenuForm
      title={t('decision.reject')}
      note={t('joinRequests.dismissHelp')}
      {...decision(request, 'AGAINST')}
      done={t('decision.rejected')}
      isDangerous
    />
  );
}

/** The requests that the viewer can't approve, or not yet. */
export function WaitingForOthers({ requests }: Pick<Props, 'requests'>) {
  const { t, format } = useMemberVisit();
  const describe = ({ match: { waitEndsAt } }: PassedOn) =>
    waitEndsAt
      ? t('joinRequests.waitsForFirm', { time: format.dayAndTime(waitEndsAt) })
      : t('joinRequests.waitsForOfficer');
  return (
    <Table
      title={t('joinRequests.passedOn')}
      rows={requests}
      pageSize={Infinity}
      empty={false}
      columns={{ name: { label: t('common.name'), value: nameRequest, note: describe } }}
      menu={(request) => <Ending request={request} />}
    />
  );
}

/** Asks a delegate whether somebody else may act for their firm too. */
export function DelegatesAnswer({ request }: { readonly request: PassedOn }) {
  const { t, format } = useMemberVisit();
  const { enterprise, mandate, isAgreed, overrules, waitEndsAt } = request.match;
  const names = { name: request.name, firm: format.name(enterprise) };
  return (
    <Card title={t('joinRequests.answer.title', names)}>
      <p>{t('joinRequests.answer.effect', names)}</p>
      {overrules && <p>{t('joinRequests.answer.overruled')}</p>}
      {isAgreed && <p>{t('joinRequests.answer.agreed')}</p>}
      {waitEndsAt && <p>{t('joinRequests.answer.until', { time: format.dayAndTime(waitEndsAt) })}</p>}
      <Row>
        {!isAgreed && (
          <Form
            mutation="agreeToJoinRequest"
            values={{ enterpriseId: enterprise?.id, mandateId: mandate?.id }}
            submit={t('joinRequests.answer.agree')}
          />
        )}
        {!overrules && (
          <Form
            {...decision(request, 'AGAINST')}
            submit={t('joinRequests.answer.refuse')}
            done={t('joinRequests.answer.refused')}
            look="danger"
          />
        )}
      </Row>
    </Card>
  );
}
