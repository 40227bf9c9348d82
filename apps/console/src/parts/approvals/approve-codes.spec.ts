import { translatorFor } from '@jointly/languages';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { formatterFor } from '../../texts/formatter.fixture';
import { VisitContext, type MemberVisit } from '../../visit';
import { toCodesRequest, type Sheet } from './approve-codes';

const now = '2026-04-02T00:00:00.000Z';
const t = translatorFor('en');

function pageFor(phone: string | null): string {
  const visit = {
    address: new URL('https://example.org/addis/people/codes'),
    t,
    format: formatterFor('en-GB', 'UTC', now),
    who: { me: null },
    linkTo: () => '',
  } as unknown as MemberVisit;
  const sheet: Sheet = {
    id: 'sheet_1',
    expiresAt: null,
    preparedBy: { id: 'person_2', name: 'Hana' },
    proposal: { id: 'proposal_1' },
    persons: [{ id: 'person_1', name: 'Abebe', phone, confirmedContacts: [] }],
    mandates: [],
    codes: null,
  };
  const email = { field: 'email', type: 'TEXT', text: 'abebe@example.org' };
  const changes = [{ field: 'email', before: [], after: [email] }];
  const proposal = { id: 'proposal_1', kind: 'SIGN_IN', proposedAt: now, changes } as never;
  const children = toCodesRequest(visit, proposal, [sheet]).card;
  return renderToString(h(VisitContext.Provider, { value: visit, children }));
}

describe('The page that approves sign-in codes', () => {
  it('shows the changes of the proposal, such as an e-mail address', () => {
    expect(pageFor(null)).toContain('abebe@example.org');
  });

  it('warns of unchecked telephone numbers only if there are any', () => {
    expect(pageFor('+251911000000')).toContain(t('people.uncheckedContact'));
    expect(pageFor(null)).not.toContain(t('people.uncheckedContact'));
  });
});
